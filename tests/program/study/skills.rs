//! Tests a roadmap's skills in `checklist` and `progress`.

use serde_json::json;

use crate::support::{Exercise, TestProject, write};

const GUIDE: &str = r#"
[[skills.full.skill]]
name = "numbers"
title = "Numbers <b>"
goal = "Count."
filters = ["topic=basics"]

[skills.full]
level = "entry-level"
"#;

fn project(guide: &str) -> TestProject {
    let project = TestProject::course(&["first", "second", "third"].map(Exercise::answer));
    write(&project.course_dir().join("guide.toml"), guide);
    assert!(project.init(&[]).status.success());
    project
}

#[test]
fn skills_tell_passes_from_skips_and_from_passes_after_the_solution() {
    let project = project(GUIDE);
    project.mark_done("first");
    project.succeed(&["solution", "second", "--spoil"]);
    project.mark_done("second");
    project.succeed(&["skip", "third"]);

    let skills = project.json(&["checklist", "skills"]).1["skills"].take();
    assert_eq!(project.json(&["progress"]).1["skills"], skills);
    let skill = &skills["items"][0];
    let counts = json!([skill["alone"], skill["after_solution"], skill["skipped"]]);
    assert_eq!(counts, json!([1, 1, 1]));
    assert_eq!(skill["next"]["command"], "backlings watch third");

    let html = project.stdout_of(&["progress", "--format=html"]);
    assert!(html.contains("Numbers &lt;b&gt;") && html.contains("1 skipped: third"));
    assert!(
        project
            .stdout_of(&["progress"])
            .contains("closest: Numbers")
    );

    project.mark_done("third");
    let text = project.unwrapped(&["checklist", "skills"]);
    assert!(text.contains("`backlings review second`"), "{text}");

    project.succeed(&["review", "second"]);
    project.pass_review("second");
    assert!(project.stdout_of(&["progress"]).contains("1 of 1 met"));
}

#[test]
fn a_skills_exercises_are_behind_a_flag() {
    let project = project(GUIDE);
    let short = project.stdout_of(&["checklist", "skills"]);
    assert!(
        short.contains("first") && !short.contains("third"),
        "{short}"
    );

    let full = project.stdout_of(&["checklist", "skills", "--exercises"]);
    assert!(full.contains("first, second, third"), "{full}");
}

#[test]
fn skipping_everything_meets_no_skill() {
    let project = project(GUIDE);
    project.succeed(&["skip", "first", "second", "third"]);
    let text = project.unwrapped(&["checklist", "skills"]);
    assert!(text.contains("0 of 1 met"), "{text}");
    assert!(text.contains("first (skipped)"), "{text}");
}

#[test]
fn a_course_needs_no_skills() {
    let project = project("");
    let text = project.stdout_of(&["checklist", "skills"]);
    assert!(text.contains("no skills"), "{text}");
    assert!(!project.stdout_of(&["progress"]).contains("Skills"));
    assert!(project.json(&["progress"]).1["skills"].is_null());
}
