//! Tests an upgrade of backlings while watch mode is running.

use std::fs;
use std::process::Command;

use super::fixture::Workspace;
use crate::support::pty::Terminal;

#[test]
fn watch_mode_reports_an_upgrade_and_keeps_working() {
    let workspace = Workspace::new();
    let installation = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let program = installation.path().join("backlings");
    fs::hard_link(env!("CARGO_BIN_EXE_backlings"), &program).unwrap();
    let watch = Terminal::run(&workspace.root(), Command::new(&program));
    watch.wait_for_text("Not started");
    fs::remove_file(&program).unwrap();
    fs::write(&program, "another release").unwrap();
    watch.wait_for_text("backlings was upgraded");
    watch.send("z");
    watch.wait_for_text("Press Enter to return");
}
