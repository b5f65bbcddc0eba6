//! Simulates the Python interpreter and the modules that it can run.

pub(crate) mod environment;
mod expression;
mod gunicorn;
mod imports;
mod pip;
mod script;
mod service;
mod shop;
pub(crate) mod uv;

use super::Args;
use crate::error::{Result, refused, unsupported};
use crate::shell::Shell;
use environment::Environment;

/// Runs the interpreter at `executable`, whose `version` is a name such as `python3.13`.
pub(crate) fn run(
    shell: &mut Shell,
    executable: &str,
    version: &str,
    args: &[&str],
) -> Result<String> {
    let python = Environment::of(shell, executable, version);
    match args {
        [] => refused("the command only starts Python, which has nothing to run"),
        ["-u" | "-B" | "-O" | "-OO", rest @ ..] | ["-X" | "-W", _, rest @ ..] => {
            run(shell, executable, version, rest)
        }
        ["--version" | "-V"] => Ok(format!("{}\n", version.replace("python", "Python "))),
        ["-m", module, rest @ ..] => run_module(shell, &python, module, rest),
        ["-c", code] => script::run(shell, &python, code),
        [option, ..] if option.starts_with('-') => unsupported(
            format!("`python {}`", args.join(" ")),
            "To check the service's health, run `python shop.py --check`.",
        ),
        [file, rest @ ..] => run_file(shell, &python, file, rest),
    }
}

fn run_file(shell: &mut Shell, python: &Environment, file: &str, args: &[&str]) -> Result<String> {
    let Some(text) = shell.readable_text(file).map(String::from) else {
        return refused(format!("python: can't open file {}", shell.path(file)));
    };

    match (environment::module_of_script(&text), shell.project.clone()) {
        (Some(module), _) => run_module(shell, python, module, args),
        (None, Some(project)) => {
            service::run_file(shell, python, &project, file).map(|()| String::new())
        }
        _ if shop::is_shop(&text) => shop::run(shell, python, text, args),
        _ => script::run(shell, python, &text),
    }
}

fn run_module(
    shell: &mut Shell,
    python: &Environment,
    name: &str,
    words: &[&str],
) -> Result<String> {
    let args = Args::new(words, "--prompt -p --python");
    match (name, &args.operands[..], shell.project.clone()) {
        ("pip", ..) => pip::pip(shell, python, words)?,
        ("venv" | "virtualenv", [dir], _) => {
            python.create_virtual(shell, dir, &args, !args.has("--without-pip"))?;
        }
        ("compileall", ..) => {}
        (.., Some(project)) => service::run_module(shell, python, &project, name, words)?,
        ("gunicorn", ..) if words == ["--version"] => drop(python.import(shell, name)?),
        ("gunicorn", ..) => return gunicorn::run(shell, python, words),
        ("shop", ..) => return shop::run(shell, python, shop::source(shell, python, name)?, words),
        _ => {
            let rewrite = "Install the packages with pip, and serve the shop with Gunicorn.";
            return unsupported(format!("running `{name}`"), rewrite);
        }
    }
    Ok(String::new())
}
