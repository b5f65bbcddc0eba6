//! Tests `dev rebase` on a course in a Git repository.

use std::fs;
use std::process::Command;

use crate::support::{Exercise, TestProject, skip_without_git, stderr, stdout, write};

const SOLUTION: &str = "// Old comment.\nconst A: u32 = 1;\nconst B: u32 = 2;";
const HEAD: &str = "why: The value is wrong.\nhint: Check the value.\n";
const HUNK: &str = "--- a/one.rs\n+++ b/one.rs\n@@ -3,3 +3,3 @@\n // Old comment.\n";

fn commit(project: &TestProject) {
    for args in [
        "init -q",
        "add .",
        "commit -q --no-verify --no-gpg-sign -m course",
    ] {
        let status = Command::new("git")
            .args(["-c", "user.name=Test", "-c", "user.email=test@example.com"])
            .args(args.split(' '))
            .current_dir(project.path())
            .status();
        assert!(status.unwrap().success(), "git {args}");
    }
}

#[test]
fn diffs_are_rebased_and_conflicts_are_reported() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::course(&[Exercise::rust("one", "", SOLUTION, "")]);
    let course = project.course_dir();
    let dir = course.join("solutions/01_basics/one");
    let read = |path: &str| fs::read_to_string(dir.join(path)).unwrap();
    let rebase = |args: &[&str]| {
        project.run(
            &[
                &["dev", "rebase", "--track", course.to_str().unwrap()],
                args,
            ]
            .concat(),
        )
    };
    let a = format!("{HEAD}{HUNK}-const A: u32 = 1;\n+const A: u32 = 0;\n const B: u32 = 2;\n");
    let b = format!("{HEAD}{HUNK} const A: u32 = 1;\n-const B: u32 = 2;\n+const B: u32 = 0;\n");
    write(&dir.join("wrong/a.diff"), &a);
    write(&dir.join("wrong/b.diff"), &b);
    commit(&project);
    let reworded = read("one.rs").replace("Old comment.", "New\n// comment.");
    write(&dir.join("one.rs"), &reworded.replace("= 2", "= 3"));
    commit(&project);

    let unknown = rebase(&["--from", "nowhere"]);
    assert_eq!(unknown.status.code(), Some(2));
    assert!(stderr(&unknown).contains("cannot find git revision \"nowhere\""));
    assert!(stdout(&rebase(&["--from", "HEAD"])).contains("0 rebased, 0 up to date, 2 failed"));

    let output = rebase(&[]);
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(1), "{text}");
    assert!(
        text.contains("b.diff: the solution and the diff both changed one.rs"),
        "{text}"
    );
    assert_eq!(read("wrong/b.diff"), b);
    let rebased = read("wrong/a.diff");
    let change = " // comment.\n-const A: u32 = 1;\n+const A: u32 = 0;\n const B: u32 = 3;\n";
    assert!(
        rebased.starts_with(HEAD) && rebased.contains(change),
        "{rebased}"
    );

    fs::remove_file(dir.join("wrong/b.diff")).unwrap();
    let again = rebase(&["one"]);
    assert!(again.status.success() && stdout(&again).contains("0 rebased, 1 up to date"));
}
