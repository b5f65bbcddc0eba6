//! Tests references that have a commit for each part of a stage, for their authors and for learners.

use std::fs;
use std::path::PathBuf;

use backlings_course::project::series;
use backlings_progress::{Round, Store};
use jiff::tz::TimeZone;

use super::fixture::export::assert_log;
use super::fixture::{diff, pass, script};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, skip_without_git, stderr, stdout, write};

const WORDS: [&str; 3] = ["uno", "eins", "one"];
const SHOW_PART: [&str; 4] = ["solution", "one", "--spoil", "--part"];

/// Divides the stage `one` into a part for each word. Only the script's reference gets commits for them.
fn course(commits: &[&str]) -> TestProject {
    let project = TestProject::course(&[]);
    project.write_project_course();

    let dir = project.course_dir().join("exercises/01_basics/one");
    let mut settings = fs::read_to_string(dir.join("exercise.toml")).unwrap();
    let mut tests = "fn code() -> String {
        let dir = std::env::var(\"BACKLINGS_PROJECT_DIR\").unwrap();
        std::fs::read_to_string(dir + \"/main.sh\").unwrap()
    }\n"
    .to_string();
    for word in WORDS {
        settings += &format!("\n[[part]]\ntitle = 'Say it'\ntests = ['{word}']\n");
        tests += &format!(
            "#[test]\nfn {word}() {{ assert!(code().contains({word:?}), \"no {word}\"); }}\n"
        );
    }
    write(&dir.join("exercise.toml"), &settings);
    write(&dir.join("tests.rs"), &tests);

    fs::remove_file(project.course_dir().join("solutions/01_basics/two/sh.diff")).unwrap();
    write_commits(&project, commits);
    project
}

fn changes_path(project: &TestProject) -> PathBuf {
    project.course_dir().join("solutions/01_basics/one/sh.diff")
}

fn write_commits(project: &TestProject, commits: &[&str]) {
    let mut diffs = vec![String::new(); commits.len()];
    diffs[0] = diff("README.md", "", "\tCounts.\n") + &diff("a.lock", "", "1.0\n");

    let mut before = "";
    for (changes, &words) in diffs.iter_mut().zip(commits) {
        if words != before {
            *changes += &diff("main.sh", &script(before), &script(words));
        }
        before = words;
    }
    write(&changes_path(project), &series::join(&diffs));
}

fn learner() -> TestProject {
    let project = course(&["uno", "uno eins", "uno eins one"]);
    assert!(project.init(&[]).status.success());
    project.succeed(&["reset", "one", "--language", "sh"]);
    project
}

fn open_round(project: &TestProject) -> Round {
    let (store, _) = Store::open(&project.workspace().join(".backlings")).unwrap();
    let activity = store.activity(&TimeZone::UTC, &[].into()).unwrap();
    activity.exercises["one"].open_round().unwrap().clone()
}

#[test]
fn a_series_with_an_empty_commit_survives_the_round_trip_through_git() {
    if skip_without_git() {
        return;
    }
    let project = course(&["uno eins", "uno eins", "uno eins one"]);
    let dir = project.course_dir().display().to_string();
    let original = fs::read_to_string(changes_path(&project)).unwrap();

    let reference = [
        "--track",
        &dir,
        "dev",
        "reference",
        "counter",
        "repo",
        "--language=sh",
    ];
    project.succeed(&reference);
    fs::remove_file(changes_path(&project)).unwrap();
    project.succeed(&[&reference[..], &["--write"]].concat());
    assert_eq!(
        fs::read_to_string(changes_path(&project)).unwrap(),
        original
    );
}

#[test]
fn dev_bench_times_the_pass_of_the_first_part() {
    let project = course(&["uno", "uno eins", "uno eins one"]);

    // The benchmark uses the reference in the project's first language.
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    write(
        &path,
        &info.replace(r#"["rust", "sh"]"#, r#"["sh", "rust"]"#),
    );

    let mut bench = project.command(&["--track", "track", "dev", "bench", "--quick"]);
    bench.args(["--project", "counter", "--stages", "one", "--parts"]);
    let output = bench.output().unwrap();

    let report = stdout(&output) + &stderr(&output);
    assert_has(&report, "one, save to part 1's pass");
}

#[test]
fn dev_check_wants_each_commit_to_pass_its_part_and_to_be_needed() {
    let project = course(&["uno", "uno eins", "uno eins one"]);
    let dir = project.course_dir().display().to_string();
    let check = ["--track", &dir, "dev", "check", "--parts"];
    assert_has(&project.succeed(&check), "1 judged");
    assert_has(&project.succeed(&check), "0 judged");
    let sample = [&check[..], &["--sample=seed", "--language=sh"]].concat();
    assert_has(&project.succeed(&sample), "1 judged, 0 not in the sample");

    for (commits, finding) in [
        (
            &["uno", "eins", "uno eins one"][..],
            "part 2: test uno fails: no uno",
        ),
        (
            &["uno eins", "uno eins", "uno eins one"],
            "part 2 passes without its commit",
        ),
        (
            &["uno", "uno eins one"],
            "2 commits, but the stage has 3 parts",
        ),
    ] {
        write_commits(&project, commits);
        assert_has(&project.fail(1, &check), finding);
    }
}

#[test]
fn dev_check_forgets_the_pass_of_a_commit_that_fails_in_a_sample() {
    let project = course(&["uno", "uno eins", "uno eins one"]);
    let marker = project.course_dir().with_file_name("broken");
    let tests = project
        .course_dir()
        .join("exercises/01_basics/one/tests.rs");
    let guard = format!("assert!(!std::path::Path::new({marker:?}).exists());\nlet dir");
    let guarded = fs::read_to_string(&tests)
        .unwrap()
        .replace("let dir", &guard);
    write(&tests, &guarded);

    let dir = project.course_dir().display().to_string();
    let check = ["--track", &dir, "dev", "check", "--parts"];
    project.succeed(&check);

    write(&marker, "");
    project.fail(1, &[&check[..], &["--sample=seed"]].concat());
    project.fail(1, &check);
}

#[test]
fn only_the_current_part_is_shown_and_counted() {
    let project = learner();
    let text = project.succeed(&SHOW_PART);
    assert!(
        text.find("main.sh").unwrap() < text.find("README.md").unwrap(),
        "{text}"
    );
    assert!(!text.contains("eins") && !text.contains("a.lock"), "{text}");

    project.succeed(&SHOW_PART);
    assert!(!open_round(&project).solution);

    write(&project.own("main.sh"), &script("uno!"));
    project.fail(1, &["run", "one"]);
    assert_has(&project.succeed(&SHOW_PART), "uno eins\"");
    assert!(
        open_round(&project).solution,
        "two of three parts are most of it"
    );
}

#[test]
fn the_whole_solution_is_one_diff_and_is_never_shown_for_a_part() {
    let project = learner();
    let in_rust = [&SHOW_PART[..], &["--language=rust"]].concat();
    assert_has(&project.fail(2, &in_rust), "has no solution of its own");
    assert!(!open_round(&project).solution);

    let whole = project.succeed(&["solution", "one", "--spoil"]);
    assert_eq!(whole.matches("+++ b/main.sh").count(), 1, "{whole}");
    assert_has(&whole, "uno eins one");
}

#[test]
fn a_part_can_be_taken_and_given_back() {
    let project = learner();
    let take = [&SHOW_PART[..], &["--take"]].concat();
    write(&project.own("main.sh"), &script("mine"));

    project.succeed(&take);
    assert_eq!(project.read_own("main.sh"), script("uno"));
    assert_has(&project.fail(1, &["run", "one"]), "Part 1 passed");
    project.succeed(&["undo"]);
    assert_eq!(project.read_own("main.sh"), script("mine"));

    let take_number = |part| ["solution", "one", "--spoil", "--take", part];
    assert_has(&project.fail(2, &take_number("--part=2")), "reached part 1");
    assert_has(&project.succeed(&take_number("--part=1")), "as of part 1");
    pass(&project, "one", "uno, eins, one");
    if !skip_without_git() {
        assert_log(&project, &["(includes reference code)"]);
    }
}

#[test]
fn watch_mode_offers_the_solution_to_the_current_part() {
    let project = learner();
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "one"]));
    terminal.wait_for_text("Say it");

    terminal.send("hhs");
    terminal.wait_for_text("part 1 only?");
    terminal.send("y");
    let screen = terminal.wait_for_text("+echo \"$GREETING uno\"");
    assert!(!screen.contains("eins"), "{screen}");
    terminal.wait_for_text("+    Counts.");
}
