//! Tests the official incidents' on-call versions with prebuilt tests and no compiler.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use backlings_course::Language;
use tempfile::TempDir;

use crate::support::{stderr, stdout, write};

/// The simulator replaces `clock_gettime` in the whole program. A file's time comes from the kernel.
const CLOCK_TESTS: &str = r#"use std::time::{Duration, Instant, SystemTime};

#[test]
fn has_the_real_clocks() {
    let written = || {
        std::fs::write("stamp", "now").unwrap();
        std::fs::metadata("stamp").unwrap().modified().unwrap()
    };
    let (before, now, after) = (written(), SystemTime::now(), written());
    assert!(before <= now && now < after + Duration::from_secs(2));

    let start = Instant::now();
    let (_sender, receiver) = std::sync::mpsc::channel::<()>();
    receiver.recv_timeout(Duration::from_millis(1)).unwrap_err();
    assert!(Instant::now() > start);
}
"#;

/// Writes a course that has the official incidents and the exercise `clock`. It shares the
/// repository's kit and build cache.
fn write_course(dir: &Path, incidents: &[&str]) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut info: toml::Table = include_str!("../../../info.toml").parse().unwrap();
    info.retain(|key, _| ["format_version", "name", "group"].contains(&key));
    let topic = "[[topic]]\ntitle = 'Topic'\ncategory = 'On call'\nweeks = '1'";
    let topics = format!(
        "{topic}\nid = 'basics'\nnumber = 1\nexercises = ['clock']\n\
         {topic}\nid = 'production_incidents'\nnumber = 21\nexercises = {incidents:?}\n"
    );
    write(&dir.join("info.toml"), &format!("{info}\n{topics}"));
    let clock = dir.join("exercises/01_basics/clock");
    let keys = "title = 'Clock'\ndifficulty = 'easy'\nminutes = 5\nkind = 'files'\n\
                files = ['answer.txt']\ngroup = 'incidents'\n";
    write(&clock.join("exercise.toml"), keys);
    write(&clock.join("answer.txt"), "42\n");
    write(&clock.join("tests.rs"), CLOCK_TESTS);
    for shared in ["kit", "target"] {
        symlink(root.join(shared), dir.join(shared)).unwrap();
    }
    let topic = "exercises/21_production_incidents";
    let mut copy = Command::new("cp");
    copy.arg("-R").arg(root.join(topic)).arg(dir.join(topic));
    assert!(copy.status().unwrap().success());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_incidents_are_handed_over_without_a_compiler() {
    let course = backlings::official::course().unwrap();
    let incidents = Vec::from_iter(course.exercises().iter().filter(|it| it.is_incident()));
    let (temporary, programs) = (TempDir::new(), TempDir::new_in(env!("CARGO_TARGET_TMPDIR")));
    let (temporary, programs) = (temporary.unwrap(), programs.unwrap());
    let (track, workspace) = (
        temporary.path().join("track"),
        temporary.path().join("workspace"),
    );
    write_course(
        &track,
        &Vec::from_iter(incidents.iter().map(|it| &*it.name)),
    );
    let backlings = programs.path().join("backlings");
    fs::hard_link(env!("CARGO_BIN_EXE_backlings"), &backlings).unwrap();
    let succeed = |command: &mut Command| {
        let output = command.output().unwrap();
        assert!(
            output.status.success(),
            "{command:?}: {}{}",
            stdout(&output),
            stderr(&output)
        );
        stdout(&output)
    };
    let mut prebuild = Command::new(&backlings);
    succeed(
        prebuild
            .args(["dev", "prebuild", "--track"])
            .arg(&track)
            .arg(programs.path()),
    );
    let run_in = |dir: &Path, args: &[&str]| {
        let mut command = Command::new(&backlings);
        succeed(
            command
                .args(args)
                .current_dir(dir)
                .env("PATH", programs.path()),
        )
    };
    run_in(
        temporary.path(),
        &["init", "workspace", "--no-git", "--track", "track"],
    );
    let run = |args: &[&str]| run_in(&workspace, args);
    run(&["run", "clock"]);

    for incident in incidents {
        let name = &incident.name;
        run(&["reset", name, "--language", "any"]);
        for variant in incident.in_language(Language::Any).unwrap().variants() {
            for file in course.solution(&variant).unwrap() {
                fs::write(workspace.join(variant.dir()).join(file.name), file.bytes).unwrap();
            }
            run(&["run", name]);
        }
        let logs = run(&["inspect", name, "--logs"]);
        assert!(!logs.is_empty() && !logs.contains("prebuilt"), "{name}");
    }
}
