//! Absolute paths as strings, and glob matching.

/// Returns the components of a path.
pub fn parts(path: &str) -> Vec<&str> {
    path.split('/')
        .filter(|part| !matches!(*part, "" | "."))
        .collect()
}

/// Resolves `path` against `dir`, removing `.`, `..` and any trailing slash.
pub fn join(dir: &str, path: &str) -> String {
    let mut all = parts(if path.starts_with('/') { "" } else { dir });
    for part in parts(path) {
        if part == ".." {
            all.pop();
        } else {
            all.push(part);
        }
    }
    format!("/{}", all.join("/"))
}

/// Returns the directory that contains `path`.
pub fn parent(path: &str) -> String {
    join(path, "..")
}

/// Returns the last component of a path.
pub fn name(path: &str) -> &str {
    parts(path).pop().unwrap_or_default()
}

/// Returns `path` relative to its ancestor `dir`, or an empty string if they are equal.
pub fn below<'p>(dir: &str, path: &'p str) -> Option<&'p str> {
    match path.strip_prefix(dir.trim_end_matches('/'))? {
        "" => Some(""),
        rest => rest.strip_prefix('/'),
    }
}

/// Returns whether a path contains wildcards.
pub fn is_pattern(path: &str) -> bool {
    path.contains(['*', '?', '['])
}

/// Matches a glob. `*`, `?` and `[a-z]` match within one path component, and `**` matches any
/// number of directories.
pub fn matches(pattern: &str, path: &str) -> bool {
    fits(pattern.as_bytes(), path.as_bytes())
}

/// Matches a shell pattern, in which wildcards also match slashes.
pub(crate) fn matches_text(pattern: &str, text: &str) -> bool {
    let pattern = pattern.replace("[!", "[^").replace('/', "\0");
    matches(&pattern, &text.replace('/', "\0"))
}

fn fits(pattern: &[u8], text: &[u8]) -> bool {
    match (pattern, text) {
        ([], _) => text.is_empty(),
        ([b'*', b'*', b'/', rest @ ..], _) => {
            (0..=text.len()).any(|at| (at == 0 || text[at - 1] == b'/') && fits(rest, &text[at..]))
        }
        ([b'*', b'*', rest @ ..], _) => (0..=text.len()).any(|at| fits(rest, &text[at..])),
        ([b'*', rest @ ..], _) => {
            fits(rest, text)
                || text.first().is_some_and(|&byte| byte != b'/') && fits(pattern, &text[1..])
        }
        (_, []) => false,
        ([b'?', rest @ ..], [byte, tail @ ..]) => *byte != b'/' && fits(rest, tail),
        ([b'[', rest @ ..], [byte, tail @ ..]) => rest
            .iter()
            .position(|&each| each == b']')
            .is_some_and(|end| in_class(&rest[..end], *byte) && fits(&rest[end + 1..], tail)),
        ([b'\\', wanted, rest @ ..] | [wanted, rest @ ..], [byte, tail @ ..]) => {
            wanted == byte && fits(rest, tail)
        }
    }
}

fn in_class(class: &[u8], byte: u8) -> bool {
    match class {
        [] => false,
        [b'^', rest @ ..] => !in_class(rest, byte),
        [low, b'-', high, rest @ ..] => (*low..=*high).contains(&byte) || in_class(rest, byte),
        [one, rest @ ..] => *one == byte || in_class(rest, byte),
    }
}
