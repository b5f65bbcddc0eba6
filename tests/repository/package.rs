//! Tests that the published crates contain the whole course, build on their own and can judge an
//! exercise. They need Unix, because Git for Windows checks out the links in `.package` as plain files.

use std::process::{Command, Output};

use super::{COURSE_DIRS, course_files, root, succeed};

const REGENERATE: &str = "Run tools/ci/package-links to regenerate the links in .package/kit.";

fn package(more: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO"));
    command
        .args(["package", "--offline", "--allow-dirty"])
        .args(more);
    succeed(command.current_dir(root()))
}

#[test]
fn the_packages_contain_every_course_file_once() {
    let list = |name| String::from_utf8(package(&["--list", "--package", name]).stdout).unwrap();
    let listed = (list("backlings") + &list("backlings-exercises")).replace('\\', "/");
    let mut missing = course_files();
    for path in listed.lines() {
        let path = match path.strip_prefix(".package/kit/") {
            Some(rest) => format!("kit/{}", rest.replace("manifest.toml", "Cargo.toml")),
            None => path.to_string(),
        };
        let is_course_file = COURSE_DIRS.contains(&path.split('/').next().unwrap());
        assert!(
            missing.remove(&path) || !is_course_file,
            "{path} is packaged twice, or isn't part of the course"
        );
    }
    assert!(
        missing.is_empty(),
        "these files are in no package: {missing:#?}\n{REGENERATE}"
    );
}

#[test]
fn the_packaged_kit_links_to_every_file_of_the_kit() {
    let mut links = std::collections::BTreeSet::new();
    super::files(".package/kit", &mut links);
    let mut originals = std::collections::BTreeSet::new();
    super::files("kit", &mut originals);
    assert!(originals.contains("kit/testing/seeded/Cargo.toml"));
    let link_to =
        |path: &String| format!(".package/{}", path.replace("Cargo.toml", "manifest.toml"));
    links.extend(originals.iter().map(link_to));
    let resolve = |path: &str| root().join(path).canonicalize().ok();
    links.retain(|link| {
        let original = link.replace(".package/", "");
        let original = resolve(&original.replace("manifest.toml", "Cargo.toml"));
        original.is_none() || original != resolve(link)
    });
    assert!(
        links.is_empty(),
        "these links are missing or outdated: {links:#?}\n{REGENERATE}"
    );
}

#[test]
fn the_kits_lock_files_have_the_published_crates_of_this_release() {
    for (dir, name) in [
        ("kit/groups", "backlings-capacity"),
        ("kit/groups", "backlings-offline"),
        ("kit/groups/design", "backlings-capacity"),
    ] {
        let version = env!("CARGO_PKG_VERSION");
        let entry = format!("name = \"{name}\"\nversion = \"{version}\"");
        let lock = std::fs::read_to_string(root().join(dir).join("Cargo.lock")).unwrap();
        let lock = lock.replace("\r\n", "\n");
        assert!(
            lock.contains(&entry),
            "run `cargo update --workspace` in {dir}"
        );
    }
}

#[test]
fn every_crate_is_packaged_with_a_readme_and_within_the_size_limit() {
    /// crates.io allows 10 MiB, so this fails while there is still time to split a package.
    const MAX_PACKAGE_BYTES: u64 = 7 << 20;

    let dir = tempfile::tempdir().unwrap();
    let target = format!("--target-dir={}", dir.path().display());
    package(&["--locked", "--no-verify", "--package=backlings*", &target]);
    let internal = std::fs::read_dir(root().join("crates")).unwrap();
    let internal = internal
        .map(Result::unwrap)
        .filter(|entry| entry.path().is_dir() && entry.file_name() != "test-support")
        .map(|entry| format!("backlings-{}", entry.file_name().display()));
    let others = [
        "backlings",
        "backlings-capacity",
        "backlings-exercises",
        "backlings-offline",
    ];
    for name in internal.chain(others.map(String::from)) {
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
#[ignore = "needs outside tools"]
fn deep_packages_install_on_their_own_and_judge_an_exercise_and_a_stage() {
    succeed(Command::new(root().join("tools/ci/install")).args(["package", "--debug"]));
}
