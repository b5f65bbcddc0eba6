//! A minimal template language for Markdown.
//!
//! `<!-- if A !B -->` at the end of a line keeps that line only if A holds and B doesn't. On a line
//! of its own, it applies up to the matching `<!-- end -->`. `{{NAME}}` is replaced with a value.

/// Why a template can't be rendered.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum TemplateError {
    #[error("\"{0}\" is not a known condition or value")]
    Unknown(String),
    #[error("each `<!-- if -->` on a line of its own needs exactly one `<!-- end -->`")]
    Unbalanced,
}

/// Renders a template. `holds` and `value` return `None` for a name that they don't know.
pub(super) fn render(
    template: &str,
    holds: impl Fn(&str) -> Option<bool>,
    value: impl Fn(&str) -> Option<String>,
) -> Result<String, TemplateError> {
    let mut output = String::new();
    // Whether the conditions hold for each block that encloses the current line.
    let mut open_blocks = Vec::new();

    for line in template.lines() {
        let conditional = split_conditional(line);
        let (text, conditions) = conditional.unwrap_or((line, ""));
        let is_kept = all_hold(conditions, &holds)?;

        if line == "<!-- end -->" {
            open_blocks.pop().ok_or(TemplateError::Unbalanced)?;
        } else if conditional.is_some() && text.is_empty() {
            open_blocks.push(is_kept);
        } else if is_kept && !open_blocks.contains(&false) {
            output += &substitute(text, &value)?;
            output.push('\n');
        }
    }

    if !open_blocks.is_empty() {
        return Err(TemplateError::Unbalanced);
    }
    Ok(output)
}

/// Splits a line that ends with `<!-- if ... -->` into its text and its conditions.
fn split_conditional(line: &str) -> Option<(&str, &str)> {
    line.strip_suffix("-->")?.rsplit_once("<!-- if ")
}

/// Evaluates every condition, so that an unknown one is always reported.
fn all_hold(conditions: &str, holds: impl Fn(&str) -> Option<bool>) -> Result<bool, TemplateError> {
    let mut result = true;
    for condition in conditions.split_whitespace() {
        let name = condition.trim_start_matches('!');
        let is_negated = name != condition;
        let is_true = holds(name).ok_or_else(|| TemplateError::Unknown(name.into()))?;
        result &= is_true != is_negated;
    }
    Ok(result)
}

/// Replaces each `{{NAME}}` in a line with its value, and trims the end of the line.
fn substitute(
    mut text: &str,
    value: impl Fn(&str) -> Option<String>,
) -> Result<String, TemplateError> {
    let mut line = String::new();
    while let Some((before, placeholder)) = text.split_once("{{")
        && let Some((name, after)) = placeholder.split_once("}}")
    {
        line += before;
        line += &value(name).ok_or_else(|| TemplateError::Unknown(name.into()))?;
        text = after;
    }
    Ok(line + text.trim_end())
}
