//! `backlings show`: prints an exercise's details.

use backlings_base::exit::Exit;
use backlings_base::text::{self, count};
use backlings_course::{Exercise, Resource, Status};
use backlings_judge::labs::missing_server;
use backlings_ui::{Mark, Style, Tone, output};
use backlings_workspace::Context;
use serde::Serialize;

use super::shared::json::ExerciseJson;
use super::shared::open;
use super::shared::options::{Format, Global};

/// Returns the title of the exercise's chapter and the command to read it.
fn chapter(context: &Context, exercise: &Exercise) -> String {
    match context.course.section_of(exercise) {
        Some(section) => format!("{} (run `backlings read`)", section.title),
        None => "none".into(),
    }
}

pub(crate) fn run(global: &Global, word: Option<&str>, format: Format) -> anyhow::Result<Exit> {
    let context = open::context(global)?;
    let exercise = context.exercise(word)?;
    let tests = context.course.apparent_tests(exercise)?;
    let status = context.status(exercise);
    let current = context
        .current()
        .is_some_and(|current| current.name == exercise.name);
    let shown = context.workspace.seen_hints(exercise, &context.store).len();
    if format == Format::Json {
        #[derive(Serialize)]
        struct Show<'a> {
            exercise: ExerciseJson<'a>,
            tests: &'a [String],
            covers: &'a [String],
            prerequisites: &'a [String],
            group: &'a str,
            hints: usize,
            hints_shown: usize,
        }
        output::json(&Show {
            exercise: ExerciseJson::new(&context, exercise, current),
            tests: &tests,
            covers: &exercise.covers,
            prerequisites: &exercise.prerequisites,
            group: &context.course.group(exercise).name,
            hints: exercise.hints.len(),
            hints_shown: shown,
        })?;
        return Ok(Exit::Passed);
    }
    let style = Style::stdout();
    let mark = Mark::done_if(status == Status::Done);
    let row = |name: &str, value: String| {
        format!(
            "  {}  {value}",
            style.paint(Tone::Dim, format!("{name:<11}"))
        )
    };
    let hide_pattern = context.unsolved_problems().contains(&exercise.name);
    let chapter = if hide_pattern {
        "hidden during the mock interview".into()
    } else {
        chapter(&context, exercise)
    };
    let mut lines = vec![
        format!(
            "{} {}  {}",
            style.sign(mark),
            style.strong(Tone::Strong, &exercise.name),
            exercise.title
        ),
        String::new(),
        row("topic", context.course.topic(exercise).title.clone()),
        row("chapter", chapter),
        row(
            "status",
            format!(
                "{}{}",
                if context.is_skipped(exercise) {
                    "skipped"
                } else {
                    status.name()
                },
                if current { ", current" } else { "" }
            ),
        ),
        row(
            "difficulty",
            format!(
                "{}, about {}",
                exercise.difficulty.name(),
                count(exercise.minutes as usize, "minute")
            ),
        ),
        row("file", exercise.main_path()),
    ];
    if let Some(server) = exercise.server {
        let mut value = format!("optional; runs against a real {} server.", server.product());
        if let Some(error) = missing_server(exercise) {
            value += &format!(" It can't run yet: {}. {}", error.what, error.help);
        }
        let (first, rest) = (row("lab", String::new()), row("", String::new()));
        lines.extend(text::wrap(&value, output::page(), &first, &rest));
    }
    if exercise.is_stage() {
        lines.push(row("project", exercise.code_dir()));
        let previous = context.course.previous_stage(exercise);
        lines.extend(previous.map(|stage| row("follows", stage.name.clone())));
    }
    if exercise.is_incident() {
        lines.push(row("runbook", exercise.runbook_path()));
        let command = format!("run `backlings inspect {}`", exercise.name);
        lines.push(row("dashboard", command));
    }
    // An incident's or a ticket's concepts would give away its cause.
    let hide_pattern =
        hide_pattern || (exercise.is_incident() || exercise.is_ticket()) && status != Status::Done;
    for (name, values, hidden) in [
        ("aliases", &exercise.other_titles, false),
        ("concepts", &exercise.concepts, hide_pattern),
        ("builds on", &exercise.prerequisites, hide_pattern),
    ] {
        if !values.is_empty() && !hidden {
            lines.push(row(name, values.join(", ")));
        }
    }
    if let Some(table) = &exercise.complexity
        && status == Status::Done
        && !context.store.progress().in_review(&exercise.name)
    {
        let [time, space] = Resource::ALL.map(|resource| table.reference(resource));
        let value = format!("{time} time, {space} space, where {}", table.variables);
        let (first, rest) = (row("complexity", String::new()), row("", String::new()));
        lines.extend(text::wrap(&value, output::page(), &first, &rest));
    }
    let guide = context.course.guide()?;
    for (index, name) in exercise.companies.iter().enumerate() {
        let title = if index == 0 { "companies" } else { "" };
        let emphasis = guide
            .company(name)
            .map(|company| company.emphasis.join(", "));
        let suffix = emphasis.map_or_else(String::new, |emphasis| {
            style.paint(Tone::Dim, format!(" ({emphasis})"))
        });
        lines.push(row(title, format!("{name}{suffix}")));
    }
    if !exercise.is_python() {
        lines.push(row("crates", context.course.group(exercise).about.clone()));
    }
    lines.push(row(
        "hints",
        format!("{shown} of {} shown", exercise.hints.len()),
    ));
    lines.push(row("tests", String::new()));
    lines.extend(
        tests
            .iter()
            .map(|test| format!("    {}", test.replace('_', " "))),
    );
    output::lines(lines)?;
    Ok(Exit::Passed)
}
