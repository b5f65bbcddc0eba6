//! Tests the output and exit codes of the everyday commands.

use std::fs;

use crate::support::{Exercise, TestProject, skip_without_git, stderr, stdout, write};

#[test]
fn init_creates_a_workspace_that_works_with_cargo() {
    let project = TestProject::with_two_exercises();
    let root = project.workspace();
    for path in [
        "Cargo.toml",
        ".gitignore",
        ".vscode/settings.json",
        "exercises/01_basics/first/first.rs",
        "exercises/01_basics/first/tests.rs",
    ] {
        assert!(root.join(path).is_file(), "{path} is missing");
    }
    assert!(
        !root
            .join("exercises/01_basics/first/exercise.toml")
            .exists()
    );
    let test = std::process::Command::new("cargo")
        .args(["test", "--quiet", "--offline", "--test", "first"])
        .current_dir(&root)
        .env_remove("CARGO_TARGET_DIR")
        .output()
        .unwrap();
    assert!(!test.status.success());
    assert!(
        stdout(&test).contains("not yet implemented: step 1: give the answer"),
        "{}{}",
        stdout(&test),
        stderr(&test)
    );
}

#[test]
fn init_overwrites_nothing() {
    let project = TestProject::with_two_exercises();
    let again = project.init(&[]);
    assert_eq!(again.status.code(), Some(2));
    assert!(
        stderr(&again).contains("is already a workspace"),
        "{}",
        stderr(&again)
    );

    let course = project.course_dir();
    let init = |dir| project.run(&["init", dir, "--no-git", "--track", course.to_str().unwrap()]);
    let inner = init("inner");
    assert_eq!(inner.status.code(), Some(2));
    assert!(
        stderr(&inner).contains("is inside the workspace"),
        "{}",
        stderr(&inner)
    );

    let full = project.path().join("full");
    write(&full.join("thesis.txt"), "years of work");
    let rejected = init(full.to_str().unwrap());
    assert_eq!(rejected.status.code(), Some(2));
    assert!(
        stderr(&rejected).contains("is not empty"),
        "{}",
        stderr(&rejected)
    );
    assert_eq!(fs::read_dir(&full).unwrap().count(), 1);

    let file = init("../full/thesis.txt");
    assert_eq!(file.status.code(), Some(2));
    assert!(
        stderr(&file).contains("is not a directory"),
        "{}",
        stderr(&file)
    );
}

#[test]
fn init_rejects_an_unknown_roadmap_before_creating_anything() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let rejected = project.init(&["--roadmap", "ful"]);
    assert_eq!(rejected.status.code(), Some(2));
    assert!(
        stderr(&rejected).contains("did you mean \"full\"?"),
        "{}",
        stderr(&rejected)
    );
    assert!(!project.workspace().exists());
}

#[test]
fn commands_outside_a_workspace_suggest_init() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let bare = project.run(&[]);
    assert_eq!(bare.status.code(), Some(2));
    assert!(
        stderr(&bare).contains("backlings init my-backlings"),
        "{}",
        stderr(&bare)
    );
    assert!(!project.path().join("my-backlings").exists());
    let run = project.run(&["run"]);
    assert_eq!(run.status.code(), Some(2));
    assert!(stderr(&run).contains("backlings init"), "{}", stderr(&run));
}

#[test]
fn a_pass_is_recorded_and_advances_to_the_next_exercise() {
    let project = TestProject::with_two_exercises();
    let (code, verdict) = project.verdict("first");
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (1, Some("tests_failed"))
    );
    assert_eq!(
        (
            verdict["failed"].as_u64(),
            verdict["format_version"].as_u64()
        ),
        (Some(2), Some(1))
    );
    assert_eq!(
        verdict["failures"][0]["location"],
        "exercises/01_basics/first/first.rs:4:5"
    );
    assert_eq!(verdict["misconception"], serde_json::Value::Null);

    project.solve("first");
    let passed = project.run(&["run"]);
    assert_eq!(passed.status.code(), Some(0));
    assert!(project.is_done("first"));
    assert!(!project.is_done("second"));
    assert!(
        project
            .workspace()
            .join("solutions/01_basics/first/after.md")
            .is_file()
    );
    assert_eq!(project.json(&["progress"]).1["current"], "second");

    // An exercise that breaks after a pass fails when it is run, but stays done.
    project.save("first", "pub fn answer() -> u32 { 1 }");
    assert_eq!(project.run(&["run", "first"]).status.code(), Some(1));
    assert!(project.is_done("first"));
}

#[test]
fn read_only_commands_do_not_change_progress() {
    let project = TestProject::with_two_exercises();
    let before = fs::read(project.workspace().join(".backlings/progress.toml")).unwrap();
    for args in [
        vec!["list"],
        vec!["show", "second"],
        vec!["progress"],
        vec!["hint", "second", "--again"],
        vec!["restore", "second", "--list"],
        vec!["update", "--dry-run"],
    ] {
        assert_eq!(project.run(&args).status.code(), Some(0), "{args:?}");
    }
    assert_eq!(
        fs::read(project.workspace().join(".backlings/progress.toml")).unwrap(),
        before
    );
}

#[test]
fn exercises_are_selected_by_name_path_or_current_directory() {
    let project = TestProject::with_two_exercises();
    for word in [
        "second",
        "exercises/01_basics/second",
        "exercises/01_basics/second/tests.rs",
        "./exercises/../exercises/01_basics/second/second.rs",
    ] {
        assert_eq!(
            project.json(&["show", word]).1["exercise"]["name"],
            "second",
            "{word}"
        );
    }
    let here = project
        .command(&["show"])
        .current_dir(project.folder("second"))
        .output()
        .unwrap();
    assert!(stdout(&here).contains("second"), "{}", stdout(&here));
    let dot = project
        .command(&["show", "."])
        .current_dir(project.folder("second"))
        .output()
        .unwrap();
    assert!(stdout(&dot).contains("second"), "{}", stdout(&dot));
    let unknown = project.run(&["show", "secnod"]);
    assert_eq!(unknown.status.code(), Some(2));
    assert!(
        stderr(&unknown).contains("did you mean \"second\"?"),
        "{}",
        stderr(&unknown)
    );
}

#[test]
fn filters_select_exercises_and_invalid_filters_are_explained() {
    let hard = Exercise::answer("hard_one");
    let hard = Exercise {
        toml: hard
            .toml
            .replace("easy", "hard")
            .replace("[\"numbers\"]", "[\"hash tables\"]"),
        ..hard
    };
    let project = TestProject::new(&[Exercise::answer("first"), hard]);
    let names = |filters: &[&str]| -> Vec<String> {
        let (code, list) = project.json(&[&["list"], filters].concat());
        assert_eq!(code, 0);
        list["exercises"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["name"].as_str().unwrap().to_string())
            .collect()
    };
    assert_eq!(names(&[]), ["first", "hard_one"]);
    assert_eq!(names(&["difficulty=hard"]), ["hard_one"]);
    assert_eq!(names(&["difficulty=hard,easy"]), ["first", "hard_one"]);
    assert_eq!(names(&["concept=Hash Tables"]), ["hard_one"]);
    assert_eq!(names(&["topic=1", "irs"]), ["first"]);
    assert_eq!(
        names(&["topic=basics", "status=done"]),
        Vec::<String>::new()
    );
    assert_eq!(
        names(&[
            "roadmap=full",
            "company=google",
            "kind=rust",
            "status=pending"
        ]),
        ["first", "hard_one"]
    );
    for (filter, expected) in [
        ("difficulty=heard", "did you mean \"hard\"?"),
        ("dificulty=hard", "did you mean \"difficulty\"?"),
        (
            "topic=sql",
            "there is no topic \"sql\"; choose one of: basics",
        ),
        ("status=", "no value"),
        ("zzz", "no exercise has \"zzz\" in its name"),
        (
            "company=acme",
            "choose one of: amazon, apple, google, meta, netflix",
        ),
    ] {
        let rejected = project.run(&["list", filter]);
        assert_eq!(rejected.status.code(), Some(2), "{filter}");
        assert!(
            stderr(&rejected).contains(expected),
            "{filter}: {}",
            stderr(&rejected)
        );
    }
}

#[test]
fn the_solution_is_hidden_until_the_exercise_passes() {
    let project = TestProject::with_two_exercises();
    let early = project.run(&["solution", "first"]);
    assert_eq!(early.status.code(), Some(2));
    assert!(stdout(&early).is_empty());
    assert!(stdout(&project.run(&["solution", "first", "--spoil"])).contains("42"));

    project.mark_done("first");
    project.save("first", "pub fn answer() -> u32 {\n    40 + 2\n}");
    let solution = stdout(&project.run(&["solution", "first"]));
    assert!(
        solution.contains("42") && solution.contains("That proved it."),
        "{solution}"
    );
    let diff = stdout(&project.run(&["solution", "first", "--diff"]));
    assert!(
        diff.contains("-    40 + 2") && diff.contains("+    42"),
        "{diff}"
    );
}

#[test]
fn reset_and_restore_lose_nothing() {
    let project = TestProject::with_two_exercises();
    let stub = fs::read_to_string(project.file("first")).unwrap();
    project.mark_done("first");
    let mine = fs::read_to_string(project.file("first")).unwrap();
    let reset = project.run(&["reset", "first"]);
    assert_eq!(reset.status.code(), Some(0), "{}", stderr(&reset));
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), stub);
    assert!(
        !project.is_done("first"),
        "a reset exercise should no longer be done"
    );

    let restored = project.run(&["restore", "first"]);
    assert_eq!(restored.status.code(), Some(0), "{}", stderr(&restored));
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), mine);

    // Code that never passed is saved too, and each snapshot has a number.
    project.save("second", "// version one");
    project.run(&["reset", "second"]);
    project.save("second", "// version two");
    project.run(&["reset", "second"]);
    let list = stdout(&project.run(&["restore", "second", "--list"]));
    assert_eq!(list.lines().skip(1).count(), 2, "{list}");
    assert_eq!(
        project
            .run(&["restore", "second", "--version", "2"])
            .status
            .code(),
        Some(0)
    );
    assert!(
        fs::read_to_string(project.file("second"))
            .unwrap()
            .starts_with("// version one")
    );
    assert_eq!(
        project
            .run(&["restore", "second", "--version", "9"])
            .status
            .code(),
        Some(2)
    );
}

#[test]
fn reset_recreates_deleted_files() {
    let project = TestProject::with_two_exercises();
    let dir = project.folder("first");
    let files = || ["first.rs", "tests.rs"].map(|name| fs::read_to_string(dir.join(name)).unwrap());
    let original = files();
    fs::remove_dir_all(&dir).unwrap();
    project.succeed(&["reset", "first"]);
    assert_eq!(files(), original);
}

#[test]
fn progress_counts_completed_exercises() {
    let project = TestProject::with_two_exercises();
    project.mark_done("first");
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(
        (&progress["done"], &progress["total"]),
        (&1.into(), &2.into())
    );
    assert_eq!(progress["roadmap"], "full");
    assert_eq!(
        progress["topics"][0],
        serde_json::json!({"topic": "basics", "title": "Basics", "done": 1, "skipped": 0, "total": 2})
    );
    assert_eq!(
        progress["difficulty"]["easy"],
        serde_json::json!({"done": 1, "skipped": 0, "total": 2})
    );
}

#[test]
fn help_starts_with_the_everyday_commands() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let help = stdout(&project.run(&["--help"]));
    let (introduction, rest) = help.split_once("Every day:\n").unwrap();
    assert!(introduction.contains("`backlings` without a command"));
    let group = rest.lines().take_while(|line| !line.is_empty());
    let names: Vec<&str> = group.flat_map(|it| it.split_whitespace().next()).collect();
    assert_eq!(
        names,
        ["watch", "list", "progress", "hint", "read", "reset", "undo"]
    );
    assert_eq!(stdout(&project.run(&["help"])), help);
}

#[test]
#[cfg(unix)]
fn the_short_help_fits_one_screen() {
    use crate::support::pty::Terminal;

    let project = TestProject::course(&[]);
    let terminal = Terminal::run(&project.course_dir(), project.command(&["-h"]));
    let screen = terminal.wait_for_text("for all commands and options.");
    assert!(screen.starts_with("Learn backend"), "{screen}");
    assert!(screen.trim_end().lines().count() <= 22, "{screen}");
    assert!(screen.contains("  progress  "), "{screen}");

    let long_help = stdout(&project.run(&["--help"]));
    for text in ["  doctor  ", "--workspace", "Exit codes:"] {
        assert!(long_help.contains(text) && !screen.contains(text), "{text}");
    }
}

#[test]
fn a_guess_is_a_usage_error_that_says_what_to_type() {
    let project = TestProject::course(&[]);
    for (args, advice) in [
        (&["status"][..], "run `backlings progress`"),
        (&["test", "first"], "run `backlings run`"),
        (&["progress", "--json"], "use `--format json`\n"),
        (&["list", "first", "--json"], "use `--format json`\n"),
        (&["roadmap", "--ics"], "use `--format ics`\n"),
        (&["--json"], "`--format json` after one of these commands"),
        (&["hint", "--html"], "these commands: inspect, progress"),
        // The other mistakes are left to clap.
        (&["progres"], "similar subcommand"),
        (&["dev", "test"], "unrecognized subcommand"),
        (&["progress", "--python"], "unexpected argument"),
    ] {
        let message = project.fail(2, args);
        assert!(message.contains(advice), "{args:?}: {message}");
    }
}

#[test]
fn progress_has_one_count_for_a_course_without_weeks() {
    let project = TestProject::new(&["first", "second", "third"].map(Exercise::answer));
    project.mark_done("first");
    project.run(&["skip", "third"]);
    let text = stdout(&project.run(&["progress"]));
    assert!(
        text.contains("\nBasics\n") && !text.contains("third"),
        "{text}"
    );
    assert_eq!(text.matches(" 1/3 ").count(), 1, "{text}");
    assert!(stdout(&project.run(&["roadmap"])).contains(" 1/3 steps done, 1 skipped"));
    assert_eq!(project.json(&["progress"]).1["total"], 3);
}

#[test]
fn watch_requires_a_terminal() {
    let project = TestProject::with_two_exercises();
    let watch = project.run(&["watch"]);
    assert_eq!(watch.status.code(), Some(2));
    assert!(watch.stdout.is_empty());
    let message = stderr(&watch);
    assert!(
        message.contains("`backlings run`") && !message.contains('\x1b'),
        "{message}"
    );
}

#[test]
fn invalid_arguments_are_usage_errors() {
    let project = TestProject::with_two_exercises();
    for args in [
        vec!["runn"],
        vec!["run", "--nonsense"],
        vec!["reset", "--all", "--part"],
        vec!["list", "--format", "yaml"],
        vec!["completions", "tcsh"],
        vec!["check", "--jobs", "0"],
    ] {
        let output = project.run(&args);
        assert_eq!(
            output.status.code(),
            Some(2),
            "{args:?}: {}",
            stderr(&output)
        );
        assert!(!stderr(&output).is_empty());
    }
}

#[test]
fn shell_completions_and_the_man_page_are_generated() {
    let project = TestProject::with_two_exercises();
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let script = stdout(&project.run(&["completions", shell]));
        assert!(script.contains("backlings"), "{shell}: {script}");
    }
    let man = stdout(&project.run(&["man"]));
    assert!(
        man.contains(".TH backlings") && man.contains("Exit codes"),
        "{man}"
    );
    let dev_check = man
        .split(".SS ")
        .find(|it| it.starts_with("backlings dev check\n"));
    assert!(dev_check.unwrap().contains(r"\-\-write"), "{man}");

    let mut names = project.command(&["--", "backlings", "show", "sec"]);
    names
        .env("COMPLETE", "bash")
        .env("_CLAP_COMPLETE_INDEX", "2")
        .env("_CLAP_COMPLETE_COMP_TYPE", "9")
        .env("_CLAP_COMPLETE_SPACE", "true")
        .env("_CLAP_IFS", "\n");
    let names = names.output().unwrap();
    assert!(
        stdout(&names).contains("second"),
        "{}{}",
        stdout(&names),
        stderr(&names)
    );
}

#[test]
fn init_does_not_create_a_nested_git_repository() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::course(&[Exercise::answer("first")]);
    let init = |name: &str| {
        let workspace = project.path().join(name);
        let course = project.course_dir();
        let args = [
            "init",
            workspace.to_str().unwrap(),
            "--track",
            course.to_str().unwrap(),
        ];
        let output = project.command(&args).output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
        workspace.join(".git").exists()
    };
    assert!(init("alone"));
    backlings_base::supervise::git::run(project.path(), &["init", "--quiet"]).unwrap();
    assert!(!init("inside"));
}

#[test]
fn check_accepts_a_status_filter_that_selects_nothing() {
    let project = TestProject::new(&["first", "second"].map(Exercise::answer));
    let cases: [(&[&str], i32); 4] = [
        (&["check", "status=done"], 0),
        (&["check", "topic=basics", "status=done"], 0),
        (&["check", "difficulty=hard"], 2),
        (&["check", "difficulty=hard", "status=pending"], 2),
    ];
    for (args, expected) in cases {
        let (code, json) = project.json(args);
        assert_eq!(code, expected, "{args:?}");
        assert_eq!(json["results"], serde_json::json!([]), "{args:?}");
        assert_eq!(project.run(args).status.code(), Some(expected), "{args:?}");
    }
}

#[test]
fn the_diff_of_a_huge_file_replaces_it_entirely() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.solve("first");
    let solution = fs::read_to_string(project.file("first")).unwrap();
    let own = format!("{solution}{}// no newline", "// filler\n".repeat(5_000));
    fs::write(project.file("first"), &own).unwrap();
    let diff = stdout(&project.run(&["solution", "first", "--diff", "--spoil"]));
    let patch = diffy::Patch::from_str(&diff).unwrap();
    assert_eq!(patch.hunks()[0].old_range().len(), own.lines().count());
    assert_eq!(diffy::apply(&own, &patch).unwrap(), solution);
}

#[test]
fn an_exercise_newer_than_the_workspace_is_installed_when_it_is_opened() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.write_course(&["first", "second"].map(Exercise::answer));
    project.fail(1, &["run", "second"]);

    fs::remove_file(project.file("second")).unwrap();
    let deleted = stderr(&project.run(&["run", "second"]));
    assert!(deleted.contains("`backlings reset second`"), "{deleted}");
}
