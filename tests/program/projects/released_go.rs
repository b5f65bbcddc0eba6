//! Checks that Conduit's Go reference still opens the database of a released one, which has PBKDF2
//! password hashes.

use std::process::Command;

use crate::support::installers::go_env;
use crate::support::{TestProject, assert_has, stderr, stdout, write};

#[test]
#[ignore = "needs outside tools"]
fn deep_go_reference_opens_a_released_database() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=junior"]);
    project.succeed(&["reset", "conduit_health", "--language", "go"]);
    project.succeed(&["solution", "conduit_limits", "--spoil", "--take"]);
    let dir = project.workspace().join("projects/conduit");
    let dump = include_str!("released_go/conduit.sql");
    let test = include_str!("released_go/released_test.go");
    write(&dir.join("conduit.sql"), dump);
    write(&dir.join("released_test.go"), test);
    write(&project.path().join("config/go/telemetry/mode"), "off");

    let output = Command::new("go")
        .args(["test", "-mod=mod", "-v", "-timeout=1m", "."])
        .current_dir(dir)
        .envs(go_env())
        .env("XDG_CONFIG_HOME", project.path().join("config"))
        .output()
        .unwrap();
    let text = stdout(&output) + &stderr(&output);
    assert_has(&text, "--- PASS: TestReleasedDatabase");
}
