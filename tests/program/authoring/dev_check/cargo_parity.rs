//! Tests cargo parity, the check that `cargo test` gives the same result as the judge.

use super::fixture::{Course, exercise, replace_once};

/// An expression that is true if cargo built the code. The judge names the package after the
/// exercise, while cargo names it after the dependency group.
const BY_CARGO: &str = "env!(\"CARGO_PKG_NAME\").len() > \"one\".len()";

/// Returns a course whose tests, when run by cargo, log the result of `double(3)` and whether cargo
/// built them.
fn logging_course() -> Course {
    let mut files = exercise("one");
    let note = format!(
        "    if let Some(path) = std::env::var_os(\"CARGO\").and(std::env::var_os(\"NOTES\")) {{
        let cargo = {BY_CARGO};
        let answer = std::panic::catch_unwind(|| double(3)).ok();
        let before = std::fs::read_to_string(&path).unwrap_or_default();
        std::fs::write(path, format!(\"{{before}}{{answer:?}} {{cargo}}\\n\")).unwrap();
    }}
    assert_eq!(double(0)"
    );
    replace_once(&mut files, "tests.rs", "    assert_eq!(double(0)", &note);
    Course::new(&[("one", files)])
}

/// Runs `dev check` and returns the logged entries for the stub, the solution and the wrong answer.
fn cargo_runs(course: &Course, args: &[&str], env: &[(&str, &str)]) -> Vec<(String, bool)> {
    let notes = course.path("notes");
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_backlings"));
    command
        .args(["dev", "check"])
        .args(args)
        .envs(env.iter().copied());
    command.env("NOTES", &notes).current_dir(course.dir.path());
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let text = std::fs::read_to_string(&notes).unwrap();
    std::fs::remove_file(notes).unwrap();
    let lines = text.lines().map(|line| line.split_once(' ').unwrap());
    lines
        .map(|(answer, cargo)| (answer.to_string(), cargo == "true"))
        .collect()
}

#[test]
fn sampling_builds_the_stub_the_solution_and_one_wrong_answer_with_cargo() {
    let course = logging_course();
    for args in ["--write", "--sample=a"] {
        let runs = cargo_runs(&course, &[args], &[]);
        let (answers, built): (Vec<String>, Vec<bool>) = runs.into_iter().unzip();
        assert_eq!(answers[..2], ["None", "Some(6)"], "{args}");
        assert!(!answers[..2].contains(&answers[2]), "{answers:?}");
        assert_eq!(built, [true; 3], "{args}");
        course.clear_cache();
    }
}

#[test]
fn a_sample_reports_a_recorded_stub_that_cargo_cannot_build() {
    let mut files = exercise("one");
    let assertion = format!("const _: () = assert!(!({BY_CARGO}));\n\n#[cfg(test)]");
    replace_once(&mut files, "one.rs", "#[cfg(test)]", &assertion);
    let course = Course::new(&[("one", files)]);
    let written = course.check(&["--format", "json", "--write", "--no-agree"]);
    assert_eq!(written.findings("one"), [""; 0]);
    course.clear_cache();
    let found = course.check(&["--format", "json", "--sample=a"]);
    let found = found.findings("one");
    assert_eq!(found.len(), 1, "{found:#?}");
    let words = "the stub: `cargo test` did not run the tests: error[E0080]";
    assert!(found[0].contains(words), "{found:#?}");
}

#[cfg(unix)]
#[test]
fn cargo_uses_the_same_linker_as_the_judge() {
    use std::os::unix::fs::PermissionsExt;

    let course = logging_course();
    let usual = which::which("cc").unwrap();
    let own = format!("exec {} \"$@\"", usual.display());
    // The default linker fails for two jobs. The second job finds out only after the first has
    // discovered the working linker, and it must still be retried.
    let broken = format!(
        r#"case "$*" in */one.*) ;; *) exit 1 ;; esac
cd {:?}
wait_for() {{ for _ in $(seq 400); do [ -e "$1" ] && return; sleep 0.05; done; }}
if mkdir first; then wait_for second; else touch second; wait_for target/backlings/cache/ways.json; fi
exit 1"#,
        course.dir.path()
    );
    for (path, text) in [("bin/cc", &broken), ("own-linker", &own)] {
        course.write(path, &format!("#!/bin/sh\n{text}\n"));
        std::fs::set_permissions(course.path(path), PermissionsExt::from_mode(0o755)).unwrap();
    }
    let settings = format!(
        "target.'cfg(unix)'.linker = {:?}",
        course.path("own-linker")
    );
    course.write(".cargo/config.toml", &settings);
    let path = std::env::var("PATH").unwrap();
    let path = format!("{}:{path}", course.path("bin").display());
    assert_eq!(
        cargo_runs(&course, &["--write", "-j2"], &[("PATH", &path)]).len(),
        3
    );
}
