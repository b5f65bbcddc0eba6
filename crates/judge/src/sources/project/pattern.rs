//! Translates Git's wildcard syntax for the `glob` crate.
//!
//! The `ignore` and `gix-ignore` crates read this syntax directly, but compiling their dependencies
//! would noticeably delay a learner's first `cargo run`.

use std::str::Chars;

const OPTIONS: glob::MatchOptions = glob::MatchOptions {
    case_sensitive: true,
    require_literal_separator: true,
    require_literal_leading_dot: false,
};

/// The POSIX character classes that are useful in a file name.
const CLASSES: [(&str, &str); 8] = [
    (":alnum:]", "0-9A-Za-z"),
    (":alpha:]", "A-Za-z"),
    (":blank:]", "\t-\t - "),
    (":digit:]", "0-9"),
    (":lower:]", "a-z"),
    (":space:]", "\t-\r - "),
    (":upper:]", "A-Z"),
    (":xdigit:]", "0-9A-Fa-f"),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pattern {
    glob: glob::Pattern,
    /// The text that every match ends with, which rules out most paths quickly.
    suffix: String,
}

impl Pattern {
    /// Returns `None` for a malformed pattern, which matches nothing in Git.
    pub(super) fn new(text: &str) -> Option<Self> {
        let parts: Option<Vec<String>> = text.split('/').map(component).collect();
        let mut glob = parts?.join("/");
        if glob.ends_with("**") {
            glob.push_str("/*");
        }
        Some(Self {
            suffix: glob.rsplit(['*', '?', ']', '/']).next()?.into(),
            glob: glob::Pattern::new(&glob).ok()?,
        })
    }

    pub(super) fn matches(&self, path: &str) -> bool {
        path.ends_with(&self.suffix) && self.glob.matches_with(path, OPTIONS)
    }
}

/// Returns a pattern for a literal path.
pub(super) fn escape(path: &str) -> String {
    let escaped = path.chars().map(|next| match next {
        '*' | '?' | '[' | '\\' | ' ' => format!("\\{next}"),
        '\n' | '\r' => "?".into(),
        _ => next.into(),
    });
    escaped.collect()
}

fn component(text: &str) -> Option<String> {
    if text.is_empty() {
        return None;
    }
    if text.len() > 1 && text.bytes().all(|byte| byte == b'*') {
        return Some("**".into());
    }
    let (mut glob, mut rest) = (String::new(), text.chars());
    while let Some(next) = rest.next() {
        match next {
            '\\' => glob += &glob::Pattern::escape(&rest.next()?.to_string()),
            '[' => glob += &bracket_expression(&mut rest)?,
            '*' if glob.ends_with('*') => {}
            _ => glob.push(next),
        }
    }
    Some(glob)
}

/// Translates what follows a `[`. `glob` has no escapes there, so each member becomes a range.
fn bracket_expression(rest: &mut Chars<'_>) -> Option<String> {
    let is_negated = skip(rest, "!") || skip(rest, "^");
    let (mut bracket, mut ranges) = ("", String::new());
    loop {
        if rest.as_str().starts_with("[:") {
            rest.next();
            ranges += CLASSES.iter().find(|(name, _)| skip(rest, name))?.1;
        } else {
            let first = unescaped(rest)?;
            if !rest.as_str().starts_with("-]") && skip(rest, "-") {
                ranges.extend([first, '-', unescaped(rest)?.max(first)]);
            } else if first == ']' {
                bracket = "]";
            } else {
                ranges.extend([first, '-', first]);
            }
        }
        if skip(rest, "]") {
            let not = if is_negated { "!" } else { "" };
            // The slashes never match. They keep a literal `!` from coming first.
            return Some(format!("[{not}{bracket}/-/{ranges}]"));
        }
    }
}

fn unescaped(rest: &mut Chars<'_>) -> Option<char> {
    skip(rest, "\\");
    rest.next()
}

/// Consumes `prefix` if it comes next.
fn skip(rest: &mut Chars<'_>, prefix: &str) -> bool {
    let after = rest.as_str().strip_prefix(prefix);
    after.map(|after| *rest = after.chars()).is_some()
}
