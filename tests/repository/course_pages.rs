//! Generates the pages at the top of `exercises`, which list the course, and checks that they are
//! current. Like a workspace's `ROADMAP.md`, they take a roadmap's order and weeks from `outline`.

use std::collections::{BTreeMap, HashMap};
use std::{env, fs};

use backlings_base::text::{capitalized, count, escape_markdown};
use backlings_course::{Bundle, Course, Exercise, FULL_ROADMAP, Language, Roadmap, Section, Topic};
use backlings_progress::Progress;
use backlings_study::outline::{Assignment, Content, Unit, exercises_by_week, outline};
use backlings_study::{Step, roadmap_exercises};

use super::root;

const DIR: &str = "exercises";
const REGENERATE: &str = "UPDATE_REFERENCE=1 cargo test --test repository course_pages";

/// A roadmap as a new learner gets it in the default language.
struct Plan<'c> {
    roadmap: &'c Roadmap,
    steps: Vec<Step>,
    units: Vec<Unit<'c>>,
}

impl<'c> Plan<'c> {
    fn new(course: &'c Course, roadmap: &'c Roadmap) -> Self {
        let mut progress = Progress::default();
        progress.set_roadmap(&roadmap.name);

        // Unlike a learner's total, this doesn't depend on the servers that are installed.
        let exercises = roadmap_exercises(course, &progress);
        Self {
            roadmap,
            steps: exercises.into_iter().flat_map(Step::of).collect(),
            units: outline(course, &progress),
        }
    }

    fn file(&self) -> String {
        format!("{}.md", self.roadmap.name)
    }
}

/// Returns the text of each page, by its file name.
fn pages(course: &Course) -> BTreeMap<String, String> {
    let plans: Vec<Plan<'_>> = course
        .roadmaps()
        .iter()
        .filter(|roadmap| roadmap.name != FULL_ROADMAP)
        .map(|roadmap| Plan::new(course, roadmap))
        .collect();

    let mut pages = BTreeMap::new();
    pages.insert("README.md".into(), front_page(course, &plans));
    pages.insert("topics.md".into(), topics_page(course, &plans));
    for plan in &plans {
        pages.insert(plan.file(), roadmap_page(course, plan));
    }

    let notice = format!("<!-- Generated from info.toml. To regenerate it, run: {REGENERATE} -->");
    for text in pages.values_mut() {
        *text = format!("{notice}\n\n{text}");
    }
    pages
}

fn front_page(course: &Course, plans: &[Plan<'_>]) -> String {
    let roadmaps: String = plans.iter().map(roadmap_row).collect();
    let topics: String = course.topics().iter().map(topic_row).collect();
    format!(
        "# The course

The course is an ordered list of chapters and exercises. You follow a roadmap, which takes you through several topics at a
time, week by week. To begin, [run backlings](../README.md). It copies the exercises to your workspace, so don't solve them here.

## Roadmaps

Each roadmap continues the one before it, and you can start with any of them. A *step* is an exercise, or one part of a long one.
A step that needs [a server](../docs/labs.md) is skipped until you install it.

| Roadmap | Experience | Goal | Steps |
| --- | --- | --- | ---: |
{roadmaps}
## Topics

Topics 1 to 19 are the course's subjects. The others are a warm-up, extra practice and projects. The numbers aren't the order of
study. To find a term such as Kafka or JWT, search [the page of all chapters and exercises](topics.md).

| | Topic | Area | Chapters | Exercises |
| ---: | --- | --- | ---: | ---: |
{topics}
## Files

A topic's directory has an introduction (`README.md`), a Markdown file for each chapter and a directory for each exercise. An
exercise has the starting code with its problem statement, the tests, and the hints in `exercise.toml`. Its Python and Go
versions are in `python` and `go`, and all Go versions share the `go.mod` in this directory. The solutions are in
[`solutions`](../solutions/README.md).

[`info.toml`](../info.toml) defines the order, and [the authoring guide](../docs/teaching/authoring.md) explains how to add or
move an exercise.
"
    )
}

fn roadmap_row(plan: &Plan<'_>) -> String {
    let roadmap = plan.roadmap;
    row(&[
        &format!("[{}]({})", roadmap.name, plan.file()),
        &roadmap.experience,
        &escape_markdown(&capitalized(&roadmap.goal)),
        &plan.steps.len().to_string(),
    ])
}

fn topic_row(topic: &Topic) -> String {
    let title = escape_markdown(&topic.title);
    row(&[
        &topic.number.to_string(),
        &format!("[{title}](topics.md#{})", anchor(&topic_heading(topic))),
        &escape_markdown(&topic.category),
        &topic.sections.len().to_string(),
        &topic.exercises.len().to_string(),
    ])
}

fn roadmap_page(course: &Course, plan: &Plan<'_>) -> String {
    let Roadmap {
        name, experience, ..
    } = plan.roadmap;
    let weeks: Vec<String> = exercises_by_week(&plan.units)
        .keys()
        .map(|week| format!("[{week}](#week-{week})"))
        .collect();

    let mut text = format!(
        "# The {name} roadmap

This roadmap of [the course](README.md) is for developers with {experience} of experience. It has {} in {}.
A step is an exercise, or one part of a long one, and each title links to the problem statement. These are the steps in Rust with
every server installed. In [Python and Go](../docs/languages.md), some of them differ, and `backlings list` shows yours.

Go to week {}.
",
        count(plan.steps.len(), "step"),
        count(weeks.len(), "week"),
        weeks.join(" · ")
    );
    for unit in &plan.units {
        text += &unit_section(course, plan, unit);
    }
    text
}

fn unit_section(course: &Course, plan: &Plan<'_>, unit: &Unit<'_>) -> String {
    let heading = escape_markdown(&unit.heading());
    let mut text = format!("\n## {heading}\n\n{}\n", escape_markdown(&unit.why));
    if !unit.interviews.is_empty() {
        text += &format!("\nTimed interviews: `{}`.\n", unit.interviews.join("`, `"));
    }

    let assignments: Vec<_> = unit.assignments().collect();
    for week in assignments.chunk_by(|one, next| one.first.week == next.first.week) {
        let is_named_by_heading = week.len() == assignments.len();
        if !is_named_by_heading && let Some(number) = week[0].first.week {
            text += &format!("\n### Week {number}\n");
        }

        text += "\n| Step | Chapter or exercise | Files | Time |\n| ---: | --- | --- | ---: |\n";
        text.extend(week.iter().map(|it| assignment_row(course, plan, it)));
    }
    text
}

fn assignment_row(course: &Course, plan: &Plan<'_>, assignment: &Assignment<'_, '_>) -> String {
    let time = format!("{} min", assignment.minutes);
    let (exercise, step) = match &assignment.first.content {
        Content::Chapter(section) => return row(&["", &chapter(course, section), "", &time]),
        Content::Step(exercise, step) => (*exercise, step),
    };

    let first = plan.steps.iter().position(|it| it == step).unwrap() + 1;
    let step_count = match &assignment.parts {
        Some(parts) => parts.clone().count(),
        None => Step::of(exercise).len(),
    };
    let numbers = match step_count {
        1 => first.to_string(),
        _ => format!("{first}-{}", first + step_count - 1),
    };

    let mut title = statement(exercise);
    if let Some(parts) = assignment.parts_label() {
        title += &format!(", {parts}");
    }
    row(&[&numbers, &title, &files(course, exercise), &time])
}

fn topics_page(course: &Course, plans: &[Plan<'_>]) -> String {
    let places = places(plans);

    let mut text = String::from(
        "# All chapters and exercises

This page lists [the course](README.md) by topic. Each chapter is followed by its exercises, and each title links to the problem
statement. The last column says where a roadmap first has the exercise if you work in Rust. It is blank for extra practice.
",
    );
    for topic in course.topics() {
        text += &format!(
            "\n## {}\n\nStart with the [introduction]({}/README.md).\n\n",
            escape_markdown(&topic_heading(topic)),
            topic.dir()
        );
        text += "| Chapter or exercise | Files | Roadmap |\n| --- | --- | --- |\n";

        for section in &topic.sections {
            text += &row(&[&chapter(course, section), "", ""]);
            for name in section.exercises() {
                let exercise = course.exercise(name).unwrap();
                let place = places.get(name).map_or("", String::as_str);
                text += &row(&[&statement(exercise), &files(course, exercise), place]);
            }
        }
    }
    text
}

/// Maps an exercise's name to a link to the first week that has it.
fn places(plans: &[Plan<'_>]) -> HashMap<String, String> {
    let mut places = HashMap::new();
    for plan in plans {
        for (week, names) in exercises_by_week(&plan.units) {
            let roadmap = &plan.roadmap.name;
            let link = format!("[{roadmap}, week {week}]({}#week-{week})", plan.file());
            for name in names {
                places.entry(name).or_insert_with(|| link.clone());
            }
        }
    }
    places
}

fn topic_heading(topic: &Topic) -> String {
    format!("{}. {}", topic.number, topic.title)
}

fn chapter(course: &Course, section: &Section) -> String {
    let (topic, _) = course.section(&section.id).unwrap();
    let title = escape_markdown(&section.title);
    format!("**Read: {}**", link(&title, &section.chapter_path(topic)))
}

/// Links an exercise's title to its stub, or to the README of a stage or a ticket.
fn statement(exercise: &Exercise) -> String {
    let title = link(&escape_markdown(&exercise.title), &exercise.main_path());
    match exercise.languages()[..] {
        [only] if only != Language::Rust && only != Language::Any => {
            format!("{title} ({only} only)")
        }
        _ => title,
    }
}

/// Links to an exercise's directory, its tests and its solution.
fn files(course: &Course, exercise: &Exercise) -> String {
    let name = link(&format!("`{}`", exercise.name), &exercise.shared_dir());
    if !exercise.has_tests_file() {
        return name;
    }

    let tests_file = exercise.tests_file();
    let tests = format!("{}/{tests_file}", course.source_dir(exercise, &tests_file));

    let solution = if exercise.edits_project() {
        Course::changes_path(exercise, Language::Rust)
    } else if exercise.files.len() == 1 {
        exercise.solution_path()
    } else {
        exercise.solution_root()
    };

    let links = [name, link("tests", &tests), link("solution", &solution)];
    links.join(" · ")
}

/// Links to a path that is relative to the repository's root.
fn link(markdown: &str, path: &str) -> String {
    match path.strip_prefix(&format!("{DIR}/")) {
        Some(inside) => format!("[{markdown}]({inside})"),
        None => format!("[{markdown}](../{path})"),
    }
}

fn row(cells: &[&str]) -> String {
    let cells: Vec<String> = cells.iter().map(|cell| cell.replace('|', "\\|")).collect();
    format!("| {} |\n", cells.join(" | "))
}

/// Returns the fragment that GitHub and editors derive from a heading.
fn anchor(heading: &str) -> String {
    let mut anchor = heading.to_lowercase().replace(' ', "-");
    anchor.retain(|it| it.is_alphanumeric() || it == '-' || it == '_');
    anchor
}

/// Returns whether a link on the page `file` leads to a file, a directory or a heading of `pages`.
fn resolves(pages: &BTreeMap<String, String>, file: &str, target: &str) -> bool {
    let Some((path, fragment)) = target.split_once('#') else {
        return pages.contains_key(target) || root().join(Bundle::join(DIR, target)).exists();
    };

    let page = &pages[if path.is_empty() { file } else { path }];
    let mut headings = page.lines().filter(|line| line.starts_with('#'));
    headings.any(|heading| anchor(heading.trim_start_matches(['#', ' '])) == fragment)
}

#[test]
fn the_pages_are_current() {
    let course = Course::from_dir(root()).unwrap();
    assert_eq!(course.unknown_steps(), [""; 0]);

    let pages = pages(&course);
    for (file, expected) in &pages {
        let path = root().join(DIR).join(file);
        let actual = fs::read_to_string(&path).unwrap_or_default();
        if actual == *expected {
            continue;
        }

        assert!(
            env::var_os("UPDATE_REFERENCE").is_some(),
            "{DIR}/{file} is out of date:\n{}\nRegenerate it with `{REGENERATE}`.",
            diffy::create_patch(&actual, expected)
        );
        fs::write(path, expected).unwrap();
    }

    for entry in fs::read_dir(root().join(DIR)).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        let is_left_over = file.ends_with(".md") && !pages.contains_key(&file);
        assert!(!is_left_over, "{DIR}/{file} isn't generated, so remove it");
    }
}

#[test]
fn every_link_resolves_and_every_exercise_is_listed() {
    let course = Course::from_dir(root()).unwrap();
    let pages = pages(&course);

    let mut broken_links = Vec::new();
    for (file, text) in &pages {
        for rest in text.split("](").skip(1) {
            let (target, _) = rest.split_once(')').unwrap();
            if !resolves(&pages, file, target) {
                broken_links.push(format!("{file}: {target}"));
            }
        }
    }
    assert!(broken_links.is_empty(), "{broken_links:#?}");

    for name in course.exercise_names() {
        let is_listed = pages["topics.md"].contains(&format!("[`{name}`]"));
        assert!(is_listed, "{name} is in no section of info.toml");
    }
}
