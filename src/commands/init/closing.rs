//! What the learner reads after creating a workspace, with whichever command.

use std::path::Path;

use backlings_report::plan;
use backlings_study::servers;
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt, terminal};
use backlings_workspace::Context;
use backlings_workspace::setup::Created;

use super::options::Then;
use crate::commands::shared::open::DEFAULT_WORKSPACE_DIR;

/// Describes the new workspace and what comes next. Returns `false` if the learner wants to come back
/// later.
pub(super) fn print(
    context: &Context,
    created: &Created,
    dir: &Path,
    notes: &[String],
    then: Then,
) -> anyhow::Result<bool> {
    let style = Style::stdout();
    let contents = if created.git {
        "the exercises and a Git repository"
    } else {
        "the exercises"
    };
    let dir_name = style.strong(Tone::Info, dir.display().to_string());

    let mut paragraphs = vec![vec![format!("Created {dir_name} with {contents}.")]];
    if then == Then::Exit {
        let welcome = &context.course.messages().welcome;
        paragraphs.push(markdown::lines(welcome, output::page(), &style));
    }
    paragraphs.extend(notes.iter().map(|note| output::paragraph(note)));

    let overview = overview(context, then)?;
    // Watch mode would cover the overview before the learner could read it.
    let waits_for_key = then == Then::Watch && !overview.is_empty();
    paragraphs.extend(overview);
    paragraphs.retain(|paragraph| !paragraph.concat().is_empty());

    let mut lines = paragraphs.join(&String::new());
    lines.push(String::new());
    if then == Then::Exit {
        lines.push("To get started, run:".into());
        let commands = next_commands(dir).into_iter();
        lines.extend(commands.map(|command| format!("  {}", style.paint(Tone::Info, command))));
    } else if waits_for_key {
        lines.push("Press Enter to start, or Esc to come back later.".into());
    }
    output::lines(lines)?;

    if waits_for_key {
        return Ok(prompt::enter()?);
    }
    Ok(true)
}

/// Names the roadmaps that the learner isn't on, if there are any.
pub(super) fn other_roadmaps(context: &Context) -> String {
    let roadmap = context.roadmap();
    let others: Vec<&str> = context
        .course
        .roadmaps()
        .iter()
        .map(|other| other.name.as_str())
        .filter(|name| *name != roadmap)
        .collect();
    if others.is_empty() {
        return String::new();
    }

    let others = others.join(", ");
    format!(
        "You are on the {roadmap} roadmap. To switch to another ({others}), run \
         `backlings roadmap NAME`."
    )
}

/// Returns the paragraphs about the learner's interview plan and the missing servers.
fn overview(context: &Context, then: Then) -> anyhow::Result<Vec<Vec<String>>> {
    let course = &context.course;
    let progress = context.store.progress();

    let mut paragraphs = Vec::new();
    if let Some(stored) = &progress.interview_plan {
        let guide = course.guide()?;
        let report = plan::Report::new(context, &guide, stored)?;
        paragraphs.push(plan::text::overview(&report));
    }

    // A server that isn't needed for weeks shouldn't delay the first exercise.
    let waiting = if then == Then::Watch {
        servers::waiting_soon(course, progress)
    } else {
        servers::waiting(course, progress)
    };
    if let Some(waiting) = waiting {
        let summary = format!("{} You can start now and do that later.", waiting.summary());
        let notes = [summary].into_iter().chain(waiting.instructions());
        paragraphs.extend(notes.map(|it| output::paragraph(&it)));
    }
    Ok(paragraphs)
}

/// Returns the commands that start watch mode in a new workspace, or that run the first exercise if
/// the terminal doesn't support watch mode.
fn next_commands(dir: &Path) -> Vec<String> {
    let run = if terminal::is_dumb() { " run" } else { "" };
    let shown = invocation::quoted(dir);
    if !invocation::is_cargo_run() {
        let start = invocation::command(&format!("backlings{run}")).into_owned();
        return vec![format!("cd {shown}"), start];
    }
    // After a `cd`, cargo may not find the clone.
    let line = if dir == Path::new(DEFAULT_WORKSPACE_DIR) {
        format!("backlings{run}")
    } else {
        format!("backlings -C {shown}{run}")
    };
    vec![invocation::command(&line).into_owned()]
}
