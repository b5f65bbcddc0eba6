//! Generates the mdBook project for a course: its settings, table of contents and pages.
//!
//! mdBook has no setting to disable raw HTML, so it never sees the course's Markdown. Each page is
//! rendered by [`Renderer`], which escapes the course's text, and passed on as a single HTML block.

mod glossary;
mod pages;
mod roadmap;
mod starter_code;

use std::fmt::Write as _;

use backlings_base::text::escape_markdown;
use backlings_course::{Course, CourseError, Exercise, File};

use crate::book::html::{BLOCKS_CSS, Renderer};
use pages::{Page, Site, searchable};

const SETTINGS: &str = include_str!("book.toml.txt");
const CSS: &str = concat!(include_str!("site.css"), include_str!("figures.css"));
const SEARCH_SCRIPT: &str = include_str!("search.js");
const TABS_SCRIPT: &str = include_str!("tabs.js");

/// Returns the project's files, with paths relative to its root.
pub fn files(course: &Course) -> Result<Vec<File>, CourseError> {
    let renderer = Renderer::new(course, &Site);
    let exercise_page = |exercise: &Exercise| pages::exercise(course, &renderer, exercise);

    // Each page is added with its depth in the table of contents.
    let mut project = Project::default();
    project.add(0, pages::home(course));
    for roadmap in pages::roadmaps(course) {
        project.add(1, roadmap::page(course, roadmap));
    }

    for part in course
        .topics()
        .chunk_by(|one, two| one.category == two.category)
    {
        project.start_part(&part[0].category);
        for topic in part {
            project.add(0, pages::topic(course, &renderer, topic)?);
            for section in &topic.sections {
                project.add(1, pages::chapter(course, &renderer, topic, section)?);
                for exercise in section.exercises().filter_map(|name| course.exercise(name)) {
                    project.add(2, exercise_page(exercise)?);
                }
            }
            for exercise in pages::without_section(course, topic) {
                project.add(1, exercise_page(exercise)?);
            }
        }
    }

    if let Some((index, letters)) = glossary::pages(course, &renderer)? {
        project.start_part("Reference");
        project.add(0, index);
        for page in letters {
            project.add(1, page);
        }
    }

    let title = toml::Value::from(course.name());
    project.files.extend([
        file("src/SUMMARY.md", project.summary),
        file(
            "book.toml",
            format!("[book]\ntitle = {title}\n\n{SETTINGS}"),
        ),
        file("search.js", SEARCH_SCRIPT.into()),
        file("tabs.js", TABS_SCRIPT.into()),
        file("site.css", format!("{CSS}{BLOCKS_CSS}")),
    ]);
    Ok(project.files)
}

#[derive(Default)]
struct Project {
    files: Vec<File>,
    /// The table of contents, in the format of `SUMMARY.md`.
    summary: String,
}

impl Project {
    fn start_part(&mut self, title: &str) {
        // Writing to a string cannot fail.
        let _ = writeln!(self.summary, "\n# {}\n", escape_markdown(title));
    }

    fn add(&mut self, depth: usize, page: Page) {
        let indent = "  ".repeat(depth);
        let title = escape_markdown(&searchable(&page.title));
        let _ = writeln!(self.summary, "{indent}- [{title}]({}.md)", page.path);

        // A blank line would end the HTML block, and Markdown parsing would resume.
        let html = page.html.replace(['\n', '\r'], "&#10;");
        let name = format!("src/{}.md", page.path);
        self.files.push(file(&name, format!("<div>{html}</div>\n")));
    }
}

fn file(name: &str, text: String) -> File {
    File {
        name: name.into(),
        bytes: text.into_bytes(),
    }
}
