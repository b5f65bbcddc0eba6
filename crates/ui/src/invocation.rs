//! Rewrites suggested commands to match how backlings was invoked.
//!
//! Messages always spell a command as `` `backlings review` ``. After `cargo run` or `uvx`, there
//! may be no `backlings` on the `PATH`, so the code that displays messages rewrites it, as in
//! `` `cargo run -- review` ``. JSON, stored files and the output of a learner's code must not pass
//! through this module.

mod python_tools;
mod task;

use std::borrow::Cow;
use std::env;
use std::path::Path;
use std::sync::OnceLock;

pub use task::task_command;

const PROGRAM: &str = "backlings";

/// How this process was started, unless that was with a plain `backlings`.
static LAUNCHER: OnceLock<Launcher> = OnceLock::new();

struct Launcher {
    /// The command without the program's arguments.
    command: String,
    is_cargo: bool,
}

/// Checks how this process was started. Until this is called, nothing is rewritten.
pub fn detect() {
    let cargo = cargo_run();
    let is_cargo = cargo.is_some();
    let join =
        |words: Vec<String>| Vec::from_iter(words.iter().map(Path::new).map(quoted)).join(" ");
    if let Some(command) = cargo.or_else(|| python_tools::command().map(join)) {
        LAUNCHER.get_or_init(|| Launcher { command, is_cargo });
    }
}

/// Whether `cargo run` started this process.
pub fn is_cargo_run() -> bool {
    LAUNCHER.get().is_some_and(|it| it.is_cargo)
}

/// Rewrites a command line such as `backlings review`. Any other text is returned unchanged.
pub fn command(line: &str) -> Cow<'_, str> {
    match (LAUNCHER.get(), line.strip_prefix(PROGRAM)) {
        (Some(launcher), Some("")) => launcher.command.as_str().into(),
        (Some(launcher), Some(args)) if args.starts_with(' ') => {
            let separator = if launcher.is_cargo { " --" } else { "" };
            format!("{}{separator}{args}", launcher.command).into()
        }
        _ => line.into(),
    }
}

/// Rewrites the commands that a message quotes in backticks.
pub fn message(text: &str) -> Cow<'_, str> {
    if LAUNCHER.get().is_none() {
        return text.into();
    }
    let with_args = format!("{PROGRAM} ");
    text.replace(
        &format!("`{with_args}"),
        &format!("`{}", command(&with_args)),
    )
    .replace(&format!("`{PROGRAM}`"), &format!("`{}`", command(PROGRAM)))
    .into()
}

/// Returns what precedes a subcommand, such as `backlings` or `cargo run --`.
pub fn prefix() -> String {
    command(&format!("{PROGRAM} ")).trim_end().into()
}

/// Quotes a path for the shell if it contains spaces or other special characters.
pub fn quoted(path: &Path) -> String {
    let path = path.display().to_string();
    let separator = std::path::is_separator;
    let plain = |c: char| c.is_alphanumeric() || separator(c) || "._-:".contains(c);
    if path.chars().all(plain) {
        path
    } else if cfg!(windows) {
        format!("\"{path}\"")
    } else {
        format!("'{}'", path.replace('\'', r"'\''"))
    }
}

fn cargo_run() -> Option<String> {
    let package = backlings_base::installation::cargo_run_dir()?;
    let mut command = cargo_run_words()?.join(" ");
    // A learner's workspace has its own manifest, which a plain `cargo run` would find first.
    if env::current_dir().ok()?.canonicalize().ok()? != package.canonicalize().ok()? {
        let manifest = quoted(&package.join("Cargo.toml"));
        command.push_str(&format!(" --manifest-path {manifest}"));
    }
    Some(command)
}

/// Returns `cargo run` with this program's profile. Another profile would trigger a full rebuild.
fn cargo_run_words() -> Option<Vec<String>> {
    let program = env::current_exe().ok()?;
    let mut words = vec!["cargo", "run"];
    match program.parent()?.file_name()?.to_str()? {
        "debug" => {}
        "release" => words.push("--release"),
        profile => words.extend(["--profile", profile]),
    }
    Some(words.into_iter().map(String::from).collect())
}
