//! The learner's project, as backlings describes it in environment variables.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::shim;

/// Returns the project's directory, which is also the program's working directory.
pub fn project_dir() -> PathBuf {
    setting("BACKLINGS_PROJECT_DIR").into()
}

/// Returns the command that starts the project.
pub fn start_command() -> Command {
    command("BACKLINGS_PROJECT_DIR", "BACKLINGS_PROJECT_START")
}

/// Returns the command that starts the project as it was when the stage began.
pub fn previous_start_command() -> Command {
    command("BACKLINGS_PREVIOUS_DIR", "BACKLINGS_PREVIOUS_START")
}

/// Returns the command that starts the stage's companion, which is another project's program, or the
/// reason that it can't start.
pub fn companion_start_command() -> Result<Command, String> {
    match env::var("BACKLINGS_COMPANION_ERROR") {
        Ok(reason) => Err(reason),
        Err(_) => Ok(command(
            "BACKLINGS_COMPANION_DIR",
            "BACKLINGS_COMPANION_START",
        )),
    }
}

/// Keeps a program from sending its requests through the proxy of the learner's machine.
pub fn bypass_proxies(command: &mut Command) {
    // Not every HTTP client respects NO_PROXY.
    for (name, _) in env::vars_os() {
        if name.to_string_lossy().to_lowercase().ends_with("_proxy") {
            command.env_remove(name);
        }
    }
    // Without these, some clients would use the system's proxy settings.
    command.envs(["no_proxy", "NO_PROXY"].map(|name| (name, "127.0.0.1,localhost")));
}

fn command(dir: &str, start: &str) -> Command {
    let (dir, start) = (PathBuf::from(setting(dir)), setting(start));
    let mut arguments = start.lines();
    let program = Path::new(arguments.next().unwrap_or_default());

    let mut command = Command::new(shim::resolve(program, &dir));
    command.args(arguments).current_dir(dir);
    // backlings sets this for libtest. It would make `cargo run` rebuild the project.
    command.env_remove("RUSTC_BOOTSTRAP");
    // Only a backtrace has the learner's line for a panic inside a library. Errors don't get one,
    // because capturing it is slow, and it would change what they print.
    command.env("RUST_BACKTRACE", "1");
    command.env("RUST_LIB_BACKTRACE", "0");
    command
}

fn setting(name: &str) -> String {
    env::var(name).unwrap_or_else(|_| panic!("{name} is not set. Run these tests with backlings."))
}
