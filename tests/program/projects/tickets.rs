//! Tickets, in a course whose "service" is a shell script in both languages.

use std::fs;

use super::fixture::diff;
use crate::support::fixtures::tickets::{
    BUGGY, CHECK, FIXED, REGRESSION_TEST, UPGRADE_TEST, course, file, git, read,
    uncompiled_workspace, workspace,
};
use crate::support::programs::cargo_run;
use crate::support::pty::Terminal;
use crate::support::{assert_has, skip_without_git, stderr, stdout, write};

#[test]
fn a_pull_request_is_upgraded_from_main_and_its_regression_test_gets_the_branch() {
    if skip_without_git() {
        return;
    }
    let project = course();
    let dir = project.course_dir().join("exercises/01_basics/proposal");
    let append = |name, text: &str| {
        let path = dir.join(name);
        write(&path, &(fs::read_to_string(&path).unwrap() + text));
    };
    append(
        "exercise.toml",
        "\nlearner_tests = true\nprevious_version = true\n",
    );
    append("tests.rs", &format!("{UPGRADE_TEST}{REGRESSION_TEST}"));
    assert!(project.init(&[]).status.success());
    project.fail(1, &["run", "proposal"]);
    write(&file(&project, "main.sh"), FIXED);
    project.succeed(&["run", "proposal", "--test", "upgrade"]);
    assert_has(
        &project.fail(1, &["run", "proposal", "--test", "_"]),
        "add a regression test",
    );
    write(&file(&project, "tests/check.sh"), CHECK);
    project.succeed(&["run", "proposal"]);
}

#[test]
fn a_test_that_is_written_before_the_fix_runs_and_is_shown_first() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let untested = project.fail(1, &["run", "typo"]);
    assert!(!untested.contains("your_regression_test"), "{untested}");

    write(&file(&project, "tests/check.sh"), CHECK);
    let tested = project.fail(1, &["run", "typo"]);
    let position = |test| tested.find(test).expect(&tested);
    assert!(
        position("your_regression_test") < position("says_it"),
        "{tested}"
    );
}

#[test]
fn a_known_wrong_fix_gets_its_hint_with_or_without_a_regression_test() {
    if skip_without_git() {
        return;
    }
    let project = course();
    let dir = project.course_dir();
    let tests = dir.join("exercises/01_basics/typo/tests.rs");
    let greets = "#[test]\nfn greets() { assert!(reply(\"PROJECT\").contains(\"hello\")); }\n";
    write(&tests, &(fs::read_to_string(&tests).unwrap() + greets));
    let mistake = diff("main.sh", FIXED, "echo world\n");
    write(
        &dir.join("solutions/01_basics/typo/rust/wrong/curt.diff"),
        &format!("why: No greeting.\nhint: Keep the greeting.\n{mistake}"),
    );
    let track = dir.to_str().unwrap();
    project.succeed(&[
        "--track",
        track,
        "dev",
        "check",
        "typo",
        "--repeat=1",
        "--write",
    ]);
    assert!(project.init(&[]).status.success());
    project.fail(1, &["run", "typo"]);

    write(&file(&project, "main.sh"), "echo world\n");
    assert_has(&project.fail(1, &["run", "typo"]), "Keep the greeting.");

    write(&file(&project, "tests/check.sh"), CHECK);
    assert_has(&project.fail(1, &["run", "typo"]), "Keep the greeting.");
}

#[test]
fn a_filter_that_matches_no_test_does_not_open_a_ticket() {
    let project = uncompiled_workspace();
    project.fail(2, &["run", "typo", "--test", "unknown"]);
    assert!(!file(&project, ".git").exists());
}

#[test]
fn a_spoiled_ticket_comes_with_its_explanation() {
    let project = uncompiled_workspace();
    let after = project
        .course_dir()
        .join("solutions/01_basics/typo/after.md");
    write(&after, "Bisect first.\n");
    let solution = project.succeed(&["solution", "typo", "--spoil"]);
    assert_has(&solution, "Bisect first.");
}

#[test]
fn switching_keeps_commits_a_bisection_and_the_built_dependencies() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.fail(1, &["run", "proposal"]);
    assert_eq!(git(&project, "log --format=%B main..shorter"), "Shorten");
    git(&project, "commit --allow-empty -m Mine");
    git(&project, "bisect start HEAD v1.0.0");
    write(&file(&project, "scratch.log"), "my notes");
    write(&file(&project, "target/built"), "shared");

    project.fail(1, &["run", "typo"]);
    assert_eq!(git(&project, "branch"), "* main");
    assert_eq!(read(&project, "target/built"), "shared");
    assert!(!file(&project, "scratch.log").exists());

    project.run(&["run", "proposal", "--test", "says"]);
    assert_eq!(read(&project, "scratch.log"), "my notes");
    let bisect = format!(
        "bisect run {} run proposal --test says",
        env!("CARGO_BIN_EXE_backlings")
    );
    git(&project, &bisect);
    assert_eq!(git(&project, "log -1 --format=%s bisect/bad"), "Shorten");
    assert_eq!(git(&project, "log -1 --format=%s shorter"), "Mine");
}

#[test]
fn an_interrupted_switch_loses_nothing() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.succeed(&["solution", "proposal", "--spoil", "--take"]);
    let saved = project.workspace().join("tickets/.saved/app-rust/proposal");
    for next in ["proposal", "typo"] {
        fs::create_dir(&saved).unwrap();
        fs::rename(file(&project, "main.sh"), saved.join("main.sh")).unwrap();
        project.run(&["run", next, "--test", "says"]);
        project.succeed(&["run", "proposal", "--test", "says"]);
        assert_eq!(git(&project, "status --porcelain"), "M main.sh");
    }
}

#[test]
fn restore_undoes_the_reset_of_a_ticket_along_with_its_commits() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.succeed(&["solution", "typo", "--spoil", "--take"]);
    git(&project, "commit -am Mine");
    project.succeed(&["reset", "typo"]);
    assert_eq!(read(&project, "main.sh"), BUGGY);
    assert_eq!(git(&project, "describe --tags --dirty"), "v2");

    assert_has(
        &project.fail(2, &["restore", "proposal"]),
        "nothing to restore",
    );
    project.succeed(&["restore", "typo"]);
    assert_eq!(read(&project, "main.sh"), FIXED);
    assert_eq!(git(&project, "log -1 --format=%s"), "Mine");

    project.succeed(&["reset", "typo", "--language", "python"]);
    assert_eq!(read(&project, "../app-python/main.sh"), BUGGY);
    assert_eq!(read(&project, "main.sh"), FIXED);
    project.succeed(&["update"]);
}

#[test]
fn after_cargo_run_a_ticket_says_where_that_command_works() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let terminal = Terminal::run(project.path(), cargo_run(&project, &["watch", "typo"]));
    terminal.wait_for_text("only work in the backlings clone");
}

#[test]
fn watch_mode_opens_a_ticket_and_notices_when_another_takes_its_place() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "typo"]));
    terminal.wait_for_text("Not started. This ticket");
    write(&file(&project, "main.sh"), FIXED);
    terminal.wait_for_text("add a regression test");

    project.fail(1, &["run", "proposal"]);
    terminal.wait_for_text("no longer open");
    terminal.send("r");
    terminal.wait_for_text("Opened typo");
    write(&file(&project, "tests/check.sh"), CHECK);
    terminal.wait_for_text("Passed:");
}

#[test]
fn restore_undoes_a_reset_whose_only_work_was_in_git() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.fail(1, &["run", "typo"]);
    // An older attempt, which must not be what comes back.
    write(&file(&project, "main.sh"), "echo older\n");
    project.succeed(&["reset", "typo"]);
    for (commands, query, expected) in [
        (
            &["switch -c mine", "commit -am Mine", "switch main"][..],
            "log -1 --format=%s mine",
            "Mine",
        ),
        (
            &["stash push -m Aside"],
            "stash list --format=%s",
            "On main: Aside",
        ),
    ] {
        write(&file(&project, "main.sh"), FIXED);
        commands
            .iter()
            .for_each(|command| drop(git(&project, command)));
        assert_has(&project.succeed(&["reset", "typo"]), "backlings undo");
        assert_eq!(git(&project, "branch"), "* main");
        assert_eq!(git(&project, "stash list"), "");
        // A second reset has nothing to save, so it doesn't hide the first one's snapshot.
        project.succeed(&["reset", "typo"]);
        project.succeed(&["restore", "typo"]);
        assert_eq!(git(&project, query), expected);
        assert_eq!(read(&project, "main.sh"), BUGGY);
    }
}

#[test]
fn a_repository_stays_until_the_learner_asks_for_another_ticket() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    project.succeed(&["solution", "typo", "--spoil", "--take"]);
    let is_kept = || git(&project, "branch") == "* main" && read(&project, "main.sh") == FIXED;
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "typo"]));
    let screen = terminal.wait_for_text("Next: proposal");
    assert!(!screen.contains("open it"), "{screen}");
    assert!(is_kept());
    drop(terminal);

    let state = project.workspace().join(".backlings");
    let (mut store, _) = backlings_progress::Store::open(&state).unwrap();
    store.update(|it| it.set_current("proposal")).unwrap();
    assert_has(
        &project.fail(2, &["run"]),
        "`backlings run proposal` to switch",
    );
    project.succeed(&["restore", "proposal", "--list"]);
    project.fail(2, &["restore", "proposal"]);
    assert_has(
        &project.succeed(&["solution", "proposal", "--spoil", "--diff"]),
        "+echo hello world",
    );
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("still has typo");
    assert!(is_kept());
    terminal.send("r");
    terminal.wait_for_text("Opened proposal");
    assert_eq!(read(&project, "main.sh"), BUGGY);
}

#[test]
fn a_run_says_when_head_is_not_on_a_branch() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    assert!(!project.fail(1, &["run", "proposal"]).contains("HEAD"));
    git(&project, "switch --detach");
    assert_has(&project.fail(1, &["run", "proposal"]), "HEAD is detached");
    git(&project, "bisect start HEAD v1.0.0");
    assert_has(
        &stdout(&project.run(&["run", "proposal"])),
        "A bisect is in progress",
    );
}

/// Git ignores the setting before version 2.47.
#[test]
fn a_detached_head_is_also_noticed_with_reftable() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let config = project.path().join("gitconfig");
    write(&config, "[init]\ndefaultRefFormat = reftable\n");

    let mut open = project.command(&["run", "proposal"]);
    let opened = open.env("GIT_CONFIG_GLOBAL", config).output().unwrap();
    assert!(!stdout(&opened).contains("HEAD"), "{opened:?}");

    git(&project, "switch --detach");
    assert_has(&project.fail(1, &["run", "proposal"]), "HEAD is detached");
}

#[test]
fn switching_the_language_only_mentions_code_that_exists() {
    if skip_without_git() {
        return;
    }
    let project = workspace();
    let switch = |language| project.succeed(&["reset", "typo", "--language", language]);
    assert!(!switch("python").contains("is kept"));
    write(&file(&project, "../app-python/main.sh"), FIXED);
    assert_has(&switch("rust"), "Your Python code is kept");
}

#[test]
fn a_missing_git_is_explained() {
    let project = uncompiled_workspace();
    let output = project
        .command(&["run", "typo"])
        .env("PATH", "")
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(3));
    assert_has(&stderr(&output), "Install Git");
}

#[test]
fn interview_plans_include_tickets() {
    if skip_without_git() {
        return;
    }
    let until = jiff::Zoned::now().date() + jiff::Span::new().days(14);
    let project = course();
    write(
        &project.course_dir().join("guide.toml"),
        "[plan.coding]\ntopics = [\"basics\"]\n",
    );
    assert!(project.init(&[]).status.success());
    assert_has(
        &project.succeed(&[
            "plan",
            "--until",
            &until.to_string(),
            "--hours=10",
            "--format=json",
        ]),
        "\"typo\"",
    );
    assert_has(&project.succeed(&["plan", "--all"]), " ticket  ");
}

#[test]
fn authors_edit_a_ticket_in_git_and_verify_it_in_each_language() {
    if skip_without_git() {
        return;
    }
    let project = course();
    let dir = project.course_dir();
    let dev = |code, args: &[&str]| {
        project.fail(
            code,
            &[&["--track", dir.to_str().unwrap(), "dev"], args].concat(),
        )
    };
    let history = dir.join("exercises/01_basics/typo/history/python.diff");
    let before = fs::read_to_string(&history).unwrap();
    dev(0, &["reference", "typo", "repository", "--language=python"]);
    fs::remove_file(&history).unwrap();
    dev(
        0,
        &[
            "reference",
            "typo",
            "repository",
            "--language=python",
            "--write",
        ],
    );
    assert_eq!(fs::read_to_string(&history).unwrap(), before);

    let check = ["check", "typo", "--repeat=1", "--write"];
    let wrong = dir.join("solutions/01_basics/typo/python/wrong/other.diff");
    let answer = |code| {
        format!(
            "why: A typo.\nhint: Look again.\n{}",
            diff("main.sh", FIXED, code)
        )
    };
    write(&wrong, &answer("echo hello world!\n"));
    assert_has(&dev(1, &check), "in Python, this wrong answer passes");
    write(&wrong, &answer("echo hello word\n"));
    dev(0, &check);
    dev(0, &["check", "typo", "--records"]);

    // Tests that already fail on the original code would count as the learner's regression test.
    write(
        &history,
        &(before + &diff("tests/check.sh", "true\n", CHECK)),
    );
    write(
        &dir.join("solutions/01_basics/typo/python/fix.diff"),
        &diff("main.sh", BUGGY, FIXED),
    );
    assert_has(&dev(1, &check), "the fix without its test");
}
