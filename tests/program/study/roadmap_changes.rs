//! Tests what happens to a roadmap when the course rearranges it, or when a server or a language is
//! missing.

use std::fs;

use backlings_progress::Store;
use backlings_study::is_optional;
use backlings_workspace::Workspace;
use jiff::Timestamp;
use serde_json::{Value, json};

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, write};
#[cfg(unix)]
use crate::support::{one_line, stdout};

/// Gives the course a roadmap called `short`, with one block for each list of exercises.
fn arrange(project: &TestProject, blocks: &[&[&str]]) {
    let mut info = "format_version = 1\nname = 'sandbox'\n[[topic]]\nid = 'basics'\nnumber = 1\n\
        title = 'Basics'\ncategory = 'All'\nweeks = '1'\n"
        .to_string();
    let mut roadmap = "[[roadmap]]\nname = 'short'\ntitle = 'Short'\ngoal = 'all'\n\
        [[roadmap.phase]]\ntitle = 'All'\n"
        .to_string();
    for (names, week) in blocks.iter().zip(1..) {
        info += &format!(
            "[[topic.section]]\nid = 's{week}'\ntitle = 'S'\nminutes = 5\ncore = {names:?}\n"
        );
        roadmap += &format!(
            "[[roadmap.phase.block]]\nweeks = '{week}'\ntopics = ['basics']\nsections = ['s{week}']\n"
        );
    }
    write(&project.course_dir().join("info.toml"), &(info + &roadmap));
}

/// Leaves the progress as release 0.12 would have written it.
fn write_old_progress(project: &TestProject, roadmap: &str, current: &str, done: &[&str]) {
    let path = project.workspace().join(".backlings/progress.toml");
    let mut progress: toml::Table = fs::read_to_string(&path).unwrap().parse().unwrap();
    progress.remove("roadmap_revision");
    progress.remove("kept_places");
    progress.insert("roadmap".into(), roadmap.into());
    progress.insert("current".into(), current.into());
    let pass = toml::toml! { at = "2020-01-05T10:00:00Z" hash = "ab" };
    let done = done
        .iter()
        .map(|name| (name.to_string(), pass.clone().into()));
    progress.insert("done".into(), toml::Table::from_iter(done).into());
    write(&path, &progress.to_string());
}

fn blocks(project: &TestProject) -> Vec<Value> {
    project.json(&["roadmap"]).1["blocks"]
        .as_array()
        .unwrap()
        .clone()
}

#[test]
fn work_that_a_finished_block_gains_is_postponed_if_needed_and_otherwise_optional() {
    let mut exercises =
        Vec::from(["passed", "current", "moved", "basis", "added", "later"].map(Exercise::answer));
    exercises.push(Exercise::answer("builds").with_toml("prerequisites = ['basis']\n"));
    let project = TestProject::new(&exercises);
    arrange(
        &project,
        &[
            &["added", "basis", "moved"],
            &["builds"],
            &["passed", "later", "current"],
        ],
    );
    write(
        &project.course_dir().join("former_roadmaps.toml"),
        "revision = 1\nblock = [{ roadmap = 'short', weeks = '1', exercises = ['passed'] },\n\
         { roadmap = 'short', weeks = '2', exercises = ['current', 'moved', 'later'] }]",
    );
    write_old_progress(&project, "short", "current", &["passed"]);
    assert_eq!(
        Value::from_iter(blocks(&project).iter().map(|it| it["exercises"].clone())),
        json!([
            ["passed"],
            ["current", "basis", "moved", "builds"],
            ["later"]
        ])
    );
    assert!(
        project
            .unwrapped(&["roadmap"])
            .contains("had already reached: added.")
    );
}

#[test]
fn a_block_that_is_underway_keeps_its_exercises_and_gains_only_what_they_need() {
    let names = ["one", "two", "three", "current", "basis", "added", "later"];
    let mut exercises = Vec::from(names.map(Exercise::answer));
    exercises.push(Exercise::answer("builds").with_toml("prerequisites = ['basis']\n"));
    let project = TestProject::new(&exercises);
    arrange(
        &project,
        &[
            &["one", "two", "three", "added", "later", "current"],
            &["basis", "builds"],
        ],
    );
    write(
        &project.course_dir().join("former_roadmaps.toml"),
        "revision = 1\nblock = [\n\
         { roadmap = 'short', weeks = '1', exercises = ['one', 'two', 'three', 'current', 'builds'] },\n\
         { roadmap = 'short', weeks = '2', exercises = ['later'] }]",
    );
    write_old_progress(&project, "short", "current", &["one", "two", "three"]);

    assert_eq!(
        Value::from_iter(blocks(&project).iter().map(|it| it["exercises"].clone())),
        json!([
            ["one", "two", "three", "current", "basis", "builds"],
            ["later"]
        ])
    );
}

#[test]
fn learners_from_release_0_18_keep_their_passes_their_week_and_their_schedule() {
    // Each of these exercises was at the start of its week in that release.
    for (roadmap, language, next, week) in [
        ("junior", "python", "sliding_window", 2),
        ("junior", "python", "list_reverse", 3),
        ("junior", "python", "first_schema", 7),
        ("junior", "python", "sql_writes_upserts", 8),
        ("mid", "go", "gateway_breaker", 12),
    ] {
        let project = learner_at(5, roadmap, language, next);
        assert_upgrade_keeps_week(&project, week);
    }
}

#[test]
fn learners_from_release_0_19_keep_their_passes_their_week_and_their_schedule() {
    for (roadmap, language, next, week) in [
        ("junior", "python", "sql_strings_json", 8),
        // Go has since gained the sorts of the blocks that this learner has finished.
        ("junior", "go", "etag_guard", 13),
        ("senior", "go", "obs_burn_alerts", 13),
    ] {
        let project = learner_at(6, roadmap, language, next);
        assert_upgrade_keeps_week(&project, week);
    }
}

#[test]
fn a_learner_who_has_an_earlier_exercise_open_keeps_their_week() {
    let project = learner_at(6, "junior", "python", "sql_strings_json");
    let update = store_of(&project).update(|progress| progress.set_current("two_sum"));
    update.unwrap();

    assert_upgrade_keeps_week(&project, 8);
}

fn store_of(project: &TestProject) -> Store {
    let state = Workspace::find(&project.workspace()).unwrap().state();
    Store::open(&state).unwrap().0
}

/// Creates a learner who has passed everything before `next`, on that revision of the roadmap.
fn learner_at(revision: u32, roadmap: &str, language: &str, next: &str) -> TestProject {
    let course = backlings::official::course().unwrap();
    let former = course.former_roadmaps().unwrap();
    let project = TestProject::official(&["--roadmap", roadmap, "--language", language]);
    project.succeed(&["roadmap", "--start", "2027-01-04"]);

    let earlier = former
        .blocks_at(revision)
        .filter(|block| block.roadmap == roadmap)
        .flat_map(|block| &block.exercises)
        .take_while(|name| *name != next)
        .map(|name| course.exercise(name).unwrap());
    let update = store_of(&project).update(|progress| {
        progress.roadmap_revision = Some(revision);
        for exercise in earlier {
            let own_version = exercise.in_language(progress.languages.first());
            let came_later = own_version.is_some_and(|it| it.since_revision > revision);
            if !is_optional(progress, exercise) && !came_later {
                progress.pass(&exercise.name, Timestamp::now(), "ab");
            }
        }
        progress.set_current(next);
    });
    update.unwrap();
    project
}

#[track_caller]
fn assert_upgrade_keeps_week(project: &TestProject, week: u32) {
    let before = store_of(project).progress().clone();

    let report = project.unwrapped(&["progress"]);
    assert!(report.contains(&format!("Week {week} of 16")), "{report}");

    let after = store_of(project).progress().clone();
    assert!(after.roadmap_revision > before.roadmap_revision);
    assert_eq!(after.done, before.done);
    assert_eq!(after.current, before.current);
    assert_eq!(after.plan, before.plan);
}

#[test]
fn dev_check_reports_steps_that_are_out_of_order_repeated_or_unknown() {
    let hard = Exercise::answer("hard").with_toml("prerequisites = ['easy']\n");
    let project = TestProject::new(&[Exercise::answer("easy"), hard]);
    arrange(&project, &[&["easy", "hard"]]);
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    let steps = "steps = ['hard', 'easy', 'easy', 'hart']";
    write(&path, &info.replace("sections = ['s1']", steps));
    project.succeed(&["roadmap", "short"]);
    assert_eq!(blocks(&project)[0]["exercises"], json!(["hard", "easy"]));

    let course = project.course_dir().display().to_string();
    let (_, report) = project.json(&["--track", &course, "dev", "check", "--records"]);
    let report = report.to_string().replace("\\\"", "");
    for error in [
        "easy prepares for hard",
        "easy is listed twice",
        "no exercise hart",
    ] {
        assert!(report.contains(error), "{report}");
    }
}

#[test]
fn a_lab_without_its_server_stays_in_its_finished_block() {
    let lab = Exercise::answer("lab").with_toml("server = 'redis'\n");
    let project = TestProject::new(&[Exercise::answer("one"), lab, Exercise::answer("two")]);
    arrange(&project, &[&["one"], &["two", "lab"]]);
    write(
        &project.course_dir().join("former_roadmaps.toml"),
        "revision = 1\nblock = [{ roadmap = 'short', weeks = '1', exercises = ['one', 'lab'] },\n\
         { roadmap = 'short', weeks = '2', exercises = ['two'] }]",
    );
    write_old_progress(&project, "short", "two", &["one", "two"]);
    let mut first = project.command(&["progress"]);
    first
        .env("BACKLINGS_SERVER_PATH", project.path())
        .output()
        .unwrap();
    assert_eq!(blocks(&project)[0]["exercises"], json!(["one", "lab"]));
}

#[cfg(unix)]
#[test]
fn setup_and_watch_mode_say_which_server_is_missing() {
    let lab = Exercise::answer("lab").with_toml("server = 'redis'\n");
    let project = TestProject::course(&[Exercise::answer("one"), lab, Exercise::answer("two")]);
    arrange(&project, &[&["one", "lab", "two"]]);
    let command = |args: &[&str]| {
        let mut command = project.command(args);
        command.env("BACKLINGS_SERVER_PATH", project.path());
        command
    };
    let init = ["init", "workspace", "--track=track", "--roadmap=short"];
    let summary = "1 exercise (about 1 h) will wait until you install Redis.";
    for args in [&init[..], &["roadmap"]] {
        let text = one_line(&stdout(&command(args).output().unwrap()));
        assert!(
            text.contains(summary) && text.contains("backlings doctor"),
            "{text}"
        );
    }
    // Without a toolchain, `doctor` has no test program to build.
    let doctor = command(&["doctor"]).env("PATH", project.path()).output();
    let doctor = one_line(&stdout(&doctor.unwrap()));
    assert!(
        doctor.contains("for 1 exercise on your roadmap: Redis"),
        "{doctor}"
    );
    let terminal = Terminal::run(&project.workspace(), command(&["watch"]));
    assert!(!terminal.wait_for_text("Not started").contains(summary));
    project.solve("one");
    terminal.wait_for_text("lab is skipped for now, because Redis was not found");
    crate::support::pty::eventually("the recorded pass", || project.is_done("one"));
    drop(terminal);
    project.save("one", "");
    Terminal::run(&project.workspace(), command(&["watch", "one"])).wait_for_text(summary);
}

#[test]
fn a_readiness_line_that_needs_another_language_says_so() {
    let project = crate::languages::fixture::course();
    let metric = |names| {
        format!(
            "[[metric]]\nline = 'ready'\nrequires = [{names}]\nfilters = ['topic=basics']\nshare = 0.5\n"
        )
    };
    let guide = metric("'rust_only'") + &metric("'rust_only', 'both'");
    write(&project.course_dir().join("guide.toml"), &guide);
    assert!(project.init(&["--language=python"]).status.success());
    let text = project.unwrapped(&["checklist", "readiness", "--exercises"]);
    assert!(text.contains("ready: can't be met without Rust"), "{text}");
    assert!(text.contains("0 of 1 done, 1 more in Rust"), "{text}");
    project.unwrapped(&["roadmap", "--rust"]);
    assert!(
        !project
            .unwrapped(&["checklist", "readiness", "--exercises"])
            .contains("Rust")
    );
}

#[test]
fn a_substitute_meets_a_readiness_line_in_the_learners_language() {
    let project = crate::languages::fixture::course();
    let guide = "[[metric]]\nline = 'ready'\nrequires = ['rust_only']\nfilters = []\nshare = 1\n\
                 substitutes = { rust_only = 'both' }\n";
    write(&project.course_dir().join("guide.toml"), guide);
    assert!(project.init(&["--language=python"]).status.success());
    let assert_shows = |expected| {
        let text = project.unwrapped(&["checklist", "readiness", "--exercises"]);
        assert!(text.contains(expected), "{text}");
    };
    assert_shows("both");
    project.unwrapped(&["roadmap", "--rust"]);
    assert_shows("rust_only");
    project.mark_done("both");
    assert_shows("1 of 1 done");
}

#[cfg(unix)]
#[test]
fn watch_mode_says_how_to_leave_a_project_that_is_not_on_the_new_roadmap() {
    let project = TestProject::official_without_files(&["junior", "--language=go,python"]);
    project.unwrapped(&["roadmap", "--project-first"]);
    project.unwrapped(&["roadmap", "senior"]);
    // Without a toolchain, nothing is built.
    let [mut run, watch] = ["run", "watch"].map(|name| {
        let mut command = project.command(&[name]);
        command.env("PATH", project.path());
        command
    });
    // This installs the stage's files. Otherwise, watch mode's notice would be about those.
    run.output().unwrap();
    Terminal::run(&project.workspace(), watch).wait_for_text("Press Tab for the senior roadmap");
}
