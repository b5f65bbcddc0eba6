//! Tests that the published crates contain the whole course, build on their own and can judge an
//! exercise.

use std::collections::BTreeSet;
use std::process::{Command, Output};

use super::{course_files, root, succeed};

fn package(more: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO"));
    command
        .args(["package", "--offline", "--allow-dirty"])
        .args(more);
    succeed(command.current_dir(root()))
}

#[test]
#[cfg_attr(
    windows,
    ignore = "Git for Windows checks out the symlinks in .package as plain files"
)]
fn the_package_contains_every_course_file() {
    let listed = package(&["--list"]);
    let listed = String::from_utf8(listed.stdout).unwrap().replace('\\', "/");
    let listed: BTreeSet<&str> = listed.lines().collect();
    // Cargo excludes subdirectories that contain a `Cargo.toml`, so the kit is packaged through
    // symlinks, with its manifests renamed.
    let packaged = |path: &String| match path.strip_prefix("kit/") {
        Some(rest) => format!(
            ".package/kit/{}",
            rest.replace("Cargo.toml", "manifest.toml")
        ),
        None => path.clone(),
    };
    let missing: Vec<String> = course_files()
        .iter()
        .map(packaged)
        .filter(|path| !listed.contains(path.as_str()))
        .collect();
    assert!(
        missing.is_empty(),
        "missing from the package (a new kit crate needs symlinks in .package/kit, like the \
         existing ones): {missing:#?}"
    );
}

#[cfg(unix)]
#[test]
#[ignore = "slow tier"]
fn slow_every_crate_is_packaged_with_a_readme_and_within_the_size_limit() {
    /// The package size limit on crates.io.
    const MAX_PACKAGE_BYTES: u64 = 10 << 20;

    let dir = tempfile::tempdir().unwrap();
    let target = format!("--target-dir={}", dir.path().display());
    package(&["--locked", "--no-verify", "--package=backlings*", &target]);
    let internal = std::fs::read_dir(root().join("crates")).unwrap();
    let internal = internal
        .map(Result::unwrap)
        .filter(|entry| entry.path().is_dir())
        .map(|entry| format!("backlings-{}", entry.file_name().display()));
    for name in internal.chain(["backlings".into()]) {
        let name = format!("{name}-{}", env!("CARGO_PKG_VERSION"));
        let packed = dir.path().join(format!("package/{name}.crate"));
        let size = std::fs::metadata(&packed).expect(&name).len();
        assert!(size < MAX_PACKAGE_BYTES, "{name} has {size} bytes");
        let readme = format!("{name}/README.md");
        succeed(Command::new("tar").arg("tzf").arg(packed).arg(readme));
    }
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "deep tier"]
fn deep_packages_install_on_their_own_and_judge_an_exercise_and_a_stage() {
    succeed(Command::new(root().join("tools/ci/install")).args(["package", "--debug"]));
}
