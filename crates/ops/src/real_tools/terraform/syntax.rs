//! Parses a Terraform file, unless `hcl_edit` and Terraform might disagree about its structure. If
//! they did, a block could pass for a string or a comment, and escape the screening.

use std::collections::HashSet;

use hcl_edit::structure::Body;

/// Returns the file's blocks and attributes, whose spans are offsets in `text`.
pub(super) fn parse(text: &str) -> Result<Body, String> {
    // Whether these are escapes depends on how the run of signs is split.
    if text.contains("$$${") || text.contains("%%%{") {
        return Err("a template escape is ambiguous".into());
    }
    check_heredocs(text)?;

    hcl_edit::parser::parse_body(text)
        .map_err(|error| format!("line {}: {}", error.location().line(), error.message()))
}

/// Fails if a line would end a heredoc for only one of the parsers.
///
/// Terraform requires the delimiter to be alone on its line, apart from any Unicode whitespace.
/// `hcl_edit` allows text after it but only spaces and tabs before it, and reads past the end of an
/// empty heredoc. Every line that looks like a heredoc's start counts, even in a comment.
fn check_heredocs(text: &str) -> Result<(), String> {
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
fn opened_heredoc(line: &str) -> Option<&str> {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_heredocs_and_multiline_expressions_are_parsed() {
        for text in [
            "a = <<-EOT\r\n  b { \"\r\n  EOTs\r\n  EOT\r\nc = <<EOT\n${d}\nEOT\n",
            "a = [\n  for b in c :\n  b\n  if b &&\n  d\n]\ne = \"1 << 2\"",
        ] {
            assert_eq!(parse(text).map(|body| body.len()), Ok(2), "{text}");
        }
    }

    #[test]
    fn text_that_the_parsers_would_split_differently_is_rejected() {
        for text in [
            "a = <<EOT\nEOT\nhidden {}\nb = <<EOT\nc\nEOT\n",
            "a = <<EOT\nb\nEOT /*\nEOT\nhidden {}\n# */\n",
            "a = <<EOT\nb\n\u{a0}EOT\nhidden {}\nc = <<EOT\nd\nEOT\n",
            "a = <<É\nÉ\nhidden {}\nb = <<É\nc\nÉ\n",
            "a = \"$$${b}\"\n",
            "unclosed {\n",
        ] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
