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
        while consume(&mut rest, "/") || consume(&mut rest, "\\/") {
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
    let is_negated = consume(rest, "!") || consume(rest, "^");
    let mut has_closing_bracket = false;
    let mut ranges = String::new();

    loop {
        if starts_with_class(rest.as_str()) {
            ranges += take_class(rest)?;
        } else {
            let (mut first, mut last) = take_range(rest)?;

            // A `]` can only come first, so a range starts after it or ends before it instead.
            if first == ']' {
                has_closing_bracket = true;
                first = '^';
            }
            if last == ']' {
                has_closing_bracket = true;
                last = '\\';
            }
            if first <= last {
                ranges.extend([first, '-', last]);
            }
        }

        if consume(rest, "]") {
            break;
        }
    }

    let negation = if is_negated { "!" } else { "" };
    let bracket = if has_closing_bracket { "]" } else { "" };
    // The slashes never match. They keep a literal `!` from coming first.
    Some(format!("[{negation}{bracket}/-/{ranges}]"))
}

/// Consumes a class such as `[:digit:]`, and returns its ranges.
fn take_class(rest: &mut Chars<'_>) -> Option<&'static str> {
    let text = rest.as_str().strip_prefix('[')?;
    let (name, ranges) = CLASSES.iter().find(|(name, _)| text.starts_with(name))?;
    *rest = text[name.len()..].chars();
    Some(ranges)
}

/// Consumes a range such as `a-z` or a single character, and returns its first and last character.
fn take_range(rest: &mut Chars<'_>) -> Option<(char, char)> {
    let first = unescaped(rest)?;
    // A `-` at the end of the expression is a literal.
    let is_range = rest.as_str().starts_with('-') && !rest.as_str().starts_with("-]");
    if !is_range {
        return Some((first, first));
    }

    rest.next();
    let last = unescaped(rest)?;
    Some((first, last.max(first)))
}

/// Without a closing `:]`, the characters of `[:` are ordinary members.
fn starts_with_class(text: &str) -> bool {
    let name = text.strip_prefix("[:").and_then(|it| it.split_once(']'));
    name.is_some_and(|(name, _)| name.ends_with(':'))
}

fn unescaped(rest: &mut Chars<'_>) -> Option<char> {
    consume(rest, "\\");
    rest.next()
}

/// Consumes `prefix` if it comes next.
fn consume(rest: &mut Chars<'_>, prefix: &str) -> bool {
    let Some(after) = rest.as_str().strip_prefix(prefix) else {
        return false;
    };
    *rest = after.chars();
    true
}
