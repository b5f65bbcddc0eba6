//! `backlings init`: creates a workspace.

use std::path::Path;

use backlings_base::exit::{Exit, UsageError};
use backlings_base::text::{self, count};
use backlings_course::{Course, Exercise, FULL_ROADMAP, Roadmap, Section};
use backlings_progress::Store;
use backlings_ui::table::{Column, Table};
use backlings_ui::terminal::{self, Terminal};
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt};
use backlings_workspace::{Created, InitError, InitOptions, Workspace};

use super::shared::open::DEFAULT_WORKSPACE_DIR;
use super::shared::options::Global;

/// What a new learner has chosen to work on.
#[derive(Clone, Copy)]
pub(super) struct Choices<'a> {
    roadmap: &'a str,
    warm_up: bool,
}

pub(crate) fn run(
    global: &Global,
    dir: &Path,
    roadmap: Option<&str>,
    warm_up: bool,
    git: bool,
) -> anyhow::Result<Exit> {
    let course = super::shared::load_course::from_options(global)?;
    if warm_up {
        require_warm_up(&course)?;
    }
    let picked = match roadmap {
        Some(roadmap) => Some(Choices { roadmap, warm_up }),
        None => prompt_choices(&course, warm_up)?,
    };
    let Some(choices) = picked else {
        output::lines(["Canceled. No workspace was created."])?;
        return Ok(Exit::Passed);
    };
    let created = create(&course, dir, choices, git)?;
    let style = Style::stdout();
    let shown = dir.display().to_string();
    let mut lines = vec![
        format!(
            "Created {} with {}{}.",
            style.strong(Tone::Info, &shown),
            count(created.exercises, "exercise"),
            if created.git {
                " and a Git repository"
            } else {
                ""
            }
        ),
        String::new(),
    ];
    let welcome = markdown::lines(&course.messages().welcome, output::page(), &style);
    if !welcome.is_empty() {
        lines.extend(welcome);
        lines.push(String::new());
    }
    lines.extend(shortcuts(&course));
    lines.push("To get started, run:".to_string());
    for command in next_commands(dir) {
        lines.push(format!("  {}", style.paint(Tone::Info, command)));
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}

/// Returns the commands that start watch mode in a new workspace, or that run the first exercise if
/// the terminal doesn't support watch mode.
fn next_commands(dir: &Path) -> Vec<String> {
    let run = if terminal::is_dumb() { " run" } else { "" };
    let shown = invocation::quoted(dir);
    if !invocation::is_cargo_run() {
        return vec![format!("cd {shown}"), format!("backlings{run}")];
    }
    // After a `cd`, cargo would use the workspace's manifest instead of ours.
    let line = if dir == Path::new(DEFAULT_WORKSPACE_DIR) {
        format!("backlings{run}")
    } else {
        format!("backlings -C {shown}{run}")
    };
    vec![invocation::command(&line).into_owned()]
}

/// Tells a new learner that they don't have to work in order. It ends with a blank line.
pub(super) fn shortcuts(course: &Course) -> Vec<String> {
    let mut tip =
        "You can jump to any topic: press l for the list, or run `backlings watch NAME`. \
                   Use `backlings skip` for what you already know."
            .to_string();
    if course.guide().is_ok_and(|guide| guide.plan.is_some()) {
        tip += " If you have an interview coming up, run `backlings plan`.";
    }
    let mut lines = output::paragraph(&tip);
    lines.push(String::new());
    lines
}

/// Fails if the course has no warm-up.
pub(super) fn require_warm_up(course: &Course) -> Result<(), UsageError> {
    match course.warm_up() {
        Some(_) => Ok(()),
        None => Err(UsageError(
            "this course has no warm-up; run the command without --warm-up".into(),
        )),
    }
}

/// Prompts for a roadmap and offers the warm-up, unless `warm_up` already asks for it. Returns
/// `None` if the learner cancels.
pub(super) fn prompt_choices(
    course: &Course,
    warm_up: bool,
) -> anyhow::Result<Option<Choices<'_>>> {
    let Some(roadmap) = prompt_roadmap(course)? else {
        return Ok(None);
    };
    let topic = course.warm_up().filter(|_| !warm_up && prompt::possible());
    let Some(topic) = topic else {
        return Ok(Some(Choices { roadmap, warm_up }));
    };
    let offer = format!(
        "\"{}\" is optional ({}). You can add it later with `backlings roadmap --warm-up`, or drop \
         it with --no-warm-up.",
        topic.title,
        size(course, &course.warm_up_exercises().collect::<Vec<_>>())
    );
    output::lines(output::paragraph(&offer))?;
    let answers = [
        "Yes, start with the warm-up",
        "No, go straight to my roadmap",
    ];
    let picked = prompt::pick("Take the warm-up?", &answers.map(String::from))?;
    Ok(picked.map(|index| Choices {
        roadmap,
        warm_up: index == 0,
    }))
}

/// Prompts for a roadmap. Returns `None` if the learner cancels, and the full roadmap if the
/// session isn't interactive.
fn prompt_roadmap(course: &Course) -> anyhow::Result<Option<&str>> {
    let roadmaps = course.roadmaps();
    if roadmaps.len() < 2 || !prompt::possible() {
        return Ok(Some(FULL_ROADMAP));
    }
    // List the full course last, because beginners are better served by a focused roadmap.
    let (full, mut roadmaps): (Vec<&Roadmap>, Vec<&Roadmap>) = roadmaps
        .iter()
        .partition(|roadmap| roadmap.name == FULL_ROADMAP);
    roadmaps.extend(full);
    let mut table = Table::new([
        ("", Column::Left),
        ("", Column::Flexible),
        ("", Column::Right),
    ]);
    // The prompt can't redraw lines that wrap, so the descriptions are printed above it.
    let mut descriptions = Vec::new();
    for roadmap in &roadmaps {
        let Roadmap {
            name, title, goal, ..
        } = roadmap;
        let mut exercises = course.exercises_in_order(name);
        exercises.retain(|exercise| !course.is_warm_up(exercise));
        table.row([name.clone(), title.clone(), size(course, &exercises)]);
        if !goal.is_empty() {
            let description = format!("{title}: {goal}");
            descriptions.extend(text::wrap(&description, output::page(), "", "  "));
        }
    }
    if !descriptions.is_empty() {
        descriptions.push(String::new());
    }
    output::lines(descriptions)?;
    // Leave room for the selection marker.
    let columns = Terminal::size().width.saturating_sub(3);
    let lines = table.lines(Some(columns), &Style::plain());
    let picked = prompt::pick("Which roadmap?", &lines[1..])?;
    Ok(picked.map(|index| roadmaps[index].name.as_str()))
}

/// Describes the number of exercises and the estimated hours, including reading.
fn size(course: &Course, ordered: &[&Exercise]) -> String {
    if ordered.is_empty() {
        return "no exercises yet".into();
    }
    let mut sections: Vec<&Section> = Vec::new();
    for section in ordered
        .iter()
        .filter_map(|exercise| course.section_of(exercise))
    {
        if !sections.iter().any(|known| known.id == section.id) {
            sections.push(section);
        }
    }
    let exercises: u32 = ordered.iter().map(|exercise| exercise.minutes).sum();
    let chapters: u32 = sections.iter().map(|section| section.minutes).sum();
    let hours = (exercises + chapters).div_ceil(60);
    format!("{}, {hours} h", count(ordered.len(), "exercise"))
}

/// Creates a workspace. Errors caused by the arguments are reported as usage errors.
pub(super) fn create(
    course: &Course,
    dir: &Path,
    choices: Choices<'_>,
    git: bool,
) -> anyhow::Result<Created> {
    let Choices { roadmap, warm_up } = choices;
    course.require_roadmap(roadmap)?;
    let options = InitOptions {
        roadmap: roadmap.to_string(),
        git,
    };
    let created = Workspace::init(dir, course, &options).map_err(|error| match error {
        InitError::Failed { .. } => anyhow::Error::from(error),
        error => UsageError(error.to_string()).into(),
    })?;
    if warm_up {
        let (mut store, _) = Store::open(&created.workspace.state())?;
        store.update(|progress| backlings_study::set_warm_up(course, progress, true))?;
    }
    Ok(created)
}
