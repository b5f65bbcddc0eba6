//! Merges the work of two clones of a new workspace, which has only the exercises of its roadmap.

use std::fs;
use std::path::{Path, PathBuf};

use crate::support::git::{commit, git, try_git};
use crate::support::{TestProject, assert_has, one_line, skip_without_git, write};

const EXERCISE: &str = "exercises/20_coding_practice/fewest_edits/python/fewest_edits.py";
const STAGE: &str = "raftkv_election";
const PROJECT: &str = "projects/raftkv";

/// The workspace, and a clone of it that is called `laptop`.
struct Computers {
    project: TestProject,
    desktop: PathBuf,
    laptop: PathBuf,
}

impl Computers {
    fn new() -> Option<Self> {
        if skip_without_git() {
            return None;
        }

        let project = TestProject::official(&["--language=python", "--roadmap=junior"]);
        let desktop = project.workspace();
        git(&desktop, "init --quiet --initial-branch=main");
        commit(&desktop);

        let laptop = project.path().join("laptop");
        fs::create_dir(&laptop).unwrap();
        git(&laptop, "init --quiet --initial-branch=main");
        git(&laptop, "pull --quiet ../workspace main");
        Some(Self {
            project,
            desktop,
            laptop,
        })
    }

    #[track_caller]
    fn run(&self, computer: &Path, command: &str) -> String {
        let mut args = vec!["-C", computer.to_str().unwrap()];
        args.extend(command.split(' '));
        one_line(&self.project.succeed(&args))
    }

    fn run_on_both(&self, command: &str) {
        self.run(&self.desktop, command);
        self.run(&self.laptop, command);
    }

    /// Commits on both computers and pulls on the laptop. Returns the files that conflict.
    fn pull(&self, option: &str) -> String {
        commit(&self.desktop);
        commit(&self.laptop);
        let pull = format!("pull --quiet --no-edit {option} ../workspace main");
        let result = try_git(&self.laptop, &pull);

        let conflicts = git(&self.laptop, "diff --name-only --diff-filter=U");
        assert_eq!(result.is_ok(), conflicts.is_empty(), "{result:?}");
        conflicts
    }
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap()
}

/// Changes a file's first line, and returns the new contents.
fn edit(path: &Path, line: &str) -> String {
    let text = format!("{line}\n{}", read(path));
    write(path, &text);
    text
}

#[test]
fn switching_to_the_same_roadmap_merges_cleanly() {
    let Some(computers) = Computers::new() else {
        return;
    };
    assert!(!computers.desktop.join(PROJECT).exists());

    computers.run_on_both("roadmap senior");
    assert_eq!(computers.pull("--no-rebase"), "");
    assert!(computers.laptop.join(PROJECT).is_dir());
}

#[test]
fn adding_different_languages_merges_cleanly() {
    let Some(computers) = Computers::new() else {
        return;
    };
    computers.run(&computers.desktop, "roadmap --language python,go");
    computers.run(&computers.laptop, "roadmap --language python,rust");
    assert_eq!(computers.pull("--no-rebase"), "");

    computers.run(&computers.laptop, "list");
    let extensions = read(&computers.laptop.join(".vscode/extensions.json"));
    serde_json::from_str::<serde_json::Value>(&extensions).unwrap();
    for name in ["golang.go", "rust-lang.rust-analyzer", "ms-python.python"] {
        assert_eq!(extensions.matches(name).count(), 1, "{extensions}");
    }
}

fn assert_answers_are_kept(option: &str, next_command: &str) {
    for is_answered_on_laptop in [false, true] {
        let Some(computers) = Computers::new() else {
            return;
        };
        computers.run_on_both("show fewest_edits");
        computers.run_on_both(&format!("show {STAGE}"));

        let author = if is_answered_on_laptop {
            &computers.laptop
        } else {
            &computers.desktop
        };
        let node = format!("{PROJECT}/node.py");
        let deleted = format!("{PROJECT}/main.py");
        let answers = [EXERCISE, &node].map(|path| (path, edit(&author.join(path), "mine = 1")));
        fs::remove_file(author.join(&deleted)).unwrap();

        assert_eq!(computers.pull(option), format!("{EXERCISE}\n{node}\n"));
        let output = computers.run(&computers.laptop, "progress");
        assert_has(&output, "your answer was kept");
        assert_has(&output, next_command);
        assert!(!output.contains("was saved"), "{output}");

        for (path, answer) in answers {
            assert_eq!(read(&computers.laptop.join(path)), answer);
        }
        assert!(!computers.laptop.join(deleted).exists());
        assert!(
            !computers
                .run(&computers.laptop, "progress")
                .contains("was kept")
        );
    }
}

#[test]
fn an_answer_wins_over_starting_code_in_a_merge() {
    assert_answers_are_kept("--no-rebase", "`git commit`");
}

#[test]
fn an_answer_wins_over_starting_code_in_a_rebase() {
    assert_answers_are_kept("--rebase", "`git rebase --continue`");
}

#[test]
fn a_project_wins_over_a_starter_in_another_language() {
    let Some(computers) = Computers::new() else {
        return;
    };
    computers.run(&computers.desktop, &format!("reset {STAGE} --language go"));
    edit(
        &computers.desktop.join(PROJECT).join("main.go"),
        "var mine = 1",
    );
    computers.run(&computers.laptop, &format!("show {STAGE}"));

    assert_has(&computers.pull("--no-rebase"), PROJECT);
    computers.run(&computers.laptop, "progress");
    git(&computers.laptop, "add --all");
    assert_eq!(
        git(
            &computers.laptop,
            &format!("diff --cached MERGE_HEAD -- {PROJECT}")
        ),
        ""
    );
}

#[test]
fn replacing_a_project_never_moves_the_other_computers_edit_into_a_copy() {
    for (command, option) in [
        ("roadmap --language go", "--no-rebase"),
        ("reset chat_echo --language go", "--rebase"),
    ] {
        let Some(computers) = Computers::new() else {
            return;
        };
        let main = "projects/chat/main.py";
        let edited = edit(&computers.desktop.join(main), "mine = 1");
        computers.run(&computers.laptop, command);

        assert_eq!(computers.pull(option), format!("{main}\n"));
        computers.run(&computers.laptop, "progress");
        assert_eq!(read(&computers.laptop.join(main)), edited);
    }
}

#[test]
fn two_answers_are_left_to_the_learner_and_a_half_resolved_file_is_saved() {
    let Some(computers) = Computers::new() else {
        return;
    };
    computers.run_on_both("show fewest_edits");
    computers.run_on_both(&format!("show {STAGE}"));
    let node = format!("{PROJECT}/node.py");
    edit(&computers.desktop.join(EXERCISE), "desktop = 1");
    edit(&computers.laptop.join(EXERCISE), "laptop = 1");
    edit(&computers.desktop.join(&node), "desktop = 1");

    computers.pull("--no-rebase");
    let conflict = read(&computers.laptop.join(EXERCISE));
    let half_resolved = edit(&computers.laptop.join(&node), "by_hand = 1");

    let output = computers.run(&computers.laptop, "progress");
    assert_has(&output, "resolve the other conflicts");
    assert_eq!(read(&computers.laptop.join(EXERCISE)), conflict);

    let snapshots = fs::read_dir(computers.laptop.join(".backlings/attempts/workspace"));
    let snapshot = snapshots.unwrap().next().unwrap().unwrap().path();
    assert_eq!(read(&snapshot.join(node)), half_resolved);
}

#[test]
fn only_a_new_workspace_ignores_its_solutions() {
    let project = TestProject::with_two_exercises();
    let paths = [".gitignore", ".backlings/laid/.gitignore"].map(|it| project.workspace().join(it));
    assert_has(&read(&paths[0]), "\n/solutions\n");

    for path in &paths {
        write(path, &read(path).replace("/solutions\n", ""));
    }
    project.succeed(&["update"]);
    assert!(!read(&paths[0]).contains("solutions"));
}
