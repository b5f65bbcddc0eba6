//! Runs watch mode in the terminals of real editors, which micromamba installs.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::fixture::Workspace;
use crate::support::browser::browser;
use crate::support::installers::install;
use crate::support::pty::Terminal;
use crate::support::scripts::path_with;
use crate::support::stderr;

const CODE_SERVER: (&str, &str) = (
    "code-server/bin",
    "micromamba create -y -p ./code-server -c conda-forge code-server",
);
const NEOVIM: (&str, &str) = (
    "nvim/bin",
    "micromamba create -y -p ./nvim -c conda-forge nvim",
);
const PLAYWRIGHT: (&str, &str) = (
    "playwright/bin",
    "python3 -m venv playwright && playwright/bin/pip install --disable-pip-version-check playwright",
);

#[test]
#[ignore = "needs outside tools"]
fn deep_code_server_takes_a_learner_through_the_first_steps() {
    let repository = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Below the repository, the workspace would count as part of a clone.
    let dir = tempfile::tempdir().unwrap();

    let output = Command::new(format!("{}/python", install(&[PLAYWRIGHT])))
        .arg(repository.join("tools/editor/first_steps.py"))
        .arg(env!("CARGO_BIN_EXE_backlings"))
        .args([repository, dir.path(), &browser()])
        .env("PATH", path_with(install(&[CODE_SERVER]).as_ref()))
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}\nThe screenshots are in {}",
        stderr(&output),
        dir.keep().display()
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_neovim_opens_each_exercise_next_to_its_terminal() {
    let workspace = Workspace::new();
    let settings = workspace.root().join("backlings.toml");
    fs::write(settings, "auto_open = 'in-editor'").unwrap();

    let mut neovim = Command::new(format!("{}/nvim", install(&[NEOVIM])));
    neovim
        .args(["--clean", "-n", "-c", "terminal \"$BACKLINGS\""])
        .env("BACKLINGS", env!("CARGO_BIN_EXE_backlings"));
    let screen = Terminal::run(&workspace.root(), neovim);
    screen.wait_for_text("todo!(\"the number\")");

    // The cursor is at the missing code.
    screen.send(":normal cc1\r");
    screen.send(":write\r");
    screen.wait_for_text("Next: two");

    screen.send(":wincmd p | call chansend(&channel, \"\\r\")\r");
    screen.wait_for("the next file above the terminal", |text| {
        text.contains("pub fn two()") && text.contains("Not started")
    });
}

#[test]
#[ignore = "needs outside tools"]
fn deep_neovim_shows_the_file_and_all_of_a_terminal_that_was_floating() {
    let workspace = Workspace::new();
    let float = "call nvim_open_win(nvim_create_buf(0, 1), 1, \
                 #{relative: 'editor', row: 0, col: 0, width: 80, height: 22})";

    let mut neovim = Command::new(format!("{}/nvim", install(&[NEOVIM])));
    neovim
        .args(["--clean", "-n", "-c", float])
        .args(["-c", "terminal \"$BACKLINGS\"", "-c", "startinsert"])
        .env("BACKLINGS", env!("CARGO_BIN_EXE_backlings"));
    let screen = Terminal::run(&workspace.root(), neovim);
    screen.wait_for_text("Not started");

    screen.send("o");
    screen.wait_for("the file above the terminal", |text| {
        text.contains("pub fn one()") && text.contains("Not started")
    });
}
