//! `backlings` without a subcommand: starts watch mode, first creating a workspace if needed.

use std::path::Path;

use anyhow::Context as _;

use super::shared::context::{Context, DEFAULT_WORKSPACE_DIR, UsageError, find_workspace};
use super::shared::output;
use super::{init, watch};
use crate::commands::shared::options::Global;
use crate::exit::Exit;
use crate::ui::style::{Style, Tone};
use crate::ui::{markdown, prompt, terminal};

pub(crate) fn run(global: &Global) -> anyhow::Result<Exit> {
    let cwd = std::env::current_dir()
        .context("the current directory no longer exists; change to another directory")?;
    if global.workspace.is_some() || find_workspace(global, &cwd).is_some() {
        return watch::start(global, Context::open(global)?, &watch::Options::default());
    }
    if !prompt::possible() {
        return Err(UsageError(format!(
            "the current directory is not in a workspace; create one with `backlings init \
             {DEFAULT_WORKSPACE_DIR}`, then run `backlings` again"
        ))
        .into());
    }
    if terminal::is_dumb() {
        return init::run(global, Path::new(DEFAULT_WORKSPACE_DIR), None, false, true);
    }
    let course = super::shared::load_course::from_options(global)?;
    let style = Style::stdout();
    let folder = style.strong(Tone::Info, format!("./{DEFAULT_WORKSPACE_DIR}"));
    let mut lines = markdown::lines(&course.messages().welcome, output::page(), &style);
    lines.extend([
        String::new(),
        format!("Your files will be in {folder}. Open that directory in your editor."),
        "Press q to quit. Run the same command to pick up where you left off.".into(),
        String::new(),
    ]);
    lines.extend(init::shortcuts(&course));
    output::lines(lines)?;
    let Some(choices) = init::prompt_choices(&course, false)? else {
        output::lines(["Canceled. No workspace was created."])?;
        return Ok(Exit::Passed);
    };
    let created = init::create(&course, Path::new(DEFAULT_WORKSPACE_DIR), choices, true)?;
    watch::welcome(global, Context::open_at(created.workspace, global, cwd)?)
}
