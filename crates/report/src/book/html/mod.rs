//! Renders course Markdown as HTML with links to terms, exercises and sources. `read --format html`
//! and `backlings book` both use it.
//!
//! A course may come from a third party, so its text never becomes markup: raw HTML is escaped, and
//! links may only lead to web pages.

pub(super) mod blocks;
mod citations;
pub(super) mod terms;
pub(super) mod words;

use std::collections::HashSet;
use std::fmt::Write as _;

use backlings_base::text::count;
use backlings_course::language_tabs::{Passage, Tab, passages};
use backlings_course::{Course, Exercise, Section, Topic, bare_term, questions};
use backlings_ui::html::escape;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use blocks::Cell;
use terms::{Definition, Scope, Terms, singulars};
use words::{Ids, slug};

/// The styles that rendered code blocks and tables need.
pub(crate) const BLOCKS_CSS: &str = include_str!("blocks.css");

/// Decides where things are in one kind of output.
pub trait Layout {
    /// Returns the URL of a term's definition, or `None` if the output doesn't include it.
    fn definition(&self, definition: &Definition<'_>) -> Option<String>;
    /// Returns the URL of an exercise, or `None` if the output doesn't include it.
    fn exercise(&self, exercise: &Exercise) -> Option<String>;
    /// Returns the URL of a chapter, or `None` if the output doesn't include it.
    fn chapter(&self, section: &Section) -> Option<String>;
    /// Renders a heading. `id` is unique within the text that it belongs to.
    fn heading(&self, level: usize, id: &str, html: &str) -> String;
}

/// Renders the texts of one course.
pub struct Renderer<'c> {
    course: &'c Course,
    terms: Terms<'c>,
    layout: &'c dyn Layout,
}

impl<'c> Renderer<'c> {
    pub fn new(course: &'c Course, layout: &'c dyn Layout) -> Self {
        Self {
            course,
            terms: Terms::new(course),
            layout,
        }
    }

    pub fn terms(&self) -> &Terms<'c> {
        &self.terms
    }

    /// Renders a chapter, with an anchor for each term that it defines.
    pub fn chapter(&self, topic: &Topic, section: &Section, markdown: &str) -> String {
        let scope = Scope {
            topic,
            section: Some(section),
            exercise: None,
        };
        let mut page = Page::new(self, Some(scope));
        page.unanchored = self.terms.of_section(&section.id).collect();
        page.linked = page
            .unanchored
            .iter()
            .map(|term| term.anchor.clone())
            .collect();
        let body = page.chapter(markdown);
        // Links to a term that never appears in bold lead to the top of the chapter.
        let anchors = page.unanchored.iter();
        let anchors = anchors.map(|term| format!("<span id=\"{}\"></span>", term.anchor));
        anchors.chain([body]).collect()
    }

    /// Renders any other text. Terms are linked only if it has a `scope`.
    pub fn text(&self, scope: Option<Scope<'_>>, markdown: &str) -> String {
        Page::new(self, scope).document(markdown)
    }
}

/// Describes an exercise's difficulty and length.
pub(crate) fn effort(exercise: &Exercise) -> String {
    let minutes = count(exercise.minutes as usize, "minute");
    format!("{}, {minutes}", exercise.difficulty.name())
}

/// Parses Markdown, turning raw HTML into text and joining adjacent text, so that a term can span
/// a line break.
fn parse(markdown: &str) -> Vec<Event<'_>> {
    let mut events = Vec::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        let event = match event {
            Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
            Event::SoftBreak => Event::Text("\n".into()),
            Event::Start(Tag::HtmlBlock) => Event::Start(Tag::Paragraph),
            Event::End(TagEnd::HtmlBlock) => Event::End(TagEnd::Paragraph),
            event => event,
        };
        match (events.last_mut(), event) {
            (Some(Event::Text(last)), Event::Text(text)) => *last = format!("{last}{text}").into(),
            (_, event) => events.push(event),
        }
    }
    events
}

/// Whether to add links to the text of an element.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Links {
    Add,
    Omit,
}

/// The state of rendering one text.
struct Page<'p> {
    renderer: &'p Renderer<'p>,
    scope: Option<Scope<'p>>,
    /// The terms that this text defines, until their anchors have been placed.
    unanchored: Vec<&'p Definition<'p>>,
    /// The anchors of the terms that need no further link. Only the first mention is linked.
    linked: HashSet<String>,
    heading_ids: Ids,
}

impl<'p> Page<'p> {
    fn new(renderer: &'p Renderer<'p>, scope: Option<Scope<'p>>) -> Self {
        Self {
            renderer,
            scope,
            unanchored: Vec::new(),
            linked: HashSet::new(),
            heading_ids: Ids::default(),
        }
    }

    /// Renders a chapter, and folds the answers to its review questions.
    fn chapter(&mut self, markdown: &str) -> String {
        let mut html = String::new();
        let mut copied = 0;
        for question in questions::under(questions::REVIEW, markdown) {
            html += &self.document(&markdown[copied..question.range.start]);
            html += &self.document(question.markdown);
            let answer = self.document(question.answer);
            html += &format!("<details><summary>Answer</summary>\n{answer}</details>\n");
            copied = question.range.end;
        }
        html + &self.document(&markdown[copied..])
    }

    fn document(&mut self, markdown: &str) -> String {
        let passages = passages(markdown).into_iter().map(|passage| match passage {
            Passage::Shared(text) => self.render(&parse(text), Links::Add),
            Passage::Tabs(tabs) => self.tabs(&tabs),
        });
        passages.collect()
    }

    /// Renders a passage in every language. On the website, `tabs.js` shows one at a time.
    fn tabs(&mut self, tabs: &[Tab<'_>]) -> String {
        let mut html = String::from("<div class=\"languages\">\n");
        // A term's first mention may be in a tab that the reader never opens.
        let linked = self.linked.clone();
        for Tab { language, body, .. } in tabs {
            let id = language.name();
            let body = self.render(&parse(body), Links::Add);
            html += &format!(
                "<div data-language=\"{id}\">\n\
                 <p class=\"language-name\">{language}</p>\n{body}</div>\n"
            );
            self.linked.clone_from(&linked);
        }
        html + "</div>\n"
    }

    fn render(&mut self, mut events: &[Event<'_>], links: Links) -> String {
        let mut output = Vec::new();
        while let Some(event) = events.first() {
            let custom = match event {
                Event::Start(tag) => self.element(tag, events, links),
                Event::Text(text) if links == Links::Add => Some((self.prose(text), 1)),
                Event::Code(code) if links == Links::Add => self.reference(code).zip(Some(1)),
                _ => None,
            };
            let (event, length) = match custom {
                Some((html, length)) => (Event::InlineHtml(html.into()), length),
                None => (event.clone(), 1),
            };
            output.push(event);
            events = &events[length..];
        }
        let mut rendered = String::new();
        html::push_html(&mut rendered, output.into_iter());
        rendered
    }

    /// Renders the element that `events` starts with, and returns it with its number of events.
    /// Returns `None` if the default rendering applies.
    fn element(
        &mut self,
        tag: &Tag<'_>,
        events: &[Event<'_>],
        links: Links,
    ) -> Option<(String, usize)> {
        let content = || children(events);
        let html = match tag {
            Tag::Heading { level, .. } => {
                let id = slug(&plain(content()), &mut self.heading_ids);
                let html = self.render(content(), Links::Omit);
                self.renderer.layout.heading(*level as usize, &id, &html)
            }
            Tag::Strong => {
                let id = self.anchor(&plain(content())).unwrap_or_default();
                format!(
                    "<strong{id}>{}</strong>",
                    self.render(content(), Links::Omit)
                )
            }
            // An image becomes a link, because the output must work offline.
            Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. } => {
                let html = self.render(content(), Links::Omit);
                let is_web = dest_url.starts_with("https://") || dest_url.starts_with("http://");
                if is_web && links == Links::Add {
                    link(dest_url, &html)
                } else {
                    html
                }
            }
            Tag::CodeBlock(kind) => blocks::code(kind, &plain(content())),
            Tag::Table(alignments) => blocks::table(alignments, &self.rows(content())),
            _ => return None,
        };

        // The element's start and end are events too.
        let event_count = content().len() + 2;
        Some((html, event_count))
    }

    fn rows(&mut self, table: &[Event<'_>]) -> Vec<Vec<Cell>> {
        let mut rows: Vec<Vec<Cell>> = Vec::new();
        for (at, event) in table.iter().enumerate() {
            match (event, rows.last_mut()) {
                (Event::Start(Tag::TableHead | Tag::TableRow), _) => rows.push(Vec::new()),
                (Event::Start(Tag::TableCell), Some(row)) => {
                    let cell = children(&table[at..]);
                    row.push(Cell {
                        html: self.render(cell, Links::Add),
                        text: plain(cell),
                    });
                }
                _ => {}
            }
        }
        rows
    }

    /// Returns an `id` attribute if bold text is the first definition of one of the chapter's terms.
    fn anchor(&mut self, bold: &str) -> Option<String> {
        let bold = bold.replace('\n', " ").to_lowercase();
        let at = self.unanchored.iter().position(|definition| {
            let name = bare_term(definition.term).to_lowercase();
            singulars(bare_term(&bold)).any(|singular| singular == name)
        })?;
        Some(format!(" id=\"{}\"", self.unanchored.remove(at).anchor))
    }

    /// Renders plain text, linking citations and the first mention of each term.
    fn prose(&mut self, text: &str) -> String {
        let mut links = citations::find(text, self.scope);
        let mentions = match self.scope {
            Some(scope) => self.renderer.terms.find(text, scope),
            None => Vec::new(),
        };
        for (range, definition) in mentions {
            let overlaps_link = links
                .iter()
                .any(|(link, _)| link.start < range.end && range.start < link.end);
            if overlaps_link {
                continue;
            }

            let is_first_mention = self.linked.insert(definition.anchor.clone());
            if is_first_mention && let Some(url) = self.renderer.layout.definition(definition) {
                links.push((range, url));
            }
        }
        links.sort_by_key(|(range, _)| range.start);

        let mut html = String::new();
        let mut copied_until = 0;
        for (range, url) in links {
            let before = escape(&text[copied_until..range.start]);
            let words = escape(&text[range.clone()]);
            // Writing to a string cannot fail.
            let _ = write!(html, "{before}{}", link(&url, &words));
            copied_until = range.end;
        }
        html + &escape(&text[copied_until..])
    }

    /// Renders inline code as a link if it refers to an exercise or a chapter.
    fn reference(&self, code: &str) -> Option<String> {
        let url = self.exercise_url(code).or_else(|| self.chapter_url(code))?;
        Some(link(&url, &format!("<code>{}</code>", escape(code))))
    }

    /// Returns the URL of the chapter that a `backlings read` command shows.
    fn chapter_url(&self, command: &str) -> Option<String> {
        let course = self.renderer.course;
        let name = command.strip_prefix("backlings read ")?;
        let section = course.section(name).map(|(_, section)| section);
        let section = section
            .or_else(|| course.section_of(course.exercise(name)?))
            .or_else(|| Some(course.explaining(name)?.1))?;
        self.renderer.layout.chapter(section)
    }

    /// Returns the URL of another exercise with this name. In another topic, a one-word name
    /// such as `select` is more likely to be an identifier.
    fn exercise_url(&self, name: &str) -> Option<String> {
        let course = self.renderer.course;
        let exercise = course.exercise(name).filter(|found| found.name == name)?;
        let scope = self.scope?;
        let is_own = scope.exercise.is_some_and(|own| own.name == name);
        if is_own || (!name.contains('_') && course.topic(exercise).id != scope.topic.id) {
            return None;
        }
        self.renderer.layout.exercise(exercise)
    }
}

/// Renders a link around `html`.
pub(crate) fn link(url: &str, html: &str) -> String {
    format!("<a href=\"{}\">{html}</a>", escape(url))
}

/// Returns the events inside the element that `events` starts with.
fn children<'e, 'm>(events: &'e [Event<'m>]) -> &'e [Event<'m>] {
    let mut depth = 0;
    let end = events.iter().position(|event| {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        depth == 0
    });
    &events[1..end.unwrap_or(1)]
}

fn plain(events: &[Event<'_>]) -> String {
    let texts = events.iter().filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}
