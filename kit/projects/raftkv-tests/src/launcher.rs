//! Starts a node, and deals with the launchers, such as npm, that share its standard output.

use std::path::Path;
use std::process::Command;
use std::{env, fs, iter};

use subprocess::{replay, start_command};

/// The launchers whose messages can't be told from a node's, and the option that turns those off.
const NOISY: [(&str, &str); 6] = [
    ("gradle", "-q"),
    ("gradlew", "-q"),
    ("mvn", "-q"),
    ("mvnw", "-q"),
    ("nodemon", "-q"),
    ("sbt", "--error"),
];

/// A larger file is not a wrapper script.
const MAX_SCRIPT_BYTES: u64 = 4096;

/// Returns the command that starts a node.
pub(crate) fn node_command() -> Command {
    let mut command = start_command();
    // Yarn 1 and make would otherwise print the commands that they run.
    let flags = env::var("MAKEFLAGS").unwrap_or_default() + " -s --no-print-directory";
    command.env("YARN_SILENT", "1").env("MAKEFLAGS", flags);
    command
}

/// Returns whether `command` prints a [banner](is_banner) before the node starts. Telling npm to be
/// silent would also hide its errors.
pub(crate) fn has_banner(command: &Command) -> bool {
    words(command).iter().any(|it| it == "npm" || it == "pnpm")
}

/// Recognizes a line with which npm or pnpm announces a script.
pub(crate) fn is_banner(line: &[u8]) -> bool {
    line.is_empty() || line.starts_with(b"> ") && !line.starts_with(b"> {")
}

/// Returns what to do if a process's first `line` probably came from a launcher.
pub(crate) fn advice(command: &Command, line: &str) -> Option<String> {
    let words = words(command);
    let has = |word: &str| words.iter().any(|it| it == word);
    let (name, option) = NOISY.into_iter().find(|(name, option)| {
        line.contains(&format!("[{name}]")) || has(name) && !has(option) && !has("--quiet")
    })?;
    Some(format!(
        "{name} writes its own messages to standard output, which belongs to the protocol. Pass \
         `{option}` to it, or make `start` in backlings.toml run your program directly"
    ))
}

/// Recognizes the first line that Python's `breakpoint()` prints.
pub(crate) fn is_debugger(line: &str) -> bool {
    let is_location = line.starts_with("> ") && line.contains(".py(");
    is_location
        || ["--Return--", "--Call--", "(Pdb)"]
            .iter()
            .any(|it| line.starts_with(it))
}

/// Returns the shell command that runs a node on the events in the file `input`.
pub(crate) fn replay_command(input: &Path) -> String {
    let mut command = start_command();
    command.arg(input);
    let words = iter::once(command.get_program()).chain(command.get_args());
    Vec::from_iter(words.map(|word| replay::quote(&word.to_string_lossy()))).join(" ")
}

/// Returns the words of a command and of the shell scripts that it names, without their directories.
fn words(command: &Command) -> Vec<String> {
    let dir = command.get_current_dir().unwrap_or(Path::new(""));
    let mut text = String::new();
    for argument in iter::once(command.get_program()).chain(command.get_args()) {
        let path = dir.join(argument);
        let is_script = path.extension().is_none_or(|it| it == "sh")
            && path
                .metadata()
                .is_ok_and(|it| it.is_file() && it.len() <= MAX_SCRIPT_BYTES);
        if is_script {
            text += &fs::read_to_string(path).unwrap_or_default();
        }
        text += &format!(" {} ", argument.display());
    }
    let names = text
        .split_whitespace()
        .filter_map(|it| it.rsplit('/').next());
    names.map(String::from).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_breakpoint_is_not_a_log_line() {
        assert!(is_debugger("> /raftkv/node.py(24)handle()") && is_debugger("--Return--"));
        assert!(!is_debugger("> got a vote"));
    }

    #[test]
    fn a_launcher_is_found_in_a_wrapper_script() {
        let dir = subprocess::TempDir::create();
        fs::write(dir.path().join("run.sh"), "exec /usr/bin/npm start\n").unwrap();
        assert!(has_banner(Command::new("./run.sh").current_dir(dir.path())));
        assert!(!has_banner(Command::new("node").current_dir(dir.path())));
    }

    #[test]
    fn a_launcher_is_blamed_unless_it_is_quiet() {
        let mut command = Command::new("./gradlew");
        assert!(advice(&command, "> Task :run").unwrap().contains("`-q`"));
        assert_eq!(advice(command.arg("-q"), "starting"), None);
    }
}
