//! Tests how `run` and `show` lead through a stage's parts, and how often each part's tests run.

use std::fs;

use super::fixture::{diff, rust, script};
use crate::support::{TestProject, assert_has, write};

/// Each test logs that it ran, and looks for its name in the learner's script. A flaky one fails once.
const CHECK: &str = r##"
fn check(name: &str) {
    use std::io::Write;

    let has_run = std::fs::read_to_string(LOG).unwrap().contains(name);
    let mut log = std::fs::File::options().append(true).open(LOG).unwrap();
    log.write_all(name.as_bytes()).unwrap();

    let dir = std::env::var("BACKLINGS_PROJECT_DIR").unwrap();
    let code = std::fs::read_to_string(dir + "/main.sh").unwrap();
    assert!(code.contains(name), "{name} is missing");
    assert!(has_run || !code.contains(&format!("flaky {name}")), "{name} lost a race");
}
"##;
const PARTS: [&str; 4] = ["north", "east", "south", "west"];

fn divided() -> TestProject {
    let project = TestProject::with_uncompiled_project().unconfined();
    let dir = project.course_dir().join("exercises/01_basics/one");

    let log = project.path().join("log").display().to_string();
    let mut tests = format!("const LOG: &str = {log:?};{CHECK}");
    let mut toml = fs::read_to_string(dir.join("exercise.toml")).unwrap();
    for name in PARTS {
        tests += &format!("#[test]\nfn {name}() {{ check({name:?}); }}\n");
        toml += &format!(
            "\n[[part]]\ntitle = {name:?}\ngoal = \"Go {name}.\"\ntry_it = \"Look {name}.\"\ntests = [{name:?}]\n"
        );
    }
    write(&dir.join("tests.rs"), &tests);
    write(&dir.join("exercise.toml"), &toml);
    project
}

/// Runs the stage with a script that prints `names`. Returns the output, and how often each test ran.
fn run(project: &TestProject, names: &str, exit_code: i32) -> (String, [usize; 4]) {
    let log = project.path().join("log");
    write(&log, "");
    project.succeed(&["reset", "one", "--language", "sh"]);
    write(&project.own("main.sh"), &script(names));

    let output = project.fail(exit_code, &["run", "one"]);
    let log = fs::read_to_string(log).unwrap();
    (output, PARTS.map(|name| log.matches(name).count()))
}

#[test]
fn later_parts_wait_for_the_open_one_and_a_complete_answer_runs_them_once() {
    let project = divided();
    assert_eq!(run(&project, "nowhere", 1).1, [1, 0, 0, 0]);

    let (output, _) = run(&project, "north east", 1);
    assert_has(&output, "south is missing");
    assert_has(&output, "Look east.");
    assert!(!output.contains("west"), "{output}");

    let (output, _) = run(&project, "north east flaky south west", 1);
    assert_has(&output, "south lost a race");

    let (output, runs) = run(&project, "north east south west", 0);
    assert_has(&output, "Look west.");
    assert_eq!(runs, [1, 1, 1, 1]);
}

#[test]
fn a_part_names_its_files_if_the_project_has_the_starters_layout() {
    let project = divided();
    let first = diff("NOTES.md", "", "Notes\n")
        + &diff("src/main.rs", &rust(""), &rust("one"))
        + &diff("src/north.rs", "", "// North\n");
    let series = format!("# Part 1\n{first}# Part 2\n# Part 3\n# Part 4\n");
    write(
        &project
            .course_dir()
            .join("solutions/01_basics/one/rust.diff"),
        &series,
    );

    let shown = project.unwrapped(&["show", "one"]).replace('`', "");
    assert_has(
        &shown,
        "Go north. Edit src/main.rs and src/north.rs (new, optional) in projects/counter.",
    );

    fs::rename(project.own("src/main.rs"), project.own("server.rs")).unwrap();
    let shown = project.unwrapped(&["show", "one"]);
    assert!(!shown.contains("north.rs"), "{shown}");
}

#[test]
fn a_final_test_waits_for_its_own_part_and_is_not_a_regression_test() {
    let project = divided();
    let dir = project.course_dir().join("exercises/01_basics/one");
    for (name, from, to) in [
        ("tests.rs", "fn east", "fn finally_east"),
        ("exercise.toml", "[\"east\"]", "[\"finally_east\"]"),
    ] {
        let text = fs::read_to_string(dir.join(name)).unwrap();
        write(&dir.join(name), &text.replace(from, to));
    }
    let runs = |names: &str, command: &[&str], exit_code| {
        let log = project.path().join("log");
        write(&log, "");
        write(&project.own("main.sh"), &script(names));
        project.fail(exit_code, command);
        fs::read_to_string(log).unwrap().matches("east").count()
    };
    project.succeed(&["reset", "one", "--language", "sh"]);

    // The filter selects north, east, south and west, whichever part is open.
    let all = ["run", "one", "--test", "t"];
    assert_eq!(runs("south west", &all, 1), 0);
    assert_eq!(runs("north", &all, 1), 1);
    assert_eq!(runs("north south west", &all, 1), 1);
    assert_eq!(runs("north south west two", &["run", "two"], 0), 0);
}
