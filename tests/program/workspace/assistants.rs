//! The files that keep an editor from writing the answer.

use std::fs;

use crate::support::{TestProject, assert_has, write};

const SETTINGS: &str = ".vscode/settings.json";
const OFF: &str = "\"editor.inlineSuggest.enabled\": false";
const ON: &str = "\"editor.inlineSuggest.enabled\": true";

#[test]
fn update_never_turns_inline_suggestions_off() {
    let project = TestProject::with_two_exercises();
    let path = project.workspace().join(SETTINGS);
    let base = project.workspace().join(".backlings/laid").join(SETTINGS);
    let new = fs::read_to_string(&path).unwrap();
    assert_has(&new, OFF);
    let released = new.replace(&format!("    {OFF},\n"), "");
    for (own, installed) in [(&new.replace(OFF, ON), &new), (&released, &released)] {
        write(&path, own);
        write(&base, installed);
        project.succeed(&["update"]);
        assert_eq!(&fs::read_to_string(&path).unwrap(), own);
    }
}

#[cfg(unix)]
#[test]
fn a_projects_editor_files_are_neither_reset_nor_exported() {
    let project = TestProject::with_uncompiled_project();
    fs::remove_dir_all(project.own("")).unwrap();
    project.succeed(&["update"]);
    assert_has(&project.read_own(SETTINGS), OFF);
    write(
        &project.own(SETTINGS),
        &project.read_own(SETTINGS).replace(OFF, ON),
    );
    project.succeed(&["reset", "one", "--yes"]);
    assert_has(&project.read_own(SETTINGS), ON);
    assert_has(&project.read_own("AGENTS.md"), "act as a tutor");

    let is_exported = |name: &str| project.path().join(name).exists();
    project.succeed(&["export", "one", "../ours"]);
    assert!(!is_exported("ours/AGENTS.md") && !is_exported("ours/.vscode"));
    write(&project.own("AGENTS.md"), "My own rules.\n");
    project.succeed(&["export", "one", "../theirs"]);
    assert!(is_exported("theirs/AGENTS.md"));
}
