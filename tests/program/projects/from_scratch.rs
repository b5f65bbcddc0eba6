//! Takes the projects that start from a socket through their stages in Go and Rust. `dev check`
//! covers their Python references.

use std::process::Command;

use super::fixture::learner::Learner;
use crate::support::installers::go_env;

fn assert_references_pass(language: &str, env: &[(String, String)]) {
    let course = backlings::official::course().unwrap();
    for project in ["chat", "httpd", "respd", "gateway", "raftkv"] {
        let stages = Vec::from_iter(course.all_stages(project).iter().map(|it| it.name.as_str()));
        Learner::starting(stages[0], language, env.to_vec()).pass(&stages);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_from_scratch_references_pass_in_go() {
    assert_references_pass("go", &go_env());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_from_scratch_references_pass_in_rust() {
    assert_references_pass("rust", &[]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_raft_scenarios_reach_their_setup_with_three_designs() {
    let mut check = Command::new("python3");
    check
        .arg("tools/checks/raft_references.py")
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .envs(go_env());
    assert!(check.status().unwrap().success());
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs outside tools"]
fn deep_reference_servers_handle_real_clients_and_rare_input() {
    let config = tempfile::tempdir().unwrap();
    crate::support::write(&config.path().join("go/telemetry/mode"), "off");
    let output = Command::new("python3")
        .arg("tools/checks/reference_servers.py")
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .envs(go_env())
        .env("XDG_CONFIG_HOME", config.path())
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{errors}");
}
