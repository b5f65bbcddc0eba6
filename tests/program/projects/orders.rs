//! Tests `orders` with the real SDKs and Moto. `dev check` covers its Python reference.

use std::path::Path;
use std::process::Command;

use super::fixture::learner::Learner;
use crate::support::installers::go_env;
use crate::support::installers::{MOTO, install};
use crate::support::{TestProject, stderr};

#[test]
#[ignore = "needs outside tools"]
fn deep_orders_references_pass_in_go_and_rust() {
    let course = backlings::official::course().unwrap();
    let stages = Vec::from_iter(course.stages("orders").iter().map(|it| it.name.as_str()));
    for (language, env) in [("go", go_env()), ("rust", Vec::new())] {
        Learner::starting(stages[0], language, env).pass(&stages);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_orders_is_isolated_from_aws_and_matches_moto() {
    let project = TestProject::course(&[]);
    project.succeed(&[
        "init",
        "workspace",
        "--no-git",
        "--roadmap=senior",
        "--minimal",
    ]);
    let output = Command::new(Path::new(&install(&[MOTO])).join("python"))
        .args(["-B", "tools/checks/orders_checks.py"])
        .arg(env!("CARGO_BIN_EXE_backlings"))
        .arg(project.workspace())
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
}
