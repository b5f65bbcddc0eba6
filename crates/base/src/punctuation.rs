//! Finds the typographic punctuation that a web page or a word processor puts into pasted code.

use crate::syntax::looks_like_comment;

/// A typographic character, and what to type instead.
struct Typographic {
    character: char,
    name: &'static str,
    replacement: String,
}

/// Describes the first typographic character in a file's code, which starts after `header` lines.
/// Comments, strings and the punctuation of ordinary prose don't count.
pub fn describe(file: &str, text: &str, header: usize) -> Option<String> {
    // In a script, single quotes usually hold more code, for awk or jq.
    let quotes = if file.ends_with(".sh") { "\"" } else { "\"'`" };

    let mut in_long_string = false;
    for (line, number) in text.lines().zip(1..).skip(header) {
        let opens_or_closes_string = line.matches("\"\"\"").count() % 2 == 1;
        if opens_or_closes_string {
            in_long_string = !in_long_string;
        }

        if !in_long_string && let Some(typographic) = find(line, quotes) {
            let Typographic {
                character,
                name,
                replacement,
            } = typographic;
            let code = u32::from(character);
            return Some(format!(
                "{file}:{number} has {name}, {character} (U+{code:04X}), which usually comes from \
                 pasting. Type {replacement} instead, wherever it is part of the code."
            ));
        }
    }

    None
}

/// Returns the first typographic character in a line, outside of its strings and its comment.
fn find(line: &str, quotes: &str) -> Option<Typographic> {
    let mut open_quote = None;
    for (at, character) in line.char_indices() {
        let before = &line[..at];
        let after = &line[at + character.len_utf8()..];

        // The `//` in a URL doesn't start a comment.
        let is_comment = starts_comment(&line[at..]) && !before.ends_with(':');

        if let Some(quote) = open_quote {
            if character == quote && !before.ends_with('\\') {
                open_quote = None;
            }
        } else if quotes.contains(character) && after.contains(character) {
            open_quote = Some(character);
        } else if is_comment {
            return None;
        } else if let Some(typographic) = classify(before, character, after) {
            return Some(typographic);
        }
    }

    None
}

fn starts_comment(text: &str) -> bool {
    looks_like_comment(text) || text.starts_with("/*")
}

/// Recognizes a typographic character. An apostrophe or a dash inside a word is ordinary prose.
fn classify(before: &str, character: char, after: &str) -> Option<Typographic> {
    /// The distance between an ASCII character and its full-width form.
    const FULL_WIDTH_OFFSET: u32 = 0xfee0;

    let starts_word = !before.ends_with(char::is_alphanumeric);
    let ends_word = !after.starts_with(char::is_alphanumeric);

    let (name, replacement) = match character {
        '‘' | '’' if starts_word || ends_word => ("a curly quote", "'".into()),
        '“' | '”' | '„' => ("a curly quote", "\"".into()),
        '–' | '—' | '−' | '‑' if starts_word => ("a typographic dash", "- or --".into()),
        '≤' => ("a mathematical symbol", "<=".into()),
        '≥' => ("a mathematical symbol", ">=".into()),
        '≠' => ("a mathematical symbol", "!=".into()),
        '×' => ("a mathematical symbol", "*".into()),
        '！'..='～' => {
            let ascii = char::from_u32(u32::from(character) - FULL_WIDTH_OFFSET)?;
            ("a full-width character", ascii.into())
        }
        _ => return None,
    };

    Some(Typographic {
        character,
        name,
        replacement,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn punctuation_in_code_is_named_with_its_replacement() {
        for (code, expected) in [
            (
                "awk ‘$9 >= 500’ \"$1\"",
                "a:2 has a curly quote, ‘ (U+2018)",
            ),
            ("WHERE a = 'x' AND b = 'y’", "Type ' instead"),
            ("curl http://a –s", "Type - or -- instead"),
            ("if a ≥ b {", "Type >= instead"),
            ("SELECT a，b", "Type , instead"),
        ] {
            let note = describe("a", &format!("“statement”\n{code}"), 1).unwrap();
            assert!(note.contains(expected), "{note}");
        }
        assert!(describe("a.sh", "jq 'select(.a == “x”)'", 0).is_some());
    }

    #[test]
    fn comments_strings_and_apostrophes_are_left_alone() {
        let text = "x # “a”\n-- a ≥ b\necho \"\\\" “a”\"\nsummary: it’s 1–2\n\"\"\"\n“a”\n\"\"\"";
        assert_eq!(describe("a", text, 0), None);
    }
}
