//! Tests which of a stage's results the learner sees first, and which ones they don't have to wait for.

use std::fs::{self, File};

use super::fixture::{pass, script};
use crate::support::kit::REPORT_EVENT;
use crate::support::pty::{Terminal, eventually};
use crate::support::{TestProject, assert_has, write};

/// Each test looks for its name in the learner's script. It first waits for the lock if the script says
/// "hold NAME", reports that wait if it says "report NAME", and adds a note if it says "note NAME".
const CHECK: &str = r#"
fn check(name: &str) {
    let dir = std::env::var("BACKLINGS_PROJECT_DIR").unwrap();
    let code = std::fs::read_to_string(dir + "/main.sh").unwrap();
    if code.contains(&format!("report {name}")) {
        let wait = "'expected':'a greeting','received':'hel','remaining_ms':600000";
        report(&format!("{{'event':'waiting','id':1,'test':'tests::{name}',{wait}}}"));
    }
    if code.contains(&format!("note {name}")) {
        report(&format!("{{'event':'note','text':'{name} is unchecked'}}"));
    }
    if code.contains(&format!("hold {name}")) {
        std::fs::File::open(LOCK).unwrap().lock_shared().unwrap();
    }
    assert!(code.contains(&format!("has {name}")), "{name} is missing");
}
"#;

const PARTS: &str = r#"
limits = { seconds = 600 }

[[part]]
title = "Basics"
goal = "Begin."
tests = ["basic"]

[[part]]
title = "Letters"
goal = "Spell."
tests = ["zulu", "alpha"]

[[part]]
title = "Ending"
goal = "Finish up."
tests = ["last"]
"#;

/// Gives the first stage these tests, and returns the lock that holds them.
fn define_tests(project: &TestProject, names: &[&str], toml: &str) -> File {
    let path = project.path().join("lock");
    let lock = File::create(&path).unwrap();
    lock.lock().unwrap();

    let mut tests = format!(
        "const LOCK: &str = {:?};{CHECK}{REPORT_EVENT}",
        path.display()
    );
    for name in names {
        tests += &format!("#[test]\nfn {name}() {{ check({name:?}); }}\n");
    }

    let dir = project.course_dir().join("exercises/01_basics/one");
    write(&dir.join("tests.rs"), &tests);
    let spec = dir.join("exercise.toml");
    write(&spec, &(fs::read_to_string(&spec).unwrap() + toml));
    lock
}

fn save(project: &TestProject, words: &str) {
    write(&project.own("main.sh"), &script(words));
}

fn at_second_part() -> (TestProject, File) {
    let project = TestProject::with_uncompiled_project();
    let lock = define_tests(&project, &["basic", "zulu", "alpha", "last"], PARTS);
    project.succeed(&["reset", "one", "--language", "sh"]);

    save(&project, "has basic");
    assert_has(&project.fail(1, &["run", "one"]), "Part 1 passed");
    (project, lock)
}

/// Returns the test whose failure comes first in the output of `run`.
fn first_failure(project: &TestProject, words: &str) -> &'static str {
    save(project, words);
    let output = project.fail(1, &["run", "one"]);

    let position = |name: &&str| output.find(&format!("{name} is missing"));
    let shown = ["zulu", "alpha"].into_iter();
    let shown = shown.filter(|name| position(name).is_some());
    shown.min_by_key(position).unwrap()
}

#[test]
fn the_last_failure_leads_and_then_the_order_of_the_file() {
    let (project, _lock) = at_second_part();

    assert_eq!(first_failure(&project, "has basic"), "zulu");
    assert_eq!(first_failure(&project, "has basic has zulu"), "alpha");
    assert_eq!(first_failure(&project, "has basic"), "alpha");
}

#[test]
fn a_failing_part_does_not_wait_for_the_earlier_ones_and_keeps_their_pass() {
    let (project, _lock) = at_second_part();
    save(&project, "hold basic has basic has zulu");

    let output = project.fail(1, &["run", "one"]);

    assert_has(&output, "Part 2 of 3: Letters");
    assert_has(&output, "1 of 2 tests failed");
    assert_has(&output, "Part 1 passed");
}

#[test]
fn a_save_that_passes_several_parts_keeps_the_notes_of_each() {
    let (project, _lock) = at_second_part();
    save(&project, "has basic has zulu note zulu has alpha has last");

    assert_has(&project.succeed(&["run", "one"]), "zulu is unchecked");
}

#[test]
fn json_still_has_the_result_of_every_test() {
    let (project, _lock) = at_second_part();
    save(&project, "has zulu");

    let output = project.fail(1, &["run", "one", "--format", "json"]);

    for name in ["basic", "alpha", "last"] {
        assert_has(&output, &format!("{name} is missing"));
    }
}

fn watch(project: &TestProject, args: &[&str]) -> Terminal {
    let command = project.command(&[&["watch", "one"], args].concat());
    Terminal::run(&project.workspace(), command)
}

#[test]
fn a_part_lets_the_learner_go_on_but_only_counts_once_the_earlier_ones_pass() {
    let (project, lock) = at_second_part();
    save(&project, "hold basic has zulu has alpha");

    let terminal = watch(&project, &[]);
    terminal.wait_for_text("Testing the earlier parts: 1 to go");
    terminal.wait_for_text("Next is part 3 of 3");
    lock.unlock().unwrap();

    let screen = terminal.wait_for_text("Part 1 passed before, but fails now");
    assert!(!screen.contains("Next is part 3"), "{screen}");
    assert_has(&project.unwrapped(&["show", "one"]), "Part 2: Letters");

    save(&project, "has basic has zulu has alpha");
    terminal.wait_for_text("Next is part 3 of 3");
    eventually("the recorded pass", || {
        project
            .unwrapped(&["show", "one"])
            .contains("Part 3: Ending")
    });
}

#[test]
fn a_new_file_is_a_save_while_the_earlier_parts_run() {
    let (project, _lock) = at_second_part();
    save(&project, "hold basic has zulu has alpha");
    let log = project.path().join("log");
    let mut command = project.command(&["watch", "one"]);
    command.env("BACKLINGS_LOG", &log);
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.wait_for_text("Testing the earlier parts");

    write(&project.own("ending.sh"), "echo last\n");

    eventually("another run", || {
        let text = fs::read_to_string(&log).unwrap();
        text.matches("of one started").count() > 1
    });
}

#[test]
fn a_wait_shows_its_evidence_and_a_failure_shows_at_once() {
    for args in [&[][..], &["--plain"]] {
        let (project, _lock) = at_second_part();
        save(&project, "has basic report zulu hold zulu");

        let terminal = watch(&project, args);
        terminal.wait_for_text("Waiting for a greeting.");
        terminal.wait_for_text("So far: hel");
        terminal.wait_for_text("The test gives up in");

        save(&project, "has basic hold alpha");
        terminal.wait_for_text("zulu is missing");
    }
}

#[test]
fn a_broken_basic_does_not_wait_for_the_earlier_stages_other_tests() {
    let project = TestProject::with_script_project();
    let limits = "\nlimits = { seconds = 600 }\n";
    let _lock = define_tests(&project, &["basic", "another"], limits);
    pass(&project, "one", "has basic has another");
    save(&project, "two hold another");

    let output = project.fail(1, &["run", "two"]);

    assert_has(&output, "one::basic");
}
