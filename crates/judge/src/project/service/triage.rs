//! Checks the project's toolchain before the learner is blamed for a failure that it may have caused.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use backlings_base::supervise::Cancel;
use backlings_base::sync::lock;
use backlings_base::{fs_util, paths};

use super::runtime_switches::RUNTIME_SWITCHES;
use crate::project::build::{Build, Place};
use crate::toolchains::go::{self, Go};
use crate::toolchains::sample::{Sample, shell_settings};
use crate::{
    Diagnostic, EnvironmentError, JudgeError, Level, Overrides, Verdict, VerdictKind, set_env,
};

/// The working directory is left out of the path, because the learner may have a `json.py`.
const PYTHON_SAMPLE: &str = "import os, sys
sys.path[:] = [it for it in sys.path if os.path.realpath(it) != os.getcwd()]
import json, socket
if sys.version_info < (3, 9):
    sys.exit('Python %d.%d is too old; install 3.9 or later' % sys.version_info[:2])";

/// Returns an error if the machine caused a build's `errors`, and `Ok` if the learner's code did.
pub(crate) fn rule_out_machine(
    build: &Build,
    errors: &[Diagnostic],
    cancel: &Cancel,
) -> Result<(), JudgeError> {
    if !matches!(build.place, Place::Own { .. }) {
        return Ok(());
    }
    let Some(first_error) = errors.iter().find(|error| error.level == Level::Error) else {
        return Ok(());
    };

    if build.uses_go() {
        return rule_out_go_toolchain(build, first_error, cancel);
    }

    if build.config.uses_cargo() {
        // The learner's cargo configuration may deny warnings, and E0463 is a missing standard library.
        let signs = ["-D warnings", "E0463"];
        let is_suspicious = first_error.location.is_none()
            || signs.iter().any(|it| first_error.rendered.contains(it));
        if is_suspicious {
            check_cargo(build, cancel)?;
        }
        return Ok(());
    }

    if let Some(name) = build.config.build.first()
        && let Ok(program) = which::which_in(name, std::env::var_os("PATH"), &build.dir)
    {
        check_runtime(build, program, build.environment(), cancel)?;
    }
    Ok(())
}

/// Fails if Go's `error` comes from a missing or broken toolchain.
fn rule_out_go_toolchain(
    build: &Build,
    error: &Diagnostic,
    cancel: &Cancel,
) -> Result<(), JudgeError> {
    let output = &error.rendered;
    let names_file = build
        .files
        .iter()
        .any(|file| output.contains(&format!("{}:", file.name)));
    // Go prints a package's name like this only once it has got as far as compiling it.
    let is_in_code = output.contains("\n# ") && names_file;

    let not_found = match Go::find(&build.dir, &build.files) {
        Ok(go) => return check_go(&go, build, !is_in_code, cancel),
        Err(not_found) => not_found,
    };

    // A script can run a Go that isn't on the `PATH`.
    if is_in_code || error.location.is_some() {
        return Ok(());
    }
    // `go.mod` may be left over from the starter.
    if !output.contains("go: ") {
        return Ok(());
    }
    Err(not_found.into())
}

/// Fails if the machine is why the tests of `program` failed.
pub(crate) fn failed_tests(
    build: &Build,
    program: &Path,
    verdict: &Verdict,
    cancel: &Cancel,
) -> Result<(), JudgeError> {
    let is_settled = matches!(
        verdict.kind,
        VerdictKind::Passed | VerdictKind::Environment { .. }
    );
    if is_settled || !matches!(build.place, Place::Own { .. }) {
        return Ok(());
    }

    // If a test has passed, the toolchain can at least run the service.
    let has_run = !verdict.passed.is_empty();
    if go::named_in(&build.config).is_some() {
        let go = Go::find(&build.dir, &build.files)?;
        return check_go_once(&go, build, has_run, cancel);
    }
    if has_run {
        return Ok(());
    }

    // An executable for another platform is in a subdirectory of `target`.
    let is_native = program
        .ancestors()
        .nth(2)
        .is_some_and(|it| it.ends_with("target"));
    let may_be_cross_compiled = build.config.uses_cargo() && !is_native;
    if program.ends_with("cargo") || may_be_cross_compiled {
        return check_cargo(build, cancel);
    }

    let mut env = build.environment();
    env.extend(RUNTIME_SWITCHES.map(|name| (name.into(), None)));
    check_runtime(build, program.into(), env, cancel)?;
    Ok(check_module_type(build, program)?)
}

/// Like [`check_go`], for a project that has just been built. The sample takes as long as a small
/// project's build, and a save often ends before any test has passed, so its success is remembered.
fn check_go_once(go: &Go, build: &Build, has_run: bool, cancel: &Cancel) -> Result<(), JudgeError> {
    static WORKING_DIRS: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());

    let is_known_to_work = has_run || lock(&WORKING_DIRS).contains(&build.dir);
    check_go(go, build, !is_known_to_work, cancel)?;
    lock(&WORKING_DIRS).insert(build.dir.clone());
    Ok(())
}

fn check_go(go: &Go, build: &Build, runs_sample: bool, cancel: &Cancel) -> Result<(), JudgeError> {
    go.check_requirements()?;
    if runs_sample {
        go.run_sample(&build.supervisor, cancel)?;
    }
    Ok(())
}

/// Fails if cargo can't build and run an empty program with the project's environment.
fn check_cargo(build: &Build, cancel: &Cancel) -> Result<(), JudgeError> {
    // A mistake in the project's own settings would break the sample too.
    if build.files.iter().any(|it| it.name.starts_with(".cargo/")) {
        return Ok(());
    }

    let package = tempfile::tempdir()?;
    let manifest = package.path().join("Cargo.toml");
    let text = "[workspace]\n[package]\nname = \"sample\"\nedition = \"2024\"\n";
    fs_util::write(&manifest, text)?;
    // Like any unfinished project, this has a warning.
    let code = "fn main() {}\nfn unused() {}\n";
    fs_util::write(&package.path().join("src/main.rs"), code)?;

    let mut env = build.environment();
    set_env(&mut env, "CARGO_TARGET_DIR", package.path().join("target"));
    let manifest_option = format!("--manifest-path={}", manifest.display());
    let args = ["run", "--quiet", "--message-format=short", &manifest_option];
    let sample = Sample {
        language: "Rust",
        program: build.cargo_program(),
        args: args.map(String::from).into(),
        env,
        help: format!(
            "check for another target, linker or toolchain, or `-D warnings`, in .cargo/config.toml \
             and rust-toolchain.toml in your home directory and above the project{}",
            shell_settings(&[
                "RUSTFLAGS",
                "CARGO_BUILD_",
                "CARGO_TARGET_",
                "CARGO_ENCODED_"
            ])
        ),
    };
    sample.run(&build.supervisor, &build.dir, cancel)
}

/// Checks `program` if it is a known interpreter or package manager.
fn check_runtime(
    build: &Build,
    program: PathBuf,
    env: Overrides,
    cancel: &Cancel,
) -> Result<(), JudgeError> {
    let is_project_file = build
        .files
        .iter()
        .any(|file| program == build.dir.join(&file.name));
    if is_project_file {
        return Ok(());
    }

    let name = program.file_stem().unwrap_or_default().to_string_lossy();
    let (language, args, variable_prefixes): (_, &[&str], &[&str]) = match &*name {
        "python" | "python3" => (
            "Python",
            &["-c", PYTHON_SAMPLE],
            &["PYTHON", "PYENV_VERSION"],
        ),
        "node" => ("Node.js", &["--eval", "0"], &["NODE_"]),
        "npm" | "npx" => ("Node.js", &["--version"], &["NODE_", "NPM_", "npm_config_"]),
        "java" | "javac" => ("Java", &["-version"], &["JAVA_", "_JAVA_", "JDK_"]),
        _ => return Ok(()),
    };

    let help = format!(
        "run {} in {}, and fix its version or its settings{}",
        program.display(),
        paths::shown(&build.shown_dir),
        shell_settings(variable_prefixes)
    );
    let args = args.iter().map(|it| it.to_string()).collect();
    let sample = Sample {
        language,
        program,
        args,
        env,
        help,
    };
    sample.run(&build.supervisor, &build.dir, cancel)
}

/// Fails if another project's `package.json` makes Node.js load CommonJS code as an ES module.
fn check_module_type(build: &Build, program: &Path) -> Result<(), EnvironmentError> {
    let uses_require = || {
        build
            .files
            .iter()
            .filter(|file| file.name.ends_with(".js"))
            .map(|file| file.text())
            .any(|code| code.contains("require(") && !code.contains("import "))
    };
    if !program.ends_with("node") || !uses_require() {
        return Ok(());
    }

    let mut manifests = build.dir.ancestors().map(|dir| dir.join("package.json"));
    let Some(path) = manifests.find(|path| path.is_file()) else {
        return Ok(());
    };
    let is_in_project = path.starts_with(&build.dir);
    if is_in_project || !has_module_type(&path) {
        return Ok(());
    }

    Err(EnvironmentError::new(
        format!(
            "{} sets \"type\": \"module\", so your code can't use `require`",
            path.display()
        ),
        format!(
            "create {} with the text {{}}",
            paths::shown(format!("{}/package.json", build.shown_dir))
        ),
    ))
}

fn has_module_type(package_json: &Path) -> bool {
    let Ok(json) = fs::read(package_json) else {
        return false;
    };
    let package: serde_json::Value = serde_json::from_slice(&json).unwrap_or_default();
    package["type"] == "module"
}
