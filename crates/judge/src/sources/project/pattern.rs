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

/// The POSIX character classes, as ranges.
const CLASSES: [(&str, &str); 12] = [
    (":alnum:]", "0-9A-Za-z"),
    (":alpha:]", "A-Za-z"),
    (":blank:]", "\t-\t - "),
    (":cntrl:]", "\0-\x1f\x7f-\x7f"),
    (":digit:]", "0-9"),
    (":graph:]", "!-~"),
    (":lower:]", "a-z"),
    (":print:]", " -~"),
    (":punct:]", "!-/:-@[-`{-~"),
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
        let mut rest = text.chars();
        let mut glob = component(&mut rest)?;
        while skip(&mut rest, "/") || skip(&mut rest, "\\/") {
            glob.push('/');
            glob += &component(&mut rest)?;
        }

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

/// Translates the text up to the next slash that isn't in a bracket expression.
fn component(rest: &mut Chars<'_>) -> Option<String> {
    let is_end = |text: &str| text.is_empty() || text.starts_with('/') || text.starts_with("\\/");
    let after_stars = rest.as_str().trim_start_matches('*');
    if rest.as_str().starts_with("**") && is_end(after_stars) {
        *rest = after_stars.chars();
        return Some("**".into());
    }

    let mut glob = String::new();
    while !is_end(rest.as_str()) {
        match rest.next()? {
            '\\' => glob += &glob::Pattern::escape(&rest.next()?.to_string()),
            '[' => glob += &bracket_expression(rest)?,
            '*' if glob.ends_with('*') => {}
            other => glob.push(other),
        }
    }
    (!glob.is_empty()).then_some(glob)
}

/// Translates what follows a `[`. `glob` has no escapes there, so each member becomes a range.
fn bracket_expression(rest: &mut Chars<'_>) -> Option<String> {
    let is_negated = skip(rest, "!") || skip(rest, "^");
    let mut bracket = "";
    let mut ranges = String::new();
    loop {
        if starts_with_class(rest.as_str()) {
            rest.next();
            ranges += CLASSES.iter().find(|(name, _)| skip(rest, name))?.1;
        } else {
            let first = unescaped(rest)?;
            let is_range = !rest.as_str().starts_with("-]") && skip(rest, "-");
            let last = if is_range {
                unescaped(rest)?.max(first)
            } else {
                first
            };

            // A `]` can only come first, so it can't start or end a range.
            if first == ']' || last == ']' {
                bracket = "]";
            }
            let first = if first == ']' { '^' } else { first };
            let last = if last == ']' { '\\' } else { last };
            if first <= last {
                ranges.extend([first, '-', last]);
            }
        }
        if skip(rest, "]") {
            let not = if is_negated { "!" } else { "" };
            // The slashes never match. They keep a literal `!` from coming first.
            return Some(format!("[{not}{bracket}/-/{ranges}]"));
        }
    }
}

/// Without a closing `:]`, the characters of `[:` are ordinary members.
fn starts_with_class(text: &str) -> bool {
    let name = text.strip_prefix("[:").and_then(|it| it.split_once(']'));
    name.is_some_and(|(name, _)| name.ends_with(':'))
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
