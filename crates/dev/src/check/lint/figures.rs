//! Checks that each figure has alt text and fits in a terminal.

use backlings_base::text;
use backlings_course::{Course, Figure, Topic};
use pulldown_cmark::{Event, Parser, Tag};

use crate::check::finding::{Finding, Rule};

/// A terminal has 80 columns, and a figure is indented by four.
const MAX_COLUMNS: usize = 76;

/// Checks the figures in all of a topic's Markdown files.
pub fn topic(course: &Course, topic: &Topic) -> Vec<Finding> {
    let bundle = course.bundle();
    // Other rules report files that are missing or unreadable.
    let paths = bundle
        .list(&format!("exercises/{}", topic.dir()))
        .unwrap_or_default();

    let mut findings = Vec::new();
    for path in paths.iter().filter(|path| path.ends_with(".md")) {
        if let Ok(markdown) = bundle.text(path) {
            findings.extend(check(path, &markdown));
        }
    }
    findings
}

/// Checks that each figure in a Markdown file has alt text and isn't too wide.
fn check(path: &str, markdown: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut events = Parser::new(markdown).into_offset_iter();
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::CodeBlock(kind)) = event else {
            continue;
        };
        let Some(figure) = Figure::of(&kind) else {
            continue;
        };

        let mut drawing = String::new();
        while let Some((Event::Text(text), _)) = events.next() {
            drawing.push_str(&text);
        }

        let mut report = |what: String| {
            let line = markdown[..range.start].matches('\n').count() + 1;
            findings.push(Finding::new(Rule::Figures, format!("{path}:{line}"), what));
        };
        if figure.caption.is_empty() {
            report(
                "the figure has no alt text: describe it at the end of the ```figure line".into(),
            );
        }

        let widths = drawing.lines().map(|line| text::width(line.trim_end()));
        if let Some(width) = widths.max()
            && width > MAX_COLUMNS
        {
            report(format!(
                "the figure is {width} columns wide: redraw it in at most {MAX_COLUMNS}"
            ));
        }
    }
    findings
}
