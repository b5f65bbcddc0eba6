//! Tests that `cargo install --git URL` needs no package name.
//!
//! Cargo reads every manifest in the repository, whichever workspace it belongs to, and looks for the
//! only package with a binary, or else for the only package with an example. That is one reason why
//! a project's code is stored as diffs.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::{root, succeed};

#[test]
fn backlings_is_the_only_installable_target_in_the_repository() {
    let mut pending = BTreeSet::new();
    find_manifests(root(), &mut pending);
    assert!(pending.contains(&root().join("kit/book/Cargo.toml")));
    let mut installable = BTreeSet::new();
    while let Some(manifest) = pending.pop_first() {
        for package in workspace_members(&manifest) {
            pending.remove(Path::new(package["manifest_path"].as_str().unwrap()));
            for target in package["targets"].as_array().unwrap() {
                if matches!(target["kind"][0].as_str(), Some("bin" | "example")) {
                    installable.insert(PathBuf::from(target["src_path"].as_str().unwrap()));
                }
            }
        }
    }
    assert_eq!(installable, BTreeSet::from([root().join("src/main.rs")]));
}

/// Collects the manifests that cargo would find in a fresh clone. It skips hidden directories and
/// build output, and a clone has no learner's workspace.
fn find_manifests(dir: &Path, found: &mut BTreeSet<PathBuf>) {
    for entry in fs::read_dir(dir).unwrap() {
        let entry = entry.unwrap();
        let (path, name) = (entry.path(), entry.file_name());
        let is_skipped = name.to_string_lossy().starts_with('.')
            || name == "target" && dir.join("Cargo.toml").exists()
            || path.join(".backlings").exists();
        if name == "Cargo.toml" {
            found.insert(path);
        } else if entry.file_type().unwrap().is_dir() && !is_skipped {
            find_manifests(&path, found);
        }
    }
}

/// Asks cargo for the packages in a manifest's workspace. Nothing is resolved or built.
fn workspace_members(manifest: &Path) -> Vec<Value> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--no-deps", "--offline", "--format-version=1"]);
    let output = succeed(cargo.arg("--manifest-path").arg(manifest));
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    metadata["packages"].as_array().unwrap().clone()
}
