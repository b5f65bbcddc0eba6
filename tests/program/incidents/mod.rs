//! Tests production incidents and `backlings inspect`, using the example that `dev new` creates.

mod evidence;
#[cfg(target_os = "linux")]
mod grafana;
mod on_call;
#[cfg(unix)]
mod without_rust;

use std::fs;
use std::process::Output;

use serde_json::{Value, json};

use crate::support::fixtures::incidents::{
    NAME, assert_mentions, author, course, course_file, inspect, replace, start,
};
use crate::support::{TestProject, stderr, stdout, write};

#[track_caller]
fn assert_fails(output: &Output, code: i32, expected: &str) {
    assert_mentions(&stderr(output), &[expected]);
    assert_eq!(output.status.code(), Some(code));
}

#[test]
fn dev_check_applies_the_rules_for_incidents() {
    let project = course();
    let check = |args: &[&str]| {
        let output = author(
            &project,
            &[&["check", "--no-agree", "-j1", NAME], args].concat(),
        );
        (output.status.success(), stdout(&output) + &stderr(&output))
    };
    // This wrong answer undoes the fix, and also changes a file that the solution omits.
    let diff = "why: It leaks.\nhint: A misleading hint.\n\
        --- a/checkout.rs\n+++ b/checkout.rs\n@@ -1,2 +1 @@\n\
        -            self.idle_connections += 1;\n             return 400;\n\
        --- a/outage.rs\n+++ b/outage.rs\n@@ -1 +1 @@\n-pub mod checkout;\n+mod checkout;\n";
    write(&course_file(&project, "solutions", "wrong/same.diff"), diff);
    let (passed, report) = check(&["--write"]);
    assert!(passed, "{report}");
    let (passed, report) = check(&["--records"]);
    assert!(passed, "{report}");

    assert!(project.init(&[]).status.success());
    let (_, verdict) = project.verdict(NAME);
    assert_eq!(
        (&verdict["passed"], &verdict["failed"]),
        (&json!(1), &json!(1))
    );
    assert_eq!(verdict["misconception"], Value::Null);

    let own = |file| course_file(&project, "exercises", file);
    fs::copy(
        course_file(&project, "solutions", "checkout.rs"),
        own("checkout.rs"),
    )
    .unwrap();
    replace(
        own("checkout.rs"),
        "pub struct",
        "fn later() { todo!() }\npub struct",
    );
    replace(own("tests.rs"), "fn collect_evidence", "fn collect");
    replace(own("exercise.toml"), "given = [\"RUNBOOK.md\"]", "");
    replace(
        project.course_dir().join("info.toml"),
        "= []",
        "= [\"hints\", \"steps\", \"wrong_answers\"]",
    );
    let (passed, report) = check(&[]);
    assert!(!passed);
    let expected = [
        "must fail at least one test",
        "code must be complete",
        "fn collect_evidence()",
        "needs a runbook",
        "expected 3 to 5 hints",
        "at least 3 wrong answers",
    ];
    assert_mentions(&report, &expected);
    assert!(!report.contains("no steps"), "{report}");
}

#[test]
fn failures_are_explained() {
    let project = course();
    let spec = course_file(&project, "exercises", "exercise.toml");
    replace(spec, "hints = []", "limits = { seconds = 1 }");
    let project = start(project);
    assert_fails(&project.run(&["inspect", "plain"]), 2, "to inspect: outage");
    assert_fails(
        &inspect(&project, &["--query", "up"]),
        2,
        "doesn't support queries",
    );
    assert_fails(
        &inspect(&project, &["--logs", "--format", "html"]),
        2,
        "only works",
    );

    let service = project.folder(NAME).join("checkout.rs");
    let original = fs::read_to_string(&service).unwrap();
    let with = |code: &str, args: &[&str]| {
        write(&service, &original.replace("return 503;", code));
        inspect(&project, args)
    };
    let output = with("return \"x\";", &[]);
    assert_eq!(output.status.code(), Some(1));
    assert_mentions(&stdout(&output), &["mismatched types"]);
    assert_fails(&inspect(&project, &["--logs"]), 1, "mismatched types");
    assert_fails(&with("panic!(\"pool is empty\");", &[]), 1, "pool is empty");
    assert_fails(&with("loop {}", &[]), 1, "timed out after 1 s");
    assert_fails(
        &with("std::process::exit(0);", &[]),
        3,
        "did not write dashboard.json",
    );
}

#[test]
fn inspect_defaults_to_the_last_incident_if_the_current_exercise_is_not_one() {
    let project = start(course());
    assert_fails(&project.run(&["inspect"]), 2, "plain is not an incident");
    assert!(inspect(&project, &[]).status.success());
    assert_eq!(project.json(&["inspect"]).1["exercise"], NAME);
    assert_fails(&project.run(&["inspect", "plain"]), 2, "not an incident");
}

#[test]
fn inspect_stays_with_the_last_incident_until_that_passes() {
    let project = course();
    let added = author(&project, &["new", "basics", "other", "--kind", "incident"]);
    assert!(added.status.success(), "{}", stderr(&added));
    let project = start(project);
    project.succeed(&["skip", "plain"]);
    project.succeed(&["inspect", "other"]);
    assert_eq!(project.json(&["inspect"]).1["exercise"], "other");
    project.record("other", backlings_judge::VerdictKind::Passed);
    assert_eq!(project.json(&["inspect"]).1["exercise"], NAME);
}

#[cfg(unix)]
#[test]
fn watch_mode_shows_the_failures_and_a_live_dashboard() {
    let project = start(course());
    let args = ["watch", NAME];
    let watch = crate::support::pty::Terminal::spawn(&project.workspace(), &args);
    let screen = watch.wait_for_text("1 of 2 tests failed");
    assert_mentions(&screen, &["RUNBOOK.md", "Mitigate", "i dashboard"]);
    watch.send("i");
    watch.wait_for_text("measured: 20 errors");
    let service = project.folder(NAME).join("checkout.rs");
    replace(service, "quantity == 0", "quantity <= 1");
    watch.wait_for_text("measured: 40 errors");
    crate::support::fixtures::incidents::fix(&project);
    watch.wait_for_text("Passed: 2 tests");
    watch.send("i");
    watch.wait_for_text("SLO met");
}

/// `dev check` doesn't collect evidence, so this is what checks the official dashboards.
#[test]
#[ignore = "needs outside tools"]
fn deep_incidents_alert_until_they_are_fixed() {
    let project = TestProject::course(&[]);
    let init = project.run(&["init", "workspace", "--no-git"]);
    assert!(init.status.success(), "{}", stderr(&init));
    let course = backlings::official::course().unwrap();
    let (_, list) = project.json(&["list", "kind=incident"]);
    let incidents = list["exercises"].as_array().unwrap();
    assert!(!incidents.is_empty());
    for name in incidents.iter().map(|it| it["name"].as_str().unwrap()) {
        let variants = course.exercise(name).unwrap().variants();
        for (cause, incident) in variants.iter().enumerate() {
            let dir = project.workspace().join(incident.dir());
            let what = format!("{name} {:?}", incident.causes().get(cause));
            let has_causes = !incident.causes().is_empty();
            if has_causes {
                assert!(project.run(&["reset", name]).status.success());
                write(&dir.join("seed.txt"), &cause.to_string());
            }
            let fired = |json: &Value| !json["alert"]["firing_since"].is_null();
            let met = |json: &Value| {
                let objectives = json["objectives"].as_array().unwrap();
                objectives.iter().all(|it| it["met"] == true)
            };
            let (_, before) = project.json(&["inspect", name]);
            // One of several causes can be a false alert.
            assert!(fired(&before) && (has_causes || !met(&before)), "{what}");
            let scenarios = before["response"]["scenarios"].as_array().unwrap();
            for scenario in scenarios.iter().map(|it| it["name"].as_str().unwrap()) {
                let output = project.run(&["inspect", name, "--scenario", scenario]);
                assert!(output.status.success(), "{what}: {}", stderr(&output));
            }

            for file in course.solution(incident).unwrap() {
                fs::write(dir.join(&file.name), &file.bytes).unwrap();
            }
            let (_, after) = project.json(&["inspect", name]);
            // A required mitigation begins only after the alert.
            let is_mitigated = !after["response"]["mitigation_file"].is_null();
            assert!(met(&after) && (is_mitigated || !fired(&after)), "{what}");
        }
    }
}
