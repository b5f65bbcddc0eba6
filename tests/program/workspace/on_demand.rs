//! Tests the default workspace, which starts with only the exercises of its roadmap.

use std::fs;

use backlings_base::fs_util::list_files;
use backlings_progress::Store;

use super::fixture::two_groups;
use crate::support::programs::{program, skip_without_git, succeeds};
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const NAMES: [&str; 3] = ["first", "second", "third"];

/// Adds the roadmap `short` to the course.
fn add_roadmap(project: &TestProject, steps: &[&str]) {
    let roadmap = format!(
        "\n[[roadmap]]\nname = 'short'\ntitle = 'Short'\ngoal = 'Start'\n\
         [[roadmap.phase]]\ntitle = 'All'\n\
         [[roadmap.phase.block]]\nweeks = '1'\ntopics = ['basics']\nsteps = {steps:?}\n"
    );
    let info = project.course_dir().join("info.toml");
    write(&info, &(fs::read_to_string(&info).unwrap() + &roadmap));
}

/// Creates the workspace in a terminal, and accepts the first answer to each of the questions.
fn set_up(project: &TestProject, options: &[&str], questions: &[&str]) {
    let track = project.course_dir().display().to_string();
    let init = ["init", "workspace", "--no-git", "--track", &track];

    let mut terminal = Terminal::spawn(project.path(), &[&init, options].concat());
    for question in questions {
        terminal.wait_for_text(question);
        terminal.send("\r");
    }
    assert!(terminal.wait_for_exit().success(), "{}", terminal.text());
}

fn course() -> TestProject {
    let project = TestProject::course(&NAMES.map(Exercise::answer));
    add_roadmap(&project, &["first"]);
    project
}

fn workspace() -> TestProject {
    let project = course();
    assert!(project.init(&["--roadmap=short"]).status.success());
    project
}

fn read(project: &TestProject, path: &str) -> String {
    fs::read_to_string(project.workspace().join(path)).unwrap()
}

/// Checks the directories, the cargo targets and the links, and that `update` has nothing to add.
#[track_caller]
fn assert_installed(project: &TestProject, expected: &[&str]) {
    let manifest = read(project, "exercises/Cargo.toml");
    for name in NAMES {
        let is_expected = expected.contains(&name);
        assert_eq!(project.file(name).exists(), is_expected, "{name}");
        assert_eq!(manifest.contains(name), is_expected, "{name}");
    }

    for link in read(project, "ROADMAP.md").split("](").skip(1) {
        let path = link.split(')').next().unwrap();
        assert!(project.workspace().join(path).exists(), "{path}");
    }
    let update = project.unwrapped(&["update"]);
    assert_eq!(update, "The workspace is up to date.");
}

#[test]
fn init_creates_the_same_files_with_and_without_a_terminal() {
    let files = |project: &TestProject| {
        let mut names = list_files(&project.workspace(), |name| name == "cache").unwrap();
        names.sort();
        names
    };

    let asked = course();
    set_up(&asked, &[], &["Which roadmap?"]);
    assert_installed(&asked, &["first"]);

    for (options, expected) in [
        (&["--roadmap=short"][..], &NAMES[..1]),
        (&["--roadmap=short", "--minimal"], &NAMES),
    ] {
        let in_terminal = course();
        set_up(&in_terminal, options, &[]);
        let in_script = course();
        assert!(in_script.init(options).status.success());

        assert_eq!(files(&in_terminal), files(&in_script));
        assert_installed(&in_script, expected);
    }
}

#[test]
fn a_project_is_installed_in_the_learners_language_when_it_is_opened() {
    let project = TestProject::official(&["--language=python", "--roadmap=junior"]);
    let dir = project.workspace().join("projects/raftkv");
    assert!(project.workspace().join("projects/conduit").is_dir());

    for command in ["roadmap --language go", "update", "reset --all -y", "list"] {
        project.succeed(&Vec::from_iter(command.split(' ')));
        assert!(!dir.exists(), "{command}");
    }

    project.succeed(&["show", "raftkv_election"]);
    assert!(dir.join("go.mod").exists() && dir.join("AGENTS.md").exists());

    // As with an exercise, only `update` and `reset` bring back one that was deleted.
    fs::remove_dir_all(&dir).unwrap();
    project.succeed(&["show", "raftkv_election"]);
    assert!(!dir.exists());
    project.succeed(&["update"]);
    assert!(dir.join("go.mod").exists());
}

#[test]
fn an_exercise_is_installed_when_it_is_opened() {
    for command in ["show", "hint", "reset", "run", "check"] {
        let project = workspace();
        project.run(&[command, "second"]);
        assert_installed(&project, &["first", "second"]);
    }
}

#[test]
fn another_roadmap_adds_its_exercises_and_none_is_removed() {
    let project = workspace();

    project.unwrapped(&["roadmap", "full"]);
    assert_installed(&project, &NAMES);

    project.unwrapped(&["roadmap", "short"]);
    assert_installed(&project, &NAMES);
}

#[test]
fn a_roadmap_that_an_older_release_chose_is_installed() {
    let project = workspace();
    let state = project.workspace().join(".backlings");
    let (mut store, _) = Store::open(&state).unwrap();
    store.update(|it| it.set_roadmap("full")).unwrap();
    write(&state.join("cache/index-version"), &store.version());

    project.unwrapped(&["list"]);
    assert_installed(&project, &NAMES);
}

#[test]
fn watch_mode_mistakes_no_installation_for_a_save() {
    let project = workspace();
    let watch = Terminal::spawn(&project.workspace(), &["watch", "second"]);
    watch.wait_for_text("Not started");

    project.unwrapped(&["show", "third"]);
    project.solve("second");
    watch.wait_for_text("Passed");
    assert!(!watch.raw().contains("third"), "{}", watch.text());
}

#[test]
fn update_adds_only_the_new_exercises_on_the_roadmap() {
    let project = TestProject::course(&[Exercise::answer("first"), Exercise::answer("other")]);
    add_roadmap(&project, &["first"]);
    set_up(&project, &[], &["Which roadmap?"]);

    project.write_course(&NAMES.map(Exercise::answer));
    add_roadmap(&project, &["first", "second"]);
    fs::remove_dir_all(project.workspace().join(".backlings/cache")).unwrap();

    let pending = project.unwrapped(&["update", "--dry-run"]);
    assert!(pending.contains("second.rs"), "{pending}");
    assert!(!pending.contains("third"), "{pending}");
    assert!(!project.file("second").exists());

    project.unwrapped(&["update"]);
    assert_installed(&project, &["first", "second"]);
}

#[test]
fn a_deleted_exercise_is_not_mistaken_for_one_that_was_never_installed() {
    let project = workspace();
    fs::remove_dir_all(project.folder("first")).unwrap();

    project.unwrapped(&["show", "second"]);
    let error = project.fail(3, &["run", "first"]);
    assert!(error.contains("reset"), "{error}");
    assert!(!project.file("first").exists());

    let class = project.path().join("class");
    fs::create_dir(&class).unwrap();
    fs::rename(project.workspace(), class.join("student")).unwrap();
    let track = project.course_dir().display().to_string();
    let grades = stdout(&project.run(&["grade", "class", "--format=csv", "--track", &track]));
    for row in ["first,missing", "second,not_begun", "third,not_begun"] {
        assert!(grades.replace('"', "").contains(row), "{grades}");
    }
}

#[test]
fn checking_everything_installs_nothing() {
    let project = workspace();
    let output = project.run(&["check"]);

    let notes = stderr(&output);
    assert!(
        notes.contains("2 exercises outside your roadmap"),
        "{notes}"
    );
    assert_installed(&project, &["first"]);
}

#[test]
fn a_joined_package_stays_and_gains_its_new_exercises() {
    let project = two_groups();
    fs::remove_dir_all(project.workspace()).unwrap();
    let exercises = project.course_dir().join("exercises/01_basics");
    for (from, to) in [
        ("far.rs", "farther.rs"),
        ("tests.rs", "tests.rs"),
        ("exercise.toml", "exercise.toml"),
    ] {
        let text = fs::read_to_string(exercises.join("far").join(from)).unwrap();
        write(&exercises.join("farther").join(to), &text);
    }
    let info = project.course_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    write(&info, &text.replace("\"far\"", "\"far\", \"farther\""));
    add_roadmap(&project, &["far"]);
    set_up(&project, &[], &["Which roadmap?"]);

    let joined = ".backlings/packages/remote/Cargo.toml";
    project.verdict("far");
    let before = read(&project, joined);
    project.unwrapped(&["show", "near"]);
    assert_eq!(read(&project, joined), before);

    project.unwrapped(&["show", "farther"]);
    assert!(read(&project, joined).contains("farther.rs"));

    // Git ignores this package, so a pull leaves it as it was.
    write(&project.workspace().join(joined), &before);
    project.verdict("farther");
    assert!(read(&project, joined).contains("farther.rs"));
}

#[test]
fn git_merges_what_two_computers_have_installed() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let git = |args: &[&str]| {
        let identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
        succeeds(program(
            "git",
            &project.workspace(),
            &[&identity, args].concat(),
        ))
    };
    let commit = |message: &str| {
        git(&["add", "--all"]);
        git(&["commit", "--no-gpg-sign", "--message", message]);
    };
    git(&["init"]);
    commit("Start");

    for (branch, start) in [("second", "HEAD"), ("third", "HEAD~")] {
        git(&["checkout", "-b", branch, start]);
        project.unwrapped(&["hint", branch]);
        commit(branch);
    }
    git(&["merge", "--no-gpg-sign", "--no-edit", "second"]);

    project.unwrapped(&["list"]);
    let args = ["metadata", "--no-deps", "--format-version", "1"];
    succeeds(program("cargo", &project.workspace(), &args));
    assert_installed(&project, &NAMES);
}

/// Runs a command that can't write a file of more than 32 KiB, as on a disk that is nearly full.
fn run_with_little_space(project: &TestProject, args: &[&str]) -> std::process::Output {
    let script = "trap '' XFSZ; ulimit -f 64; exec \"$@\"";
    let shell = ["-c", script, "sh", env!("CARGO_BIN_EXE_backlings")];
    let mut command = project.command_with("sh".as_ref(), &[&shell, args].concat());
    command.output().unwrap()
}

#[test]
fn a_failed_installation_says_so_and_leaves_nothing_half_written() {
    for args in [["show", "second"], ["roadmap", "full"]] {
        let project = course();
        let stub_path = project
            .course_dir()
            .join("exercises/01_basics/second/second.rs");
        let stub = fs::read_to_string(&stub_path).unwrap() + &"// More.\n".repeat(10_000);
        write(&stub_path, &stub);
        assert!(project.init(&["--roadmap=short"]).status.success());

        let output = run_with_little_space(&project, &args);
        let error = stderr(&output);
        assert_eq!(output.status.code(), Some(3), "{args:?}: {error}");
        assert!(error.contains("cannot install second"), "{error}");
        assert!(
            fs::read_dir(project.folder("second"))
                .unwrap()
                .next()
                .is_none()
        );

        project.succeed(&["show", "second"]);
        assert_eq!(fs::read_to_string(project.file("second")).unwrap(), stub);
    }
}
