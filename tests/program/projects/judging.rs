//! Tests how a stage is built and judged.

use std::fs;
use std::time::SystemTime;

use super::fixture::{SH_CONFIG, rust, script};
use crate::support::{TestProject, assert_has, stdout, write};

#[test]
fn a_cargo_project_is_rebuilt_whenever_its_files_change() {
    let project = TestProject::with_uncompiled_project();
    let output = project.fail(1, &["run", "one"]);
    assert_has(
        &output,
        "Not started. Read exercises/01_basics/one/README.md",
    );

    // Cargo alone would ignore an edit with an old modification time, such as one from `cp -p`.
    let main = project.own("src/main.rs");
    write(&main, &rust("one"));
    let file = fs::File::options().write(true).open(&main).unwrap();
    file.set_modified(SystemTime::UNIX_EPOCH).unwrap();
    project.succeed(&["run", "one"]);
    assert!(project.is_done("one"));
    assert!(project.own("target/debug/counter").exists() && project.own("Cargo.lock").exists());

    write(&main, "mod names;\nfn main() {}\n");
    write(&project.own("src/names.rs"), "const ONE: u8 = \"one\";\n");
    let (code, verdict) = project.verdict("two");
    assert_eq!((code, &verdict["verdict"]), (1, &"compile_failed".into()));
    assert_has(verdict["messages"][0].as_str().unwrap(), "src/names.rs:1");

    fs::remove_file(project.own("src/names.rs")).unwrap();
    assert_has(
        &project.fail(1, &["run", "two"]),
        "file not found for module",
    );

    write(&main, &rust("one two"));
    write(&project.own("Cargo.toml"), "[package\n");
    assert_has(&project.fail(1, &["run", "two"]), "`cargo build` failed");
}

#[test]
fn a_missing_network_is_not_the_learners_fault() {
    let project = TestProject::with_project();
    let manifest = project.read_own("Cargo.toml") + "\n[dependencies]\nitoa = \"1\"\n";
    write(&project.own("Cargo.toml"), &manifest);
    let mut run = project.command(&["run", "one"]);
    run.env("CARGO_HOME", project.path().join("empty"));
    let output = run.env("CARGO_NET_OFFLINE", "true").output().unwrap();
    assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
    assert_has(&stdout(&output), "crates could not be downloaded");
}

#[test]
fn a_randomized_failure_names_the_stage_that_replays_it() {
    let project = TestProject::with_script_project();
    let tests = r#"#[test]
        fn random() {
            println!("{} --seed 5", std::env::var("BACKLINGS_RUN_COMMAND").unwrap());
            panic!();
        }"#;
    write(
        &project
            .course_dir()
            .join("exercises/01_basics/one/tests.rs"),
        tests,
    );
    write(&project.own("main.sh"), &script("one"));
    assert_has(&project.fail(1, &["run", "one"]), "run one --seed 5");
}

#[test]
fn a_failure_shows_all_of_its_details_and_skips_the_earlier_stages() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("neither"));
    let output = project.fail(1, &["run", "two"]);
    for part in ["1 of 1 test failed", "detail 1 of two", "detail 25 of two"] {
        assert_has(&output, part);
    }
    let failure = &project.verdict("two").1["failures"][0];
    assert_eq!(failure["message"], "two is missing");
    assert_has(failure["details"].as_str().unwrap(), "service's own panic");
}

#[test]
fn each_problem_with_the_commands_has_its_own_message() {
    let project = TestProject::with_script_project();
    let run = |code, config: &str| {
        write(&project.own("backlings.toml"), config);
        project.fail(code, &["run", "one"])
    };
    let output = run(3, "start = [\"no-such-interpreter\", \"main.py\"]");
    assert_has(&output, "needs `no-such-interpreter`, which was not found");
    let output = run(1, "start = [\"target/other\"]");
    assert_has(&output, "`start` in backlings.toml runs target/other");
    assert_has(
        &run(1, "start = \"./main.sh\""),
        "backlings.toml is invalid",
    );
    assert_has(&run(1, "start = []"), "must name a program");
    assert_has(&run(1, r#"start = ["sh main.sh"]"#), r#"["sh", "main.sh"]"#);
    assert_has(
        &run(1, r#"start = ["A=1", "./main.sh"]"#),
        "without a shell",
    );
    assert_has(&run(1, r#"start = ["main.sh"]"#), "./main.sh");

    write(&project.own("main.sh"), "if then\n");
    assert_has(&run(1, SH_CONFIG), "`sh -n main.sh` failed");

    write(&project.own("main.sh"), &script("one"));
    let from_notepad = format!("\u{feff}{}", SH_CONFIG.replace('\n', "\r\n"));
    assert_has(&run(0, &from_notepad), "Passed");

    fs::remove_file(project.own("backlings.toml")).unwrap();
    assert_has(
        &project.fail(1, &["run", "one"]),
        "backlings.toml is missing",
    );
}

#[test]
fn installed_packages_are_used_in_place_and_a_huge_project_is_rejected() {
    let project = TestProject::with_script_project();
    write(&project.own("node_modules/names"), &script("one"));
    write(&project.own("main.sh"), "#!/bin/sh\n. node_modules/names\n");
    project.succeed(&["run", "one"]);

    (0..2_000).for_each(|number| write(&project.own(&format!("many/{number}")), ""));
    assert_has(&project.fail(3, &["run", "one"]), "limit of 2000 files");
}

#[test]
fn check_tests_stages_only_on_request() {
    let project = TestProject::with_script_project();
    project.solve("plain");
    let (code, checked) = project.json(&["check"]);
    assert_eq!(code, 0);
    assert_eq!(
        checked["skipped_stages"],
        serde_json::json!(super::fixture::STAGES)
    );

    write(&project.own("main.sh"), &script("one two"));
    let output = project.fail(1, &["check", "kind=stage"]);
    assert_has(&output, "2 of 3 exercises passed");
}

#[test]
fn grade_and_review_leave_stages_out() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one"));
    project.succeed(&["run", "one"]);
    assert!(!project.succeed(&["review", "--all"]).contains("one "));
    assert_has(&project.fail(2, &["review", "one"]), "can't be reviewed");
    assert_eq!(project.read_own("main.sh"), script("one"));

    write(&project.path().join("class/student/notes.txt"), "");
    let (course, class) = (project.course_dir(), project.path().join("class"));
    let cache = project.path().join("cache");
    let [course, class, cache] = [&course, &class, &cache].map(|it| it.to_str().unwrap());
    let grade = ["--track", course, "grade", class, "--cache", cache];
    let output = crate::support::stderr(&project.run(&grade));
    assert_has(&output, "project stages are not graded");
    let output = project.fail(3, &[&grade[..], &["two"]].concat());
    assert_has(&output, "two can't be graded");
}

#[test]
fn a_stage_whose_predecessor_is_pending_holds_nobody_up() {
    let project = TestProject::with_script_project();
    project.solve("plain");
    let output = project.succeed(&["run", "plain"]);
    assert_has(&output, "next: one");
    assert_has(&output, "`backlings watch one`");

    project.succeed(&["reset", "plain"]);
    write(&project.own("main.sh"), &script("one two"));
    let output = project.succeed(&["run", "two"]);
    assert_has(&output, "next: plain");
    assert_has(&output, "`backlings watch three`");
}

#[test]
fn a_stage_passes_only_if_its_soak_tests_do() {
    let project = TestProject::with_uncompiled_project();
    let tests = project
        .course_dir()
        .join("exercises/01_basics/one/tests.rs");
    let other = "#[test]\nfn runs_once() { assert!(std::env::var(\"BACKLINGS_SOAK\").is_err()) }\n";
    write(&tests, &(fs::read_to_string(&tests).unwrap() + other));
    let info = project.course_dir().join("info.toml");
    write(
        &info,
        &(fs::read_to_string(&info).unwrap() + "soak_tests = 'number'\n"),
    );
    write(
        &project.own("backlings.toml"),
        &SH_CONFIG.replace("\"./main.sh\"", "'sh', 'main.sh'"),
    );
    for (names, expected) in [("${BACKLINGS_SOAK:-one}", (1, 1)), ("one", (0, 2))] {
        write(&project.own("main.sh"), &script(names));
        let (code, verdict) = project.verdict("one");
        assert_eq!(
            (code, verdict["passed"].as_u64().unwrap()),
            expected,
            "{verdict}"
        );
    }
    // This filter selects both tests.
    let (code, verdict) = project.json(&["run", "one", "--test", "n"]);
    assert_eq!((code, &verdict["passed"]), (0, &2.into()), "{verdict}");
}
