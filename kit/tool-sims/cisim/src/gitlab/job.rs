//! Runs one job.

use super::dotenv;
use super::variables::{expand, note_unsimulated, slug};
use crate::cargo::MissingComponents;
use crate::commands::{SYSTEM_PATH, WORKSPACE};
use crate::error::{Result, invalid, unsupported};
use crate::shell::{Runner, Shell};
use crate::{Cache, Group, Job, Project, Status, Texts, tools};
use serde_json::Value;
use sim_common::note;
use sim_common::yaml::{among, list, or, short, text, texts};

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
        let hash = runner.scenario.hash_files(&files);
        if hash.is_empty() && !files.is_empty() {
            note::warning(format!(
                "A cache key never changes, because the simulated repository has no `{}`.",
                files.join("` or `")
            ));
        }
        let key = fill(short(&cache["key"], "prefix")) + &hash;
        let mut paths: Vec<_> = list(&cache["paths"]).into_iter().map(fill).collect();
        let is_outside =
            |path: &mut String| path.starts_with(['/', '~']) && !path.starts_with(WORKSPACE);
        for path in paths.extract_if(.., is_outside) {
            note::ignored(format!(
                "the cache path `{path}`, because GitLab only caches the project's directory"
            ));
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
    let (base, tag) = image.split_once(':').unwrap_or((&image, ""));
    let version = tag.split('-').next().unwrap_or_default();
    if let Some(problem) = tools::truncated_version(base, version) {
        return invalid(format!("in the image `{image}`: {problem}"));
    }
    runner.history.push(image.clone());
    let scripts = [&spec["before_script"], &spec["script"]]
        .map(|it| texts(it).join("\n"))
        .concat();
    runner.has_toolchain = image.contains(project.image())
        || scripts.contains("sh.rustup.rs")
        || project == Project::Python && image.contains("astral-sh/uv");
    note_unsimulated(&scripts, &variables);
    runner.missing_components = MissingComponents::in_image(&image);
    runner.checked_out = variables
        .get("GIT_STRATEGY")
        .is_none_or(|how| how != "none" && how != "empty");
    runner.job.has_commit = runner.checked_out;
    let mut env: Texts = variables
        .iter()
        .map(|(key, value)| (key.clone(), expand(value, &variables)))
        .collect();
    env.entry("PATH".into()).or_insert(SYSTEM_PATH.into());
    env.entry("HOME".into()).or_insert("/root".into());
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
        let reports = runner.collect(&fill(path));
        if ok && reports.is_empty() {
            note::warning(format!(
                "In the job `{}`, the dotenv report `{}` doesn't exist, so it sets no variables.",
                runner.job.name,
                fill(path)
            ));
        }
        for content in reports.values() {
            match dotenv::parse(content) {
                Ok(variables) => artifacts.dotenv.extend(variables),
                Err(reason) if ok => {
                    runner.fail(&reason);
                    runner.job.status = Status::Failure;
                }
                Err(_) => {}
            }
        }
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
