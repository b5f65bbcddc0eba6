//! Simulates uv.

use shellsim::{Args, Call, Host, Result, among, failed, path};
use sim_common::note;

use super::absolute;
use super::pip::{self, REQUIREMENTS};
use super::venv::Environment;
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, skip};

/// The options that take a value, apart from those that pip has too.
const OWN_VALUED: &str = "--color --default-index --env-file --extra --from --index --link-mode \
    --no-group --only-group --prompt --resolution -w --with --with-requirements";

const MODELED: &str = "-w --with --with-requirements --no-sync --no-project --cache-dir --no-cache \
    -n -q --quiet";

const DEFAULT_VENV: &str = ".venv";

pub(super) fn run(runner: &mut Runner, args: &[&str], call: Call) -> Result<String> {
    if !runner.has_seen("uv") {
        return failed(
            "uv: command not found; install it first, for example with `pip install uv`",
        );
    }

    let valued = &format!("{OWN_VALUED} {}", pip::VALUED);
    let words = &[&["uv"], args].concat();
    match Args::before_command(args, valued).operands[..] {
        [] => Ok(UNKNOWN_OUTPUT.into()),
        ["venv", ref rest @ ..] => {
            let operands = Args::new(rest, valued).operands;
            let dir = operands.first().unwrap_or(&DEFAULT_VENV);
            Environment::create(runner, &absolute(call.dir, dir, call.env));
            Ok(String::new())
        }
        ["pip", "install", ref rest @ ..] => {
            let args = Args::new(rest, valued);
            let environment = target(runner, &args, call)?;
            pip::install(runner, &args, words, &environment, call)
        }
        ["pip", "sync", ref rest @ ..] => {
            let args = Args::new(rest, valued);
            let environment = target(runner, &args, call)?;
            for file in &args.operands {
                pip::install_requirements(runner, file, words, &environment, call)?;
            }
            Ok(UNKNOWN_OUTPUT.into())
        }
        ["sync", ref rest @ ..] => {
            Args::new(rest, valued).note_other_options("uv sync", MODELED);
            sync(runner, words, call)?;
            Ok(UNKNOWN_OUTPUT.into())
        }
        ["run", ref rest @ ..] => run_command(runner, &Args::before_command(rest, valued), call),
        ["tool", "run", ref rest @ ..] => {
            run_tool(runner, &Args::before_command(rest, valued), call)
        }
        ["tool", "install", ref rest @ ..] => {
            runner.history.push(words.join(" "));
            for tool in Args::new(rest, valued).operands {
                Environment::System.install(runner, pip::package_name(tool));
            }
            Ok(UNKNOWN_OUTPUT.into())
        }
        ["cache", "dir"] => Ok(pip::cache_directory("uv", call.env) + "\n"),
        ["install", ..] => failed("uv: unrecognized subcommand `install`; use `uv pip install`"),
        [name, ..] if among(name, "cache lock pip python self tree") => {
            runner.history.push(words.join(" "));
            Ok(skip(&format!("`uv {name}`")))
        }
        _ => Ok(runner.skip_command(call)),
    }
}

/// Returns the active virtual environment, or the one in `.venv`.
fn discover(runner: &Runner, call: Call) -> Option<Environment> {
    let dir = call
        .env
        .get("VIRTUAL_ENV")
        .map_or(DEFAULT_VENV, String::as_str);
    Environment::at(runner, &path::join(call.dir, dir))
}

/// Returns the environment that `uv pip` installs into.
fn target(runner: &Runner, args: &Args, call: Call) -> Result<Environment> {
    let setting = call.env.get("UV_SYSTEM_PYTHON");
    if args.has("--system") || setting.is_some_and(|value| among(value, "1 true")) {
        return Ok(Environment::System);
    }

    match discover(runner, call) {
        Some(environment) => Ok(environment),
        None if args.value("-p --python").is_some_and(|it| it.contains('/')) => {
            Ok(Environment::System)
        }
        None => failed("uv: no virtual environment found; run `uv venv` first, or pass `--system`"),
    }
}

/// Installs the project's dependencies into its virtual environment.
fn sync(runner: &mut Runner, words: &[&str], call: Call) -> Result<Environment> {
    note::ignored(format!(
        "that uv needs a `pyproject.toml` to sync a project, and installs `{REQUIREMENTS}` instead"
    ));

    let setting = call.env.get("UV_PROJECT_ENVIRONMENT");
    let dir = setting.map_or(DEFAULT_VENV, String::as_str);
    let environment = Environment::create(runner, &path::join(call.dir, dir));
    pip::install_requirements(runner, REQUIREMENTS, words, &environment, call)?;
    Ok(environment)
}

/// Simulates `uv run`, which first syncs the project if its dependencies are missing.
fn run_command(runner: &mut Runner, args: &Args, call: Call) -> Result<String> {
    args.note_other_options("uv run", &format!("{MODELED} -m --module"));

    let mut environment = discover(runner, call).unwrap_or(Environment::System);
    if args.has("--with-requirements") {
        environment = temporary(runner);
    } else if !environment.has(runner, REQUIREMENTS) && !args.has("--no-sync --no-project") {
        environment = sync(runner, &["uv", "sync"], call)?;
    }

    launch(runner, args, &args.operands, &environment, call)
}

/// Simulates `uvx` and `pipx run`, which run a tool in an environment of its own.
pub(super) fn run_tool(runner: &mut Runner, args: &Args, call: Call) -> Result<String> {
    let [requirement, rest @ ..] = &args.operands[..] else {
        return failed("expected the name of a tool to run");
    };
    let tool = pip::package_name(requirement);

    let environment = temporary(runner);
    environment.install(runner, tool);
    runner.history.push(tool.into());
    launch(runner, args, &[&[tool], rest].concat(), &environment, call)
}

fn temporary(runner: &mut Runner) -> Environment {
    Environment::create(runner, &format!("/tmp/venv-{}", runner.files.len()))
}

/// Installs what the `--with` options add, and runs a command in the environment.
fn launch(
    runner: &mut Runner,
    args: &Args,
    argv: &[&str],
    environment: &Environment,
    call: Call,
) -> Result<String> {
    for file in args.values("--with-requirements") {
        let words = ["uv", "pip", "install", "-r", file];
        pip::install_requirements(runner, file, &words, environment, call)?;
    }
    for package in args.values("-w --with").iter().flat_map(|it| it.split(',')) {
        environment.install(runner, pip::package_name(package));
    }

    let env = &environment.activate(call.env);
    runner.run(Call { argv, env, ..call })
}
