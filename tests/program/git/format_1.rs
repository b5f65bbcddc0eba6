//! Tests a workspace in Git that release 0.18, the last to write progress format 1, has worked in.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::Language;
use backlings_progress::{Store, TaskKind};

use crate::support::fixtures::releases::{assert_has_learners_work, progress_in, unpack};
use crate::support::git::{commit, git};
use crate::support::{TestProject, skip_without_git};

fn committed_in_0_18() -> TestProject {
    let project = TestProject::course(&[]);
    unpack("0.18", &project.workspace());
    git(&project.workspace(), "init --quiet --initial-branch=main");
    commit(&project.workspace());
    project
}

fn clone_of(project: &TestProject) -> PathBuf {
    git(project.path(), "clone --quiet workspace laptop");
    project.path().join("laptop")
}

/// Passes an exercise with this release.
fn pass(root: &Path, exercise: &str) {
    let (mut store, _) = Store::open(&root.join(".backlings")).unwrap();
    store
        .credit(exercise, "ab12", jiff::Timestamp::now())
        .unwrap();
}

/// Returns the format version that release 0.18 goes by, which is the first in the file.
fn format_of(root: &Path) -> u8 {
    let text = fs::read_to_string(root.join(".backlings/progress.toml")).unwrap();
    let mut lines = text.lines().take_while(|line| !line.starts_with('['));
    let version = lines.find_map(|line| line.strip_prefix("format_version = "));
    version.unwrap().parse().unwrap()
}

#[track_caller]
fn assert_has_work_of_both(root: &Path) {
    let progress = progress_in(root);
    assert_has_learners_work(&progress);
    assert!(progress.is_done("merge_sort"));

    assert!(progress.is_done("binary_search") && progress.is_skipped("heap_sort"));
    assert_eq!(progress.languages.accepted(), [Language::Python]);
    let plan = progress.interview_plan.unwrap();
    assert_eq!(plan.hours, 7);
    assert!(plan.tasks.iter().any(|task| task.kind == TaskKind::Reading));
}

#[test]
fn a_clone_with_unpushed_work_from_0_18_merges_and_loses_nothing() {
    if skip_without_git() {
        return;
    }

    for (does_laptop_merge, is_laptop_converted) in
        [(true, true), (true, false), (false, true), (false, false)]
    {
        println!("the laptop merges: {does_laptop_merge}, is converted: {is_laptop_converted}");
        let project = committed_in_0_18();
        let desktop = project.workspace();
        let laptop = clone_of(&project);

        pass(&desktop, "merge_sort");
        commit(&desktop);
        unpack("0.18-later", &laptop);
        if is_laptop_converted {
            pass(&laptop, "stack");
        }
        commit(&laptop);

        let mut clones = [&desktop, &laptop];
        if does_laptop_merge {
            clones.reverse();
        }
        let [first, second] = clones;
        let pull = |to: &Path, from: &Path| {
            let name = from.file_name().unwrap().display();
            git(
                to,
                &format!("pull --quiet --no-rebase --no-edit ../{name} main"),
            );
        };

        pull(first, second);
        assert_eq!(format_of(first), 2);
        assert_has_work_of_both(first);
        pass(first, "level_order");
        commit(first);

        pull(second, first);
        assert_has_work_of_both(second);
        assert_eq!(progress_in(second), progress_in(first));
        assert_eq!(progress_in(second).is_done("stack"), is_laptop_converted);
    }
}

#[test]
fn a_format_1_file_that_git_brings_back_loses_no_later_pass() {
    if skip_without_git() {
        return;
    }

    let project = committed_in_0_18();
    let root = project.workspace();
    pass(&root, "merge_sort");
    let expected = progress_in(&root);

    git(&root, "checkout --quiet -- .backlings/progress.toml");
    assert_eq!(format_of(&root), 1);
    assert_eq!(progress_in(&root), expected);

    project.succeed(&["skip", "heap_sort"]);
    assert_eq!(format_of(&root), 2);
    assert_has_learners_work(&progress_in(&root));
    assert!(progress_in(&root).is_done("merge_sort"));
}
