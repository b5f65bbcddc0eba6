//! Models of `actions/setup-python` and `actions/setup-go`. Each returns whether it succeeded.

use serde_json::Value;
use simkit::yaml::text;

use crate::commands::relative;
use crate::shell::Runner;
use crate::{Cache, tools};

pub(super) fn python(with: &Value, runner: &mut Runner) -> bool {
    if text(&with["python-version"]) == "3.1" {
        return runner
            .fail("setup-python: there is no Python 3.1; put 3.10 in quotes")
            .0;
    }
    if !finds_version_file(&with["python-version-file"], runner) {
        return false;
    }
    runner.installed.clear();
    let directory = tools::python::pip_cache(&runner.shell.env);
    match text(&with["cache"]).as_str() {
        "" => true,
        "pip" => {
            restore(directory, with, runner)
                || runner.fail("setup-python: found no requirements file to cache; check out the repository first").0
        }
        other => runner.fail(&format!("setup-python: can't cache `{other}` in a project that uses pip")).0,
    }
}

pub(super) fn go(with: &Value, runner: &mut Runner) -> bool {
    // Caching is on by default, and a missing dependency file only causes a warning.
    if text(&with["cache"]) != "false" {
        restore(tools::go::module_cache(&runner.shell.env), with, runner);
    }
    finds_version_file(&with["go-version-file"], runner)
}

fn finds_version_file(file: &Value, runner: &mut Runner) -> bool {
    let file = text(file);
    file.is_empty()
        || runner.checked_out && relative(&file) == runner.scenario.project.manifest()
        || runner
            .fail(&format!(
                "the version file `{file}` does not exist on this runner"
            ))
            .0
}

/// Restores a cache whose key is the hash of the dependency files. Returns whether there are any.
fn restore(directory: String, with: &Value, runner: &mut Runner) -> bool {
    let default = runner.scenario.project.lock_file().into();
    let files = with.get("cache-dependency-path").map_or(default, text);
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
