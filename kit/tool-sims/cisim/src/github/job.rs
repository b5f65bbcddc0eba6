//! Runs the steps of one job.

use super::actions::{self, Step};
use super::artifacts::Artifacts;
use super::expression::Scope;
use super::step_effects::JobState;
use super::{runs_on, syntax};
use crate::cargo::MissingComponents;
use crate::commands::SYSTEM_PATH;
use crate::error::{Result, invalid, unsupported};
use crate::shell::{Outcome, Runner, Shell};
use crate::skipped::note_ignored_keys;
use crate::{Event, Group, Job, Status};
use serde_json::{Value, json};
use sim_common::note;
use sim_common::yaml::{among, entries, list, or, short, text};

/// The keys of jobs and steps that are validated, but have no effect on the simulation.
const IGNORED_KEYS: &str = "services snapshot cache-mode timeout-minutes";

/// Returns the concurrency group of a workflow or job.
pub(super) fn group(level: &Value, scope: &Scope) -> Result<Option<Group>> {
    let Some(given) = level.get("concurrency") else {
        return Ok(None);
    };
    let given = scope.fill(given)?;
    let name = text(short(&given, "group")).to_lowercase();
    if name.is_empty() {
        return invalid("the concurrency group name is empty");
    }
    Ok(Some(Group {
        name,
        cancels: given["cancel-in-progress"] == true,
    }))
}

/// Runs a job and returns its result and outputs.
pub(super) fn play(
    workflow: &Value,
    mut runner: Runner,
    mut scope: Scope,
    artifacts: &mut Artifacts,
) -> Result<(Job, Value)> {
    let spec = &workflow["jobs"][&runner.job.name];
    let os = runs_on::operating_system(&scope.fill(&spec["runs-on"])?)?;
    // Only the image matters here, and the other keys may use contexts that don't exist yet.
    let image = scope.text(short(&spec["container"], "image"));
    let image = image.unwrap_or_default();
    runner.missing_components = MissingComponents::in_image(&image);
    if !image.is_empty() && !image.contains(runner.scenario.project.image()) {
        note::ignored(format!("which tools the container image `{image}` has"));
    }
    runner.history.push(image);
    note_ignored_keys(spec, IGNORED_KEYS);
    if let Some(group) = group(spec, &scope)? {
        if runner
            .job
            .groups
            .iter()
            .any(|outer| outer.name == group.name)
        {
            return invalid(format!(
                "deadlock: a job is waiting for the concurrency group `{}`, which its own \
                 workflow holds",
                group.name
            ));
        }
        runner.job.groups.push(group);
    }
    runner.job.environment = scope
        .text(short(&spec["environment"], "name"))?
        .to_lowercase();
    if runner.job.environment == "production" && !scope.scenario.approved {
        runner.job.status = Status::Waiting;
        return Ok((runner.job, Value::Null));
    }
    runner.job.optional = scope.fill(&spec["continue-on-error"])? == true;
    grant(
        or(&spec["permissions"], &workflow["permissions"]),
        &mut runner,
        &mut scope,
    );
    for env in [scope.fill(&workflow["env"])?, scope.fill(&spec["env"])?] {
        set_env(&mut scope, &env);
    }
    scope.contexts["github"]["job"] = json!(runner.job.name);
    scope.contexts["runner"] = json!({"os": os, "arch": "X64", "temp": "/scratch", "name": "runner", "environment": "github-hosted"});
    scope.contexts["steps"] = json!({});
    (scope.success, scope.failure) = (true, false);

    let secrets = entries(&scope.contexts["secrets"]).filter_map(|(_, secret)| secret.as_str());
    let mut state = JobState {
        masks: secrets.map(String::from).collect(),
        ..JobState::default()
    };
    for each in list(&spec["steps"]) {
        scope.contexts["job"] = json!({"status": word(scope.success)});
        step(
            each,
            workflow,
            &mut runner,
            &mut scope,
            &mut state,
            artifacts,
        )?;
    }
    runner.job.status = if scope.success {
        Status::Success
    } else {
        Status::Failure
    };

    let mut outputs = json!({});
    for (name, value) in entries(&scope.fill(&spec["outputs"])?) {
        if state.is_masked(&text(value)) {
            note::warning(format!(
                "GitHub drops the output `{name}` of the job `{}`, because it contains a secret or \
                 a masked value.",
                runner.job.name
            ));
        } else {
            outputs[name] = value.clone();
        }
    }
    Ok((runner.job, outputs))
}

/// Grants permissions and secrets. A `pull_request` from a fork gets read-only access and no
/// secrets.
fn grant(permissions: &Value, runner: &mut Runner, scope: &mut Scope) {
    let fork = matches!(scope.scenario.event, Event::PullRequest { fork: true, .. })
        && scope.contexts["github"]["event_name"] == "pull_request";
    for each in syntax::permissions(permissions) {
        runner.job.permissions.push(if fork {
            each.replace("write", "read")
        } else {
            each
        });
    }
    runner.may_publish = runner
        .job
        .permissions
        .iter()
        .any(|each| each == "packages: write" || each == "all: write");
    let token = crate::scenario::token(&runner.job.environment).filter(|_| !fork);
    scope.contexts["secrets"] = json!({"GITHUB_TOKEN": "token-of-the-job", "DEPLOY_TOKEN": token});
}

fn step(
    step: &Value,
    workflow: &Value,
    runner: &mut Runner,
    scope: &mut Scope,
    state: &mut JobState,
    artifacts: &mut Artifacts,
) -> Result<()> {
    let id = text(&step["id"]);
    let uses = step["uses"].as_str();
    note_ignored_keys(step, IGNORED_KEYS);

    // Apart from a cache key, what an action receives from a skipped one doesn't affect the tests.
    let is_checked = uses.is_none_or(|uses| uses.contains("cache"));
    let mut own = scope.clone();
    own.decides_tests = is_checked;
    let env = own.fill(&step["env"])?;
    set_env(&mut own, &env);

    own.decides_tests = true;
    if !own.condition(&step["if"])? {
        scope.contexts["steps"][id] = json!({"outcome": "skipped", "conclusion": "skipped"});
        return Ok(());
    }
    own.decides_tests = is_checked;

    let mut outputs = json!({});
    let (mut ok, printed) = if let Some(uses) = uses {
        runner.shell = new_shell("bash", &own, state)?;
        let action = Step {
            uses,
            with: &own.fill(&step["with"])?,
            github: &own.contexts["github"],
            workflow,
        };
        let ok = actions::run(&action, runner, artifacts, &mut outputs)?;
        (ok, String::new())
    } else {
        scope.script_ids.push(id.clone());
        run_script(step, workflow, runner, &own, state)?
    };

    let commands = state.run_commands(&printed, &mut outputs);
    let variables = state.read_files(runner, &mut outputs);
    match commands.and(variables) {
        Ok(variables) => set_env(scope, &variables),
        Err(reason) if ok => ok = runner.fail(&reason).0,
        Err(_) => {}
    }

    let passed = ok || own.fill(&step["continue-on-error"])? == true;
    scope.contexts["steps"][id] =
        json!({"outputs": outputs, "outcome": word(ok), "conclusion": word(passed)});
    scope.success &= passed;
    scope.failure |= !passed;
    scope.checked_out = runner.checked_out;
    Ok(())
}

fn run_script(
    step: &Value,
    workflow: &Value,
    runner: &mut Runner,
    scope: &Scope,
    state: &JobState,
) -> Result<Outcome> {
    let defaults = [&workflow["jobs"][&runner.job.name], workflow].map(|it| &it["defaults"]["run"]);
    let setting = |key| scope.text(or(&step[key], or(&defaults[0][key], &defaults[1][key])));

    let mut shell = setting("shell")?;
    let script = scope.text(&step["run"])?;
    if among(&shell, "pwsh powershell cmd")
        || shell.is_empty() && scope.contexts["runner"]["os"] == "Windows"
    {
        check_powershell(&script)?;
        shell.clear();
    }
    runner.shell = new_shell(&shell, scope, state)?;

    let dir = setting("working-directory")?;
    if !dir.is_empty() && !runner.script(&format!("cd '{dir}'"))?.0 {
        return Ok((false, String::new()));
    }
    runner.script(&script)
}

/// Checks that a script means the same in PowerShell, the default shell on Windows, as in bash.
fn check_powershell(script: &str) -> Result<()> {
    let assigns = |line: &str| crate::lexer::name(line.trim()).1.starts_with('=');
    let has_bash_syntax = ["$", "\\\n", "[ ", "export ", ".sh"]
        .iter()
        .any(|syntax| script.contains(syntax));
    if has_bash_syntax || script.lines().any(assigns) {
        return unsupported(
            "scripts for PowerShell, the default shell on Windows, or for cmd",
            "Set `shell: bash`.",
        );
    }
    if script.trim().lines().count() > 1 {
        note::ignored("the fact that PowerShell continues a script after a program fails".into());
    }
    Ok(())
}

fn new_shell(name: &str, scope: &Scope, state: &JobState) -> Result<Shell> {
    let words: Vec<_> = name.split_whitespace().collect();
    let (program, options) = words.split_first().unwrap_or((&"sh", &[]));
    if !among(program.rsplit('/').next().unwrap_or_default(), "sh bash") {
        if options.is_empty() && *program != "python" {
            return invalid(format!(
                "the shell `{name}` is not built in, so it needs `{{0}}`"
            ));
        }
        return unsupported(
            format!("the shell `{name}`"),
            "Write the script for `shell: bash`.",
        );
    }
    // A custom command line, such as `bash -x {0}`, only has the options that it lists.
    let sets_e = |it: &&str| it.starts_with('-') && !it.starts_with("--") && it.contains('e');
    let mut shell = Shell {
        pipefail: name == "bash" || options.contains(&"pipefail"),
        ignores_errors: !options.is_empty() && !options.iter().any(sets_e),
        ..Shell::default()
    };
    for (key, value) in
        entries(&scope.contexts["github"]).filter(|(key, _)| *key != "token" && *key != "event")
    {
        shell
            .env
            .insert(format!("GITHUB_{}", key.to_uppercase()), text(value));
    }
    for file in [
        "GITHUB_OUTPUT",
        "GITHUB_ENV",
        "GITHUB_STEP_SUMMARY",
        "GITHUB_PATH",
    ] {
        shell.env.insert(file.into(), format!("/.{file}"));
    }
    for (key, value) in entries(&scope.contexts["runner"]) {
        shell
            .env
            .insert(format!("RUNNER_{}", key.to_uppercase()), text(value));
    }
    for (key, value) in [
        ("CI", "true"),
        ("GITHUB_ACTIONS", "true"),
        ("HOME", "/home/runner"),
        ("PATH", SYSTEM_PATH),
    ] {
        shell.env.insert(key.into(), value.into());
    }
    shell
        .env
        .extend(entries(&scope.contexts["env"]).map(|(key, value)| (key.clone(), text(value))));
    let search_path = shell.env.entry("PATH".into()).or_default();
    search_path.insert_str(0, &state.path_prefix);
    Ok(shell)
}

/// Adds variables to the `env` context and makes that context available.
fn set_env(scope: &mut Scope, more: &Value) {
    let env = &mut scope.contexts["env"];
    for (key, value) in entries(more) {
        env[key] = text(value).into();
    }
}

fn word(ok: bool) -> &'static str {
    if ok { "success" } else { "failure" }
}
