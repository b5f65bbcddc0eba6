//! Tests the Python versions of exercises, in a course where `double` has both versions.

#[cfg(unix)]
mod advice;
#[cfg(unix)]
mod growth;
#[cfg(unix)]
mod runner;
#[cfg(unix)]
mod shared_kit;
mod stray_files;

use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::python;
use serde_json::Value;

use crate::support::{Exercise, TestProject, assert_has_all, stderr, stdout, write};

const DIR: &str = "exercises/01_basics/double/python";
const SOLUTION_DIR: &str = "solutions/01_basics/double/python";
const STATEMENT: &str = "\"\"\"Double\n\nReturn twice the number.\n\"\"\"\n\n\n";
const STEP: &str = "raise NotImplementedError(\"step 1: multiply\")";
const TESTS: &str = r#"from practice import Problem, TestCase

check = Problem(__file__, "double").check


class Tests(TestCase):
    def test_small(self):
        check(2, expected=4)
        check(3, expected=6)

    def test_large(self):
        check(50, expected=100)
"#;
const SQUARES: &str = "why: it squares\nhint: Twice is not squared.\n--- a/double.py\n+++ b/double.py\n\
    @@ -3 +3 @@\n-        return 2 * n\n+        return n * n\n";

fn answer(body: &str) -> String {
    let body = body.replace('\n', "\n        ");
    format!("class Solution:\n    def double(self, n):\n        {body}\n")
}

fn course() -> TestProject {
    let rust = Exercise::answer("double");
    let toml =
        "title = 'Double'\ndifficulty = 'easy'\nminutes = 5\nhints = ['Rust one', 'Rust two']\n";
    let project = TestProject::course(&[Exercise {
        toml: toml.into(),
        ..rust
    }]);
    let info = project.course_dir().join("info.toml");
    write(
        &info,
        &format!("house_rules = []\n{}", fs::read_to_string(&info).unwrap()),
    );
    for (path, text) in [
        (
            format!("{DIR}/double.py"),
            &*(STATEMENT.to_string() + &answer(STEP)),
        ),
        (format!("{DIR}/test_double.py"), TESTS),
        (
            format!("{DIR}/exercise.toml"),
            "hints = ['Python one', 'Python two']\n",
        ),
        (format!("{SOLUTION_DIR}/double.py"), &answer("return 2 * n")),
        (format!("{SOLUTION_DIR}/wrong/squares.diff"), SQUARES),
    ] {
        write(&project.course_dir().join(path), text);
    }
    for module in python::modules() {
        let path = Path::new(python::KIT).join(module);
        let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(&path));
        write(&project.course_dir().join(path), &text.unwrap());
    }
    project
}

fn workspace() -> TestProject {
    let project = course();
    let init = project.init(&["--language", "python"]);
    assert!(init.status.success(), "{}", stderr(&init));
    project
}

fn own_file(project: &TestProject) -> PathBuf {
    project.workspace().join(DIR).join("double.py")
}

fn judge(project: &TestProject, body: &str) -> Value {
    write(&own_file(project), &answer(body));
    project.verdict("double").1
}

/// Returns a command that runs in the course's directory.
fn in_course(project: &TestProject, args: &[&str]) -> std::process::Command {
    let mut command = project.command(args);
    command.current_dir(project.course_dir());
    command
}

#[test]
fn python_files_are_added_on_request_and_updated_in_either_language() {
    let project = course();
    project.init(&[]);
    assert!(!project.workspace().join(DIR).exists());
    assert!(!project.workspace().join(".backlings/kit/python").exists());

    project.succeed(&["reset", "double", "--language", "python"]);
    write(
        &own_file(&project),
        &(STATEMENT.to_string() + &answer("return 1")),
    );
    project.succeed(&["reset", "double", "--language", "rust"]);
    let reworded = STATEMENT.replace("twice", "two times");
    write(
        &project.course_dir().join(DIR).join("double.py"),
        &(reworded.clone() + &answer(STEP)),
    );
    project.succeed(&["update"]);
    assert_eq!(
        fs::read_to_string(own_file(&project)).unwrap(),
        reworded + &answer("return 1")
    );
}

#[test]
fn a_started_answer_keeps_a_statement_whose_details_move_to_docstrings() {
    let project = workspace();
    let own = STATEMENT.to_string() + &answer("return 1");
    write(&own_file(&project), &own);
    let stub = STATEMENT.replace("twice", "as documented") + &answer(r#""""Returns 2n.""""#);
    write(&project.course_dir().join(DIR).join("double.py"), &stub);
    project.succeed(&["update"]);
    assert_eq!(fs::read_to_string(own_file(&project)).unwrap(), own);
}

#[test]
fn a_rename_moves_both_versions_and_keeps_the_cargo_package_valid() {
    let project = workspace();
    project.add_rust_versions();
    write(&own_file(&project), "mine = 1\n");
    let course = project.course_dir();
    for part in ["exercises", "solutions"] {
        let dir = course.join(part).join("01_basics/twice");
        fs::rename(dir.with_file_name("double"), &dir).unwrap();
        for file in ["double.rs", "python/double.py", "python/test_double.py"] {
            let _ = fs::rename(dir.join(file), dir.join(file.replace("double", "twice")));
        }
    }
    let edit = |path: &str, change: fn(String) -> String| {
        write(
            &course.join(path),
            &change(fs::read_to_string(course.join(path)).unwrap()),
        );
    };
    edit("info.toml", |text| text.replace("double", "twice"));
    edit("exercises/01_basics/twice/exercise.toml", |text| {
        text + "aliases = ['double']\n"
    });
    project.succeed(&["update"]);
    let read = |path: &str| fs::read_to_string(project.workspace().join(path)).unwrap();
    assert_eq!(
        read("exercises/01_basics/twice/python/twice.py"),
        "mine = 1\n"
    );
    assert_has_all(&read("exercises/Cargo.toml"), &["01_basics/twice/twice.rs"]);
}

#[test]
fn each_language_has_its_own_seen_hints() {
    let project = workspace();
    for (language, hint) in [
        ("python", "Python one"),
        ("rust", "Rust one"),
        ("python", "Python two"),
    ] {
        project.succeed(&["reset", "double", "--language", language]);
        assert_has_all(&project.succeed(&["hint", "double"]), &[hint]);
    }
    let shown = project.succeed(&["show", "double"]);
    assert_has_all(&shown, &["python/double.py", "2 of 2 shown", "small\n"]);
}

#[cfg(unix)]
#[test]
fn a_missing_old_or_broken_python_is_an_environment_error() {
    use std::os::unix::fs::PermissionsExt as _;

    let project = workspace();
    let bin = project.path().join("bin");
    for (script, problem) in [
        (
            "echo 'Python was not found; run without arguments to install'; exit 49",
            "Python is not installed",
        ),
        (
            "echo 3.8.18; echo /usr; echo /usr/bin/old",
            "/usr/bin/old is Python 3.8.18",
        ),
        (
            "echo 'manager: 3.11.99 is missing' >&2; exit 127",
            "3.11.99",
        ),
    ] {
        write(&bin.join("python3"), &format!("#!/bin/sh\n{script}\n"));
        fs::set_permissions(bin.join("python3"), fs::Permissions::from_mode(0o755)).unwrap();
        for command in ["run", "doctor"] {
            let output = project
                .command(&[command])
                .env("PATH", &bin)
                .output()
                .unwrap();
            assert_eq!(output.status.code(), Some(3));
            assert_has_all(&stdout(&output), &[problem, "install Python"]);
        }
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_failures_show_the_input_the_output_and_the_learners_line() {
    let project = workspace();
    let run = |source: &str| {
        write(&own_file(&project), source);
        stdout(&project.run(&["run", "double"]))
    };
    let line = |number: u32| format!("at {DIR}/double.py:{number}");
    let stub = run(&(STATEMENT.to_string() + &answer(STEP)));
    assert_has_all(
        &stub,
        &[
            "Not started",
            "TODO: step 1: multiply",
            "blocks 2 tests",
            &line(9),
        ],
    );

    let wrong = run(&answer("print('got', n)\nreturn n * n"));
    assert_has_all(
        &wrong,
        &["double(3)", "expected: 6", "actual:   9", "got 3"],
    );
    assert!(!wrong.contains("got 2"), "{wrong}");

    let raised = run(&answer("return [][n]"));
    assert_has_all(
        &raised,
        &[
            "double(2)",
            "return [][n]",
            "IndexError: list index",
            &line(3),
        ],
    );

    let endless = run(&answer("while True: pass"));
    assert_has_all(
        &endless,
        &["an infinite loop", "1 test didn't finish", &line(3)],
    );

    let invalid = run(&answer("return 2 *"));
    assert_has_all(
        &invalid,
        &["Python can't load your code", "SyntaxError", &line(3)],
    );
    let utf16: String = answer("return 2 * n")
        .chars()
        .flat_map(|it| [it, '\0'])
        .collect();
    assert_has_all(&run(&utf16), &["save it as UTF-8"]);
    let windows = format!("\u{feff}{}", answer("return 2 * n").replace('\n', "\r\n"));
    assert_has_all(&run(&windows), &["Passed: 2 tests"]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_passes_only_if_the_courses_tests_report_it() {
    let project = workspace();
    let dir = project.workspace().join(DIR);
    write(&dir.join("test_double.py"), "");
    write(&dir.join("practice.py"), "");
    for (body, verdict) in [
        ("return 0", "tests_failed"),
        ("import os\nos._exit(0)", "crashed"),
        ("raise SystemExit(0)", "tests_failed"),
        (
            "import os\nos.write(1, b'{\"event\": \"finished\"}\\n')\nos._exit(0)",
            "crashed",
        ),
    ] {
        assert_eq!(judge(&project, body)["verdict"], verdict, "{body}");
    }
    write(&own_file(&project), &answer("return 100"));
    assert_has_all(
        &project.succeed(&["run", "double", "--test", "large"]),
        &["1 selected test"],
    );
    assert!(!project.is_done("double"));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_ignores_the_learners_environment_and_never_asks_for_rust() {
    let project = workspace();
    // The fixture has filled this cache, to spare other tests the lookup.
    let toolchain = ".backlings/cache/toolchain.json";
    fs::remove_file(project.workspace().join(toolchain)).unwrap();
    let custom = project.path().join("custom");
    for module in ["sitecustomize.py", "unittest.py"] {
        write(&custom.join(module), "raise SystemExit(1)\n");
    }
    write(&own_file(&project), &answer("breakpoint()\nreturn 2 * n"));
    for args in [&["run", "double"], &["check", "double"]] {
        let mut command = project.command(args);
        command
            .env("PYTHONPATH", &custom)
            .env("PYTHONHOME", &custom);
        let output = command
            .env("RUSTUP_TOOLCHAIN", custom.join("none"))
            .output()
            .unwrap();
        assert!(
            output.status.success(),
            "{}{}",
            stdout(&output),
            stderr(&output)
        );
    }
    for path in [&format!("{DIR}/__pycache__"), toolchain] {
        assert!(!project.workspace().join(path).exists(), "{path}");
    }
    let solution = project.workspace().join(SOLUTION_DIR).join("double.py");
    assert!(
        fs::read_to_string(solution)
            .unwrap()
            .starts_with("\"\"\"Double")
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_pass_survives_a_switch_a_reset_and_a_review() {
    let project = workspace();
    assert_eq!(judge(&project, "return n + n")["verdict"], "passed");
    project.succeed(&["reset", "double", "--language", "rust"]);
    project.succeed(&["check", "double"]);
    assert!(project.is_done("double"));

    project.succeed(&["reset", "double", "--language", "python"]);
    for command in ["reset", "review"] {
        project.succeed(&[command, "double"]);
        assert_has_all(&fs::read_to_string(own_file(&project)).unwrap(), &[STEP]);
        project.succeed(&["restore", "double"]);
        assert_eq!(
            fs::read_to_string(own_file(&project)).unwrap(),
            answer("return n + n")
        );
        assert!(project.is_done("double"));
    }
    let exported = project.path().join("exported");
    project.succeed(&["export", "double", exported.to_str().unwrap()]);
    let mut unittest = std::process::Command::new("python3");
    let output = unittest
        .args(["-m", "unittest"])
        .current_dir(exported)
        .output()
        .unwrap();
    assert_has_all(&stderr(&output), &["Ran 2 tests", "OK"]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_records_need_no_python_and_identify_known_mistakes() {
    let project = workspace();
    let check = ["dev", "check", "language=python"];
    let written = in_course(&project, &check)
        .args(["--write", "--agree"])
        .output()
        .unwrap();
    assert!(written.status.success(), "{}", stdout(&written));
    let records = || {
        in_course(&project, &check)
            .arg("--records")
            .env("PATH", "")
            .output()
            .unwrap()
    };
    assert!(records().status.success(), "{}", stdout(&records()));

    assert_eq!(
        judge(&project, "return n ** 2")["misconception"],
        "Twice is not squared."
    );

    // Rewording a message in the kit outdates no record, but judging notices it.
    let kit = project
        .course_dir()
        .join(python::KIT)
        .join("practice_results.py");
    write(
        &kit,
        &fs::read_to_string(&kit)
            .unwrap()
            .replace("actual:   ", "got:      "),
    );
    assert!(records().status.success(), "{}", stdout(&records()));
    let judged = in_course(&project, &check).output().unwrap();
    assert_eq!(judged.status.code(), Some(1));
    assert_has_all(&stdout(&judged), &["a different message", "--write"]);

    write(
        &project.course_dir().join(DIR).join("test_double.py"),
        &TESTS.replace("50", "5 * 10"),
    );
    assert_has_all(&stdout(&records()), &["is outdated"]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_only_exercise_uses_plain_unittest() {
    let project = course();
    let tests = "import unittest\nfrom same import same\n\nclass Tests(unittest.TestCase):\n    \
        def test_numbers(self):\n        for n in (1, 2):\n            with self.subTest(n=n):\n                \
        self.assertEqual(same(n), n)\n    @unittest.skip('later')\n    def test_disabled(self): pass\n";
    let dev = |args: &[&str]| {
        let output = in_course(&project, args).output().unwrap();
        assert!(
            output.status.success(),
            "{}{}",
            stdout(&output),
            stderr(&output)
        );
    };
    dev(&["dev", "new", "basics", "same", "--kind", "python"]);
    dev(&["dev", "check", "same", "--agree"]);
    let dir = "exercises/01_basics/same/python";
    write(&project.course_dir().join(dir).join("test_same.py"), tests);
    write(
        &project.course_dir().join(dir).join("exercise.toml"),
        "limits = { seconds = 1 }",
    );
    project.init(&[]);
    for (source, shown) in [
        ("def same(n): return 1", &["(n=2)", "1 != 2"][..]),
        (
            "def same(n): return n / 0",
            &["ZeroDivisionError", "same.py:1"],
        ),
        (
            "def other(): pass",
            &["can't load", "cannot import name 'same'"],
        ),
        (
            "def same(n):\n print('here')\n while True: pass",
            &["Timed out", "`numbers`", "here"],
        ),
        ("def same(n): return n", &["Passed: 1 test"]),
    ] {
        write(&project.workspace().join(dir).join("same.py"), source);
        assert_has_all(&stdout(&project.run(&["run", "same"])), shown);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_is_graded_only_on_request() {
    let project = workspace();
    write(&own_file(&project), &answer("return 2 * n"));
    let class = project.path().join("class");
    fs::create_dir(&class).unwrap();
    fs::rename(project.workspace(), class.join("ada")).unwrap();
    write(&class.join("bob/Double (1).py"), &answer("return n * n"));
    write(&class.join("cyd/main.py"), &answer("return n + n"));
    let verdicts = |options: &[&str]| {
        let mut command = in_course(&project, &["--track", ".", "grade", "../class"]);
        let output = command
            .args(["--format", "csv"])
            .args(options)
            .output()
            .unwrap();
        stdout(&output).replace('"', "") + &stderr(&output)
    };
    assert_has_all(
        &verdicts(&[]),
        &["ada,double,missing", "bob,double,missing"],
    );
    let python = verdicts(&["--language", "python"]);
    assert_has_all(
        &python,
        &[
            "ada,double,passed",
            "bob,double,tests_failed",
            "cyd,double,passed",
        ],
    );
}

#[test]
fn a_python_result_is_shown_as_the_type_that_the_code_returned() {
    let project = workspace();
    write(&own_file(&project), &answer("return n, {n}"));

    let text = stdout(&project.run(&["run", "double"]));
    assert_has_all(&text, &["actual:   (2, {2})"]);
}
