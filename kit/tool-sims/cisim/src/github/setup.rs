//! Models of the actions that set up Python, uv and Go.

use serde_json::Value;
use shellsim::path;
use sim_common::note;
use sim_common::yaml::{among, text};

use super::action_names::major;
use crate::Cache;
use crate::commands::{WORKSPACE, relative};
use crate::error::Result;
use crate::shell::Runner;
use crate::tools::venv::Environment;
use crate::tools::{self, pip};

/// Files that often hold a version, and that the exercises neither promise nor rule out.
const OTHER_VERSION_FILES: &str = "pyproject.toml .go-version .tool-versions";

/// Returns whether the action succeeded.
pub(super) fn python(with: &Value, runner: &mut Runner) -> Result<bool> {
    if !finds_version_file(&with["python-version-file"], runner) {
        return Ok(false);
    }
    runner.installed.clear();

    let directory = pip::cache_directory("pip", &runner.shell.env);
    let files = input_or(with, "cache-dependency-path", "requirements.txt");
    let problem = match text(&with["cache"]).as_str() {
        "" => None,
        "pip" if restore(directory, &files, runner) => None,
        "pip" => Some("found no requirements file to cache; check out the repository first".into()),
        other => Some(format!("can't cache `{other}` in a project that uses pip")),
    };
    if let Some(problem) = problem {
        return Ok(runner.fail(&format!("setup-python: {problem}")).0);
    }

    let packages = text(&with["pip-install"]);
    Ok(packages.is_empty() || runner.script(&format!("pip install {packages}"))?.0)
}

pub(super) fn uv(with: &Value, version: &str, runner: &mut Runner) {
    let is_on_by_default = major(version).is_none_or(|major| major >= 5);
    let caches = match text(&with["enable-cache"]).as_str() {
        "" => is_on_by_default,
        setting => setting != "false",
    };
    if caches {
        let directory = match runner.shell.env.get("UV_CACHE_DIR") {
            Some(directory) => directory.clone(),
            None => input_or(with, "cache-local-path", "/scratch/setup-uv-cache"),
        };
        let directory = tools::absolute(WORKSPACE, &directory, &runner.shell.env);
        runner.write(".GITHUB_ENV", &format!("UV_CACHE_DIR={directory}\n"), true);

        let files = input_or(with, "cache-dependency-glob", "requirements.txt");
        if text(&with["restore-cache"]) != "false" {
            restore(directory, &files, runner);
        }
    }

    // Version 5 also activated an environment if it was given a Python version.
    let is_implied = major(version) == Some(5) && with.get("python-version").is_some();
    if is_implied || text(&with["activate-environment"]) == "true" {
        let dir = path::join(WORKSPACE, &input_or(with, "venv-path", ".venv"));
        Environment::create(runner, &dir);
        runner.write(".GITHUB_ENV", &format!("VIRTUAL_ENV={dir}\n"), true);
        runner.write(".GITHUB_PATH", &format!("{dir}/bin\n"), true);
    }
}

/// Returns whether the action succeeded.
pub(super) fn go(with: &Value, version: &str, runner: &mut Runner) -> bool {
    let is_on_by_default = major(version).is_none_or(|major| major >= 4);
    let caches = match text(&with["cache"]).as_str() {
        "" => is_on_by_default,
        setting => setting != "false",
    };
    // A missing dependency file only causes a warning.
    if caches {
        let files = input_or(with, "cache-dependency-path", "go.mod");
        restore(tools::go::module_cache(&runner.shell.env), &files, runner);
    }

    finds_version_file(&with["go-version-file"], runner)
}

fn input_or(with: &Value, name: &str, default: &str) -> String {
    with.get(name).map_or(default.into(), text)
}

fn finds_version_file(file: &Value, runner: &mut Runner) -> bool {
    let file = text(file);
    if file.is_empty()
        || runner.files.contains_key(relative(&file))
        || runner.checked_out && relative(&file) == runner.scenario.project.manifest()
    {
        return true;
    }

    if runner.checked_out && among(relative(&file), OTHER_VERSION_FILES) {
        note::ignored(format!("whether the repository has the file `{file}`"));
        return true;
    }
    let why = format!("the version file `{file}` does not exist on this runner");
    runner.fail(&why).0
}

/// Restores a cache whose key is the hash of some `files`. Returns whether any of them exist.
fn restore(directory: String, files: &str, runner: &mut Runner) -> bool {
    let files = Vec::from_iter(files.lines().map(|file| relative(file).to_string()));
    let hash = runner.scenario.hash_files(&files);

    let is_found = runner.checked_out && !hash.is_empty();
    if is_found {
        runner.job.caches.push(Cache {
            key: format!("setup-{hash}"),
            paths: vec![directory],
            after: runner.job.commands.len(),
        });
    }
    is_found
}
