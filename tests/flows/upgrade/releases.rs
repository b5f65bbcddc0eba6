//! Tests that the workspaces of releases 0.14 to 0.19 open whole.

use std::fs;
use std::path::Path;

use backlings_course::Language;
use backlings_progress::{Progress, TaskKind};

use crate::support::fixtures::releases::{assert_has_learners_work, progress_in, unpack};
use crate::support::{TestProject, stderr};

/// Each release, with the number of today's parts of `uber_nearest_drivers` that its learner has passed.
const RELEASES: [(&str, u64); 6] = [
    ("0.14", 3),
    ("0.15", 3),
    ("0.16", 3),
    ("0.17", 4),
    ("0.18", 4),
    ("0.19", 4),
];

const ANSWER_PATH: &str = "exercises/01_data_structures/two_sum/python/two_sum.py";
const EDIT: &str = "# An edit after the pass.\n";

#[test]
fn the_workspace_of_each_release_opens_whole() {
    for (release, passed_parts) in RELEASES {
        println!("release {release}");
        let project = TestProject::course(&[]);
        let root = project.workspace();
        unpack(release, &root);

        let file = root.join(".backlings/progress.toml");
        let history = root.join(".backlings/history.jsonl");
        let stored: toml::Table = read(&file).parse().unwrap();
        let old_history = read(&history);
        assert_is_whole(&progress_in(&root), &stored);

        let (_, shown) = project.json(&["show", "uber_nearest_drivers"]);
        assert_eq!(shown["exercise"]["parts_passed"], passed_parts);

        assert_restores_snapshot_and_edit(&project);
        assert!(read(&file).starts_with("format_version = 2\n"));
        assert!(read(&history).starts_with(&old_history));
        let converted = progress_in(&root);
        assert_is_whole(&converted, &stored);

        // The history alone now has all of it.
        fs::write(&file, "format_version = 2\n# end of progress\n").unwrap();
        assert_eq!(progress_in(&root), converted);
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_read_only_workspace_of_each_release_opens() {
    use std::os::fd::AsRawFd;
    use std::os::unix::process::CommandExt;
    use std::process::Command;

    const NOBODY: u32 = 65534;

    // Another user may have no access to the directory of the executable.
    let executable = fs::File::open(env!("CARGO_BIN_EXE_backlings")).unwrap();
    let program = format!("/proc/self/fd/{}", executable.as_raw_fd());

    for (release, _) in RELEASES {
        let project = TestProject::course(&[]);
        unpack(release, &project.workspace());
        let chmod = |mode| {
            let status = Command::new("chmod")
                .args(["-R", mode])
                .arg(project.path())
                .status();
            assert!(status.unwrap().success());
        };

        let mut list =
            project.command_with(program.as_ref(), &["list", "status=done", "--format=json"]);
        if rustix::process::geteuid().is_root() {
            list.uid(NOBODY);
        }
        chmod("a=rX");
        let output = list.output().unwrap();
        chmod("u+w");

        assert_eq!(stderr(&output), "", "{release}");
        let listed: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(listed["exercises"][0]["name"], "two_sum");
    }
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap()
}

/// Compares the progress with the file that the release wrote.
fn assert_is_whole(progress: &Progress, stored: &toml::Table) {
    assert_has_learners_work(progress);
    assert_eq!(
        progress.languages.accepted(),
        [Language::Python, Language::Go]
    );

    let kept = toml::Table::try_from(progress).unwrap();
    for key in ["done", "hints", "parts", "review"] {
        assert_eq!(kept[key], stored[key], "{key}");
    }

    let plan = progress.interview_plan.as_ref().unwrap();
    assert_eq!(plan.until.to_string(), "2027-01-12");
    assert_eq!(plan.hours, 14);

    let stored_tasks = stored["interview_plan"]["task"].as_array().unwrap();
    assert_eq!(plan.tasks.len(), stored_tasks.len());
    // Format 1 stored these two kinds of task as a prefix of the name.
    let has_prefixes = stored["format_version"].as_integer() == Some(1);
    for (task, stored_task) in plan.tasks.iter().zip(stored_tasks) {
        let prefix = match task.kind {
            TaskKind::Reading if has_prefixes => "chapter:",
            TaskKind::Draft if has_prefixes => "draft:",
            _ => "",
        };
        let name = task.name.as_ref().map(|name| format!("{prefix}{name}"));
        assert_eq!(
            name.as_deref(),
            stored_task.get("name").and_then(toml::Value::as_str)
        );
    }
    assert!(plan.tasks.iter().any(|task| task.kind == TaskKind::Reading));
}

fn assert_restores_snapshot_and_edit(project: &TestProject) {
    let answer = project.workspace().join(ANSWER_PATH);
    let edited = read(&answer);

    let restored = project.run(&["restore", "two_sum"]);
    assert!(restored.status.success(), "{}", stderr(&restored));
    assert_eq!(read(&answer) + EDIT, edited);

    project.succeed(&["undo"]);
    assert_eq!(read(&answer), edited);
}
