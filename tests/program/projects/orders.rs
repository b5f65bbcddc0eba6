//! Runs `tests/common/orders_checks.py`, which tests `orders` with boto3 and Moto.

use std::path::Path;
use std::process::Command;

use crate::real_tools::deep::{MOTO, install};
use crate::support::{TestProject, stderr};

#[test]
#[ignore = "deep tier"]
fn deep_orders_is_isolated_from_aws_and_matches_moto() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=senior"]);
    let output = Command::new(Path::new(&install(&[MOTO])).join("python"))
        .args(["-B", "tests/common/orders_checks.py"])
        .arg(env!("CARGO_BIN_EXE_backlings"))
        .arg(project.workspace())
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
}
