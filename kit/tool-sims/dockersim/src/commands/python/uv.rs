//! Simulates uv's pip interface, with the image's own Python. The project has no pyproject.toml.

use shellsim::among;
use sim_common::limitation;

use super::environment::{Environment, SYSTEM};
use super::pip;
use crate::commands::{Args, loader};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Linking, MB};
use crate::path;
use crate::shell::Shell;

const VALUED: &str = "-r --requirement --requirements -f --find-links -t --target --prefix -p \
    --python --cache-dir --link-mode";
const PLAIN: &str = "--system --seed --system-site-packages --relocatable --user --no-index -U \
    --upgrade -n --no-cache --no-cache-dir -q --quiet --compile-bytecode --compile --no-deps";
const SKIPPED_VALUED: &str = "-i --index --index-url --default-index --extra-index-url \
    --index-strategy --allow-insecure-host --trusted-host --resolution --exclude-newer --color \
    --prompt --no-binary";
const SKIPPED_PLAIN: &str = "-v --verbose --no-progress --no-config --no-project --no-sync --frozen \
    --locked --no-dev --active --strict --exact --refresh --reinstall --clear --allow-existing \
    --no-editable --no-python-downloads --no-managed-python --break-system-packages --native-tls";

const REWRITE: &str = "Use `uv venv` and `uv pip install -r requirements.txt`.";

/// Returns the uv executable, which runs in any image.
pub(crate) fn executable() -> File {
    File::new(Content::Tool("uv".into(), Linking::Static), 40 * MB)
}

pub(crate) fn run(shell: &mut Shell, words: &[&str]) -> Result<String> {
    let valued = format!("{VALUED} {SKIPPED_VALUED}");
    let (own, command) = split_at_command(words, &valued);

    match Args::new(own, &valued).operands[..] {
        [] | ["cache", ..] | ["pip", "check" | "list"] => return Ok(String::new()),
        ["sync" | "lock" | "export" | "add", ..]
            if find_upward(shell, "pyproject.toml").is_none() =>
        {
            return refused(
                "uv: No `pyproject.toml` found in current directory or any parent directory. This \
                 project has a requirements.txt, so use `uv pip install -r requirements.txt`",
            );
        }
        ["venv", ..] | ["pip", "install" | "sync", ..] | ["run"] => {}
        _ => return unsupported(format!("`uv {}`", words.join(" ")), REWRITE),
    }

    let args = Args::only(own, &valued, &format!("{PLAIN} {SKIPPED_PLAIN}"))?;
    args.note_other_options("uv", &format!("{VALUED} {PLAIN}"));
    check_cache(shell, &args)?;

    match &args.operands[..] {
        ["venv", dir @ ..] => create(shell, &args, dir.first().unwrap_or(&".venv"))?,
        ["pip", "install", named @ ..] => install(shell, &args, named, &[])?,
        ["pip", "sync", files @ ..] => install(shell, &args, &[], files)?,
        _ => return run_command(shell, &args, command),
    }
    Ok(String::new())
}

/// Separates uv's own arguments from the command that `uv run` starts.
fn split_at_command<'w, 'a>(words: &'w [&'a str], valued: &str) -> (&'w [&'a str], &'w [&'a str]) {
    let starts_command = |at: &usize| {
        let operands = Args::new(&words[..=*at], valued).operands;
        matches!(operands[..], ["run", _])
    };
    words.split_at((0..words.len()).find(starts_command).unwrap_or(words.len()))
}

fn is_set(shell: &Shell, variable: &str) -> bool {
    among(&shell.var(variable).to_lowercase(), "1 true yes on")
}

fn find_upward(shell: &Shell, name: &str) -> Option<String> {
    let dirs = std::iter::successors(Some(shell.dir.clone()), |dir| {
        (dir != "/").then(|| path::parent(dir))
    });
    let mut paths = dirs.map(|dir| path::join(&dir, name));
    paths.find(|path| shell.files.get(path).is_some())
}

/// Unlike pip, uv fails if it can't write to its cache.
fn check_cache(shell: &Shell, args: &Args) -> Result {
    if args.has("-n --no-cache --no-cache-dir") || is_set(shell, "UV_NO_CACHE") {
        return Ok(());
    }

    let default = path::join(shell.var("HOME"), ".cache/uv");
    let configured = ["UV_CACHE_DIR", "XDG_CACHE_HOME"].map(|name| shell.vars.get(name));
    let configured = configured.into_iter().flatten().next().unwrap_or(&default);
    let dir = shell.path(args.value("--cache-dir").unwrap_or(configured));
    if shell.may_write(&dir).is_err() {
        return refused(format!(
            "uv: failed to initialize the cache at {dir}: permission denied for user {}. Pass \
             --no-cache, or set UV_CACHE_DIR",
            shell.user.uid
        ));
    }
    Ok(())
}

/// Returns the environment of the interpreter with this path or name.
fn environment(shell: &Shell, interpreter: &str) -> Option<Environment> {
    match loader::load(shell, interpreter).ok()? {
        (path, Content::Tool(version, _)) => Some(Environment::of(shell, &path, &version)),
        _ => None,
    }
}

/// Returns the image's own Python. Where that won't do, uv downloads another one.
fn system(shell: &Shell, args: &Args) -> Result<Environment> {
    let wants_download =
        is_set(shell, "UV_MANAGED_PYTHON") || shell.var("UV_PYTHON_PREFERENCE") == "only-managed";
    let request = request(shell, args).filter(|request| !request.contains('/'));
    let request = request.unwrap_or_default().trim_start_matches("python");
    let version = Vec::from_iter(request.split('.').take(2)).join(".");

    match environment(shell, &format!("{SYSTEM}/bin/python{version}")) {
        Some(python) if !wants_download => Ok(python),
        _ => unsupported(
            "a Python that uv downloads",
            "Start from a `python` image, and don't ask uv for another Python.",
        ),
    }
}

/// Returns the version, the interpreter or the environment that `--python` asks for.
fn request<'a>(shell: &'a Shell, args: &Args<'a>) -> Option<&'a str> {
    let from_env = shell.vars.get("UV_PYTHON").map(String::as_str);
    args.value("-p --python").or(from_env)
}

/// Finds the environment to use, unless that is the system's by default.
fn discover(shell: &Shell, args: &Args) -> Result<Option<Environment>> {
    let at = |path: &str| {
        let inside = path::join(&shell.path(path), "bin/python");
        match environment(shell, &inside).or_else(|| environment(shell, path)) {
            Some(python) => Ok(Some(python)),
            None => refused(format!(
                "uv: found no virtual environment at `{path}`. Run `uv venv {path}` first"
            )),
        }
    };

    let is_path = |text: &&str| text.contains('/') || shell.files.is_dir(&shell.path(text));
    if let Some(path) = request(shell, args).filter(is_path) {
        return at(path);
    }
    if args.has("--system") || is_set(shell, "UV_SYSTEM_PYTHON") {
        return system(shell, args).map(Some);
    }

    let active = shell.vars.get("VIRTUAL_ENV").cloned();
    if let Some(dir) = active.or_else(|| find_upward(shell, ".venv")) {
        return at(&dir);
    }
    Ok(environment(shell, "python").filter(|python| python.prefix != SYSTEM))
}

fn create(shell: &mut Shell, args: &Args, dir: &str) -> Result {
    if args.has("--relocatable") {
        limitation::unmodeled(
            "`uv venv --relocatable`",
            "Remove that option, and keep the environment at the same path in every stage.",
        );
    }

    let has_pip = args.has("--seed") || is_set(shell, "UV_VENV_SEED");
    system(shell, args)?.create_virtual(shell, dir, args, has_pip)
}

fn install(shell: &mut Shell, args: &Args, named: &[&str], files: &[&str]) -> Result {
    if args.has("--user") {
        return refused("uv: pip's `--user` is unsupported (use a virtual environment instead)");
    }

    let has_destination = args.has("-t --target --prefix");
    let python = match discover(shell, args)? {
        Some(python) => python,
        None if has_destination => system(shell, args)?,
        None => {
            return refused(
                "uv: No virtual environment found; run `uv venv` to create an environment, or pass \
                 `--system`. If it isn't `.venv`, set VIRTUAL_ENV to its path",
            );
        }
    };
    if !has_destination {
        shell.may_write(&python.prefix)?;
    }

    let files = [files, &args.values("-r --requirement --requirements")].concat();
    let wanted = pip::requirements(shell, named, &files)?;
    pip::install(shell, &python, args, &wanted)
}

/// Simulates `uv run`, which forwards signals to its child.
fn run_command(shell: &mut Shell, args: &Args, command: &[&str]) -> Result<String> {
    if find_upward(shell, "pyproject.toml").is_some() {
        return unsupported("`uv run` with a pyproject.toml", REWRITE);
    }

    if let Some(python) = discover(shell, args)? {
        let dirs = format!("{}/bin:{}", python.prefix, shell.var("PATH"));
        shell.vars.insert("PATH".into(), dirs);
    }
    match command {
        [script, ..] if script.ends_with(".py") => shell.start(&[&["python"], command].concat()),
        _ => shell.start(command),
    }
}
