//! Simulates Python, and the programs that check the project: pytest, coverage.py and Ruff.

use shellsim::{Args, Call, Result, among, failed, path, unsupported};
use sim_common::limitation::unmodeled;
use sim_common::note;

use super::pip::{self, REQUIREMENTS};
use super::venv::{self, Environment};
use super::{absolute, note_test_filter, uv};
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, skip};

const TOOLS: &str = "coverage pip pipx poetry pytest python ruff uv uvx virtualenv";

const COVERAGE_VALUED: &str =
    "--concurrency --context --data-file --debug --include --omit --rcfile --source";

pub(crate) fn is_tool(program: &str) -> bool {
    among(tool_name(program), TOOLS)
}

/// Returns a program's name without its directory and version, as in `/usr/bin/python3.13`.
fn tool_name(program: &str) -> &str {
    match path::name(program) {
        "py.test" => "pytest",
        name => name.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.'),
    }
}

pub(crate) fn run(runner: &mut Runner, call: Call) -> Result<String> {
    let environment = Environment::of_program(runner, call)?;
    run_in(runner, call.argv, &environment, call)
}

/// Runs a program or a module, which is the first of the `words`.
fn run_in(
    runner: &mut Runner,
    words: &[&str],
    environment: &Environment,
    call: Call,
) -> Result<String> {
    let [program, args @ ..] = words else {
        return failed("python: argument expected for the -m option");
    };
    let name = tool_name(program);
    if among(name, "pytest ruff virtualenv") {
        require(runner, name, environment)?;
    }

    match (name, args) {
        (_, ["--version" | "-V"]) => Ok(UNKNOWN_OUTPUT.into()),
        ("python", [module, ..]) if among(module, "pip pytest ruff venv") => failed(format!(
            "python: can't open the file `{module}`; use `python -m {module}`"
        )),
        ("python", _) => run_module(runner, name, args, "-W -X -c", environment, call),
        ("coverage", ["run", args @ ..]) => {
            require(runner, name, environment)?;
            run_module(
                runner,
                "coverage run",
                args,
                COVERAGE_VALUED,
                environment,
                call,
            )
        }
        ("pytest", _) => pytest(runner, args, environment, call),
        ("ruff", _) if args.contains(&"--exit-zero") => Ok(skip("`ruff --exit-zero`")),
        ("ruff", _) => runner.project(name, args, call),
        ("pip", _) => pip::run(runner, args, environment, call),
        ("pipx", ["install", ..]) => pip::run(runner, args, &Environment::System, call),
        ("pipx", ["run", args @ ..]) => {
            uv::run_tool(runner, &Args::before_command(args, "--spec --python"), call)
        }
        ("uv", _) => uv::run(runner, args, call),
        ("uvx", _) => uv::run(runner, &[&["tool", "run"], args].concat(), call),
        ("venv" | "virtualenv", _) => {
            let operands = Args::new(args, "-p --python --prompt").operands;
            let Some(dir) = operands.first() else {
                return failed(format!("{name}: expected a directory"));
            };
            Environment::create(runner, &absolute(call.dir, dir, call.env));
            Ok(String::new())
        }
        ("poetry", _) => unsupported(
            "`poetry`",
            "Install the packages with `pip install -r requirements.txt`, and call them directly.",
        ),
        ("nox" | "pre_commit" | "tox", _) => Ok(runner.skip_command(Call {
            argv: words,
            ..call
        })),
        _ => {
            let launcher = if is_tool(program) { name } else { "python" };
            let module: &[&str] = if is_tool(program) {
                &[]
            } else {
                &["-m", program]
            };
            let argv = &[&[launcher], module, args].concat();
            Ok(runner.skip_command(Call { argv, ..call }))
        }
    }
}

/// Runs the module in `PROGRAM [OPTIONS] -m MODULE`. Anything else, such as a script, is skipped.
fn run_module(
    runner: &mut Runner,
    program: &str,
    args: &[&str],
    valued: &str,
    environment: &Environment,
    call: Call,
) -> Result<String> {
    let parsed = Args::before_command(args, valued);
    let is_attached = |arg: &&str| arg.starts_with("-m") && *arg != "-m";
    let options = &args[..args.len() - parsed.operands.len()];

    if !parsed.has("-m --module") || options.iter().any(is_attached) {
        let argv = &Vec::from_iter(program.split(' ').chain(args.iter().copied()));
        return Ok(runner.skip_command(Call { argv, ..call }));
    }
    parsed.note_other_options(program, "-m --module");
    run_in(runner, &parsed.operands, environment, call)
}

fn pytest(
    runner: &mut Runner,
    args: &[&str],
    environment: &Environment,
    call: Call,
) -> Result<String> {
    if !environment.has(runner, REQUIREMENTS) {
        return failed(format!(
            "ModuleNotFoundError: the packages in {REQUIREMENTS} are not installed"
        ));
    }
    if args
        .iter()
        .any(|arg| among(arg, "--collect-only --co --help -h"))
    {
        return Ok(UNKNOWN_OUTPUT.into());
    }

    if args.iter().any(|arg| arg.starts_with("--cov")) {
        require(runner, "pytest-cov", environment)?;
    }
    note_test_filter(args, "-k -m --deselect --ignore");
    runner.project("pytest", args, call)
}

/// Fails unless a package is installed, or the requirements could include it.
fn require(runner: &Runner, package: &str, environment: &Environment) -> Result {
    if environment.has(runner, package) {
        return Ok(());
    }
    if environment.has(runner, REQUIREMENTS) {
        if !among(package, "pytest ruff") {
            note::ignored(format!("whether `{REQUIREMENTS}` includes {package}"));
        }
        return Ok(());
    }

    match venv::containing(runner, package).or(venv::containing(runner, REQUIREMENTS)) {
        Some(dir) => failed(format!(
            "{package} is only installed in `{dir}`, which is not active in this shell"
        )),
        None => {
            if runner.has_seen(package) {
                unmodeled(
                    &format!("the way in which this job installs {package}"),
                    "Use `pip install -r requirements.txt` instead.",
                );
            }
            failed(format!("{package} is not installed in this job"))
        }
    }
}
