//! Tests joining a project midway, and the commands that are suggested for it.

use std::fs;

use backlings_course::{Course, Language};
use backlings_progress::Store;
use backlings_study::note::{Audience, Note};
use backlings_ui::note;
use backlings_workspace::Workspace;
use backlings_workspace::projects::ProjectCode;

use super::fixture::{pass, script};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, one_line, stderr, write};

/// Creates a workspace whose roadmap begins at the stage `two`.
fn late_roadmap() -> TestProject {
    workspace(r#"{ weeks = "1", topics = ["basics"], sections = ["late"] }"#)
}

/// Creates a workspace in which the learner is stuck on `one`, which has the first week to itself.
fn stuck_in_week_one() -> TestProject {
    let project = workspace(
        r#"{ weeks = "1", topics = ["basics"], sections = ["early"] },
           { weeks = "2", topics = ["basics"], sections = ["late"] }"#,
    );
    // A stage with a map offers its starting code on any roadmap.
    fs::remove_dir_all(project.course_dir().join("exercises/01_basics/two/map")).unwrap();
    write(&project.own("main.sh"), &script("mine"));
    project
}

fn workspace(blocks: &str) -> TestProject {
    const SECTIONS: &str = r#"section = [
        { id = "early", title = "Early", minutes = 5, core = ["one"] },
        { id = "late", title = "Late", minutes = 5, core = ["two", "plain", "three"] },
    ]"#;
    const ROADMAP: &str = r#"
        [[roadmap]]
        name = "late"
        title = "Late"
        goal = "Join."
        phase = [{ title = "Join", block = [BLOCKS] }]
    "#;
    let project = TestProject::course(&[]);
    project.write_project_course();
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    let exercises = info.lines().find(|line| line.starts_with("exercises = "));
    write(
        &path,
        &(info.replace(exercises.unwrap(), SECTIONS) + &ROADMAP.replace("BLOCKS", blocks)),
    );
    let map = project
        .course_dir()
        .join("exercises/01_basics/two/map/sh.md");
    write(&map, "It is all in one script.\n");
    let output = project.init(&["--roadmap=late"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project.succeed(&["reset", "one", "--language", "sh"]);
    project.reuse_counter_tests();
    project
}

/// Returns the arguments of each backlings command that a message suggests.
fn commands(text: &str) -> Vec<Vec<&str>> {
    let commands = text
        .split('`')
        .filter_map(|it| it.strip_prefix("backlings "));
    commands.map(|it| it.split_whitespace().collect()).collect()
}

#[test]
fn one_key_gets_the_starting_code_and_its_map() {
    let project = late_roadmap();
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "two"]));
    assert!(!terminal.wait_for_text("Press j").contains("spoil"));
    terminal.send("j");
    terminal.wait_for_text("all in one script");
    assert_eq!(project.read_own("main.sh"), script("one"));
    assert_has(&project.read_own("MAP.md"), "all in one script");
    terminal.send("q");
    assert!(!terminal.wait_for_text("Not started").contains("Press j"));
    terminal.send("j");
    terminal.wait_for_text("Skip two, and get the starting code for three?");
}

#[test]
fn a_late_entry_gets_the_nearest_map_without_that_stages_task() {
    let project = TestProject::official(&["--roadmap=senior", "--language=python"]);
    let path = project.workspace().join("projects/conduit/MAP.md");

    for (stage, has_postgres, has_worker) in [
        ("conduit_limits", false, false),
        ("conduit_replicas", true, false),
        ("conduit_read_replica", true, true),
    ] {
        let output = project.unwrapped(&["reset", stage, "--language=python"]);
        assert_has(&output, "MAP.md first");

        let map = fs::read_to_string(&path).unwrap();
        assert_eq!(map.contains("PostgreSQL"), has_postgres, "{map}");
        assert_eq!(map.contains("worker"), has_worker, "{map}");
        assert!(!map.contains("Where to start"), "{map}");
    }

    project.succeed(&["reset", "conduit_login", "--language=python"]);
    assert!(!path.exists());
}

/// Gives the stage `two` a patch that adds the file `name`, and joins the project there.
fn joined_with_patch(name: &str) -> TestProject {
    let project = late_roadmap();
    let stage = project.course_dir().join("exercises/01_basics/two");
    let diff = format!("--- /dev/null\n+++ b/{name}\n@@ -0,0 +1 @@\n+patched\n");
    write(&stage.join("head_start_sh.diff"), &diff);

    let keys = "given = ['head_start_sh.diff']\npatch = { name = 'head_start', does = 'helps' }\n";
    let settings = fs::read_to_string(stage.join("exercise.toml")).unwrap();
    write(&stage.join("exercise.toml"), &format!("{keys}{settings}"));

    project.succeed(&["reset", "two", "--language", "sh"]);
    project
}

#[test]
fn one_key_applies_a_stages_patch_and_another_undoes_it() {
    let project = joined_with_patch("added.txt");
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "two"]));

    terminal.wait_for_text("a patch that helps");
    terminal.send("j");
    terminal.wait_for_text("Applied the patch");
    assert_eq!(project.read_own("added.txt"), "patched\n");
    assert_eq!(project.read_own("main.sh"), script("one"));

    terminal.send("u");
    terminal.wait_for_text("a patch that helps");
    assert!(!project.own("added.txt").exists());
}

#[test]
fn a_patch_that_does_not_apply_is_named_along_with_the_way_to_its_code() {
    let project = joined_with_patch("main.sh");
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "two"]));

    let screen = terminal.wait_for_text("head_start_sh.diff");
    assert_has(&screen, "--language sh");
    assert!(!screen.contains("press j"), "{screen}");
}

#[test]
fn catching_up_starts_where_the_roadmap_joins_the_project() {
    let project = late_roadmap();
    project.solve("plain");
    let text = project.succeed(&["run", "plain"]);
    assert_has(&text, "`backlings watch two` to catch up");
}

#[test]
fn the_learners_own_code_is_only_put_aside_if_they_agree() {
    let project = late_roadmap();
    write(&project.own("main.sh"), &script("mine"));
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "two"]));
    terminal.wait_for_text("`backlings watch one`");
    terminal.send("j");
    terminal.wait_for_text("(y/n)");
    terminal.send("n");
    terminal.wait_for_text("Nothing was replaced");
    assert_eq!(project.read_own("main.sh"), script("mine"));
    terminal.send("j");
    terminal.wait_for_text("(y/n)");
    terminal.send("y");
    terminal.wait_for_text("all in one script");
    terminal.send("u");
    terminal.wait_for_text("`backlings watch one`");
    assert_eq!(project.read_own("main.sh"), script("mine"));
}

#[test]
fn run_suggests_a_command_that_gets_the_starting_code() {
    let project = late_roadmap();
    let output = project.fail(1, &["run", "two"]);
    assert_has(
        &project.succeed(commands(&output).last().unwrap()),
        "MAP.md",
    );
    let output = project.fail(1, &["run", "two"]);
    assert!(
        output.contains("Not started") && !output.contains("starting code"),
        "{output}"
    );
    project.solve("plain");
    assert_has(&project.succeed(&["run", "plain"]), "next: two");
}

#[test]
fn taking_the_previous_stage_leads_to_the_learners_own() {
    let output = late_roadmap().succeed(&["solution", "one", "--spoil", "--take"]);
    assert_has(&output, "`backlings reset two --language sh`");
}

#[test]
fn one_key_gets_past_any_stage_without_testing_it() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("mine"));
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "three"]));

    terminal.wait_for_text("Press j");
    terminal.send("j");
    terminal.wait_for_text("(y/n)");
    terminal.send("y");
    terminal.wait_for_text("0/4 steps done, 2 skipped");
    assert_eq!(project.read_own("main.sh"), script("one two"));

    // No stage builds on the last one, so it is skipped like any exercise.
    terminal.send("j");
    terminal.wait_for_text("Skip it?");
    terminal.send("y");
    terminal.wait_for_text("0/4 steps done, 3 skipped");
    assert_eq!(counts(&project), [0, 3]);
}

#[test]
fn a_stage_offers_its_starting_code_even_after_the_previous_reference_was_taken() {
    let project = TestProject::with_script_project();
    project.succeed(&["solution", "two", "--spoil", "--take"]);

    let output = one_line(&project.fail(1, &["run", "three"]));
    assert_has(&output, "`backlings reset three --language sh`");
}

/// Returns the numbers of passed and of skipped exercises.
fn counts(project: &TestProject) -> [u64; 2] {
    let progress = project.json(&["progress"]).1;
    ["done", "skipped"].map(|key| progress[key].as_u64().unwrap())
}

#[test]
fn a_stage_that_the_learner_skips_ahead_of_does_not_pass() {
    let project = stuck_in_week_one();
    project.succeed(&commands(&project.fail(1, &["run", "two"]))[0]);
    assert_eq!(project.json(&["progress"]).1["current"], "two");
    project.succeed(&["skip", "--clear"]);
    pass(&project, "two", "one two");
    assert_has(&project.succeed(&["run", "one"]), "doesn't count");
    assert_eq!(counts(&project), [1, 1]);

    project.succeed(&["restore", "one"]);
    assert_eq!(project.read_own("main.sh"), script("mine"));
    pass(&project, "one", "one");
    assert_eq!(counts(&project), [2, 0]);
}

#[test]
fn a_stage_is_skipped_for_as_long_as_the_project_has_the_courses_code() {
    let project = stuck_in_week_one();
    for (command, code, skipped) in [
        ("reset two --language sh", "one", 1),
        ("restore two", "mine", 0),
        ("restore two", "one", 1),
        ("reset one", "", 0),
        ("reset two", "", 0),
        ("restore one", "one", 1),
    ] {
        project.succeed(&Vec::from_iter(command.split(' ')));
        assert_eq!(project.read_own("main.sh"), script(code), "{command}");
        assert_eq!(counts(&project), [0, skipped], "{command}");
    }
}

#[test]
fn resetting_a_passed_stage_makes_the_skipped_ones_after_it_pending() {
    let project = stuck_in_week_one();
    pass(&project, "one", "one");
    project.succeed(&["reset", "three", "--language", "sh"]);
    let progress = project.json(&["progress"]).1;
    assert!(progress["bypassed"] == 1 && progress["skipped_by_learner"] == 0);
    project.succeed(&["reset", "one"]);
    assert_eq!(counts(&project), [0, 0]);
}

#[test]
fn one_key_skips_ahead_to_the_next_stage_and_another_goes_back() {
    let project = stuck_in_week_one();
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "one"]));
    terminal.wait_for_text("0/4 steps done");
    terminal.send("w");
    terminal.wait_for_text("Skip ahead to two");
    terminal.send("j");
    terminal.wait_for_text("(y/n)");
    terminal.send("y");
    terminal.wait_for("the skipped stage", |text| {
        text.contains("now has the starting code") && text.contains("0/4 steps done, 1 skipped")
    });
    assert_eq!(project.read_own("main.sh"), script("one"));
    assert_has(&project.succeed(&["progress"]), "Week 2 of 2");
    terminal.send("u");
    terminal.wait_for("the stage that was left", |text| {
        text.contains("The title of one") && !text.contains("1 skipped")
    });
    assert_eq!(project.read_own("main.sh"), script("mine"));
}

#[test]
fn the_commands_for_joining_conduit_succeed_in_every_language() {
    use Language::{Go, Python, Rust};

    let course = Course::from_dir(env!("CARGO_MANIFEST_DIR").as_ref()).unwrap();
    for (options, language) in [
        ("--language=rust", Rust),
        ("--language=python", Python),
        ("--language=go,python", Go),
        ("--language=go,rust", Go),
        ("--language=go --problem-language=none", Go),
    ] {
        for (roadmap, name) in [("mid", "conduit_postgres"), ("senior", "conduit_payments")] {
            let project = TestProject::course(&[]);
            let init = format!("init workspace --no-git --roadmap={roadmap} {options}");
            project.succeed(&Vec::from_iter(init.split(' ')));
            let workspace = Workspace::find(&project.workspace()).unwrap();
            let (store, _) = Store::open(&workspace.state()).unwrap();
            let (stage, progress) = (course.exercise(name).unwrap(), store.progress());
            let offer = ProjectCode::new(&workspace, &course, stage)
                .starting_code(progress)
                .unwrap();
            assert_eq!(
                (offer.language, offer.replaces_work),
                (language, false),
                "{init}"
            );

            let text = note::render(&Note::StartingCode(offer), Audience::CommandLine);
            for mut command in commands(&text) {
                // Watch mode would build the project.
                if command[0] == "watch" {
                    command[0] = "show";
                }
                project.succeed(&command);
            }
            let dir = project.workspace().join("projects/conduit");
            let map = fs::read_to_string(dir.join("MAP.md")).unwrap();
            for path in map.split('`').skip(1).step_by(2) {
                let is_path = (path.contains('.') || path.ends_with('/')) && !path.contains('*');
                assert!(!is_path || dir.join(path).exists(), "{init}: {path}");
            }
            let skip = ProjectCode::new(&workspace, &course, stage).skip_command(progress);
            project.succeed(&commands(&skip.unwrap())[0]);
        }
    }
}
