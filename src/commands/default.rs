//! `backlings` without a subcommand: starts watch mode, first creating a workspace if needed.

use backlings_base::exit::{Exit, UsageError};
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt, terminal};

use super::shared::open;
use super::shared::open::{DEFAULT_WORKSPACE_DIR, current_dir, find_workspace};
use super::shared::options::Global;
use super::{init, watch};

pub(crate) fn run(global: &Global) -> anyhow::Result<Exit> {
    if is_workspace_chosen(global)? {
        return watch::start(global, open::context(global)?, &watch::Options::default());
    }
    if !prompt::possible() {
        return Err(no_workspace().into());
    }
    if terminal::is_dumb() {
        return init::run(global, &init::Options::default());
    }
    let course = super::shared::load_course::from_options(global)?;
    let style = Style::stdout();
    let folder = style.strong(Tone::Info, format!("./{DEFAULT_WORKSPACE_DIR}"));
    let mut lines = markdown::lines(&course.messages().welcome, output::page(), &style);
    lines.push(format!(
        "Your files will be in {folder}. Open that directory in your editor."
    ));
    if invocation::is_cargo_run() {
        lines.push("Keep running the `cargo run` commands from this directory.".into());
    }
    lines.push(String::new());
    output::lines(lines)?;
    let Some(created) = init::create(global, course, &init::Options::default())? else {
        return Ok(Exit::Passed);
    };
    if !created.overview.is_empty() {
        output::lines(created.overview)?;
        output::lines(["Press Enter to start, or Esc to come back later."])?;
        if !prompt::enter()? {
            return Ok(Exit::Passed);
        }
    }
    watch::run(global, &watch::Options::default())
}

/// Runs a command that a new learner may well start with, first creating a workspace if needed.
pub(crate) fn in_workspace(
    global: &Global,
    command: impl FnOnce() -> anyhow::Result<Exit>,
) -> anyhow::Result<Exit> {
    if is_workspace_chosen(global)? {
        return command();
    }
    if !prompt::possible() {
        return Err(no_workspace().into());
    }
    let course = super::shared::load_course::from_options(global)?;
    output::lines(output::paragraph(&format!(
        "Your results are saved in a workspace, and you don't have one yet. Answer a few \
         questions to create one in ./{DEFAULT_WORKSPACE_DIR}. You can change your answers later."
    )))?;
    if init::create(global, course, &init::Options::default())?.is_none() {
        return Ok(Exit::Passed);
    }
    output::lines([&format!("Created ./{DEFAULT_WORKSPACE_DIR}."), ""])?;
    command()
}

/// Whether the learner named a workspace or is in one.
fn is_workspace_chosen(global: &Global) -> anyhow::Result<bool> {
    let cwd = current_dir()?;
    Ok(global.workspace.is_some() || find_workspace(global, &cwd).is_some())
}

fn no_workspace() -> UsageError {
    UsageError(format!(
        "the current directory is not in a workspace; create one with `backlings init \
         {DEFAULT_WORKSPACE_DIR}`, then run the same command again"
    ))
}
