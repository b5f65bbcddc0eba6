//! Models of the actions that the projects commonly use. Other actions are skipped with a note.

use super::artifacts::{self, Artifacts};
use super::{inputs, setup};
use crate::cargo::MissingComponents;
use crate::error::{Result, unsupported};
use crate::lexer::selected;
use crate::shell::Runner;
use crate::skipped::{is_unknown, names_checked_command, skip};
use crate::{Cache, Project};
use serde_json::{Value, json};
use sim_common::limitation::unmodeled;
use sim_common::note;
use sim_common::yaml::{self, among, entries, list, text, texts};

const SETUP: &str = "taiki-e/install-action docker/login-action docker/setup-buildx-action";

/// A step that uses an action.
pub(super) struct Step<'a> {
    pub(super) uses: &'a str,
    pub(super) with: &'a Value,
    pub(super) github: &'a Value,
    pub(super) workflow: &'a Value,
}

/// Returns whether the simulator models what the action with this name caches.
pub(crate) fn is_cache_action(action: &str) -> bool {
    let (_, name) = action.split_once('/').unwrap_or_default();
    among(
        name,
        "cache cache/restore cache/save rust-cache cargo-cache",
    )
}

/// Runs an action and returns whether it succeeded. If it is skipped, its `outputs` become null.
pub(super) fn run(
    step: &Step,
    runner: &mut Runner,
    artifacts: &mut Artifacts,
    outputs: &mut Value,
) -> Result<bool> {
    let Step { uses, with, .. } = *step;
    if uses.starts_with("./") {
        return unsupported(
            format!("the local action `{uses}`"),
            "Copy its steps into the job. To share a step between jobs, use a YAML anchor.",
        );
    }
    runner.job.actions.push(uses.into());
    runner.history.push(format!("{uses} {with}"));
    let (action, version) = uses.split_once('@').unwrap_or((uses, ""));
    let action = action.to_lowercase();
    let input = |key: &str| text(&with[key]);
    inputs::note_unknown(&action, with);
    inputs::check_versions(with)?;
    let project = runner.scenario.project;
    // Runner vendors publish compatible forks of the common actions, so the owner rarely matters.
    match action.split_once('/').unwrap_or_default() {
        (_, "checkout") => checkout(step, runner)?,
        (_, name @ ("cache" | "cache/restore" | "cache/save")) => {
            *outputs = json!({"cache-primary-key": input("key")});
            return Ok(cache(name, step, runner));
        }
        (_, "rust-cache" | "cargo-cache") => rust_cache(with, "", runner),
        (_, "upload-artifact") => return Ok(artifacts::upload(with, runner, artifacts)),
        (_, "download-artifact") => {
            return Ok(artifacts::download(with, version, runner, artifacts));
        }
        (_, "setup-python") if project == Project::Python => {
            return setup::python(with, runner);
        }
        (_, "setup-go") if project == Project::Go => {
            return Ok(setup::go(with, version, runner));
        }
        (_, "setup-uv") if project == Project::Python => setup::uv(with, version, runner),
        (_, "ruff-action") if project == Project::Python => {
            runner.installed.insert("ruff".into());
            let args = with.get("args").map_or("check".into(), text);
            return Ok(runner
                .script(&format!("ruff {}", args.replace('\n', " ")))?
                .0);
        }
        (_, "golangci-lint-action") if project == Project::Go => {
            // Its default linters include `go vet`.
            return Ok(runner.script(project.lint())?.0);
        }
        ("dtolnay", "rust-toolchain") => {
            *outputs = json!({"cachekey": "20260101abcd", "name": "stable"});
            return Ok(rust_toolchain(version, with, runner));
        }
        (_, "setup-rust-toolchain") | ("moonrepo", "setup-rust") => {
            runner.missing_components = MissingComponents::default();
            if input("cache") != "false" {
                rust_cache(with, "cache-", runner);
            }
        }
        ("actions-rs", "toolchain") => runner.missing_components = MissingComponents::default(),
        (_, "cargo" | "rs-cargo") => {
            return Ok(runner
                .script(&format!(
                    "cargo {} {}",
                    input("command"),
                    input("args").replace('\n', " ")
                ))?
                .0);
        }
        (_, "clippy-check" | "rs-clippy-check") => {
            return Ok(runner
                .script(&format!(
                    "cargo clippy {}",
                    input("args").replace('\n', " ")
                ))?
                .0);
        }
        ("nick-fields" | "nick-invision", "retry") => {
            return Ok(runner.script(&input("command"))?.0 || input("continue_on_error") == "true");
        }
        ("dorny", "paths-filter") => {
            let filters = yaml::parse(&input("filters"), yaml::Dialect::Merging)?;
            for (name, patterns) in entries(&filters) {
                outputs[name] = selected(&texts(patterns), project.changed_file())
                    .to_string()
                    .into();
            }
        }
        _ if among(&action, SETUP) => {}
        _ => {
            *outputs = Value::Null;
            let what = format!("the action `{action}`");
            if could_decide(&action, with, project) {
                unmodeled(&what, "Replace it with a `run` step.");
            } else {
                skip(&what);
            }
        }
    }
    Ok(true)
}

/// Returns whether an action that isn't simulated seems to do something that the tests check.
fn could_decide(action: &str, with: &Value, project: Project) -> bool {
    // The other inputs are often the names of reports, such as `pytest.xml`.
    let is_script = |(key, _): &(&String, &Value)| {
        let mut words = key.split(['-', '_']);
        words.any(|word| among(word, "args cmd command commands entrypoint run script"))
    };
    let scripts =
        Vec::from_iter(entries(with).filter(is_script).map(|(_, it)| text(it))).join("\n");
    let calls = ["exec.", "core.setFailed", "core.exportVariable"];

    let only_reports = ["comment", "report", "summary"]
        .iter()
        .any(|word| action.contains(word));
    let names = [
        "clippy",
        "pytest",
        "ruff",
        "go-test",
        "dependency-install",
        "pre-commit",
    ];

    names_checked_command(&scripts, project)
        || calls.iter().any(|call| scripts.contains(call))
        || !only_reports && names.iter().any(|name| action.contains(name))
}

fn checkout(step: &Step, runner: &mut Runner) -> Result<()> {
    let Step { with, github, .. } = *step;
    let is_elsewhere = !matches!(crate::commands::relative(&text(&with["path"])), "" | ".");
    if with.get("repository").is_some_and(|name| {
        !text(name).is_empty()
            && *name != github["repository"]
            && *name != github["event"]["pull_request"]["head"]["repo"]["full_name"]
    }) && is_elsewhere
    {
        note::ignored("the checkout of another repository".into());
        return Ok(());
    }
    if is_elsewhere {
        return unsupported(
            "a checkout into a subdirectory",
            "Remove `path` from `actions/checkout`, and run the commands in the workspace.",
        );
    }
    if with.get("sparse-checkout").is_some() {
        note::ignored("`sparse-checkout` and checks out all files".into());
    }
    let wanted = text(&with["ref"]);
    runner.checked_out = true;
    if text(&with["clean"]) != "false" || !runner.job.has_commit {
        runner.files.retain(|name, _| name.starts_with("scratch/"));
    }
    runner.job.has_commit = if wanted.is_empty() {
        github["event_name"] != "pull_request_target"
    } else {
        github["sha"] == wanted || github["ref"] == wanted
    };
    Ok(())
}

/// Simulates `actions/cache` and its two halves, and returns whether the step succeeded.
fn cache(name: &str, step: &Step, runner: &mut Runner) -> bool {
    let key = text(&step.with["key"]);
    let paths: Vec<_> = text(&step.with["path"])
        .lines()
        .map(|line| line.trim().into())
        .collect();
    if key.is_empty() || paths.is_empty() {
        return runner.fail("the cache's `path` or `key` is empty").0;
    }
    if key.contains(',') || key.len() > 512 {
        let why = "a cache key can't contain commas or be longer than 512 characters";
        return runner.fail(why).0;
    }
    if is_unknown(&key) {
        unmodeled(
            "a cache key that a skipped command computes",
            "Use `hashFiles` in the key.",
        );
    }

    let mut steps = entries(&step.workflow["jobs"]).flat_map(|(_, job)| list(&job["steps"]));
    let saves = |uses: String| uses.contains("/cache@") || uses.contains("/cache/save@");
    if !steps.any(|step| saves(text(&step["uses"]))) {
        note::ignored("`actions/cache/restore`, because no step ever saves a cache".into());
    } else if name != "cache/save" && text(&step.with["lookup-only"]) != "true" {
        let after = runner.job.commands.len();
        runner.job.caches.push(Cache { key, paths, after });
    }
    true
}

/// Simulates Swatinem/rust-cache. An action that wraps it adds a `prefix` to the names of its inputs.
fn rust_cache(with: &Value, prefix: &str, runner: &mut Runner) {
    if text(&with["cache-targets"]) == "false" {
        return;
    }
    let own = ["prefix-key", "shared-key", "key"].map(|key| text(&with[format!("{prefix}{key}")]));
    let lockfile = runner.checked_out.then_some(runner.scenario.lockfile);
    runner.job.caches.push(Cache {
        key: format!("rust-{}{lockfile:?}", own.concat()),
        paths: vec!["target".into()],
        after: runner.job.commands.len(),
    });
}

/// Simulates dtolnay/rust-toolchain. Only a ref that names a toolchain, such as `@stable`, provides
/// a default for the `toolchain` input.
fn rust_toolchain(version: &str, with: &Value, runner: &mut Runner) -> bool {
    let is_commit = version.len() == 40 && version.chars().all(|sign| sign.is_ascii_hexdigit());
    let mut toolchain = text(&with["toolchain"]);
    if toolchain.is_empty() {
        if is_commit || among(version, "v1 master") {
            let why = "dtolnay/rust-toolchain: 'toolchain' is a required input";
            return runner.fail(why).0;
        }
        toolchain = version.into();
    }
    // A hosted runner already has the stable toolchain. Others get the minimal profile.
    if toolchain != "stable" {
        runner.missing_components = MissingComponents::minimal_profile();
    }
    // The ref `@clippy` also installs that component.
    let requested = format!("{version} {}", text(&with["components"]));
    runner.missing_components.install(&requested);
    true
}
