//! Tests the official course's shell exercises, which need bash, curl, jq, lsof and ps.

use std::fs;
use std::path::Path;

use crate::support::{TestProject, stderr, stdout, write};

const EXERCISES: &str = "exercises/02_operating_systems";
const SOLUTIONS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/solutions/02_operating_systems"
);

#[test]
#[ignore = "deep tier"]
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
#[ignore = "deep tier"]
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
