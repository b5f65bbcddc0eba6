//! The website's pages for the course, its topics, its chapters and its exercises.

use backlings_base::text::count;
use backlings_course::{
    Course, CourseError, Exercise, ExerciseKind, FULL_ROADMAP, Roadmap, Section, Topic,
    escape_controls,
};
use backlings_ui::html::escape;
use backlings_ui::markdown::without_title;

use super::starter_code;
use crate::book::html::terms::{Definition, Scope};
use crate::book::html::words::{Ids, slug};
use crate::book::html::{Layout, Renderer, effort, link};

/// A page of the website.
pub(super) struct Page {
    /// The path without an extension. Every page except the home page is one directory deep.
    pub(super) path: String,
    pub(super) title: String,
    pub(super) html: String,
}

impl Page {
    /// Creates a page with its title as the heading above `body`.
    pub(super) fn new(path: String, title: &str, body: &str) -> Self {
        Self {
            path,
            title: title.into(),
            html: Site.heading(1, "title", &escape(title)) + body,
        }
    }
}

/// The website's layout.
pub(super) struct Site;

impl Layout for Site {
    fn definition(&self, definition: &Definition<'_>) -> Option<String> {
        let page = url(&chapter_path(definition.section));
        Some(format!("{page}#{}", definition.anchor))
    }

    fn exercise(&self, exercise: &Exercise) -> Option<String> {
        Some(url(&exercise_path(exercise)))
    }

    fn chapter(&self, section: &Section) -> Option<String> {
        Some(url(&chapter_path(section)))
    }

    fn heading(&self, level: usize, id: &str, html: &str) -> String {
        let html = html.replace("&lt;", &escape(&searchable("<")));
        format!("<h{level} id=\"{id}\"><a class=\"header\" href=\"#{id}\">{html}</a></h{level}>\n")
    }
}

/// mdBook's search results insert titles and headings as HTML without escaping them. An invisible
/// word joiner after each `<` keeps it from starting a tag.
pub(super) fn searchable(title: &str) -> String {
    title.replace('<', "<\u{2060}")
}

/// Returns the URL of a page, relative to any page other than the home page.
pub(super) fn url(path: &str) -> String {
    format!("../{path}.html")
}

/// Returns the roadmaps that have a page. The one for the whole course is the book itself.
pub(super) fn roadmaps(course: &Course) -> impl Iterator<Item = &Roadmap> {
    course
        .roadmaps()
        .iter()
        .filter(|it| it.name != FULL_ROADMAP)
}

pub(super) fn roadmap_path(roadmap: &Roadmap) -> String {
    format!("roadmaps/{}", roadmap.name)
}

fn topic_path(topic: &Topic) -> String {
    format!("topics/{}", topic.id)
}

fn chapter_path(section: &Section) -> String {
    format!("chapters/{}", section.id)
}

fn exercise_path(exercise: &Exercise) -> String {
    format!("exercises/{}", exercise.name)
}

pub(super) fn home(course: &Course) -> Page {
    let mut body = String::from(
        "<p>This book contains the course's chapters and problem statements. To solve the \
         exercises, run <code>backlings</code> in a terminal.</p>\n\
         <p>Press <kbd>/</kbd> to search, and <kbd>←</kbd> or <kbd>→</kbd> to turn the page.</p>\n",
    );
    body += &list("Where to start", starting_points(course).into_iter());
    body += &list("Work on a whole service", service_topics(course));
    for part in course
        .topics()
        .chunk_by(|one, two| one.category == two.category)
    {
        let topics = part.iter().map(|topic| {
            let title = link(
                &format!("{}.html", topic_path(topic)),
                &escape(&topic.title),
            );
            let chapters = count(topic.sections.len(), "chapter");
            let exercises = count(topic.exercises.len(), "exercise");
            format!("{title} <small>{chapters}, {exercises}</small>")
        });
        body += &list(&part[0].category, topics);
    }
    Page::new("index".into(), course.name(), &body)
}

/// Suggests the warm-up's first chapter and the roadmaps, or else the course's first chapter.
fn starting_points(course: &Course) -> Vec<String> {
    let chapter = |section: &Section| {
        link(
            &format!("{}.html", chapter_path(section)),
            &escape(&section.title),
        )
    };

    let mut items = Vec::new();
    if let Some(topic) = course.warm_up()
        && let Some(section) = topic.sections.first()
    {
        items.push(format!(
            "<strong>{}</strong> (optional): start with {}.",
            escape(&topic.title),
            chapter(section)
        ));
    }

    for roadmap in roadmaps(course) {
        let page = format!("{}.html", roadmap_path(roadmap));
        let title = link(&page, &escape(&roadmap.title));
        let experience = escape(&roadmap.experience);
        items.push(format!(
            "<strong>{title}</strong> <small>{experience}</small>"
        ));
    }

    if items.is_empty()
        && let Some((_, section)) = course.sections().next()
    {
        items.push(format!("Start with {}.", chapter(section)));
    }
    items
}

/// Introduces the topics that consist of a project's stages, of incidents or of tickets.
fn service_topics(course: &Course) -> impl Iterator<Item = String> {
    course.topics().iter().filter_map(|topic| {
        let first = course.exercise(topic.exercises.first()?)?;
        let task = match first.kind {
            ExerciseKind::Code(_) | ExerciseKind::Files => return None,
            ExerciseKind::Incident(_) => {
                "Start from an alert, mitigate the outage and fix its cause."
            }
            ExerciseKind::Stage(_) => "Build a service of your own, one stage at a time.",
            ExerciseKind::Ticket(_) => {
                "Work from a report, in a Git repository that someone else wrote."
            }
        };
        let title = link(
            &format!("{}.html", topic_path(topic)),
            &escape(&topic.title),
        );
        Some(format!("{title}. {task}"))
    })
}

pub(super) fn topic(
    course: &Course,
    renderer: &Renderer<'_>,
    topic: &Topic,
) -> Result<Page, CourseError> {
    let readme = format!("exercises/{}/README.md", topic.dir());
    let mut body = String::new();
    if course.bundle().contains(&readme) {
        let text = course.bundle().text(&readme)?;
        let scope = Scope {
            topic,
            section: None,
            exercise: None,
        };
        body = renderer.text(Some(scope), without_title(&escape_controls(&text)));
    }

    let chapters = topic.sections.iter().map(|section| {
        let minutes = count(section.minutes as usize, "minute");
        format!("{} <small>{minutes}</small>", chapter_link(section))
    });
    body += &list("Chapters", chapters);
    body += &list(
        "Exercises",
        without_section(course, topic).map(|it| exercise_item(course, it)),
    );
    Ok(Page::new(topic_path(topic), &topic.title, &body))
}

/// Returns the topic's exercises that no section lists.
pub(super) fn without_section<'c>(
    course: &'c Course,
    topic: &'c Topic,
) -> impl Iterator<Item = &'c Exercise> {
    let exercises = topic
        .exercises
        .iter()
        .filter_map(|name| course.exercise(name));
    exercises.filter(|exercise| course.section_of(exercise).is_none())
}

pub(super) fn chapter(
    course: &Course,
    renderer: &Renderer<'_>,
    topic: &Topic,
    section: &Section,
) -> Result<Page, CourseError> {
    let text = course.chapter(topic, section)?;
    let text = text
        .as_deref()
        .unwrap_or("This chapter hasn't been written yet.");
    let mut body = renderer.chapter(topic, section, without_title(text));
    for (title, names) in [
        ("Exercises", &section.core),
        ("Further practice", &section.deeper),
    ] {
        let exercises = names.iter().filter_map(|name| course.exercise(name));
        body += &list(title, exercises.map(|it| exercise_item(course, it)));
    }
    Ok(Page::new(chapter_path(section), &section.title, &body))
}

pub(super) fn exercise(
    course: &Course,
    renderer: &Renderer<'_>,
    exercise: &Exercise,
) -> Result<Page, CourseError> {
    let scope = Scope {
        topic: course.topic(exercise),
        section: course.section_of(exercise),
        exercise: Some(exercise),
    };

    let mut facts = format!("Exercise: {}.", effort(exercise));
    if let Some(section) = scope.section {
        facts += &format!(" Chapter: {}.", chapter_link(section));
    }
    if !exercise.other_titles.is_empty() {
        facts += &format!(
            " Also known as {}.",
            escape(&exercise.other_titles.join(", "))
        );
    }

    let problem = course.problem_markdown(exercise)?;
    let body = format!(
        "<p><small>{facts}</small></p>\n{}{}{}",
        renderer.text(Some(scope), without_title(&problem)),
        how_to_start(exercise),
        starter_code::html(course, exercise, &Site)?,
    );
    Ok(Page::new(
        exercise_path(exercise),
        &exercise_title(course, exercise),
        &body,
    ))
}

fn how_to_start(exercise: &Exercise) -> String {
    let name = &exercise.name;

    if let Some(runbook) = exercise.runbook_path() {
        format!(
            "<p>To investigate this incident, read <code>{}</code> in your workspace, then look at \
             the dashboard and run the tests:</p>\n\
             <pre><code>backlings inspect {name}\nbacklings run {name}</code></pre>\n",
            escape(&runbook)
        )
    } else if exercise.is_ticket() {
        format!(
            "<p>To open this ticket's Git repository in your workspace, run:</p>\n\
             <pre><code>backlings watch {name}</code></pre>\n"
        )
    } else {
        let main = escape(&exercise.edit_path());
        format!(
            "<p>To solve this exercise, edit <code>{main}</code> in your workspace and run:</p>\n\
             <pre><code>backlings run {name}</code></pre>\n"
        )
    }
}

/// Returns an exercise's title, with its number if it is a stage.
fn exercise_title(course: &Course, exercise: &Exercise) -> String {
    let title = &exercise.title;
    let stages = match exercise.project() {
        Some(project) if exercise.is_stage() => course.stages(project),
        _ => return title.clone(),
    };

    match stages.iter().position(|stage| stage.name == exercise.name) {
        Some(index) => format!("Stage {}: {title}", index + 1),
        None => format!("Side stage: {title}"),
    }
}

pub(super) fn chapter_link(section: &Section) -> String {
    link(&url(&chapter_path(section)), &escape(&section.title))
}

pub(super) fn exercise_item(course: &Course, exercise: &Exercise) -> String {
    let title = escape(&exercise_title(course, exercise));
    let title = link(&url(&exercise_path(exercise)), &title);
    format!("{title} <small>{}</small>", effort(exercise))
}

/// Renders a list of HTML items below a heading, or nothing if there are no items.
fn list(title: &str, items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    if items.is_empty() {
        return String::new();
    }
    // The prefix keeps the ID apart from those of the text's own headings, and keeps the list out
    // of the search index.
    let id = format!("list_{}", slug(title, &mut Ids::default()));
    let heading = Site.heading(2, &id, &escape(title));
    format!(
        "{heading}<ul>\n<li>{}</li>\n</ul>\n",
        items.join("</li>\n<li>")
    )
}
