//! Optional stages, which no other reference includes and which only count once they have passed.

use std::fs;

use super::fixture::export::assert_log;
use super::fixture::{pass, script, stage_of};
use crate::support::{TestProject, assert_has, skip_without_git, stderr, write};

/// Puts the optional stage `extra` between `one` and `two`. It changes the same line as `two` does.
fn add_optional_stage(project: &TestProject) {
    let stage = stage_of("counter", &["one", "extra"], 1);
    project.write_project_course_with(vec![stage.with_toml("side = true\noptional = true\n")]);
}

fn workspace() -> TestProject {
    let project = TestProject::with_script_project();
    add_optional_stage(&project);
    project.succeed(&["update"]);
    project
}

#[test]
fn a_finished_project_stays_finished_when_it_gains_an_optional_stage() {
    let project = TestProject::with_script_project();
    project.succeed(&["roadmap", "--project-first"]);
    pass(&project, "three", "one two three");
    let reports = || {
        [
            &["progress"][..],
            &["progress", "--format=json"],
            &["roadmap", "--format=json"],
        ]
        .map(|args| project.succeed(args))
    };
    let before = reports();
    add_optional_stage(&project);
    project.succeed(&["update"]);
    assert_eq!(reports(), before);
    assert_has(
        &project.succeed(&["list", "project=counter"]),
        "3/3 steps done. Not counted: 1 optional stage.",
    );
    project.succeed(&["check", "project=counter"]);
    project.fail(1, &["check", "extra"]);

    pass(&project, "extra", "one two three extra");
    assert_has(
        &project.succeed(&["list", "project=counter"]),
        "3/3 steps done",
    );
}

#[test]
fn chat_and_conduit_are_finished_with_the_stages_of_release_0_12() {
    let project = TestProject::course(&[]);
    project.succeed(&[
        "init",
        "workspace",
        "--no-git",
        "--minimal",
        "--language=python",
    ]);
    let course = backlings::official::course().unwrap();
    let numbered = [&course.stages("chat")[..3], &course.stages("conduit")[..33]].concat();
    let names = numbered.iter().map(|it| it.name.as_str());
    let passes = names
        .chain(["conduit_testing"])
        .map(|name| format!("[done.{name}]\nat = \"2026-12-28T10:00:00Z\"\nhash = \"\"\n"));
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    write(
        &path,
        &progress.replace("[done]\n", &String::from_iter(passes)),
    );

    assert_has(
        &project.succeed(&["list", "project=chat,conduit"]),
        "steps done. Not counted: 6 optional stages.",
    );
    let text = project.succeed(&["progress", "--format=json"]);
    // No line of the readiness checklist asks for them.
    assert!(!text.contains("chat_websocket") && !text.contains("conduit_graphql"));
    let report: serde_json::Value = text.parse().unwrap();
    let mut topics = report["topics"].as_array().unwrap().iter();
    let conduit = topics.find(|it| it["topic"] == "conduit").unwrap();
    assert_eq!([&conduit["done"], &conduit["total"]], [34, 34]);

    project.succeed(&["export", "chat_echo", "../out"]);
    let readme = fs::read_to_string(project.path().join("out/README.md")).unwrap();
    assert_has(&readme, "A bounded outbox");
    assert!(!readme.contains("WebSocket"), "{readme}");
}

#[test]
fn an_optional_reference_neither_enters_nor_replaces_a_later_one() {
    let project = workspace();
    let take = |stage| ["solution", stage, "--spoil", "--take"];
    pass(&project, "one", "my one");
    project.succeed(&take("extra"));
    assert_eq!(project.read_own("main.sh"), script("one extra"));
    project.succeed(&["reset", "two", "--language", "sh"]);
    assert_eq!(project.read_own("main.sh"), script("one"));

    project.succeed(&take("two"));
    assert_has(&project.fail(2, &take("extra")), "would undo them");
    assert!(!project.fail(1, &["run", "extra"]).contains("--take"));
    project.succeed(&["reset", "extra"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
}

#[test]
fn an_optional_stage_on_top_of_a_later_reference_is_the_learners_work() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.succeed(&["solution", "two", "--spoil", "--take"]);
    assert!(!project.fail(1, &["run", "extra"]).contains("starting code"));
    pass(&project, "extra", "one two extra");
    assert_log(&project, &["reference", "Passes the stage extra"]);
}

#[test]
fn editing_either_repository_keeps_the_diffs_of_the_other() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    for (name, code) in [("extra", "one extra"), ("counter", "one two")] {
        let dir = project.path().join(name);
        for flags in [&[][..], &["--write"]] {
            let mut command = project.command(&["dev", "reference", "--language=sh", name]);
            command.arg(&dir).args(flags);
            let output = command.current_dir(project.course_dir()).output().unwrap();
            assert!(output.status.success(), "{}", stderr(&output));
        }
        assert_eq!(
            fs::read_to_string(dir.join("main.sh")).unwrap(),
            script(code)
        );
    }
    project.succeed(&["solution", "extra", "--spoil", "--take"]);
    assert_eq!(project.read_own("main.sh"), script("one extra"));
}
