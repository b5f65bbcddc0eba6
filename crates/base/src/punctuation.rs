//! Finds the typographic punctuation that a web page or a word processor puts into pasted code.

/// Describes the first such character in a file's code, which starts after `header` lines. Comments,
/// strings and the punctuation of ordinary prose don't count.
pub fn describe(file: &str, text: &str, header: usize) -> Option<String> {
    // In a script, single quotes usually hold more code, for awk or jq.
    let quotes = if file.ends_with(".sh") { "\"" } else { "\"'`" };
    let mut in_long_string = false;
    let mut lines = text.lines().zip(1..).skip(header);
    lines.find_map(|(line, number)| {
        in_long_string ^= line.matches("\"\"\"").count() % 2 == 1;
        let (found, name, plain) = find(line, quotes).filter(|_| !in_long_string)?;
        let code = u32::from(found);
        Some(format!(
            "{file}:{number} has {name}, {found} (U+{code:04X}), which usually comes from pasting. \
             Type {plain} instead, wherever it is part of the code."
        ))
    })
}

/// Returns the first such character in a line, its name and its replacement.
fn find(line: &str, quotes: &str) -> Option<(char, &'static str, String)> {
    let mut quote = None;
    for (at, character) in line.char_indices() {
        let (before, after) = (&line[..at], &line[at + character.len_utf8()..]);
        let starts_word = !before.ends_with(char::is_alphanumeric);
        let joins_next = after.starts_with(char::is_alphanumeric);
        let is_comment = || {
            ["# ", "//", "-- ", "/*"]
                .iter()
                .any(|it| line[at..].starts_with(it))
        };
        let (name, plain) = match character {
            _ if quote.is_some() => {
                quote.take_if(|it| *it == character && !before.ends_with('\\'));
                continue;
            }
            _ if quotes.contains(character) && after.contains(character) => {
                quote = Some(character);
                continue;
            }
            _ if is_comment() && !before.ends_with(':') => return None,
            '‘' | '’' if starts_word || !joins_next => ("a curly quote", "'".into()),
            '“' | '”' | '„' => ("a curly quote", "\"".into()),
            '–' | '—' | '−' | '‑' if starts_word => {
                ("a typographic dash", "- or --".into())
            }
            '≤' => ("a mathematical symbol", "<=".into()),
            '≥' => ("a mathematical symbol", ">=".into()),
            '≠' => ("a mathematical symbol", "!=".into()),
            '×' => ("a mathematical symbol", "*".into()),
            '！'..='～' => {
                let ascii = char::from_u32(u32::from(character) - 0xfee0)?;
                ("a full-width character", ascii.into())
            }
            _ => continue,
        };
        return Some((character, name, plain));
    }
    None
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
