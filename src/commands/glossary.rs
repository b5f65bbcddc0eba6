//! `backlings glossary`: looks up terms and the exercises that teach them.

use backlings_base::exit::bail_usage;
use backlings_base::text::{self, one_line};
use backlings_course::{Course, Term, names};
use backlings_ui::{Style, Tone, output};
use serde::Serialize;

use super::shared::open;
use super::shared::options::{Format, Global};

#[derive(Serialize)]
struct TermJson<'a> {
    term: &'a str,
    aliases: &'a [String],
    text: String,
    exercises: Vec<&'a str>,
    /// The chapter that explains the term, as an argument for `backlings read`.
    chapter: Option<&'a str>,
}

impl<'a> TermJson<'a> {
    fn new(course: &'a Course, term: &'a Term) -> Self {
        let exercises = course.teaching(term).into_iter();
        Self {
            term: &term.name,
            aliases: &term.aliases,
            text: one_line(&term.text),
            exercises: exercises.map(|exercise| exercise.name.as_str()).collect(),
            chapter: term.chapter.as_deref(),
        }
    }
}

pub(crate) fn run(global: &Global, word: &str, format: Format) -> anyhow::Result<()> {
    let course = open::course(global)?;
    let terms = course.terms()?;
    let matches = course.search_terms(&terms, word);
    if matches.is_empty() && !word.is_empty() {
        let term_names = terms.iter().map(|term| term.name.as_str());
        // There are too many terms to list in an error message.
        let help = names::suggestion(word, term_names);
        let help = help.unwrap_or("run `backlings glossary` to list all terms".into());
        bail_usage!("unknown term \"{word}\"; {help}");
    }

    let entries: Vec<TermJson<'_>> = matches
        .into_iter()
        .map(|term| TermJson::new(&course, term))
        .collect();
    if format == Format::Json {
        return output::json_field("terms", &entries);
    }

    let style = Style::stdout();
    let mut lines = Vec::new();
    for term in &entries {
        if !lines.is_empty() {
            lines.push(String::new());
        }
        lines.extend(term_lines(term, &style));
    }
    output::lines(lines)
}

fn term_lines(term: &TermJson<'_>, style: &Style) -> Vec<String> {
    let aliases = match term.aliases {
        [] => String::new(),
        aliases => style.paint(Tone::Dim, format!("  ({})", aliases.join(", "))),
    };
    let name = style.strong(Tone::Strong, term.term);
    let mut lines = vec![format!("{name}{aliases}")];
    lines.extend(text::wrap(&term.text, output::page(), "  ", "  "));

    if let Some(chapter) = term.chapter {
        let label = style.paint(Tone::Dim, "  chapter: ");
        lines.push(format!("{label}`backlings read {chapter}`"));
    }
    if !term.exercises.is_empty() {
        lines.extend(text::wrap(
            &term.exercises.join(", "),
            output::page(),
            &style.paint(Tone::Dim, "  exercises: "),
            "    ",
        ));
    }
    lines
}
