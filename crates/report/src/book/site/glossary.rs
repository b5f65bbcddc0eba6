//! The website's glossary, which has a page for each initial letter.

use std::collections::BTreeMap;

use backlings_base::text::{count, one_line};
use backlings_course::{Course, CourseError, Term};
use backlings_ui::html::escape;

use super::pages::{Page, Site, url};
use crate::book::html::words::{Ids, slug};
use crate::book::html::{Layout, Renderer, link};

/// Returns the glossary's index page and its letter pages, or `None` if the course has no terms.
pub(super) fn pages(
    course: &Course,
    renderer: &Renderer<'_>,
) -> Result<Option<(Page, Vec<Page>)>, CourseError> {
    let mut terms = course.terms()?;
    if terms.is_empty() {
        return Ok(None);
    }
    terms.sort_by_cached_key(|term| term.name.to_lowercase());

    // Terms that don't start with a letter from A to Z are listed under `None`.
    let mut by_letter: BTreeMap<Option<char>, Vec<&Term>> = BTreeMap::new();
    for term in &terms {
        let letter = term.name.chars().next().filter(char::is_ascii_alphabetic);
        let letter = letter.map(|letter| letter.to_ascii_uppercase());
        by_letter.entry(letter).or_default().push(term);
    }

    let mut letter_pages = Vec::new();
    let mut links = Vec::new();
    for (letter, terms) in by_letter {
        let title = letter.map_or_else(|| "Symbols".into(), String::from);
        let path = format!("glossary/{}", title.to_lowercase());
        links.push(link(&url(&path), &title));

        let mut ids = Ids::default();
        // Reserve the ID of the page's own heading.
        slug("title", &mut ids);
        let entries = terms.iter().map(|term| entry(renderer, term, &mut ids));
        let body = format!(
            "<div class=\"glossary\">{}</div>",
            entries.collect::<String>()
        );
        letter_pages.push(Page::new(path, &title, &body));
    }

    let body = format!(
        "<p>The glossary defines {}.</p>\n<p class=\"letters\">{}</p>\n",
        count(terms.len(), "term"),
        links.join(" ")
    );
    Ok(Some((
        Page::new("glossary/index".into(), "Glossary", &body),
        letter_pages,
    )))
}

/// Renders a term's heading and definition, followed by its aliases and a link to its chapter.
fn entry(renderer: &Renderer<'_>, term: &Term, ids: &mut Ids) -> String {
    let mut notes = Vec::new();
    if !term.aliases.is_empty() {
        notes.push(format!("Also called {}.", escape(&term.aliases.join(", "))));
    }

    let mut definitions = renderer
        .terms()
        .of_section(term.chapter.as_deref().unwrap_or_default());
    if let Some(definition) = definitions.find(|definition| term.is_called(definition.term))
        && let Some(url) = Site.definition(definition)
    {
        notes.push(format!(
            "Chapter: {}.",
            link(&url, &escape(&definition.section.title))
        ));
    }

    let text = one_line(&term.text);
    format!(
        "{}{}<p><small>{}</small></p>\n",
        Site.heading(2, &slug(&term.name, ids), &escape(&term.name)),
        renderer.text(None, &text),
        notes.join(" ")
    )
}
