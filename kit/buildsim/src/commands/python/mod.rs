//! Simulates Python and the Python version of `shop`, which Gunicorn serves.

pub(crate) mod environment;
mod pip;

use super::{Args, packages, probes};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Linking, Program};
use crate::path;
use crate::shell::Shell;
use environment::{Environment, Package};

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
        ["-u" | "-B" | "-O" | "-OO", rest @ ..] => run(shell, executable, version, rest),
        ["--version" | "-V"] => Ok(String::new()),
        ["-m", module, rest @ ..] => run_module(shell, &python, module, rest),
        ["-c", code] if code.contains("urlopen(") => {
            probes::http(shell, "urlopen", &Vec::from_iter(code.split(['"', '\''])))
        }
        [option, ..] if option.starts_with('-') => unsupported(
            format!("`python {}`", args.join(" ")),
            "To check the service's health, run `python shop.py --check`.",
        ),
        [file, rest @ ..] => {
            let Some(text) = shell.readable_text(file).map(String::from) else {
                return refused(format!("python: can't open file {}", shell.path(file)));
            };
            match text
                .strip_prefix("#!")
                .and_then(|it| it.split_once("\nimport "))
            {
                Some((_, module)) => run_module(shell, &python, module, rest),
                None => check(shell, &python, text, rest),
            }
        }
    }
}

fn run_module(
    shell: &mut Shell,
    python: &Environment,
    name: &str,
    args: &[&str],
) -> Result<String> {
    match (name, &Args::new(args, "--prompt").operands[..]) {
        ("pip", _) => pip::pip(shell, python, args)?,
        ("venv", [dir]) => python.create_virtual(shell, dir)?,
        ("compileall", _) => {}
        ("gunicorn", _) => return gunicorn(shell, python, args),
        ("shop", _) => return check(shell, python, source(shell, python)?, args),
        _ => {
            let rewrite = "Install the packages with pip, and serve the shop with Gunicorn.";
            return unsupported(format!("running `{name}`"), rewrite);
        }
    }
    Ok(String::new())
}

/// Runs shop.py as a script.
fn check(shell: &mut Shell, python: &Environment, source: String, args: &[&str]) -> Result<String> {
    let program = load(shell, python, source)?;
    if args != ["--check"] {
        return refused("shop.py: the only option is --check. Start the service with Gunicorn");
    }
    probes::shop(shell, program, args)
}

fn gunicorn(shell: &mut Shell, python: &Environment, words: &[&str]) -> Result<String> {
    const VALUED: &str = "-b --bind -w --workers --threads -t --timeout --graceful-timeout --chdir \
        -k --worker-class --keep-alive --worker-tmp-dir --access-logfile --error-logfile --log-level";
    import(shell, python, "gunicorn")?;
    let from_env = shell.var("GUNICORN_CMD_ARGS").to_string();
    let words = Vec::from_iter(from_env.split_whitespace().chain(words.iter().copied()));
    let args = Args::only(&words, VALUED, "--preload --no-control-socket")?;
    if args.operands != ["shop:app"] {
        return refused(format!(
            "gunicorn: expected the application shop:app, got {:?}",
            args.operands
        ));
    }
    let default =
        (shell.vars.get("PORT")).map_or("127.0.0.1:8000".into(), |port| format!("0.0.0.0:{port}"));
    let address = args.value("-b --bind").unwrap_or(&default);
    if !matches!(address, "0.0.0.0:8080" | ":8080" | "[::]:8080") {
        return refused(format!(
            "gunicorn binds to {address}, so requests to the container's port 8080 don't reach it"
        ));
    }
    shell.dir = shell.path(args.value("--chdir").unwrap_or("."));
    let program = load(shell, python, source(shell, python)?)?;
    probes::shop(shell, program, &[])
}

fn source(shell: &Shell, python: &Environment) -> Result<String> {
    let mut dirs = [shell.dir.clone()]
        .into_iter()
        .chain(python.search_path(shell));
    match dirs.find_map(|dir| shell.readable_text(&path::join(&dir, "shop.py"))) {
        Some(source) => Ok(source.into()),
        None => refused(format!(
            "ModuleNotFoundError: No module named 'shop' in {}",
            shell.dir
        )),
    }
}

/// Imports the shop's dependencies. The program's `lock` lists the versions that were found.
fn load(shell: &Shell, python: &Environment, source: String) -> Result<Program> {
    let (server, driver) = (
        import(shell, python, "gunicorn")?,
        import(shell, python, "psycopg2")?,
    );
    let platform = python.platform(shell);
    if driver.platform != platform {
        return refused(format!(
            "ImportError: psycopg2 was built for {}, but this image has {platform}",
            driver.platform
        ));
    }
    if !driver.requirement.contains("-binary") && !packages::has_libpq(&shell.files) {
        return refused("ImportError: libpq.so.5: cannot open shared object file");
    }
    Ok(Program {
        source,
        lock: Some(format!("{}\n{}\n", server.requirement, driver.requirement)),
        release: true,
        linking: Linking::Static,
    })
}

fn import(shell: &Shell, python: &Environment, name: &str) -> Result<Package> {
    let missing = || {
        let dirs = python.search_path(shell).join(", ");
        refused(format!(
            "ModuleNotFoundError: No module named '{name}' that user {} can read in {dirs}",
            shell.user.uid
        ))
    };
    python.find(shell, name).map_or_else(missing, Ok)
}
