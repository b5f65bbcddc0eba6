//! Tests that configuration outside the workspace doesn't affect verdicts, and that problems with
//! the machine are reported as environment errors instead of being blamed on the learner.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

use crate::support::scripts::{newer_rust, path_with, write_script};
use crate::support::{Exercise, TestProject, for_each_file, stderr, stdout, write};

const TESTS: &str = "use super::*;\n\n#[test]\nfn the_answer_is_known() {\n    assert_eq!(answer(), helper::ANSWER);\n}\n";

/// Creates a project whose only exercise is already solved and depends on a kit crate.
fn project() -> TestProject {
    let stub = "pub fn answer() -> u32 {\n    todo!(\"step 1\")\n}";
    let solution = "pub fn answer() -> u32 {\n    helper::ANSWER\n}";
    let exercise = Exercise::rust("question", stub, solution, TESTS);
    let project = TestProject::course(&[exercise.with_toml("group = \"core\"\n")]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let group = "\n[[group]]\nname = \"core\"\nabout = \"a crate\"\ncrates = [\"helper\"]\n";
    write(&course.join("info.toml"), &(info + group));
    let package = |name: &str| {
        format!("[package]\nname = \"{name}\"\nversion = \"0.1.0\"\nedition = \"2024\"\n")
    };
    let kit = course.join("kit");
    write(&kit.join("helper/Cargo.toml"), &package("helper"));
    write(
        &kit.join("helper/src/lib.rs"),
        "pub const ANSWER: u32 = 42;\n",
    );
    let manifest = format!(
        "[workspace]\n\n{}\n[dependencies]\nhelper = {{ path = \"../../helper\" }}\n",
        package("group-core")
    );
    write(&kit.join("groups/core/Cargo.toml"), &manifest);
    write(&kit.join("groups/core/src/lib.rs"), "");
    let lock = "version = 4\n\n[[package]]\nname = \"group-core\"\nversion = \"0.1.0\"\ndependencies = [\n \"helper\",\n]\n\n[[package]]\nname = \"helper\"\nversion = \"0.1.0\"\n";
    write(&kit.join("groups/core/Cargo.lock"), lock);
    let output = project.init(&[]);
    assert!(output.status.success(), "init: {}", stderr(&output));
    project.solve("question");
    project
}

fn judge(project: &TestProject, env: &[(&str, &str)]) -> (i32, Value) {
    let mut command = project.command(&["run", "question", "--format", "json"]);
    let output = command.envs(env.iter().copied()).output().unwrap();
    let verdict = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|error| panic!("{error}\n{}\n{}", stdout(&output), stderr(&output)));
    (output.status.code().unwrap(), verdict)
}

#[track_caller]
fn assert_passes(project: &TestProject, env: &[(&str, &str)], context: &str) {
    let (code, verdict) = judge(project, env);
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (0, Some("passed")),
        "{context}: {verdict:#}"
    );
}

/// Asserts that judging exits with code 3, prints `expected` and doesn't count as an attempt.
#[track_caller]
fn assert_environment_error(project: &TestProject, env: &[(&str, &str)], expected: &str) {
    let attempts = project.attempts();
    let (code, verdict) = judge(project, env);
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (3, Some("environment")),
        "{verdict:#}"
    );
    let mut command = project.command(&["run", "question"]);
    let text = stdout(&command.envs(env.iter().copied()).output().unwrap());
    assert!(text.contains(expected), "expected \"{expected}\" in {text}");
    assert_eq!(project.attempts(), attempts, "an attempt was counted");
}

fn require_nightly() {
    let version = Command::new("rustc")
        .arg("--version")
        .env("RUSTUP_TOOLCHAIN", "nightly")
        .env("RUSTUP_AUTO_INSTALL", "0")
        .output();
    assert!(
        version.is_ok_and(|output| stdout(&output).contains("nightly")),
        "the deep suite needs a nightly toolchain: rustup toolchain install nightly"
    );
}

/// Cargo settings that a learner might have configured for other projects.
const SETTINGS: &str = r#"
[build]
target = "wasm32-unknown-unknown"
target-dir = "elsewhere"
build-dir = "further"
rustflags = ["-Cpanic=abort", "-Dwarnings", "-Cno-such-thing"]
rustc-wrapper = "/bin/false"
rustc-workspace-wrapper = "/bin/false"

[target.'cfg(unix)']
linker = "/no/such/linker"
rustflags = ["-Cno-such-thing"]

[profile.dev]
panic = "abort"
lto = "fat"
opt-level = "s"
"#;

const LAYOUT: (&str, &str) = ("CARGO_UNSTABLE_BUILD_DIR_NEW_LAYOUT", "true");
const METADATA: (&str, &str) = ("CARGO_UNSTABLE_EMBED_METADATA", "false");
/// The same setting before cargo 1.99.
const OLD_METADATA: (&str, &str) = ("CARGO_UNSTABLE_NO_EMBED_METADATA", "true");

#[test]
#[ignore = "needs outside tools"]
fn deep_nightly_build_directory_layouts_are_supported() {
    require_nightly();
    let nightly = ("RUSTUP_TOOLCHAIN", "nightly");
    for env in [
        vec![nightly],
        vec![nightly, LAYOUT],
        vec![nightly, METADATA, OLD_METADATA],
        vec![nightly, LAYOUT, METADATA, OLD_METADATA],
    ] {
        let project = project();
        assert_passes(&project, &env, &format!("{env:?}"));
        // The cached dependencies are reused, even though cargo would now use a different layout.
        assert_passes(&project, &[nightly], &format!("after {env:?}"));
    }
}

#[test]
fn dependencies_in_cargos_new_layout_stay_off_the_command_line() {
    let project = project();
    let path = newer_rust(&project.path().join("rust"));
    let rustc = project.path().join("rust/bin/rustc");
    let limit = r#"case "$*" in *--test*dependency=*) exit 9;; esac"#;
    write_script(
        &rustc,
        &format!("{limit}\n{}", fs::read_to_string(&rustc).unwrap()),
    );
    assert_passes(&project, &[("PATH", &path)], "with the new layout");
}

#[test]
fn cargo_config_in_a_parent_directory_does_not_affect_the_verdict() {
    for settings in [
        SETTINGS,
        "build.target = [\"x86_64-unknown-linux-gnu\", \"wasm32-unknown-unknown\"]\nbuild.rustc = \"/bin/false\"",
        "[patch.crates-io]\nhelper = { path = \"/no/such/folder\" }",
        "this is not TOML",
    ] {
        let project = project();
        let file = project.path().join(".cargo/config.toml");
        write(&file, settings);
        assert_passes(&project, &[], settings);
        fs::remove_file(&file).unwrap();
        assert_passes(&project, &[], &format!("after {settings}"));
    }
}

#[test]
fn environment_variables_do_not_affect_the_verdict() {
    let project = project();
    let env = [
        ("RUSTFLAGS", "-Cpanic=abort"),
        ("CARGO_ENCODED_RUSTFLAGS", "-Cno-such-thing"),
        ("RUSTC_WRAPPER", "/bin/false"),
        ("RUSTC", "/bin/false"),
        ("CARGO_BUILD_TARGET", "wasm32-unknown-unknown"),
        ("CARGO_BUILD_RUSTC_WRAPPER", "/bin/false"),
        ("CARGO_BUILD_RUSTFLAGS", "-Cno-such-thing"),
        ("CARGO_PROFILE_DEV_PANIC", "abort"),
        ("CARGO_PROFILE_DEV_LTO", "fat"),
        ("CARGO_TARGET_DIR", "/no/such/folder"),
        ("CARGO_BUILD_BUILD_DIR", "/no/such/folder"),
        ("RUST_TEST_THREADS", "none"),
        ("RUST_TEST_SHUFFLE", "1"),
    ];
    assert_passes(&project, &env, "with all variables set");
}

#[test]
fn a_project_in_a_parent_directory_does_not_affect_the_verdict() {
    for (file, text) in [
        ("Cargo.toml", "[package]\nname = \"broken\"\n"),
        ("Cargo.toml", "no TOML"),
        ("Cargo.toml", "[workspace]\nmembers = [\"gone\"]\n"),
        (
            "rust-toolchain.toml",
            "[toolchain]\nchannel = \"1.2.3-none\"\n",
        ),
        ("rust-toolchain.toml", "[toolchain]\nchannel = \"1.31.0\"\n"),
        ("rust-toolchain", "no toolchain"),
    ] {
        let project = project();
        write(&project.path().join(file), text);
        assert_passes(&project, &[], &format!("{file}: {text}"));
    }
}

#[test]
fn a_failing_linker_is_an_environment_error() {
    let bin = tempfile::tempdir().unwrap();
    let cc = bin.path().join("cc");
    let path = path_with(bin.path());
    for (text, expected) in [
        ("echo 'No space left on device' >&2; exit 1", "disk is full"),
        ("echo 'cc1: internal error' >&2; exit 4", "C toolchain"),
        ("kill -9 $$", "out of memory"),
    ] {
        let project = project();
        write_script(&cc, text);
        assert_environment_error(&project, &[("PATH", &path)], expected);
        let doctor = project.command(&["doctor"]).env("PATH", &path).output();
        let doctor = doctor.unwrap();
        assert_eq!(doctor.status.code(), Some(3), "{}", stdout(&doctor));
        assert!(stdout(&doctor).contains(expected), "{}", stdout(&doctor));
        fs::remove_file(&cc).unwrap();
        assert_passes(&project, &[], "after fixing the linker");
    }
}

#[test]
fn a_linker_that_breaks_after_a_pass_is_an_environment_error() {
    let project = project();
    assert_passes(&project, &[], "on the first run");
    let bin = tempfile::tempdir().unwrap();
    write_script(
        &bin.path().join("cc"),
        "echo 'simulated linker failure' >&2; exit 1",
    );
    project.save("question", "pub fn answer() -> u32 {\n    43\n}");
    let path = path_with(bin.path());
    assert_environment_error(&project, &[("PATH", &path)], "simulated linker failure");
}

#[track_caller]
fn assert_compile_error(code: &str, expected: &str) {
    let project = TestProject::new(&[Exercise::answer("question")]);
    project.save("question", code);
    let (code, verdict) = judge(&project, &[]);
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (1, Some("compile_failed")),
        "{verdict:#}"
    );
    assert!(verdict.to_string().contains(expected), "{verdict:#}");
}

#[test]
fn an_unknown_crate_is_a_compile_error() {
    let code = "extern crate no_such_crate;\n\npub fn answer() -> u32 {\n    42\n}";
    assert_compile_error(code, "no_such_crate");
}

#[test]
fn a_link_error_caused_by_the_learner_is_a_compile_error() {
    let code = "unsafe extern \"C\" {\n    fn nowhere_to_be_found() -> u32;\n}\n\npub fn answer() -> u32 {\n    unsafe { nowhere_to_be_found() }\n}";
    assert_compile_error(code, "nowhere_to_be_found");
}

/// Some systems can only link with the linker named in the learner's cargo configuration.
#[test]
fn the_configured_linker_is_used_if_the_default_one_fails() {
    let project = project();
    let default_linker = which::which("cc").unwrap();
    let custom_linker = project.path().join("own-linker");
    write_script(
        &custom_linker,
        &format!("exec {} \"$@\"", default_linker.display()),
    );
    let settings = format!(
        "target.'cfg(unix)'.linker = {:?}",
        custom_linker.display().to_string()
    );
    write(&project.path().join(".cargo/config.toml"), &settings);
    let bin = tempfile::tempdir().unwrap();
    write_script(&bin.path().join("cc"), "exit 1");
    let path = path_with(bin.path());
    assert_passes(&project, &[("PATH", &path)], "with the configured linker");
    assert_passes(&project, &[], "with the default linker");
}

#[test]
fn corrupted_dependencies_are_rebuilt() {
    let project = project();
    assert_passes(&project, &[], "on the first run");
    let deps = project.workspace().join(".backlings/cache/deps");
    let mut corrupted = 0;
    for_each_file(&deps, &mut |path| {
        if path
            .extension()
            .is_some_and(|kind| kind == "rlib" || kind == "rmeta")
        {
            fs::write(&path, "").unwrap();
            corrupted += 1;
        }
    });
    assert!(corrupted > 0);
    assert_passes(&project, &[], "after corrupting the cache");
}

/// Creates a toolchain whose test binaries reject arguments that match the shell pattern
/// `rejected_args`. Returns a `PATH` that selects it.
fn toolchain_rejecting(project: &TestProject, rejected_args: &str) -> String {
    let real = Command::new("rustc").args(["--print", "sysroot"]).output();
    let real = PathBuf::from(stdout(&real.unwrap()).trim());
    let root = project.path().join("toolchain");
    let rustc = root.join("bin/rustc");
    // After linking, this rustc wrapper replaces the binary with a script that checks the arguments
    // first.
    let text = format!(
        r#"[ "$*" = "--print sysroot" ] && {{ echo "{root}"; exit 0; }}
"{real}/bin/rustc" "$@" || exit $?
while [ $# -gt 0 ]; do
  if [ "$1" = -o ] && [ -x "$2" ]; then
    mv "$2" "$2.real"
    printf '#!/bin/sh\ncase "$*" in {rejected_args}) echo "error: no such option" >&2; exit 101;; esac\nexec "%s.real" "$@"\n' "$2" >"$2"
    chmod +x "$2"
  fi
  shift
done"#,
        real = real.display(),
        root = root.display(),
    );
    write_script(&rustc, &text);
    write_script(
        &root.join("bin/cargo"),
        &format!("exec {}/bin/cargo \"$@\"", real.display()),
    );
    path_with(&root.join("bin"))
}

#[test]
fn text_output_is_parsed_if_the_test_harness_lacks_json() {
    let project = project();
    let path = toolchain_rejecting(&project, "*json*");
    assert_passes(&project, &[("PATH", &path)], "in plain text");
    project.save("question", "pub fn answer() -> u32 {\n    41\n}");
    let (code, verdict) = judge(&project, &[("PATH", &path)]);
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (1, Some("tests_failed")),
        "{verdict:#}"
    );
    let message = verdict["failures"][0]["message"].as_str().unwrap();
    assert!(message.contains("left: 41"), "{verdict:#}");
}

#[test]
fn the_tests_are_found_if_the_test_harness_cannot_list_them() {
    let project = project();
    let path = toolchain_rejecting(&project, "*--list*");
    assert_passes(&project, &[("PATH", &path)], "without a list");
}

#[test]
fn an_unsupported_test_harness_is_an_environment_error() {
    let project = project();
    let path = toolchain_rejecting(&project, "*format*");
    assert_environment_error(&project, &[("PATH", &path)], "rustup default stable");
}

/// Builds exercises from the official course with cargo's upcoming defaults and unrelated user
/// settings. Two dependency groups cover every kind of crate: kit crates, registry crates,
/// procedural macros, build scripts and C code. Set `BACKLINGS_GROUPS=all` to test every group,
/// which takes several minutes.
#[test]
#[ignore = "needs outside tools"]
fn deep_nightly_builds_every_kind_of_crate() {
    require_nightly();
    let workspace = Path::new(env!("CARGO_TARGET_TMPDIR")).join("every-group");
    let backlings = |args: &[&str]| -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
        command.args(args).current_dir(&workspace).envs([
            ("RUSTUP_TOOLCHAIN", "nightly"),
            LAYOUT,
            METADATA,
            OLD_METADATA,
        ]);
        command.output().unwrap()
    };
    // Keep only the cache of an earlier run, because its progress would change what `solution` does.
    let cache = workspace.join(".backlings/cache");
    let kept = workspace.with_extension("cache");
    let _ = fs::rename(&cache, &kept);
    let _ = fs::remove_dir_all(&workspace);
    fs::create_dir_all(&workspace).unwrap();
    let output = backlings(&["init", ".", "--no-git", "--roadmap", "full"]);
    assert!(output.status.success(), "{}", stderr(&output));
    if kept.is_dir() {
        let _ = fs::remove_dir_all(&cache);
        fs::rename(&kept, &cache).unwrap();
    }
    let settings = workspace.join(".cargo/config.toml");
    let course = backlings::official::course().unwrap();
    let all = std::env::var("BACKLINGS_GROUPS").is_ok_and(|which| which == "all");
    let mut seen = HashSet::new();
    for exercise in course.exercises() {
        let (name, group) = (exercise.name.as_str(), course.group(exercise).name.as_str());
        if !(all || ["core", "stores"].contains(&group)) || !seen.insert(group) {
            continue;
        }
        let judged = if exercise.edits_project() {
            // The learner's service is built by a plain `cargo build`, which obeys their settings.
            write(&settings, "");
            // A side stage's reference only adds files to the project.
            let base = course
                .previous_stage(exercise)
                .filter(|_| exercise.is_side_stage());
            for stage in base.into_iter().chain([exercise]) {
                let taken = backlings(&["solution", &stage.name, "--spoil", "--take"]);
                assert!(taken.status.success(), "{name}: {}", stderr(&taken));
            }
            // The filter leaves out the earlier stages' tests.
            backlings(&["run", name, "--test", ""])
        } else {
            write(&settings, SETTINGS);
            for file in course.solution(exercise).unwrap() {
                let path = workspace.join(exercise.dir()).join(&file.name);
                fs::write(path, &file.bytes).unwrap();
            }
            backlings(&["run", name])
        };
        assert!(
            judged.status.success(),
            "{group}, {name}: {}{}",
            stdout(&judged),
            stderr(&judged)
        );
    }
    assert!(seen.contains("core") && seen.contains("stores"), "{seen:?}");
}
