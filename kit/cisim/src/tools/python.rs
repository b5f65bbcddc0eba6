//! Simulates Python, pip, pytest and Ruff. A job has one set of installed packages, whichever
//! virtual environment it uses.

use shellsim::{Args, Call, Result, among, failed, path, unsupported};

use super::absolute;
use crate::commands::{UNKNOWN_OUTPUT, WORKSPACE, relative, skip};
use crate::shell::Runner;
use crate::{Command, Texts};

const REQUIREMENTS: &str = "requirements.txt";
const VALUED: &str = "-r --requirement -c --constraint -i --index-url --cache-dir";

pub(crate) fn is_tool(program: &str) -> bool {
    let name = path::name(program);
    name.starts_with("python") || among(name, "coverage pip pip3 pipx poetry pytest ruff uv uvx")
}

pub(crate) fn run(runner: &mut Runner, words: &[&str], call: Call) -> Result<String> {
    let [program, args @ ..] = words else {
        return failed("python: argument expected for the -m option");
    };
    let mut env = call.env.clone();
    if let Some((venv, _)) = program.split_once("/bin/") {
        env.insert("VIRTUAL_ENV".into(), path::join(call.dir, venv));
    }
    let call = Call { env: &env, ..call };
    let name = path::name(program).trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    let has = |package| runner.installed.contains(package);
    match (name, args) {
        ("python", ["-m", module @ ..]) | ("coverage", ["run", "-m", module @ ..]) => {
            run(runner, module, call)
        }
        ("pytest" | "ruff", _) if !has(name) && !has(REQUIREMENTS) => {
            failed(format!("{name} is not installed in this job"))
        }
        (_, ["--version" | "-V"]) => Ok(UNKNOWN_OUTPUT.into()),
        ("pytest", _) if !has(REQUIREMENTS) => failed(format!(
            "ModuleNotFoundError: the packages in {REQUIREMENTS} are not installed"
        )),
        ("pytest", _)
            if args
                .iter()
                .any(|it| among(it, "--collect-only --co --help -h")) =>
        {
            Ok(UNKNOWN_OUTPUT.into())
        }
        ("ruff", _) if args.contains(&"--exit-zero") => Ok(skip("`ruff --exit-zero`")),
        ("pytest" | "ruff", _) => runner.project(name, args, call),
        ("pipx", ["run", "ruff", args @ ..]) => runner.project("ruff", args, call),
        ("pip" | "pipx", ["install", ..]) => install(runner, args, call),
        ("pip", ["cache", "dir"]) => Ok(pip_cache(&env) + "\n"),
        ("venv", [.., dir]) => {
            let dir = path::join(call.dir, dir);
            let script = format!("export VIRTUAL_ENV={dir}\n");
            runner.write(&format!("{dir}/bin/activate"), &script, false);
            Ok(String::new())
        }
        ("poetry" | "uv" | "uvx", _) => unsupported(
            format!("`{name}`"),
            "Install the packages with `pip install -r requirements.txt`.",
        ),
        _ => Ok(skip(&format!("`{}`", words.join(" ")))),
    }
}

fn install(runner: &mut Runner, words: &[&str], call: Call) -> Result<String> {
    let args = Args::new(&words[1..], VALUED);
    for package in &args.operands {
        if package.starts_with('.') || package.ends_with(".txt") {
            return failed(format!(
                "pip: `{package}` is not a package; use `-r {REQUIREMENTS}`"
            ));
        }
        let name = package.split(['=', '<', '>', '~']).next();
        runner.installed.extend(name.map(String::from));
    }
    for file in args.values("-r --requirement") {
        if relative(&path::join(call.dir, file)) != REQUIREMENTS {
            return failed(format!("pip: could not open the requirements file {file}"));
        }
        runner.project("pip", words, call)?;
        runner.installed.insert(REQUIREMENTS.into());
    }
    Ok(UNKNOWN_OUTPUT.into())
}

/// Returns the directory in which pip keeps its downloads.
pub(crate) fn pip_cache(env: &Texts) -> String {
    let base = env.get("XDG_CACHE_HOME").map_or("~/.cache", String::as_str);
    let default = format!("{base}/pip");
    absolute(WORKSPACE, env.get("PIP_CACHE_DIR").unwrap_or(&default), env)
}

/// Returns the directories that each spare a `pip install` its downloads.
pub(crate) fn cache_directories(Command { words, env, .. }: &Command) -> Vec<String> {
    let words = Vec::from_iter(words.iter().map(String::as_str));
    let args = Args::new(&words, VALUED);
    let downloads = match args.value("--cache-dir") {
        _ if args.has("--no-cache-dir") || env.contains_key("PIP_NO_CACHE_DIR") => None,
        Some(dir) => Some(absolute(WORKSPACE, dir, env)),
        None => Some(pip_cache(env)),
    };
    downloads
        .into_iter()
        .chain(env.get("VIRTUAL_ENV").cloned())
        .collect()
}
