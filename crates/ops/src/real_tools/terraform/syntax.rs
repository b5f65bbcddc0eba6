//! Parses a Terraform file, unless `hcl_edit` and Terraform might disagree about its structure.

use backlings_offline::hcl::{check_heredocs, has_ambiguous_escape};
use hcl_edit::structure::Body;

/// Returns the file's blocks and attributes, whose spans are offsets in `text`.
pub(super) fn parse(text: &str) -> Result<Body, String> {
    if has_ambiguous_escape(text) {
        return Err("a template escape is ambiguous".into());
    }
    check_heredocs(text)?;

    hcl_edit::parser::parse_body(text)
        .map_err(|error| format!("line {}: {}", error.location().line(), error.message()))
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
