//! Finds the text in a Terraform file whose structure `hcl_edit` and Terraform might disagree about.
//! If they did, a block could pass for a string or a comment, and escape the screening.

use std::collections::HashSet;

/// Returns whether `text` has a run of signs that is a template escape only if it is split one way.
pub fn has_ambiguous_escape(text: &str) -> bool {
    text.contains("$$${") || text.contains("%%%{")
}

/// Fails if a line would end a heredoc for only one of the parsers.
///
/// Terraform requires the delimiter to be alone on its line, apart from any Unicode whitespace.
/// `hcl_edit` allows text after it but only spaces and tabs before it, and reads past the end of an
/// empty heredoc. Every line that looks like a heredoc's start counts, even in a comment.
pub fn check_heredocs(text: &str) -> Result<(), String> {
    let mut delimiters = HashSet::new();
    let mut just_opened = None;

    for (line, number) in text.lines().zip(1..) {
        let word = first_word(line);
        if just_opened == Some(word) {
            return Err(format!("line {number}: the heredoc is empty"));
        }
        let is_alone_on_line = line.trim_matches([' ', '\t']) == word;
        if delimiters.contains(word) && !is_alone_on_line {
            return Err(format!("line {number}: `{word}` might end a heredoc"));
        }

        just_opened = opened_heredoc(line);
        if let Some(delimiter) = just_opened {
            if !delimiter.is_ascii() {
                return Err(format!("line {number}: the delimiter isn't ASCII"));
            }
            delimiters.insert(delimiter);
        }
    }

    Ok(())
}

/// Returns the delimiter if the line ends like `<<EOT` or `<<-EOT`.
pub fn opened_heredoc(line: &str) -> Option<&str> {
    let (_, rest) = line.rsplit_once("<<")?;
    let delimiter = rest.strip_prefix('-').unwrap_or(rest);

    let is_identifier = !delimiter.is_empty()
        && delimiter
            .chars()
            .all(|it| is_ascii_word(it) || !it.is_ascii());
    is_identifier.then_some(delimiter)
}

fn first_word(line: &str) -> &str {
    let mut words = line.trim_start().split(|it| !is_ascii_word(it));
    words.next().unwrap_or_default()
}

fn is_ascii_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '_' | '-')
}
