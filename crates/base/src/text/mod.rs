//! Measures, wraps and escapes text that may contain colors and wide characters, and formats counts
//! and durations.

pub mod shell;
mod spacing;
mod wrapping;

pub use spacing::{indentation, one_line, pad, pad_left, skip_printable_ascii, width};
pub use wrapping::{fold, fold_at_spaces, fold_code, fold_hanging, words, wrap};

/// Escapes plain text, such as `Option<T>`, for use within one line of Markdown.
pub fn escape_markdown(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if "\\`*_~[]<&#".contains(character) {
            escaped.push('\\');
        }
        escaped.push(if character.is_control() {
            ' '
        } else {
            character
        });
    }
    escaped
}

/// Formats a count with a noun: "1 test", "2 tests".
pub fn count(number: usize, one: &str) -> String {
    let plural = if number == 1 { "" } else { "s" };
    format!("{number} {one}{plural}")
}

/// Formats a short duration: "0.12 s", "3.4 s", "2 min 5 s".
pub fn seconds(time: std::time::Duration) -> String {
    let all = time.as_secs_f64();
    match time.as_secs() {
        0 => format!("{all:.2} s"),
        1..10 => format!("{all:.1} s"),
        10..60 => format!("{} s", time.as_secs()),
        whole => format!("{} min {} s", whole / 60, whole % 60),
    }
}

/// Formats time spent working: "45 s", "25 min", "12 h 30 min".
pub fn hours(seconds: u64) -> String {
    match (seconds / 3600, seconds / 60 % 60) {
        (0, 0) => format!("{seconds} s"),
        (0, minutes) => format!("{minutes} min"),
        (hours, minutes) => format!("{hours} h {minutes:02} min"),
    }
}

/// Formats an estimate: "25 min", "12 h 30 min".
pub fn minutes(minutes: u32) -> String {
    hours(u64::from(minutes) * 60)
}

/// Returns `name` with its first letter in uppercase.
pub fn capitalized(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

/// Lists items as in "a, b and c".
pub fn and_list<S: std::borrow::Borrow<str>>(items: &[S]) -> String {
    match items {
        [] | [_] => items.concat(),
        [others @ .., last] => format!("{} and {}", others.join(", "), last.borrow()),
    }
}

/// Lists the first three names and counts the rest, as in "a, b, c and 2 more".
pub fn first_few(names: &[String]) -> String {
    match names.split_at(names.len().min(3)) {
        (first, []) => first.join(", "),
        (first, rest) => format!("{} and {} more", first.join(", "), rest.len()),
    }
}

/// Returns whether the character can't be part of an identifier.
pub fn is_word_break(character: char) -> bool {
    !character.is_alphanumeric() && character != '_'
}

/// Returns whether `identifier` occurs in `code` as a whole word.
pub fn has_word(code: &str, identifier: &str) -> bool {
    code.contains(identifier) && code.split(is_word_break).any(|word| word == identifier)
}

/// Returns whether `text`, in any case, contains one of the lowercase `phrases`.
pub fn mentions_any(text: &str, phrases: &[&str]) -> bool {
    let text = text.to_lowercase();
    phrases.iter().any(|phrase| text.contains(phrase))
}

/// Returns whether `name` is one of the `patterns`, where a pattern that ends in `*` is a prefix.
pub fn matches_name(patterns: &[impl AsRef<str>], name: &str) -> bool {
    let mut patterns = patterns.iter().map(AsRef::as_ref);
    patterns.any(|pattern: &str| match pattern.strip_suffix('*') {
        Some(prefix) => name.starts_with(prefix),
        None => name == pattern,
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn escaped_markdown_has_no_markup_and_stays_on_one_line() {
        let escaped = escape_markdown("[a](b) *c*\n`Vec<T>` &amp; C#, v1.2");
        assert_eq!(escaped, r"\[a\](b) \*c\* \`Vec\<T>\` \&amp; C\#, v1.2");
    }

    #[test]
    fn short_durations_are_rounded() {
        let shown = |millis| seconds(Duration::from_millis(millis));
        assert_eq!(shown(123), "0.12 s");
        assert_eq!(shown(3_440), "3.4 s");
        assert_eq!(shown(12_900), "12 s");
        assert_eq!(shown(125_000), "2 min 5 s");
    }

    #[test]
    fn long_durations_use_hours_and_minutes() {
        assert_eq!(
            [0, 59, 60, 3599, 3600, 45_000].map(hours),
            [
                "0 s",
                "59 s",
                "1 min",
                "59 min",
                "1 h 00 min",
                "12 h 30 min"
            ]
        );
    }

    #[test]
    fn the_last_item_of_a_list_follows_and() {
        let lists = [0, 1, 2, 3].map(|length| and_list(&["a", "b", "c"][..length]));
        assert_eq!(lists, ["", "a", "a and b", "a, b and c"]);
    }

    #[test]
    fn counts_are_pluralized() {
        assert_eq!(count(1, "test"), "1 test");
        assert_eq!(count(0, "test"), "0 tests");
    }
}
