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
    let unknown = |name: &str| TemplateError::Unknown(name.into());
    let mut output = String::new();
    let mut blocks = Vec::new();

    for line in template.lines() {
        let conditional = line
            .strip_suffix("-->")
            .and_then(|it| it.rsplit_once("<!-- if "));
        let (mut text, conditions) = conditional.unwrap_or((line, ""));

        let mut is_kept = true;
        for condition in conditions.split_whitespace() {
            let name = condition.trim_start_matches('!');
            let is_negated = name != condition;
            is_kept &= holds(name).ok_or_else(|| unknown(name))? != is_negated;
        }

        if line == "<!-- end -->" {
            blocks.pop().ok_or(TemplateError::Unbalanced)?;
        } else if conditional.is_some() && text.is_empty() {
            blocks.push(is_kept);
        } else if is_kept && !blocks.contains(&false) {
            while let Some((before, rest)) = text.split_once("{{")
                && let Some((name, after)) = rest.split_once("}}")
            {
                output += before;
                output += &value(name).ok_or_else(|| unknown(name))?;
                text = after;
            }
            output += text.trim_end();
            output.push('\n');
        }
    }

    if !blocks.is_empty() {
        return Err(TemplateError::Unbalanced);
    }
    Ok(output)
}
