//! Tests the minimal workspace's single copy of the Python kit.

use std::path::Path;
use std::process::Command;

use super::{DIR, answer, course, own_file};
use crate::support::{stderr, stdout, write};

#[track_caller]
fn assert_succeeds(dir: &Path, program: &str, args: &[&str]) {
    let output = Command::new(program)
        .args(args)
        .current_dir(dir)
        .output()
        .unwrap();
    assert!(output.status.success(), "{args:?}: {}", stderr(&output));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_runs_without_backlings_in_a_minimal_workspace_and_its_export() {
    let project = course();
    project.init(&["--minimal", "--language", "python"]);
    let code = format!(
        "from prelude import *\nListNode()\n{}",
        answer("return 2 * n")
    );
    write(&own_file(&project), &code);
    write(
        &project.workspace().join("python_kit/practice.py"),
        "broken",
    );
    assert!(
        project
            .succeed(&["run", "double"])
            .contains("python_kit/practice.py")
    );
    let export = project.path().join("export");
    project.succeed(&["export", "double", export.to_str().unwrap()]);
    for dir in [project.workspace().join(DIR), export] {
        assert_succeeds(&dir, "python3", &["-m", "unittest"]);
        assert_succeeds(&dir, "python3", &["double.py"]);
        assert_tests_run_in_written_order(&dir);
    }
}

/// Neither the classes nor their methods are in alphabetical order, and the last test fails.
const TWO_CLASSES: &str = "from practice import TestCase
class Small(TestCase):
    def test_c(self): print(1, end='')
    def test_a(self): print(2, end='')
class Large(TestCase):
    def test_a(self): print(3, end='')
    def test_c(self): print(4, end='')
    def test_b(self): self.fail()
";

fn assert_tests_run_in_written_order(dir: &Path) {
    write(&dir.join("test_order.py"), TWO_CLASSES);
    for args in ["test_order.py", "-m unittest"] {
        let output = Command::new("python3")
            .args(args.split(' '))
            .current_dir(dir)
            .output()
            .unwrap();
        assert_eq!(stdout(&output), "1234", "{args}: {}", stderr(&output));
        assert_eq!(output.status.code(), Some(1), "{args}");
    }
}
