//! Tests when a workspace gets its own Git repository, and a first commit.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;

use crate::support::programs::{program, succeeds};
use crate::support::pty::Terminal;
use crate::support::scripts::path_with;
use crate::support::{Exercise, TestProject, assert_has, one_line, skip_without_git, write};

const IDENTITY: &str = "[user]\nname = A Learner\nemail = learner@example.invalid\n";
const QUESTION: &str = "its own repository";

/// A course inside a repository, and a learner with their own Git configuration.
struct OuterRepository {
    project: TestProject,
}

impl OuterRepository {
    /// Returns `None` if the test has to be skipped.
    fn ignoring(patterns: &str) -> Option<Self> {
        if skip_without_git() {
            return None;
        }

        let outer = Self {
            project: TestProject::course(&[Exercise::answer("first")]),
        };
        outer.configure(IDENTITY);
        write(&outer.project.path().join(".gitignore"), patterns);
        outer.git(outer.project.path(), &["init", "--quiet"]);

        Some(outer)
    }

    /// Adds a workspace without a repository, as release 0.14 created it.
    fn with_older_workspace() -> Option<Self> {
        let outer = Self::ignoring("/workspace\n")?;
        outer.init(&[]);
        fs::remove_dir_all(outer.project.workspace().join(".git")).unwrap();

        Some(outer)
    }

    fn configure(&self, settings: &str) {
        write(&self.project.path().join("gitconfig"), settings);
    }

    fn isolated(&self, mut command: Command) -> Command {
        for role in ["AUTHOR", "COMMITTER"] {
            command.env_remove(format!("GIT_{role}_NAME"));
            command.env_remove(format!("GIT_{role}_EMAIL"));
        }
        command.env("GIT_CONFIG_NOSYSTEM", "1");
        command.env("GIT_CONFIG_GLOBAL", self.project.path().join("gitconfig"));
        // Git could guess an identity from this.
        command.env("EMAIL", "guessed@example.invalid");

        command
    }

    fn git(&self, dir: &Path, args: &[&str]) -> String {
        succeeds(self.isolated(program("git", dir, args)))
    }

    fn backlings(&self, args: &[&str]) -> Command {
        self.isolated(self.project.command(args))
    }

    fn init(&self, options: &[&str]) -> String {
        let args = [&["init", "workspace", "--track", "track"], options].concat();

        succeeds(self.backlings(&args))
    }

    /// Runs `init` in a terminal, and returns what it printed.
    fn init_interactively(&self) -> String {
        let args = ["init", "workspace", "--track=track", "--roadmap=full"];
        let mut terminal = Terminal::run(self.project.path(), self.backlings(&args));
        let screen = terminal.wait_for_text("To get started");
        assert_eq!(terminal.wait_for_exit().code(), Some(0));

        one_line(&screen)
    }

    fn start(&self) -> Terminal {
        Terminal::run(&self.project.workspace(), self.backlings(&[]))
    }

    fn assert_starts_without_asking(&self) {
        let mut watch = self.start();
        let screen = watch.wait_for("a screen", |text| {
            text.contains("q quit") || text.contains(QUESTION)
        });
        assert!(!screen.contains(QUESTION), "{screen}");

        watch.send("q");
        assert_eq!(watch.wait_for_exit().code(), Some(0));
    }

    fn has_own_repository(&self) -> bool {
        self.project.workspace().join(".git").is_dir()
    }

    fn authors(&self) -> String {
        self.git(&self.project.workspace(), &["log", "--all", "--format=%an"])
    }

    fn status(&self) -> String {
        self.git(&self.project.workspace(), &["status", "--porcelain"])
    }
}

fn write_script(path: &Path, commands: &str) {
    write(path, &format!("#!/bin/sh\n{commands}\n"));
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

#[test]
fn an_ignored_workspace_gets_a_repository_that_survives_git_clean() {
    for patterns in ["/workspace\n", "workspace/*\n", "*\n!*/\n"] {
        let Some(outer) = OuterRepository::ignoring(patterns) else {
            return;
        };

        assert_has(&outer.init(&[]), "a Git repository");
        assert_ne!(outer.authors(), "", "a script gets the first commit too");

        outer.git(outer.project.path(), &["clean", "-fdx"]);
        assert!(outer.project.file("first").exists(), "{patterns}");
    }
}

#[test]
fn a_workspace_that_the_enclosing_repository_can_commit_is_left_to_it() {
    for patterns in ["", ".backlings\n"] {
        let Some(outer) = OuterRepository::ignoring(patterns) else {
            return;
        };

        outer.init_interactively();

        assert!(!outer.has_own_repository(), "{patterns}");
        assert_eq!(outer.authors(), "");
        outer.assert_starts_without_asking();
    }
}

#[test]
fn no_git_is_remembered_outside_git() {
    let Some(outer) = OuterRepository::ignoring("/workspace\n") else {
        return;
    };

    outer.init(&["--no-git"]);
    outer.assert_starts_without_asking();
    assert!(!outer.has_own_repository());

    let workspace = outer.project.workspace();
    outer.git(&workspace, &["init", "--quiet"]);
    let untracked = outer.git(&workspace, &["ls-files", "--others", "--exclude-standard"]);
    assert!(!untracked.contains("no-git"), "{untracked}");
}

#[test]
fn interactive_setup_commits_everything_without_hooks_or_an_editor() {
    let Some(outer) = OuterRepository::ignoring("/workspace\n") else {
        return;
    };
    let hooks = outer.project.path().join("hooks");
    write_script(&hooks.join("pre-commit"), "exit 1");
    write_script(&hooks.join("prepare-commit-msg"), "exit 1");
    let hooks = hooks.display();
    outer.configure(&format!(
        "{IDENTITY}[core]\nhooksPath = {hooks}\neditor = false\n"
    ));

    outer.init_interactively();

    assert_eq!(outer.authors(), "A Learner\n");
    assert_eq!(outer.status(), "");
}

#[test]
fn setup_succeeds_and_says_why_if_it_makes_no_commit() {
    let signing = format!("{IDENTITY}[commit]\ngpgSign = yes\n[gpg]\nprogram = false\n");
    let failing = format!("{IDENTITY}[commit]\ncleanup = invalid\n");

    for (settings, reason) in [
        ("", "user.email"),
        ("[user]\nname = A Learner\n", "user.email"),
        (&signing, "you sign your commits"),
        (&failing, "git failed"),
    ] {
        let Some(outer) = OuterRepository::ignoring("/workspace\n") else {
            return;
        };
        outer.configure(settings);

        assert_has(&outer.init_interactively(), reason);

        outer.configure(IDENTITY);
        assert!(outer.has_own_repository());
        assert_eq!(outer.authors(), "");
        assert_eq!(outer.git(&outer.project.workspace(), &["ls-files"]), "");
    }
}

#[test]
fn a_repository_that_was_already_there_gets_no_commit() {
    let Some(outer) = OuterRepository::ignoring("/workspace\n") else {
        return;
    };
    outer.git(outer.project.path(), &["init", "--quiet", "workspace"]);

    outer.init_interactively();

    assert_eq!(outer.authors(), "");
}

#[test]
fn an_older_workspace_is_offered_a_repository_only_in_a_terminal() {
    let Some(outer) = OuterRepository::with_older_workspace() else {
        return;
    };
    assert!(!succeeds(outer.backlings(&[])).contains(QUESTION));
    let json = outer.backlings(&["progress", "--format", "json"]);
    let mut json = Terminal::run(&outer.project.workspace(), json);
    assert_eq!(json.wait_for_exit().code(), Some(0));
    assert!(!outer.has_own_repository());

    let watch = outer.start();
    watch.wait_for_text(QUESTION);
    watch.send("y");
    watch.wait_for_full_screen_text("Created a Git repository");

    assert_eq!(outer.authors(), "A Learner\n");
}

#[test]
fn a_declined_offer_is_not_repeated() {
    let Some(outer) = OuterRepository::with_older_workspace() else {
        return;
    };

    let mut watch = outer.start();
    watch.wait_for_text(QUESTION);
    watch.send("n");
    watch.wait_for_full_screen_text("git init");
    watch.send("q");
    watch.wait_for_exit();

    outer.assert_starts_without_asking();
    assert!(!outer.has_own_repository());
}

#[test]
fn a_workspace_with_committed_files_is_not_offered_a_repository() {
    let Some(outer) = OuterRepository::with_older_workspace() else {
        return;
    };
    let add = ["add", "--force", "workspace/exercises"];
    outer.git(outer.project.path(), &add);

    outer.assert_starts_without_asking();
}

#[test]
fn a_failure_of_git_is_reported_and_leaves_no_broken_repository() {
    for subcommand in ["check-ignore", "init"] {
        let Some(outer) = OuterRepository::ignoring("/workspace\n") else {
            return;
        };
        let bin = outer.project.path().join("bin");
        let script = format!(
            "case \"$*\" in *' init '*) mkdir -p .git/hooks;; esac\n\
             case \"$*\" in *' {subcommand} '*) echo 'fatal: refused' >&2; exit 128;; esac"
        );
        write_script(&bin.join("git"), &script);

        let mut init = outer.backlings(&["init", "workspace", "--track", "track"]);
        init.env("PATH", path_with(&bin));
        let printed = one_line(&succeeds(init));
        assert_has(&printed, "fatal: refused");
        assert_has(&printed, "`git init`");
        assert!(!outer.has_own_repository());
    }
}

#[test]
fn gits_settings_in_the_environment_apply() {
    let Some(outer) = OuterRepository::ignoring("") else {
        return;
    };
    let excludes = outer.project.path().join("excludes");
    write(&excludes, "/workspace\n");

    let mut init = outer.backlings(&["init", "workspace", "--track", "track"]);
    init.env("GIT_CONFIG_COUNT", "1")
        .env("GIT_CONFIG_KEY_0", "core.excludesFile")
        .env("GIT_CONFIG_VALUE_0", excludes);
    succeeds(init);
    assert!(outer.has_own_repository());
}
