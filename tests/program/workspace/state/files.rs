//! Tests the locking, backups and corruption reports of mock records, design attempts and the hint order.

use std::fs::{self, File};
use std::process::Stdio;

use serde_json::json;

use super::{mocks, notes, project, record, state};
use crate::support::{TestProject, assert_has, stderr, write};

/// Runs commands at the same time, and returns how many succeeded.
fn run_together(project: &TestProject, commands: &[&[&str]]) -> usize {
    let spawn = |args: &&[&str]| {
        let mut command = project.command(args);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        command.spawn().unwrap()
    };
    let children: Vec<_> = commands.iter().map(spawn).collect();
    let statuses = children.into_iter().map(|mut child| child.wait().unwrap());
    statuses.filter(|status| status.success()).count()
}

#[test]
fn concurrent_commands_start_one_interview_and_all_get_into_its_record() {
    let project = project();
    let start: &[&str] = &["mock", "coding"];
    assert_eq!(run_together(&project, &[start; 4]), 1);
    let names = ["first", "second", "third"];
    let spoil = names.map(|name| ["solution", "--spoil", name]);
    let hint = names.map(|name| ["hint", name]);
    let commands = spoil.iter().map(|args| &args[..]);
    let commands: Vec<&[&str]> = commands.chain(hint.iter().map(|args| &args[..])).collect();
    assert_eq!(run_together(&project, &commands), 6);
    let mocks = mocks(&project);
    let problems = mocks[0]["problems"].as_array().unwrap();
    assert!(mocks.len() == 1 && problems.len() > 1, "{mocks:?}");
    for problem in problems {
        assert_eq!(problem["help"], json!(["hint", "solution"]));
    }
}

#[test]
fn nothing_is_written_while_another_process_holds_the_lock() {
    let project = project();
    project.succeed(&["mock", "design", "notes"]);
    let before = fs::read(record(&project)).unwrap();
    let lock = File::create(state(&project, "lock")).unwrap();
    lock.lock().unwrap();
    assert_has(&stderr(&project.run(&["mock", "end"])), "has been locked");
    assert_eq!(fs::read(record(&project)).unwrap(), before);
}

#[test]
fn corrupted_interview_files_are_reported_and_restored() {
    let project = project();
    project.succeed(&["mock", "design", "notes"]);
    project.succeed(&["mock", "end"]);
    let (before, record) = (mocks(&project), record(&project));
    for path in [record.with_extension("").join("attempt.toml"), record] {
        let text = fs::read_to_string(&path).unwrap();
        // Without its last line, the file is still valid TOML.
        let truncated = text.trim_end().rsplit_once('\n').unwrap().0;
        for corrupted in [
            &b""[..],
            b"\0\0\0",
            b"\xff",
            b"<<<<<<< HEAD",
            truncated.as_bytes(),
        ] {
            fs::write(&path, corrupted).unwrap();
            let notes = notes(&project);
            let name = path.file_name().unwrap().display();
            assert_has(&notes, &format!("{name} was corrupted"));
            assert_has(&notes, "restored from its backup");
            let aside = notes.split("renamed to ").nth(1).unwrap();
            let aside = path.with_file_name(aside.split(';').next().unwrap());
            assert_eq!(fs::read(aside).unwrap(), corrupted);
            assert_eq!(mocks(&project), before);
        }
        write(&path, &format!("\u{feff}{}", text.replace('\n', "\r\n")));
        assert_eq!(notes(&project), "");
    }
}

#[test]
fn corrupted_files_without_a_backup_are_reported_once() {
    let project = project();
    for name in ["hint_order.json", "mocks/20260105T100000Z-coding.toml"] {
        write(&state(&project, name), "{\"first\": [");
        let first = notes(&project);
        assert_has(&first, "was corrupted");
        assert_has(&first, "it has no backup");
        assert_eq!(notes(&project), "");
    }
}

#[test]
fn a_corrupted_hint_order_is_restored() {
    let project = project();
    // This order is ignored, because no hint has been counted. Showing one rewrites the file.
    let path = state(&project, "hint_order.json");
    write(&path, r#"{"first":[1],"second":[1]}"#);
    assert_has(&project.succeed(&["hint", "first"]), "hint 1 of 2");
    write(&path, "");
    assert_has(&notes(&project), "restored from its backup");
    let restored = fs::read_to_string(path).unwrap();
    assert_eq!(restored, r#"{"first":[0],"second":[1]}"#);
}
