//! Runs one job.

use super::variables::{expand, slug};
use crate::cargo::MissingComponents;
use crate::commands::{WORKSPACE, assignments};
use crate::error::{Result, unsupported};
use crate::shell::{Runner, Shell};
use crate::{Cache, Group, Job, Project, Status, Texts};
use serde_json::Value;
use simkit::note;
use simkit::yaml::{among, list, or, short, text, texts};

/// The artifacts that a job passes to later jobs.
#[derive(Default)]
pub(super) struct Artifacts {
    pub(super) files: Texts,
    pub(super) dotenv: Texts,
}

pub(super) fn play(
    spec: &Value,
    mut runner: Runner,
    mut variables: Texts,
) -> Result<(Job, Artifacts)> {
    variables.insert("CI_JOB_NAME".into(), runner.job.name.clone());
    variables.insert("CI_JOB_NAME_SLUG".into(), slug(&runner.job.name));
    let environment = expand(&text(short(&spec["environment"], "name")), &variables);
    // The secret is a protected variable scoped to one environment.
    if variables["CI_COMMIT_REF_PROTECTED"] == "true"
        && let Some(token) = crate::scenario::token(&environment)
    {
        variables.insert("DEPLOY_TOKEN".into(), token);
    }
    for key in ["CI_ENVIRONMENT_NAME", "CI_ENVIRONMENT_SLUG"] {
        variables.insert(key.into(), environment.clone());
    }
    runner.job.environment = environment;
    let fill = |value: &Value| expand(&text(value), &variables);
    if !spec["resource_group"].is_null() {
        runner.job.groups.push(Group {
            name: fill(&spec["resource_group"]),
            cancels: false,
        });
    }
    let project = runner.scenario.project;
    for cache in list(&spec["cache"])
        .into_iter()
        .filter(|cache| fill(&cache["policy"]) != "push")
    {
        let files = texts(or(&cache["key"]["files"], &cache["key"]["files_commits"]));
        let key = fill(short(&cache["key"], "prefix")) + &runner.scenario.hash_files(&files);
        let mut paths: Vec<_> = list(&cache["paths"]).into_iter().map(fill).collect();
        let is_outside =
            |path: &mut String| path.starts_with(['/', '~']) && !path.starts_with(WORKSPACE);
        if project != Project::Rust {
            for path in paths.extract_if(.., is_outside) {
                note::ignored(format!(
                    "the cache path `{path}`, because GitLab only caches the project's directory"
                ));
            }
        }
        if cache["untracked"] == true {
            paths.push(
                if project == Project::Rust {
                    "target"
                } else {
                    "."
                }
                .into(),
            );
        }
        runner.job.caches.push(Cache {
            key,
            paths,
            after: 0,
        });
    }
    let image = fill(short(&spec["image"], "name"));
    let scripts = [&spec["before_script"], &spec["script"]]
        .map(|it| texts(it).join("\n"))
        .concat();
    runner.has_toolchain = image.contains(project.image()) || scripts.contains("sh.rustup.rs");
    runner.missing_components = MissingComponents::in_image(&image);
    runner.checked_out = variables
        .get("GIT_STRATEGY")
        .is_none_or(|how| how != "none" && how != "empty");
    runner.job.has_commit = runner.checked_out;
    let mut env: Texts = variables
        .iter()
        .map(|(key, value)| (key.clone(), expand(value, &variables)))
        .collect();
    if image.contains(Project::Go.image()) {
        env.entry("GOPATH".into()).or_insert("/go".into());
    }
    let shell = Shell {
        env,
        pipefail: true,
        ..Shell::default()
    };
    runner.shell = shell.clone();
    let ok = lines(&mut runner, &spec["before_script"])? && lines(&mut runner, &spec["script"])?;
    // The simulator's cargo fails with 1, and the real one with 101.
    let status = u64::from(runner.shell.status());
    let is_allowed = |code: &&Value| **code == status || status == 1 && **code == 101;
    runner.job.optional |= !ok
        && list(&spec["allow_failure"]["exit_codes"])
            .iter()
            .any(is_allowed);
    runner.shell = shell;
    let status = if ok { "success" } else { "failed" };
    runner
        .shell
        .env
        .insert("CI_JOB_STATUS".into(), status.into());
    lines(&mut runner, &spec["after_script"])?;
    let base = image.split(':').next().unwrap_or_default();
    let surely_lacks_toolchain = image.is_empty()
        || among(base, "alpine debian ubuntu docker")
            && !scripts.contains("install")
            && !scripts.contains("apk add");
    if !surely_lacks_toolchain
        && !runner.has_toolchain
        && runner.job.commands.iter().any(|each| !each.is_script())
    {
        return unsupported(
            format!("running {} in the image `{image}`", project.toolchain()),
            &format!("Use the `{}` image.", project.image()),
        );
    }
    runner.job.status = if ok { Status::Success } else { Status::Failure };
    let mut artifacts = Artifacts::default();
    if spec["artifacts"]["untracked"] == true {
        artifacts.files = runner.files.clone();
    }
    for path in list(&spec["artifacts"]["paths"]) {
        artifacts.files.extend(runner.collect(&fill(path)));
    }
    for path in list(&spec["artifacts"]["reports"]["dotenv"]) {
        artifacts.dotenv.extend(
            runner
                .collect(&fill(path))
                .values()
                .flat_map(|content| assignments(content)),
        );
    }
    Ok((runner.job, artifacts))
}

fn lines(runner: &mut Runner, script: &Value) -> Result<bool> {
    for line in texts(script) {
        if !runner.shell.exited && !runner.script(&line)?.0 && !runner.shell.ignores_errors {
            return Ok(false);
        }
    }
    Ok(true)
}
