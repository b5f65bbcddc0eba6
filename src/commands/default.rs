//! `backlings` without a subcommand: starts watch mode, first creating a workspace if needed.

use backlings_base::exit::{Exit, UsageError};
use backlings_base::text;
use backlings_course::Course;
use backlings_ui::editor::Host;
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt, terminal};
use backlings_workspace::setup::SourceClone;

use super::init::Then;
use super::shared::load_course;
use super::shared::open::{DEFAULT_WORKSPACE_DIR, current_dir, is_workspace_chosen};
use super::shared::options::Global;
use super::{init, watch};

pub(crate) fn run(global: &Global) -> anyhow::Result<Exit> {
    if is_workspace_chosen(global)? || create_workspace(global)? {
        return watch::by_default(global);
    }
    Ok(Exit::Passed)
}

/// Returns whether to go on to the first exercise.
fn create_workspace(global: &Global) -> anyhow::Result<bool> {
    let course = load_course::from_options(global)?;
    if !prompt::possible() {
        if global.track.is_some() || !SourceClone::is_at(&current_dir()?) {
            return Err(no_workspace(watch::WITHOUT_TERMINAL).into());
        }
        return init::create(global, course, &init::Options::suggested(), Then::Continue);
    }
    if terminal::is_dumb() {
        init::create(global, course, &init::Options::default(), Then::Exit)?;
        return Ok(false);
    }

    output::lines(welcome(&course))?;
    init::create(global, course, &init::Options::default(), Then::Watch)
}

fn welcome(course: &Course) -> Vec<String> {
    let style = Style::stdout();
    let folder = style.strong(Tone::Info, format!("./{DEFAULT_WORKSPACE_DIR}"));
    let mut lines = markdown::lines(&course.messages().welcome, output::page(), &style);

    let next = match Host::current() {
        Some(_) => "Each one opens in this editor.",
        None => "Open that directory in your editor.",
    };
    let place = format!("Your files will be in {folder}. {next}");
    lines.extend(text::wrap(&place, output::page(), "", ""));

    if invocation::is_cargo_run() {
        let reminder = "Keep running the `cargo run` commands from this directory.";
        lines.extend(text::wrap(reminder, output::page(), "", ""));
    }
    lines.push(String::new());
    lines
}

/// Runs a command that a new learner may well start with, first creating a workspace if needed.
/// Without a terminal, it says how to create one and what to do `next`.
pub(crate) fn in_workspace(
    global: &Global,
    next: &str,
    command: impl FnOnce() -> anyhow::Result<Exit>,
) -> anyhow::Result<Exit> {
    if is_workspace_chosen(global)? {
        return command();
    }
    if !prompt::possible() {
        return Err(no_workspace(next).into());
    }

    let course = load_course::from_options(global)?;
    output::lines(output::paragraph(&format!(
        "Your results are saved in a workspace, and you don't have one yet. Answer a few \
         questions to create one in ./{DEFAULT_WORKSPACE_DIR}. You can change your answers later."
    )))?;

    let continues = init::create(global, course, &init::Options::default(), Then::Continue)?;
    if !continues {
        return Ok(Exit::Passed);
    }
    command()
}

fn no_workspace(next: &str) -> UsageError {
    UsageError(format!(
        "the current directory is not in a workspace; create one with `backlings init \
         {DEFAULT_WORKSPACE_DIR}`, then {next}"
    ))
}
