//! Tests `backlings export`.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::support::{Exercise, TestProject, stderr, stdout, write};

/// Runs cargo in an exported project and returns what it printed.
#[track_caller]
fn cargo(dir: &Path, subcommand: &str) -> String {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args([subcommand, "--locked", "--offline"]);
    cargo.env("CARGO_TARGET_DIR", dir.join("target"));
    let output = cargo.current_dir(dir).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output)
}

#[test]
fn a_server_that_includes_another_solution_runs_with_plain_cargo() {
    let code = |offset: &str| {
        format!(
            "mod earlier;\n\npub fn total() -> u32 {{\n    earlier::answer() + {offset}\n}}\n\n\
             #[test]\n#[ignore]\nfn serve_until_stopped() {{\n    tests::demo();\n}}"
        )
    };
    let tests = "pub fn demo() {\n    println!(\"serving {}\", super::total());\n}\n\n\
        #[test]\nfn adds_one() {\n    assert_eq!(super::total(), 43);\n}\n";
    let mut capstone = Exercise::rust("capstone", &code("0"), &code("1"), tests)
        .with_toml("given = [\"earlier.rs\"]\n");
    let include = ("earlier.rs".into(), "solution_of!(first);\n".into());
    capstone.files.push(include);
    let project = TestProject::new(&[Exercise::answer("first"), capstone]);
    project.save("capstone", &code("1"));

    // The directory is inside the learner's own cargo workspace.
    project.succeed(&["export", "capstone", "portfolio/capstone"]);
    let dir = project.workspace().join("portfolio/capstone");
    assert_eq!(cargo(&dir, "run"), "serving 43\n");
    assert!(cargo(&dir, "test").contains("1 passed; 0 failed; 0 ignored"));
    let readme = fs::read_to_string(dir.join("README.md")).unwrap();
    assert!(readme.contains("cargo run"), "{readme}");
}

#[test]
fn an_exercise_with_other_files_exports_the_learners_copy() {
    let mut query = Exercise::answer("query").with_toml("kind = \"files\"\nfiles = [\"q.sql\"]\n");
    let tests = "#[test]\nfn selects() {\n    assert!(include_str!(\"q.sql\").contains('1'));\n}\n";
    query.files = vec![
        ("q.sql".into(), "-- Select one.\n".into()),
        ("tests.rs".into(), tests.into()),
    ];
    query.solution = vec![("q.sql".into(), "SELECT 1;\n".into())];
    let project = TestProject::new(&[query]);
    write(&project.folder("query").join("q.sql"), "SELECT 1;\n");
    project.succeed(&["export", "query", "../out"]);
    assert!(cargo(&project.path().join("out"), "test").contains("1 passed"));
}

#[test]
fn never_writes_into_a_directory_that_is_in_use() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let notes = project.workspace().join("mine/README.md");
    write(&notes, "my notes");
    for (dir, reason) in [
        ("mine", "is not empty"),
        ("mine/README.md", "is not a directory"),
        ("exercises/01_basics/first/out", "backlings manages"),
    ] {
        let output = project.run(&["export", "first", dir]);
        assert_eq!(output.status.code(), Some(2), "{dir}");
        assert!(stderr(&output).contains(reason), "{}", stderr(&output));
    }
    assert_eq!(fs::read_to_string(&notes).unwrap(), "my notes");
    assert!(!notes.with_file_name("Cargo.toml").exists());
    assert!(!project.folder("first").join("out").exists());
}

#[test]
fn a_new_repository_gets_the_project_and_the_official_license() {
    let project = TestProject::official_without_files(&[]);
    project.succeed(&["reset", "two_sum"]);
    let dir = project.path().join("portfolio");
    for clutter in [".git/HEAD", ".DS_Store", "Thumbs.db"] {
        write(&dir.join(clutter), "kept");
    }
    project.succeed(&["export", "two_sum", dir.to_str().unwrap()]);
    let read = |name| fs::read_to_string(dir.join(name)).unwrap();
    assert_eq!(read(".git/HEAD"), "kept");
    assert_eq!(read("LICENSE-MIT"), include_str!("../../../LICENSE-MIT"));
    assert_eq!(
        read("LICENSE-APACHE"),
        include_str!("../../../LICENSE-APACHE")
    );
    assert!(read("README.md").contains("- `LICENSE-MIT`"));
}

#[test]
fn a_third_party_course_exports_its_own_license() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    write(&project.course_dir().join("License.md"), "For students.");
    project.succeed(&["export", "first", "../out"]);
    let dir = project.path().join("out");
    assert_eq!(fs::read(dir.join("License.md")).unwrap(), b"For students.");
    assert!(!dir.join("LICENSE-MIT").exists());
}

#[test]
fn a_title_is_text_in_the_readme() {
    let mut exercise = Exercise::answer("first");
    exercise.toml = exercise.toml.replace("The title of first", "Arc<Mutex>");
    let project = TestProject::new(&[exercise]);
    project.succeed(&["export", "first", "../out"]);

    let readme = fs::read_to_string(project.path().join("out/README.md")).unwrap();
    assert_eq!(readme.lines().next(), Some(r"# Arc\<Mutex>"));
}
