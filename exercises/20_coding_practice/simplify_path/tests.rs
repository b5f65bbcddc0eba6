use super::simplify_path;
use counted::growth::{LINEAR, grows};
use counted::problem::expect;

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

/// Removes the first `..` and the name before it until none is left.
fn model(path: &str) -> Option<String> {
    let mut parts: Vec<&str> = path
        .split('/')
        .filter(|part| !["", "."].contains(part))
        .collect();
    while let Some(i) = parts.iter().position(|&part| part == "..") {
        parts.drain(i.saturating_sub(1)..=i);
    }
    path.starts_with('/')
        .then(|| format!("/{}", parts.join("/")))
}

fn check(paths: &[&str]) {
    for path in paths {
        expect(format_args!("simplify_path({path:?})"), model(path), || {
            simplify_path(path)
        });
    }
}

#[test]
fn solves_the_example() {
    let path = "/srv//www/./old/../.config/";
    expect(
        format_args!("simplify_path({path:?})"),
        Some("/srv/www/.config".to_string()),
        || simplify_path(path),
    );
}

#[test]
fn rejects_relative_paths() {
    check(&["", "a", "./a", "../a"]);
}

#[test]
fn removes_extra_slashes() {
    check(&["/", "///", "/a///b/"]);
}

#[test]
fn removes_current_directory() {
    check(&["/a/./b", "/a/.", "/././a"]);
}

#[test]
fn resolves_parent_directory() {
    check(&["/srv//www/./old/../.config/", "/a/b/c/../../d", "/a//.."]);
}

#[test]
fn parent_of_root_is_root() {
    check(&["/..", "/a/../../b"]);
}

#[test]
fn other_components_are_names() {
    check(&[
        "/...",
        "/.git",
        "/a/..b",
        "/a../b.",
        "/é/日本/../ü",
        "/a b/ /c\\..",
    ]);
}

#[test]
fn short_strings_match_model() {
    for path in strings(8, "/.a") {
        check(&[&path]);
    }
}

#[test]
fn handles_deep_path() {
    grows(LINEAR, 1_000, 200_000, "components", |trial| {
        let depth = trial.size / 2;
        let path = "/dir".repeat(depth) + &"/..".repeat(depth - 1) + "/end";
        let got = trial.time(
            "/dir many times, then /.. one time fewer, then /end",
            || simplify_path(&path).unwrap_or_default(),
        );
        assert!(got == "/dir/end", "expected /dir/end, got {got:.60}");
    });
}

#[test]
fn handles_long_result() {
    grows(LINEAR, 1_000, 200_000, "components", |trial| {
        let path = "/dir".repeat(trial.size);
        let got = trial.time("/dir many times", || {
            simplify_path(&path).unwrap_or_default()
        });
        assert!(
            got == path,
            "expected the same path, got {} bytes that start with {got:.60}",
            got.len()
        );
    });
}
