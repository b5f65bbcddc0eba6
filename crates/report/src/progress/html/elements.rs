//! The elements that the page is built from. Each function escapes the plain text that it is given.

use backlings_study::Completion;
use backlings_ui::html::escape;

/// Renders a section around `body`, which is HTML. An empty section is left out.
pub(super) fn section(id: &str, title: &str, body: &str) -> String {
    if body.is_empty() {
        return String::new();
    }

    let title = escape(title);
    format!("<section aria-labelledby=\"{id}\">\n<h2 id=\"{id}\">{title}</h2>\n{body}</section>\n")
}

/// Like [`section`], but only the title is shown until the reader opens it.
pub(super) fn folded(id: &str, title: &str, body: &str) -> String {
    if body.is_empty() {
        return String::new();
    }

    let title = escape(title);
    format!("<details>\n<summary><h2 id=\"{id}\">{title}</h2></summary>\n{body}</details>\n")
}

/// Renders a progress bar below its name.
pub(super) fn bar(name: &str, steps: Completion) -> String {
    let name = escape(name);
    let segments = segments(steps, &steps.to_string());
    format!("<div class=\"bar\"><span class=\"name\">{name}</span>{segments}</div>\n")
}

/// Renders the bar alone. A screen reader reads the `label` instead.
pub(crate) fn segments(steps: Completion, label: &str) -> String {
    format!(
        "<div class=\"segments\" role=\"img\" aria-label=\"{}\"><i class=\"passed\" style=\"flex: {}\"></i>\
         <i class=\"skipped\" style=\"flex: {}\"></i><i style=\"flex: {}\"></i></div>",
        escape(label),
        steps.done,
        steps.skipped,
        steps.remaining()
    )
}

pub(super) fn paragraph(message: &str) -> String {
    format!("<p>{}</p>\n", with_code(message))
}

pub(super) fn list(items: &[String]) -> String {
    if items.is_empty() {
        return String::new();
    }

    let items: String = items
        .iter()
        .map(|item| format!("<li>{}</li>\n", with_code(item)))
        .collect();
    format!("<ul>\n{items}</ul>\n")
}

/// Renders a list, and folds whatever follows the first `shown` items.
pub(super) fn short_list(items: &[String], shown: usize) -> String {
    if items.len() <= shown {
        return list(items);
    }

    let (first, rest) = items.split_at(shown);
    format!(
        "{}<details><summary>{} more</summary>\n{}</details>\n",
        list(first),
        rest.len(),
        list(rest)
    )
}

/// Escapes a message, and formats what it quotes in backticks as code.
fn with_code(message: &str) -> String {
    let mut html = String::new();
    let mut rest = message;
    while let Some((before, quoted)) = rest.split_once('`')
        && let Some((code, after)) = quoted.split_once('`')
    {
        html += &format!("{}<code>{}</code>", escape(before), escape(code));
        rest = after;
    }

    html + &escape(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_pair_of_backticks_becomes_markup() {
        assert_eq!(
            with_code("<i> `a < b` and ` <"),
            "&lt;i&gt; <code>a &lt; b</code> and ` &lt;"
        );
    }

    #[test]
    fn a_long_list_folds_its_end() {
        let items = ["first", "second", "third"].map(String::from);
        assert!(!short_list(&items, 3).contains("<details>"));

        let html = short_list(&items, 2);
        let (shown, hidden) = html.split_once("<details>").unwrap();
        assert!(shown.contains("second") && !shown.contains("third"));
        assert!(hidden.contains("1 more") && hidden.contains("third"));
    }
}
