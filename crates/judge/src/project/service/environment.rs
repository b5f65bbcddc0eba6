//! Decides which environment variables a project's service gets.

use std::env;
use std::path::Path;

use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, Exercise};

use super::Service;
use super::companion::Companion;
use super::inheritance::may_reach_real_server;
use super::previous::Revision;
use super::runtime_switches::RUNTIME_SWITCHES;
use crate::project::build::command::Command;
use crate::{Overrides, Request, set_env};

/// The environment variable that holds the name of the stage whose tests are running.
const STAGE_VARIABLE: &str = "BACKLINGS_STAGE";
/// The hosts of the servers and the fake services.
const LOOPBACK: &str = "127.0.0.1,localhost,::1";
/// The settings that `serve` gives every project.
const SERVE_VARIABLES: [&str; 3] = ["DATA_DIR", "HOST", "PORT"];

/// Returns the service's configuration in the tests. None of the project's settings come from the
/// shell, even if the learner passes them on.
pub(crate) fn for_service(course: &Course, stage: &Exercise, service: &Service) -> Overrides {
    // With other settings than the build had, `cargo run` would build the project again.
    let mut overrides = service.build.cargo_environment();
    overrides.retain(|(name, _)| configures_cargo(&name.to_string_lossy()));
    overrides.extend(service.build.go_environment());

    for (name, value) in env::vars_os() {
        if name
            .to_str()
            .is_some_and(|it| service.config().passes_variable(it))
        {
            overrides.push((name, Some(value)));
        }
    }
    for name in shell_settings(course, stage) {
        overrides.push((name.into(), None));
    }
    if let Some(project) = course.project_of(stage) {
        for (name, value) in &project.env {
            set_env(&mut overrides, name, value);
        }
    }

    // Requests to loopback must bypass a proxy. The proxy itself stays, because a start command
    // such as `uv run` may download packages.
    let names = ["no_proxy", "NO_PROXY"];
    let mut lists = names.iter().filter_map(|name| env::var(name).ok());
    let hosts = match lists.find(|hosts| !hosts.is_empty()) {
        Some(all) if all == "*" => all,
        Some(hosts) => format!("{LOOPBACK},{hosts}"),
        None => LOOPBACK.into(),
    };
    for name in names {
        set_env(&mut overrides, name, &hosts);
    }
    overrides
}

/// Returns the service's configuration, and the variables that tell a stage's tests how to start it.
pub(crate) fn for_tests(
    request: &Request<'_>,
    service: &Service,
    previous: Option<&Revision>,
) -> Overrides {
    let judge = request.judge;
    let course = request.course;
    let stage = request.exercise;

    let mut overrides = Overrides::from(RUNTIME_SWITCHES.map(|name| (name.into(), None)));
    // The locale would otherwise decide how Python decodes its standard input.
    set_env(&mut overrides, "PYTHONUTF8", "1");
    overrides.extend(for_service(course, stage, service));

    // Failures suggest `backlings serve` with this name, which must start the same code.
    let name = service.ticket.as_ref().unwrap_or(&stage.name);
    set_env(&mut overrides, STAGE_VARIABLE, name);
    let mut serve = judge.invocation.command(&["serve", name]);
    // A test creates its own users, whose names the sample data may have taken.
    if service.ticket.is_none() && !course.samples(stage).is_empty() {
        serve += " --empty";
    }
    set_env(&mut overrides, "BACKLINGS_SERVE_COMMAND", serve);

    if let Some(test) = &service.test {
        // The target directory stays as it is, because that is where the tests were built.
        set_env(&mut overrides, "BACKLINGS_PROJECT_TEST", test.to_lines());
    } else {
        // The path is relative, so that each revision uses its own directory.
        set_env(&mut overrides, "CARGO_TARGET_DIR", "target");
    }

    describe_revision(&mut overrides, "PROJECT", &service.start);
    if let Some(previous) = previous {
        describe_revision(&mut overrides, "PREVIOUS", &previous.start);
    }
    overrides
}

/// Returns the companion's configuration, and the variables that tell a stage's tests how to start it.
pub(crate) fn for_companion(request: &Request<'_>, companion: &Companion<'_>) -> Overrides {
    let mut overrides = Overrides::new();
    match &companion.service {
        Ok(service) => {
            overrides = for_service(request.course, companion.stage, service);
            describe_revision(&mut overrides, "COMPANION", &service.start);
        }
        Err(reason) => set_env(&mut overrides, "BACKLINGS_COMPANION_ERROR", reason),
    }

    let run = request
        .judge
        .invocation
        .command(&["run", &companion.stage.name]);
    set_env(&mut overrides, "BACKLINGS_COMPANION_COMMAND", run);
    overrides
}

/// Sets the variables that tell the tests how to start one revision of the service.
fn describe_revision(overrides: &mut Overrides, revision: &str, start: &Command) {
    set_env(overrides, &format!("BACKLINGS_{revision}_DIR"), &start.dir);
    set_env(
        overrides,
        &format!("BACKLINGS_{revision}_START"),
        start.to_lines(),
    );
}

/// Returns the names of the project's settings that the learner's shell has, sorted.
fn shell_settings(course: &Course, stage: &Exercise) -> Vec<String> {
    let project = course.project_of(stage);
    let is_setting = |name: &String| {
        SERVE_VARIABLES.contains(&name.as_str()) || project.is_some_and(|it| it.defines(name))
    };

    let mut names: Vec<String> = env::vars_os()
        .filter_map(|(name, _)| name.into_string().ok())
        .filter(is_setting)
        .collect();
    names.sort();
    names
}

/// The names of the project's settings that the learner's shell sets differently than the tests do.
pub struct ShellSettings {
    /// Those that `serve` passes on.
    pub passed: Vec<String>,
    /// Those that it doesn't, because they may name a real server.
    pub withheld: Vec<String>,
}

impl ShellSettings {
    pub fn of(course: &Course, stage: &Exercise, config: Option<&ProjectConfig>) -> Self {
        let mut names = shell_settings(course, stage);
        names.retain(|name| {
            let in_tests = course.project_of(stage).and_then(|it| it.env.get(name));
            in_tests.is_none_or(|value| env::var(name).as_ref() != Ok(value))
        });

        let (passed, withheld) = names.into_iter().partition(|name| {
            let value = env::var(name).unwrap_or_default();
            let is_wanted = config.is_some_and(|it| it.passes_variable(name));
            is_wanted || !may_reach_real_server(name, &value)
        });
        Self { passed, withheld }
    }

    /// Returns the passed settings that hold a relative path, which the service resolves in the
    /// project's directory. `serve` resolves `DATA_DIR` itself.
    pub fn relative_paths(&self) -> impl Iterator<Item = &String> {
        const PATH_SUFFIXES: [&str; 5] = ["_CONFIG", "_DIR", "_FILE", "_PATH", "_ROOT"];
        self.passed.iter().filter(|name| {
            let is_path = PATH_SUFFIXES.iter().any(|suffix| name.ends_with(suffix));
            let value = env::var_os(name).unwrap_or_default();
            is_path && *name != "DATA_DIR" && !value.is_empty() && Path::new(&value).is_relative()
        })
    }
}

/// Returns the overrides with which `serve` lets the shell's values take precedence.
pub(crate) fn from_shell(course: &Course, stage: &Exercise, config: &ProjectConfig) -> Overrides {
    let settings = ShellSettings::of(course, stage, Some(config));
    let with_value = |name: String| ((&name).into(), env::var_os(name));
    settings.passed.into_iter().map(with_value).collect()
}

fn configures_cargo(name: &str) -> bool {
    name.starts_with("CARGO_")
        || ["RUSTC", "RUSTC_WRAPPER", "RUSTFLAGS", "RUSTUP_TOOLCHAIN"].contains(&name)
}
