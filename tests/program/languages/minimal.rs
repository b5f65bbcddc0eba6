//! Tests the workspace that has only the learner's languages, and the pages at a workspace's root.

use std::fs;
use std::path::Path;

#[cfg(unix)]
use super::fixture::course;
use super::fixture::workspace_with;
use crate::support::{TestProject, for_each_file, write};

fn minimal(language: &str) -> TestProject {
    workspace_with(&["--minimal", "--language", language])
}

fn files(dir: &Path) -> Vec<String> {
    let mut files = Vec::new();
    for_each_file(dir, &mut |path| files.push(path.display().to_string()));
    files
}

fn rust_files(project: &TestProject) -> Vec<String> {
    let mut files = files(&project.workspace());
    files.retain(|it| it.ends_with(".rs") || it.ends_with("Cargo.toml"));
    files
}

fn read(project: &TestProject, path: &str) -> String {
    fs::read_to_string(project.workspace().join(path)).unwrap()
}

fn assert_up_to_date(project: &TestProject) {
    assert_eq!(
        project.unwrapped(&["update"]),
        "The workspace is up to date."
    );
}

#[test]
fn the_official_course_has_no_rust_for_go_and_python_and_every_link_leads_to_a_file() {
    let project = TestProject::official(&["--minimal", "--language", "go,python"]);
    assert_up_to_date(&project);
    assert!(
        !project
            .unwrapped(&["show", "openapi_contract"])
            .contains(".rs")
    );
    assert_eq!(rust_files(&project), [""; 0]);
    assert!(files(&project.workspace()).len() <= 3800);
    // This record keeps an older release from downgrading the workspace.
    let fingerprint = backlings::official::course()
        .unwrap()
        .bundle()
        .fingerprint()
        .unwrap();
    let record = format!("{} {fingerprint}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(read(&project, ".backlings/laid/courses"), record);
    let index = read(&project, "ROADMAP.md");
    assert!(index.contains("/two_sum/go/two_sum.go)"), "{index}");
    for link in index.split("](").skip(1) {
        let path = link.split(')').next().unwrap();
        assert!(project.workspace().join(path).exists(), "{path}");
    }
    let editor =
        read(&project, ".vscode/extensions.json") + &read(&project, ".vscode/settings.json");
    assert!(editor.contains("golang.go") && editor.contains(r#"".backlings": true"#));
    assert!(!editor.contains("rust-analyzer"), "{editor}");
}

#[test]
fn a_version_is_installed_when_it_is_first_asked_for() {
    for (args, name, other) in [
        (&["show", "rust_only"][..], "rust_only", "both"),
        (&["reset", "rust_only"], "rust_only", "both"),
        (&["roadmap", "--rust"], "rust_only", "both"),
        (
            &["reset", "both", "--language", "rust"],
            "both",
            "rust_only",
        ),
    ] {
        let project = minimal("python");
        project.unwrapped(&["reset", "topic=basics", "--yes"]);
        assert_eq!(rust_files(&project), [""; 0]);
        project.unwrapped(args);
        let manifest = read(&project, "exercises/Cargo.toml");
        assert!(
            project.file(name).exists() && manifest.contains(name),
            "{args:?}"
        );
        assert_up_to_date(&project);
        assert!(
            !project.file(other).exists() && !manifest.contains(other),
            "{args:?}"
        );
    }
}

#[test]
fn a_filter_that_matches_no_test_installs_nothing() {
    let project = minimal("python");
    let output = project.run(&["run", "rust_only", "--test", "no_such_test"]);
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(rust_files(&project), [""; 0]);
}

#[test]
fn a_second_language_keeps_every_file_and_the_learners_settings() {
    for (first, second) in [("python", "rust"), ("rust", "python")] {
        let project = minimal(first);
        let settings =
            read(&project, ".vscode/settings.json").replacen("{\n", "{\n    \"mine\": 1,\n", 1);
        write(
            &project.workspace().join(".vscode/settings.json"),
            &settings,
        );
        let before = files(&project.workspace().join("exercises"));
        project.unwrapped(&["roadmap", "--language", second]);
        assert_up_to_date(&project);
        assert!(before.iter().all(|it| Path::new(it).exists()));
        for file in ["both.rs", "python/both.py"] {
            assert!(project.folder("both").join(file).exists(), "{file}");
        }
        let settings: serde_json::Value =
            serde_json::from_str(&read(&project, ".vscode/settings.json")).unwrap();
        assert_eq!(settings["mine"], 1);
        assert_eq!(settings["rust-analyzer.check.workspace"], false);
        assert_eq!(
            read(&project, "ROADMAP.md").contains("both.rs"),
            second == "rust"
        );
    }
}

#[test]
fn grading_ignores_the_shared_kit_and_the_projects() {
    let project = minimal("python");
    for path in ["python_kit/practice.py", "projects/shop/main.py"] {
        write(&project.workspace().join(path), "x = 1\n");
    }
    let class = project.path().join("class");
    fs::create_dir(&class).unwrap();
    fs::rename(project.workspace(), class.join("ana")).unwrap();
    let track = project.course_dir().display().to_string();
    let output = project.unwrapped(&[
        "grade",
        "class",
        "both",
        "--language=python",
        "--dry-run",
        "--track",
        &track,
    ]);
    assert!(
        output.ends_with("not started: the starting code is unchanged"),
        "{output}"
    );
}

#[test]
fn the_learners_own_pages_are_never_replaced() {
    let project = workspace_with(&[]);
    assert!(read(&project, "README.md").contains("continue where you left off"));
    // Earlier releases wrote neither page.
    fs::remove_file(project.workspace().join(".backlings/laid/README.md")).unwrap();
    for page in ["README.md", "ROADMAP.md"] {
        write(&project.workspace().join(page), "Mine");
        project.unwrapped(&["update"]);
        assert_eq!(read(&project, page), "Mine");
    }
}

#[cfg(unix)]
#[test]
fn a_terminal_gets_the_minimal_workspace_and_watch_mode_installs_what_it_opens() {
    use crate::support::pty::Terminal;

    let project = course();
    let track = project.course_dir().display().to_string();
    let init = [
        "init",
        "workspace",
        "--language=python",
        "--roadmap=full",
        "--track",
        &track,
    ];
    assert!(
        Terminal::spawn(project.path(), &init)
            .wait_for_exit()
            .success()
    );
    assert_eq!(rust_files(&project), [""; 0]);
    Terminal::spawn(&project.workspace(), &["watch", "rust_only"]).wait_for_text("Not started");
    assert!(project.file("rust_only").exists());
}
