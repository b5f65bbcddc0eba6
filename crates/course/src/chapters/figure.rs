//! Figures: code fences that the book draws as SVG and that the terminal shows as text.

use pulldown_cmark::CodeBlockKind;

/// The opening line of a figure's fence: `figure [plot=NAME] CAPTION`.
pub struct Figure<'t> {
    /// The generated plot that the book shows instead of drawing the text.
    pub plot: Option<&'t str>,
    /// The caption, which is also the alt text. It is plain text, not Markdown.
    pub caption: &'t str,
}

impl<'t> Figure<'t> {
    /// Returns `None` if the code block isn't a figure.
    pub fn of(block: &'t CodeBlockKind<'_>) -> Option<Self> {
        let CodeBlockKind::Fenced(info) = block else {
            return None;
        };
        let ("figure", rest) = first_word(info) else {
            return None;
        };
        let (word, after) = first_word(rest);
        let plot = word.strip_prefix("plot=");
        let caption = if plot.is_some() { after } else { rest };
        Some(Self { plot, caption })
    }
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim())
}
