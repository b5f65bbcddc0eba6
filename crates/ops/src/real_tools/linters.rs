//! The checks that only read files and need no server.

use std::collections::BTreeMap;

use backlings_course::File;
use backlings_judge::external::tool::Version;

use super::session::{Command, Session};
use super::stop::Stop;
use super::tool;

pub(super) fn github_actions(session: &mut Session<'_>, files: &[File]) -> Result<(), Stop> {
    let actionlint = session.require(&tool::ACTIONLINT)?;
    // actionlint reads the configuration of the closest repository, so it gets an empty one.
    session.stage(".git/HEAD", "")?;
    session.stage(".github/workflows/.keep", "")?;

    // These plugins are disabled so that the result doesn't depend on whether they're installed.
    let mut command = Command::new(&actionlint, &["-shellcheck=", "-pyflakes="]);
    for file in files {
        session.stage_file(file)?;
        command = command.arg(&file.name);
    }

    let step = session.run(&command)?;
    let knows_anchors = actionlint.version.is_none_or(|it| it >= Version(1, 7, 10));
    let failed_on_anchor = !step.passed && step.output.contains("alias node");
    if failed_on_anchor && !knows_anchors {
        let what = "the workflow uses YAML anchors, which need actionlint 1.7.10 or later";
        return Err(Stop::Environment(tool::ACTIONLINT.problem(what.into())));
    }
    session.record(step)
}

pub(super) fn gitlab_ci(session: &mut Session<'_>, file: &File) -> Result<(), Stop> {
    let check_jsonschema = session.require(&tool::CHECK_JSONSCHEMA)?;
    session.stage_file(file)?;
    // The schema is bundled with the tool. The transform handles GitLab's `!reference` tag.
    let args = [
        "--builtin-schema=vendor.gitlab-ci",
        "--data-transform=gitlab-ci",
        "--regex-variant=nonunicode",
        &file.name,
    ];
    session.step(&Command::new(&check_jsonschema, &args))
}

pub(super) fn dockerfile(session: &mut Session<'_>, file: &File) -> Result<(), Stop> {
    let hadolint = session.require(&tool::HADOLINT)?;
    session.stage_file(file)?;
    // Warnings are style advice that a correct answer may ignore, so they're shown but don't fail.
    let args = ["--failure-threshold=error", &file.name];
    session.step(&Command::new(&hadolint, &args))
}

pub(super) fn compose(
    session: &mut Session<'_>,
    file: &File,
    variables: &BTreeMap<String, String>,
) -> Result<(), Stop> {
    let compose = session.require(&tool::COMPOSE)?;
    session.stage_file(file)?;
    // By default, `include` and `extends` download from Git repositories and OCI registries.
    let mut command = Command::new(&compose, &["-f", &file.name, "config", "--quiet"])
        .env("COMPOSE_EXPERIMENTAL_GIT_REMOTE", "false")
        .env("COMPOSE_EXPERIMENTAL_OCI_REMOTE", "false");
    for (name, value) in variables {
        command = command.env(name, value);
    }
    session.step(&command)
}

pub(super) fn prometheus_rules(
    session: &mut Session<'_>,
    file: &File,
    tests: &str,
) -> Result<(), Stop> {
    const TESTS: &str = "tests.yml";
    let promtool = session.require(&tool::PROMTOOL)?;
    session.stage_file(file)?;
    session.stage(TESTS, tests)?;
    session.step(&Command::new(&promtool, &["check", "rules", &file.name]))?;
    session.step(&Command::new(&promtool, &["test", "rules", TESTS]))
}
