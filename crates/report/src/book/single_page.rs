//! Renders chapters as a self-contained HTML page without scripts. The page supports dark mode,
//! small screens and screen readers.

use std::fmt::Write as _;

use backlings_base::text::count;
use backlings_course::{Course, CourseError, Exercise, Section, Topic};
use backlings_ui::html::escape;

use super::html::terms::Definition;
use super::html::{BLOCKS_CSS, Layout, Renderer, effort};

const CSS: &str = include_str!("single_page.css");

/// An ordered list of chapters, each with its topic and Markdown source.
pub struct SinglePage<'t> {
    course: &'t Course,
    chapters: Vec<(&'t Topic, &'t Section, String)>,
}

impl<'t> SinglePage<'t> {
    /// Loads the chapters of `sections`, skipping any that haven't been written.
    pub fn new(
        course: &'t Course,
        sections: impl Iterator<Item = (&'t Topic, &'t Section)>,
    ) -> Result<Self, CourseError> {
        let mut chapters = Vec::new();
        for (topic, section) in sections {
            if let Some(text) = course.chapter(topic, section)? {
                chapters.push((topic, section, text));
            }
        }
        Ok(Self { course, chapters })
    }

    fn includes(&self, section: &Section) -> bool {
        self.chapters.iter().any(|(_, own, _)| own.id == section.id)
    }

    /// Renders the HTML page.
    pub fn render(&self) -> String {
        let title = escape(self.course.name());
        let mut page = format!(
            "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <meta name=\"color-scheme\" content=\"light dark\">\n<title>{title}</title>\n<style>\n{CSS}{BLOCKS_CSS}</style>\n</head>\n\
             <body>\n<header>\n<h1>{title}</h1>\n</header>\n<nav aria-label=\"Chapters\">\n"
        );

        self.add_contents(&mut page);
        page.push_str("</nav>\n<main>\n");

        let renderer = Renderer::new(self.course, self);
        for (topic, section, text) in &self.chapters {
            let _ = writeln!(page, "<article id=\"{}\">", section.id);
            page.push_str(&renderer.chapter(topic, section, text));
            self.add_exercises(section, &mut page);
            page.push_str("</article>\n");
        }
        page.push_str("</main>\n</body>\n</html>\n");
        page
    }

    /// Adds the table of contents, which groups the chapters by topic.
    fn add_contents(&self, page: &mut String) {
        for chapters in self
            .chapters
            .chunk_by(|(topic, ..), (next, ..)| topic.id == next.id)
        {
            let (topic, ..) = chapters[0];
            // Writing to a string cannot fail.
            let _ = writeln!(page, "<h2>{}</h2>\n<ol>", escape(&topic.title));

            for (_, section, _) in chapters {
                let id = &section.id;
                let title = escape(&section.title);
                let time = count(section.minutes as usize, "minute");
                let _ = writeln!(
                    page,
                    "<li><a href=\"#{id}\">{title}</a> <small>{time}</small></li>"
                );
            }
            page.push_str("</ol>\n");
        }
    }

    fn add_exercises(&self, section: &Section, page: &mut String) {
        for (title, names) in [
            ("Exercises", &section.core),
            ("Further practice", &section.deeper),
        ] {
            if names.is_empty() {
                continue;
            }
            let _ = writeln!(page, "<h3>{title}</h3>\n<ul>");
            for exercise in names.iter().filter_map(|name| self.course.exercise(name)) {
                let _ = writeln!(
                    page,
                    "<li id=\"exercise-{0}\"><code>{0}</code> {1} <small>{2}</small></li>",
                    exercise.name,
                    escape(&exercise.title),
                    effort(exercise)
                );
            }
            page.push_str("</ul>\n");
        }
    }
}

impl Layout for SinglePage<'_> {
    fn definition(&self, definition: &Definition<'_>) -> Option<String> {
        self.includes(definition.section)
            .then(|| format!("#{}", definition.anchor))
    }

    fn exercise(&self, exercise: &Exercise) -> Option<String> {
        self.includes(self.course.section_of(exercise)?)
            .then(|| format!("#exercise-{}", exercise.name))
    }

    fn chapter(&self, section: &Section) -> Option<String> {
        self.includes(section).then(|| format!("#{}", section.id))
    }

    /// Demotes the heading by one level, because the page's title is the `<h1>`.
    fn heading(&self, level: usize, _id: &str, html: &str) -> String {
        let level = (level + 1).min(4);
        format!("<h{level}>{html}</h{level}>\n")
    }
}
