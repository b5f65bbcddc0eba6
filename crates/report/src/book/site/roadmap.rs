//! The website's page for a roadmap.

use backlings_base::text::{capitalized, minutes};
use backlings_course::{Course, Roadmap};
use backlings_progress::Progress;
use backlings_study::outline::{Content, Entry, outline};
use backlings_ui::html::escape;

use super::pages::{Page, Site, chapter_link, exercise_item, roadmap_path};
use crate::book::html::Layout;

/// Lists the chapters and exercises that a new learner gets, under each block's theme.
pub(super) fn page(course: &Course, roadmap: &Roadmap) -> Page {
    let mut body = format!(
        "<p>{}.</p>\n<p>To follow this roadmap, run <code>backlings roadmap {}</code>. Your \
         workspace's <code>ROADMAP.md</code> then has this list for your own languages.</p>\n",
        escape(&capitalized(roadmap.goal.trim_end_matches('.'))),
        escape(&roadmap.name)
    );

    let mut progress = Progress::default();
    progress.set_roadmap(&roadmap.name);

    for (number, unit) in (1..).zip(outline(course, &progress)) {
        let items: String = unit
            .entries
            .iter()
            .filter_map(|entry| item(course, entry))
            .collect();
        let time = minutes(unit.entries.iter().map(|it| it.minutes).sum());
        // As in the other lists, the ID's prefix keeps it out of the search index.
        body += &Site.heading(2, &format!("list_{number}"), &escape(&unit.heading()));
        body += &format!(
            "<p>{} <small>{time}</small></p>\n<ul>\n{items}</ul>\n",
            escape(&unit.why)
        );
        if !unit.interviews.is_empty() {
            let commands = Vec::from_iter(unit.interviews.iter().map(|it| escape(it)));
            let commands = commands.join("</code>, <code>");
            body += &format!("<p>Timed interviews: <code>{commands}</code>.</p>\n");
        }
    }
    Page::new(roadmap_path(roadmap), &roadmap.title, &body)
}

fn item(course: &Course, entry: &Entry<'_>) -> Option<String> {
    let html = match &entry.content {
        Content::Chapter(it) => format!(
            "Read: {} <small>{} minutes</small>",
            chapter_link(it),
            it.minutes
        ),
        Content::Step(_, step) if step.part.as_ref().is_some_and(|it| it.number > 1) => {
            return None;
        }
        Content::Step(exercise, _) => exercise_item(course, exercise),
    };
    Some(format!("<li>{html}</li>\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_has_every_theme_and_links_to_each_exercise_once() {
        let course = Course::in_repository();
        let roadmap = course.roadmap("mid").unwrap();
        let html = page(&course, roadmap).html;
        assert!(roadmap.blocks().all(|it| html.contains(&escape(&it.theme))));
        assert_eq!(html.matches("exercises/conduit_postgres.html").count(), 1);
    }
}
