//! Tests the kit crates that have registry dependencies. They aren't members of this workspace, so
//! they are built with the target directory and settings of `dev check`.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use backlings_judge::{Toolchain, group_env};

use super::kit_layout::crates;
use super::{root, run, succeed};

/// Returns a `cargo test` command that reuses the crates that `dev check` has built. On Unix, it
/// also lints every kit crate that it compiles.
pub(super) fn cargo_test(toolchain: &Toolchain) -> Command {
    let mut cargo = Command::new(&toolchain.cargo);
    cargo.args(["test", "--locked", "--target", &toolchain.host]);
    for (name, value) in group_env(toolchain, &root().join("target/backlings/cache/deps"), None) {
        match value {
            Some(value) => cargo.env(name, value),
            None => cargo.env_remove(name),
        };
    }

    // `cargo clippy` lints only workspace members, so use a wrapper instead.
    if cfg!(unix) {
        let clippy = toolchain.clippy.as_ref().expect("install Clippy");
        cargo.env("RUSTC_WRAPPER", root().join("tools/ci/clippy-wrapper.sh"));
        cargo.env("KIT_DIR", root().join("kit").canonicalize().unwrap());
        cargo.env("CLIPPY_DRIVER", clippy);
        cargo.env("CLIPPY_ARGS", "-Dwarnings");
    }

    cargo.current_dir(root().join("kit/groups"));
    cargo
}

/// Returns the crates in `BACKLINGS_KIT_CRATES`, which are separated by commas, or else all of them.
fn selected_crates() -> BTreeSet<String> {
    if let Ok(names) = env::var("BACKLINGS_KIT_CRATES") {
        return names.split(',').map(String::from).collect();
    }

    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let members = manifest["workspace"]["members"].as_array().unwrap();
    let crates: BTreeSet<String> = crates()
        .into_iter()
        .filter(|it| !members.contains(&it.dir().into()))
        .map(|it| it.name)
        .collect();
    assert!(crates.contains("webcall"), "{crates:?}");
    crates
}

#[test]
#[ignore = "needs outside tools"]
fn deep_registry_kit_crates_pass_their_tests_and_clippy() {
    let toolchain = Toolchain::find(root()).unwrap();
    let crates = selected_crates();
    let command = || {
        let mut cargo = cargo_test(&toolchain);
        cargo.args(crates.iter().map(|name| format!("--package={name}")));
        // This takes minutes, so show the progress.
        cargo.stderr(Stdio::inherit());
        cargo
    };

    let mut build = command();
    build.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let messages = String::from_utf8(succeed(&mut build).stdout).unwrap();
    if cfg!(unix) {
        let linted: BTreeSet<String> = messages.lines().filter_map(linted).collect();
        let missed = Vec::from_iter(crates.difference(&linted));
        assert!(missed.is_empty(), "clippy didn't check {missed:?}");
    }

    let mut test = command();
    test.args(["--no-fail-fast", "--", "--quiet"]);
    succeed(test.stdout(Stdio::inherit()));
}

/// The book's crate has a lock file of its own, so it isn't part of `kit/groups`.
#[test]
#[ignore = "needs outside tools"]
fn deep_book_crate_passes_its_tests_and_clippy() {
    let options = [
        "--locked",
        "--manifest-path=kit/book/Cargo.toml",
        "--target-dir=target/book",
    ];
    let lints = ["--all-targets", "--", "-Dwarnings", "-Dclippy::match_bool"];
    run(env!("CARGO"), &[&["clippy"], &options[..], &lints].concat());
    run(env!("CARGO"), &[&["test"], &options[..]].concat());
}

/// Returns the library named in one of cargo's JSON messages, if clippy compiled it. Clippy lists
/// `CLIPPY_ARGS` in the library's dep-info file.
fn linted(line: &str) -> Option<String> {
    let message: serde_json::Value = serde_json::from_str(line).ok()?;
    let mut files = message["filenames"]
        .as_array()?
        .iter()
        .filter_map(|file| file.as_str());
    let metadata = Path::new(files.find(|file| file.ends_with(".rmeta"))?);
    let name = metadata.file_name()?.to_str()?.strip_prefix("lib")?;
    let dep_info = fs::read_to_string(metadata.with_file_name(name).with_extension("d")).ok()?;
    let name = message["target"]["name"].as_str()?;
    dep_info
        .contains("CLIPPY_ARGS")
        .then(|| name.replace('_', "-"))
}
