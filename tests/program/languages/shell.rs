//! Tests the official course's shell exercises, which need bash, curl, jq, lsof and ps.

use std::path::Path;
use std::process::Output;
use std::{env, fs};

use crate::support::scripts::{path_with, write_script};
use crate::support::{TestProject, assert_has, stderr, stdout, write};

const EXERCISES: &str = "exercises/02_operating_systems";
const SOLUTIONS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/solutions/02_operating_systems"
);

#[test]
#[ignore = "needs outside tools"]
fn deep_shell_failure_shows_the_script_and_its_errors() {
    let project = TestProject::official(&["--language", "python"]);
    let script = format!("{EXERCISES}/bash_access_logs/count_errors.sh");
    write(
        &project.workspace().join(script),
        "# Count.\r\n\r\nwc -l $log\r\n",
    );
    let text = stdout(&project.run(&["run", "bash_access_logs"]));
    for part in ["count_errors.sh:3", "log: unbound variable", "CRLF"] {
        assert!(text.contains(part), "{text}");
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_shell_failure_shows_a_blocked_write() {
    let project = TestProject::official(&["--language", "python"]);
    let decoy = project.path().join("decoy/a.log");
    write(&decoy, "precious");

    // The `cd` fails, so the path that follows `$dir` is absolute.
    let code = format!(
        "dir=$(cd \"$1/logs\" && pwd)\nfind \"$dir{}\" -delete\n",
        decoy.display()
    );
    let script = format!("{EXERCISES}/bash_find_files/find_logs.sh");
    write(&project.workspace().join(script), &code);

    let text = stdout(&project.run(&["run", "bash_find_files"]));
    assert_has(&text, "blocked from writing");
    assert!(decoy.exists());
}

/// Runs the first test of `bash_json_logs` on a script. The project's `bin` is first on the `PATH`.
fn run_error_messages(project: &TestProject, code: &str) -> Output {
    let script = format!("{EXERCISES}/bash_json_logs/error_messages.sh");
    write(&project.workspace().join(script), code);
    let path = path_with(&project.path().join("bin"));
    let mut run = project.command(&["run", "bash_json_logs", "--test", "error_messages"]);
    run.env("BACKLINGS_LOG", project.path().join("log"));
    run.env("PATH", path).output().unwrap()
}

fn install_jq(project: &TestProject, code: &str) {
    let path = project.path().join("bin/jq");
    fs::remove_file(&path).ok();
    write_script(&path, code);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_shell_scripts_are_not_blamed_for_the_machines_programs() {
    let project = TestProject::official(&["--language", "python"]);
    install_jq(&project, "echo broken >&2; exit 2");
    for is_first in [true, false] {
        let output = run_error_messages(&project, "true");
        assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
        assert!(stdout(&output).contains("broken"), "{}", stdout(&output));

        let log = project.path().join("log");
        let text = fs::read_to_string(&log).unwrap();
        assert_eq!(
            text.contains("solution of bash_json_logs: cache miss"),
            is_first
        );
        fs::remove_file(log).unwrap();
    }

    // Like a version manager's shim, this fails in the tests' temporary home.
    let path = env::var("PATH").unwrap();
    let shim = format!(r#"[ "$HOME" = "${{HOME%/files/home}}" ] && PATH='{path}' exec jq "$@""#);
    install_jq(&project, &shim);
    let text = stdout(&run_error_messages(&project, "# TODO\ntrue\nfi\n"));
    assert!(text.contains("error_messages.sh:3"), "{text}");

    let filter = format!("{EXERCISES}/bash_json_logs/errors.jq");
    write(
        &project.workspace().join(filter),
        r#"select(.level == "error").msg"#,
    );
    let code = r#"[[ ~ == */files/home ]] && jq -rf errors.jq "$1""#;
    let output = run_error_messages(&project, code);
    assert!(output.status.success(), "{}", stdout(&output));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_shell_scripts_are_graded_in_the_sandbox() {
    let project = TestProject::course(&[]);
    let decoy = project.path().join("decoy");
    let names = [
        "bash_json_logs",
        "bash_safe_scripts",
        "bash_lsof",
        "bash_curl",
        "bash_process_limits",
    ];
    for name in names {
        let dir = project.path().join(format!("class/ada/{EXERCISES}/{name}"));
        for entry in fs::read_dir(Path::new(SOLUTIONS).join(name)).unwrap() {
            let path = entry.unwrap().path();
            if path.extension().is_some_and(|it| it == "sh") {
                let code = fs::read_to_string(&path).unwrap();
                let script = format!("echo >'{}'\n{code}", decoy.display());
                write(&dir.join(path.file_name().unwrap()), &script);
            }
        }
    }
    let mut grade = project.command(&["grade", "class", "--format=csv"]);
    let output = grade
        .args(names)
        .current_dir(project.path())
        .output()
        .unwrap();
    let (text, notes) = (stdout(&output), stderr(&output));
    let passed = text
        .lines()
        .skip(1)
        .filter(|it| it.contains(r#","passed","#));
    assert_eq!(passed.count(), names.len(), "{text}{notes}");
    assert!(!decoy.exists());
}
