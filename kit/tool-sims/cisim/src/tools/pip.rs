//! Simulates the installation of Python packages, by pip or by uv's pip interface.

use shellsim::{Args, Call, Result, among, failed, path};
use sim_common::limitation::unmodeled;
use sim_common::spelling;

use super::absolute;
use super::venv::Environment;
use crate::commands::{WORKSPACE, relative};
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, is_unknown, skip};
use crate::{Command, Texts};

pub(super) const REQUIREMENTS: &str = "requirements.txt";

/// The options that take a value.
pub(super) const VALUED: &str = "-r --requirement --requirements -c --constraint --constraints -e \
    --editable -i --index-url --extra-index-url -f --find-links --cache-dir --group --no-binary \
    --only-binary --progress-bar -p --python --retries --root-user-action --timeout \
    --trusted-host --upgrade-strategy --log --log-file --local-log --proxy --cert --client-cert \
    --default-timeout --resume-retries --exists-action --keyring-provider --use-feature \
    --use-deprecated --report";

/// The options that are simulated, or that make no difference on a new runner.
const MODELED: &str = "-r --requirement --requirements -e --editable --cache-dir --no-cache-dir \
    --no-cache -n --system -U --upgrade -q --quiet -v --verbose";

pub(super) fn run(
    runner: &mut Runner,
    args: &[&str],
    environment: &Environment,
    call: Call,
) -> Result<String> {
    let mut parsed = Args::new(args, VALUED);
    match parsed.operands[..] {
        ["install", ..] => {
            parsed.operands.remove(0);
            let mut words = vec!["pip", "install"];
            words.extend(args.iter().filter(|arg| **arg != "install"));
            install(runner, &parsed, &words, environment, call)
        }
        ["cache", "dir"] => Ok(cache_directory("pip", call.env) + "\n"),
        ["config", "set", "global.cache-dir", ..] => {
            unmodeled(
                "`pip config set`",
                "Set the variable PIP_CACHE_DIR instead.",
            );
            Ok(String::new())
        }
        [name, ..] if spelling::misspelled(name, "install").is_some() => failed(format!(
            "pip: unknown command `{name}`; did you mean `install`?"
        )),
        _ => {
            runner.history.push(args.join(" "));
            Ok(skip(&format!("`pip {}`", args.join(" "))))
        }
    }
}

/// Installs what `args` lists. Installing the requirements is recorded as `words`.
pub(super) fn install(
    runner: &mut Runner,
    args: &Args,
    words: &[&str],
    environment: &Environment,
    call: Call,
) -> Result<String> {
    args.note_other_options(&words[..2].join(" "), MODELED);

    for file in args.values("-r --requirement --requirements") {
        install_requirements(runner, file, words, environment, call)?;
    }
    runner.history.push(words.join(" "));

    let editable = args.values("-e --editable");
    for package in args.operands.iter().chain(&editable) {
        // After an option that isn't simulated, a file's name could be that option's value.
        if package.ends_with(".txt") && args.unknown_option(MODELED).is_none() {
            return failed(format!(
                "pip: `{package}` is not a package; use `-r {REQUIREMENTS}`"
            ));
        }
        if !package.starts_with('.') && !is_unknown(package) {
            environment.install(runner, package_name(package));
            continue;
        }

        install_unknown(runner, package, environment);
    }
    Ok(UNKNOWN_OUTPUT.into())
}

/// Skips a package or a requirements file that could have the project's dependencies.
fn install_unknown(runner: &Runner, source: &str, environment: &Environment) {
    let what = format!("installing `{source}`");
    if environment.has(runner, REQUIREMENTS) {
        skip(&what);
    } else {
        unmodeled(&what, "Use `pip install -r requirements.txt` instead.");
    }
}

pub(super) fn install_requirements(
    runner: &mut Runner,
    file: &str,
    words: &[&str],
    environment: &Environment,
    call: Call,
) -> Result {
    let path = path::join(call.dir, file);
    if relative(&path) != REQUIREMENTS {
        let is_stream = among(file, "- /dev/stdin") || file.contains("://");
        if is_stream || runner.read_file(&path).is_ok() {
            install_unknown(runner, file, environment);
            return Ok(());
        }
        return failed(format!(
            "{}: could not open the requirements file {file}",
            words[0]
        ));
    }

    let env = &environment.activate(call.env);
    runner.record(words, None, Call { env, ..call })?;
    environment.install(runner, REQUIREMENTS);
    Ok(())
}

/// Removes the version and the extras from a requirement such as `coverage[toml]>=7`.
pub(super) fn package_name(requirement: &str) -> &str {
    let mut parts = requirement.split(['=', '<', '>', '~', '!', '[', '@']);
    parts.next().unwrap_or_default()
}

/// Returns the directory in which `installer`, which is `pip` or `uv`, keeps its downloads.
pub(crate) fn cache_directory(installer: &str, env: &Texts) -> String {
    let base = env.get("XDG_CACHE_HOME").map_or("~/.cache", String::as_str);
    let default = format!("{base}/{installer}");
    let chosen = env.get(&format!("{}_CACHE_DIR", installer.to_uppercase()));

    absolute(WORKSPACE, chosen.unwrap_or(&default), env)
}

/// Returns the directories that each spare an installation its downloads.
pub(crate) fn cache_directories(Command { words, env, .. }: &Command) -> Vec<String> {
    let words = Vec::from_iter(words.iter().map(String::as_str));
    let (installer, args) = (words[0], Args::new(&words, VALUED));
    let switch = if installer == "uv" {
        "UV_NO_CACHE"
    } else {
        "PIP_NO_CACHE_DIR"
    };
    let is_disabled = args.has("--no-cache-dir --no-cache -n")
        || env
            .get(switch)
            .is_some_and(|value| installer == "pip" || among(value, "1 true"));

    let downloads = match args.value("--cache-dir") {
        _ if is_disabled => None,
        Some(dir) => Some(absolute(WORKSPACE, dir, env)),
        None => Some(cache_directory(installer, env)),
    };
    downloads
        .into_iter()
        .chain(env.get("VIRTUAL_ENV").cloned())
        .collect()
}
