//! Tests what `.backlings/cache` remembers, and that it doesn't grow without bound.

use std::fs::{self, File};
use std::time::{Duration, SystemTime};

use crate::support::{Exercise, TestProject, assert_has, stdout, write};

#[test]
fn incremental_compilation_can_be_turned_off() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let mut run = project.command(&["run", "first"]);
    let output = run.env("BACKLINGS_INCREMENTAL", "0").output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    let cache = project.workspace().join(".backlings/cache");
    assert!(cache.join("stage").is_dir() && !cache.join("incremental/first").exists());
}

#[test]
fn only_recent_and_running_builds_are_kept() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let cache = project.workspace().join(".backlings/cache");
    // Stand-ins for the outputs of earlier runs, from least to most recently judged.
    let earlier: Vec<String> = (0..10).map(|index| format!("earlier{index}")).collect();
    let lock = |name: &str| cache.join(format!("stage/{name}.lock"));
    let judged_at = |name: &str, second: u64| {
        write(&lock(name), "");
        let file = File::options().write(true).open(lock(name)).unwrap();
        let time = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000_000_000 + second);
        file.set_modified(time).unwrap();
    };
    judged_at("first", 0);
    for (name, second) in earlier.iter().zip(1..) {
        write(&cache.join(format!("bin/{name}")), "");
        write(&cache.join(format!("bin/{name}.lines")), "");
        write(&cache.join(format!("incremental/{name}/state")), "");
        judged_at(name, second * 10);
    }
    write(&cache.join("bin/rustcTEMP/symbols.o"), "");
    let other_instance = File::open(lock("earlier1")).unwrap();
    other_instance.lock().unwrap();

    project.solve("first");
    let mut run = project.command(&["run", "first"]);
    run.env_remove("BACKLINGS_INCREMENTAL");
    assert!(run.output().unwrap().status.success());

    let outputs = |name: &str| {
        let paths = [
            format!("bin/{name}"),
            format!("bin/{name}.lines"),
            format!("incremental/{name}"),
        ];
        paths.map(|path| cache.join(path).exists())
    };
    for (index, name) in earlier.iter().enumerate() {
        let kept = index == 1 || index > 2;
        assert_eq!(outputs(name), [kept; 3], "{name}");
    }
    assert!(cache.join("incremental/first").is_dir());
    assert!(cache.join("bin/rustcTEMP").is_dir());
    assert_eq!(fs::read_dir(cache.join("incremental")).unwrap().count(), 9);
}

#[test]
fn doctor_shows_the_size_of_the_cache() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let cache = project.workspace().join(".backlings/cache");
    write(&cache.join("bin/first"), &"x".repeat(1_000_000));
    write(&cache.join("deps/debug/library"), &"x".repeat(2_000_000));
    // Without a toolchain, `doctor` doesn't compile anything.
    let mut doctor = project.command(&["doctor"]);
    let text = stdout(&doctor.env("PATH", project.path()).output().unwrap());
    let expected = "3 MB in .backlings/cache (2 MB of dependencies)";
    assert!(text.contains(expected), "{text}");
}

/// Uses a mock rustup whose toolchains can report their version but can't compile. An unreadable
/// exercise makes `check` look up the toolchain without using it.
#[cfg(unix)]
#[test]
fn the_toolchain_is_looked_up_again_only_if_rustups_choice_may_have_changed() {
    use std::os::unix::fs::{PermissionsExt as _, symlink};

    let project = TestProject::new(&[Exercise::answer("first")]);
    fs::remove_file(project.file("first")).unwrap();
    fs::create_dir_all(project.workspace().join(".backlings/cache")).unwrap();
    let (bin, home) = (project.path().join("bin"), project.path().join("rustup"));
    let script = |path: &std::path::Path, body: &str| {
        write(path, &format!("#!/bin/sh\n{body}\n"));
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    };
    let stable = home.join("toolchains/stable/bin");
    script(&stable.join("rustc"), "echo 'release: 1.999.0'");
    script(&stable.join("cargo"), "");
    let rustup = r#"echo >> "$RUSTUP_HOME/calls"; echo "$RUSTUP_HOME/toolchains/stable""#;
    script(&bin.join("rustup"), rustup);
    symlink("rustup", bin.join("rustc")).unwrap();

    let asks_rustup = |toolchain: &str| {
        let mut check = project.command(&["check"]);
        check.env("PATH", &bin).env("RUSTUP_HOME", &home);
        check.env("RUSTUP_TOOLCHAIN", toolchain).output().unwrap();
        fs::remove_file(home.join("calls")).is_ok()
    };
    let asks_once = |toolchain: &str| asks_rustup(toolchain) && !asks_rustup(toolchain);
    assert!(asks_once("nightly"));
    assert!(asks_once("stable"));
    for changed in [
        home.join("settings.toml"),
        project.workspace().join("rust-toolchain"),
        project.path().join("rust-toolchain.toml"),
        project.workspace().join(".backlings/cache/toolchain.json"),
    ] {
        write(&changed, "changed");
        assert!(asks_once("stable"), "{}", changed.display());
    }
    script(&stable.join("rustc"), "echo 'release: 1.1000.0'");
    assert!(asks_once("stable"), "after `rustup update`");

    // Another version manager's shim may choose differently at any time.
    fs::remove_file(bin.join("rustc")).unwrap();
    script(&bin.join("rustc"), &format!("{rustup} # a shim"));
    assert!(asks_rustup("stable") && asks_rustup("stable"));
}

#[test]
fn beside_the_workspace_only_json_names_the_cache_from_the_root() {
    let project = TestProject::with_two_exercises();
    write(&project.workspace().join(".backlings/cache/entry"), "");

    let doctor = |format| {
        let mut command = project.command(&["-C", "workspace", "doctor", "--format", format]);
        stdout(&command.current_dir(project.path()).output().unwrap())
    };
    assert_has(&doctor("text"), " workspace/.backlings/cache");
    assert_has(&doctor("json"), " in .backlings/cache");
}
