//! Tests scenarios, mitigation and causes, using an incident that has no dependencies.

use std::fs;

use super::{NAME, assert_fails, assert_mentions, author, course, course_file, replace, start};
use crate::support::{TestProject, stderr, stdout, write};

const CAUSES: [&str; 3] = ["bad_pod", "config_push", "hot_tenant"];

/// Each cause needs its own action.
const TESTS: &str = r#"#[test]
fn the_incident_is_mitigated() {
    let seed = include_str!("seed.txt").lines().last().unwrap();
    let action = ["drain", "rollback", "shed"][seed.parse::<usize>().unwrap() % 3];
    let taken = include_str!("mitigation.txt").trim();
    assert!(taken == action, "{taken} didn't help");
}

#[test]
#[ignore]
fn collect_evidence() {}
"#;

fn course_with_causes() -> TestProject {
    let project = course();
    let own = |file| course_file(&project, "exercises", file);
    let keys = format!("\"checkout.rs\", \"mitigation.txt\"]\ncauses = {CAUSES:?}");
    replace(own("exercise.toml"), "\"checkout.rs\"]", &keys);
    write(&own("tests.rs"), TESTS);
    write(&own("mitigation.txt"), "nothing\n");
    fs::remove_dir_all(course_file(&project, "solutions", "")).unwrap();
    for (cause, action) in CAUSES.into_iter().zip(["drain", "rollback", "shed"]) {
        let file = |name| course_file(&project, "solutions", &format!("{cause}/{name}"));
        write(&file("mitigation.txt"), &format!("{action}\n"));
        write(&file("after.md"), &format!("The cause was {cause}.\n"));
        let diff = format!(
            "why: It restarts.\nhint: Try to {action}.\n--- a/mitigation.txt\n\
             +++ b/mitigation.txt\n@@ -1 +1 @@\n-{action}\n+restart\n"
        );
        write(&file("wrong/restart.diff"), &diff);
    }
    project
}

fn seed(project: &TestProject) -> usize {
    let text = fs::read_to_string(project.folder(NAME).join("seed.txt")).unwrap();
    text.lines().last().unwrap().parse().unwrap()
}

fn mitigate(project: &TestProject, action: &str) {
    write(&project.folder(NAME).join("mitigation.txt"), action);
}

fn mitigate_correctly(project: &TestProject) {
    mitigate(project, ["drain", "rollback", "shed"][seed(project) % 3]);
}

#[test]
fn dev_check_verifies_every_cause() {
    let project = course_with_causes();
    let check = |args: &[&str]| {
        let output = author(&project, &[&["check", "-j1", NAME], args].concat());
        (output.status.success(), stdout(&output) + &stderr(&output))
    };
    let (passed, report) = check(&["--write", "--agree"]);
    assert!(passed, "{report}");
    let (passed, report) = check(&["--records"]);
    assert!(passed, "{report}");
    let record = fs::read_to_string(course_file(&project, "solutions", "verification.toml"));
    assert_mentions(
        &record.unwrap(),
        &[
            "[bad_pod.verified]",
            "[hot_tenant.verified]",
            "fix-for-bad_pod",
        ],
    );

    assert!(project.init(&[]).status.success());
    write(&project.folder(NAME).join("seed.txt"), "3001\n");
    mitigate(&project, "restart");
    assert_mentions(&stdout(&project.run(&["run", NAME])), &["Try to rollback."]);

    let file = |name| course_file(&project, "solutions", name);
    write(&file("bad_pod/mitigation.txt"), "shed\n");
    write(&file("after.md"), "");
    let (passed, report) = check(&["--no-agree"]);
    assert!(!passed);
    let expected = [
        "with the cause bad_pod,",
        "with the cause hot_tenant, this wrong answer passes",
        "directory of one of the `causes`",
    ];
    assert_mentions(&report, &expected);
    let output = author(&project, &["wrong", NAME, "scale"]);
    assert_fails(&output, 2, "`--cause`: bad_pod, config_push, hot_tenant");
}

#[test]
fn the_cause_is_hidden_until_a_pass_and_changes_for_a_review() {
    let project = start(course_with_causes());
    let first = seed(&project);
    for command in ["run", "show", "hint", "solution"] {
        let output = project.run(&[command, NAME]);
        let text = stdout(&output) + &stderr(&output);
        assert!(!CAUSES.iter().any(|it| text.contains(it)), "{text}");
    }
    mitigate_correctly(&project);
    assert_eq!(project.verdict(NAME).0, 0);
    let cause = CAUSES[first % 3];
    let solution = stdout(&project.run(&["solution", NAME]));
    assert_mentions(&solution, &[&format!("The cause was {cause}.")]);
    assert!(!solution.contains("seed.txt"), "{solution}");
    let solutions = project.workspace().join("solutions/01_basics").join(NAME);
    assert!(solutions.join(cause).join("after.md").exists());
    assert_eq!(fs::read_dir(solutions).unwrap().count(), 1);

    assert_mentions(
        &stdout(&project.run(&["review", NAME])),
        &["different cause"],
    );
    assert_ne!(seed(&project) % 3, first % 3);
    assert_fails(&project.run(&["solution", NAME]), 2, "--spoil");
    mitigate_correctly(&project);
    assert_eq!(project.verdict(NAME).0, 0);
    let solution = stdout(&project.run(&["solution", NAME]));
    assert_mentions(&solution, &[CAUSES[seed(&project) % 3]]);
}

#[test]
fn only_a_reset_changes_the_seed_and_restore_brings_it_back() {
    let project = start(course_with_causes());
    let first = seed(&project);
    let untouched = stdout(&project.run(&["reset", "kind=incident", "--yes"]));
    assert_mentions(&untouched, &["Nothing to reset"]);
    assert!(project.run(&["update"]).status.success());
    assert_eq!(seed(&project), first);

    mitigate(&project, "restart");
    assert!(project.run(&["reset", NAME]).status.success());
    assert_ne!(seed(&project) % 3, first % 3);
    let restored = project.run(&["restore", NAME]);
    assert!(restored.status.success(), "{}", stderr(&restored));
    assert_eq!(seed(&project), first);

    let path = project.folder(NAME).join("seed.txt");
    write(&path, "\u{feff}# Mine\r\n3002\r\n");
    let spoil = || project.run(&["solution", NAME, "--spoil"]);
    assert_mentions(&stdout(&spoil()), &["shed"]);
    write(&path, "many\n");
    assert_mentions(&stderr(&spoil()), &["doesn't contain a number"]);
    fs::remove_file(&path).unwrap();
    assert!(project.run(&["update"]).status.success());
    assert!(seed(&project) > 3002);
    let mitigation = fs::read_to_string(project.folder(NAME).join("mitigation.txt"));
    assert_eq!(mitigation.unwrap(), "restart");
}

#[test]
fn grade_uses_each_students_own_seed() {
    let project = start(course_with_causes());
    for (student, seed, action) in [
        ("ana", "3001", "rollback"),
        ("ben", "3002", "rollback"),
        ("cyd", "3002", "nothing"),
    ] {
        let dir = project.path().join("class").join(student).join(NAME);
        write(&dir.join("seed.txt"), seed);
        write(&dir.join("mitigation.txt"), &format!("{action}\n"));
        for file in ["outage.rs", "checkout.rs"] {
            fs::copy(project.folder(NAME).join(file), dir.join(file)).unwrap();
        }
    }
    let class = project.path().join("class");
    let course = project.course_dir();
    let (class, course) = (class.to_str().unwrap(), course.to_str().unwrap());
    let (_, report) = project.json(&["grade", class, NAME, "--track", course]);
    let verdict = |student: usize| &report["submissions"][student]["results"][0]["verdict"];
    let verdicts = [0, 1, 2].map(verdict);
    assert_eq!(
        verdicts,
        ["passed", "tests_failed", "not_begun"],
        "{report}"
    );
}

/// Calls the Rust version's test, and adds one for the handover.
const ON_CALL_TESTS: &str = r#"include!("scenarios.rs");

#[test]
fn is_handed_over() {
    the_incident_is_mitigated();
    assert!(include_bytes!("handover.txt").ends_with(b"found\n"));
}

#[test]
#[ignore]
fn collect_evidence() {
    rust_evidence();
}
"#;

#[test]
fn the_on_call_version_has_the_causes_but_not_the_code() {
    let project = course_with_causes();
    let own = |file: &str| course_file(&project, "exercises", &format!("any/{file}"));
    let keys = "kind = 'incident'\nfiles = ['handover.txt', 'mitigation.txt']\n";
    write(&own("exercise.toml"), keys);
    write(&own("tests.rs"), ON_CALL_TESTS);
    write(&own("handover.txt"), "# An outage\n");
    write(&own("mitigation.txt"), "nothing\n");
    for cause in CAUSES {
        let path = course_file(&project, "solutions", &format!("any/{cause}/handover.txt"));
        write(&path, &format!("{cause} found\n"));
    }
    let project = start(project);
    let dir = project.folder(NAME).join("any");
    assert!(!dir.exists(), "Rust stays the default");
    let reset = project.run(&["reset", NAME, "--language", "any"]);
    assert!(reset.status.success(), "{}", stderr(&reset));
    let mut files = Vec::from_iter(dir.read_dir().unwrap().map(|it| it.unwrap().file_name()));
    files.sort();
    assert_eq!(
        files,
        ["RUNBOOK.md", "handover.txt", "mitigation.txt", "seed.txt"]
    );

    write(&project.folder(NAME).join("checkout.rs"), "doesn't compile");
    write(&dir.join("seed.txt"), "1\n");
    write(&dir.join("mitigation.txt"), "rollback\n");
    write(&dir.join("handover.txt"), "found\n");
    let (_, verdict) = project.verdict(NAME);
    assert_eq!(verdict["passed"], 1, "{verdict}");
    let solution = stdout(&project.run(&["solution", NAME]));
    assert_mentions(
        &solution,
        &["config_push found", "The cause was config_push."],
    );
    assert_fails(
        &project.run(&["export", NAME, "out"]),
        2,
        "no code to export",
    );
    assert_fails(&project.run(&["serve", NAME]), 2, "a server");
}

#[test]
fn inspect_installs_an_incident_only_once_its_options_are_accepted() {
    const EVIDENCE: &str = r##"fn collect_evidence() {
    let dir = std::env::var("BACKLINGS_EVIDENCE_DIR").unwrap();
    let write = |name, text| std::fs::write(format!("{dir}/{name}"), text).unwrap();
    write("logs.jsonl", include_str!("seed.txt"));
    write("traces.jsonl", "");
    write("metrics.prom", "");
    write("dashboard.json", r#"{"format_version": 1, "service": "shop", "start": 0,
        "step_seconds": 1, "alert": {"name": "Slow", "query": "up", "firing": false},
        "objectives": [], "changes": [], "panels": [], "metrics": []}"#);
}"##;
    let project = course_with_causes();
    let own = |file: &str| course_file(&project, "exercises", file);
    replace(own("tests.rs"), "fn collect_evidence() {}", EVIDENCE);
    for file in ["exercise.toml", "plain.py", "test_plain.py"] {
        write(&own(&format!("../plain/python/{file}")), "");
    }
    let output = project.init(&["--minimal", "--language", "python"]);
    assert!(output.status.success(), "{}", stderr(&output));
    let dir = project.workspace().join("exercises/01_basics").join(NAME);

    let rejected = project.run(&["inspect", NAME, "--scenario", "sale"]);
    assert_fails(&rejected, 2, "has no scenarios");
    assert!(!dir.exists());

    let logs = stdout(&project.run(&["inspect", NAME, "--logs"]));
    assert!(dir.join("checkout.rs").exists());
    assert_mentions(&logs, &[&seed(&project).to_string()]);
}
