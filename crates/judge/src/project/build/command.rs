//! Turns the commands in `backlings.toml` into programs that can be run.

use std::path::{Path, PathBuf};

use backlings_base::attributes::{mode, set_mode};
use backlings_course::File;
use backlings_course::project::config::CONFIG;

use crate::{EnvironmentError, Python};

/// A program that exists, with its arguments and working directory.
pub(crate) struct Command {
    pub(crate) dir: PathBuf,
    pub(crate) program: PathBuf,
    pub(crate) args: Vec<String>,
}

impl Command {
    /// Finds the program of the command `words`, which is the value of `key` and isn't empty. The
    /// inner error describes a mistake in the command.
    ///
    /// # Errors
    /// Fails if the program is a plain name, such as `python3`, that isn't on the `PATH`.
    pub(crate) fn find(
        key: &str,
        words: &[String],
        dir: &Path,
    ) -> Result<Result<Self, String>, EnvironmentError> {
        let name = &words[0];
        if let Some(program) = find_program(name, dir) {
            return Ok(Ok(Self {
                dir: dir.into(),
                program,
                args: words[1..].to_vec(),
            }));
        }

        let mistake = if name.contains(['=', '&', '|', ';', '$']) {
            let script = words.join(" ");
            format!("runs without a shell. To use one, write {key} = [\"sh\", \"-c\", {script:?}]")
        } else if name.contains(' ') {
            let split: Vec<&str> = words.iter().flat_map(|it| it.split_whitespace()).collect();
            format!("needs a separate string for each argument: {key} = {split:?}")
        } else if name.contains('/') {
            format!(
                "runs {name}, but there is no such executable. If you renamed the package or \
                 changed the build command, update that file."
            )
        } else if dir.join(name).is_file() {
            format!("looks for {name} on your PATH. To run the project's file, write \"./{name}\".")
        } else {
            return Err(EnvironmentError::new(
                format!("your project needs `{name}`, which was not found on your PATH"),
                format!(
                    "install it, or change the command in your project's {CONFIG}, then save again"
                ),
            ));
        };
        Ok(Err(format!("`{key}` in {CONFIG} {mistake}")))
    }

    /// Returns the program and its arguments, one on each line.
    pub(crate) fn to_lines(&self) -> String {
        let mut lines = vec![self.program.display().to_string()];
        lines.extend_from_slice(&self.args);
        lines.join("\n")
    }
}

fn find_program(name: &str, dir: &Path) -> Option<PathBuf> {
    if let Ok(program) = which::which_in(name, std::env::var_os("PATH"), dir) {
        return Some(program);
    }

    // Some installations only have a name such as `python3.13`.
    if name == "python3" {
        return Some(Python::find(dir).ok()?.path);
    }
    None
}

/// Limits `python3 -m compileall .` to the project's own files. Otherwise, it would compile a
/// whole virtual environment on every save. Other commands are returned unchanged.
pub(crate) fn without_packages(words: &[String], files: &[File]) -> Vec<String> {
    let is_compileall = words.windows(2).any(|pair| pair == ["-m", "compileall"]);
    let modules: Vec<String> = files
        .iter()
        .filter(|file| file.name.ends_with(".py"))
        .map(|file| format!("./{}", file.name))
        .collect();
    match words.split_last() {
        Some((last, rest)) if is_compileall && last == "." && !modules.is_empty() => {
            [rest, &modules].concat()
        }
        _ => words.into(),
    }
}

/// Makes the scripts that `words` runs by their path executable, along with the ones that those
/// run. A course's diffs have no file modes, and neither do older snapshots.
pub(crate) fn allow_scripts(words: &[String], files: &[File], dir: &Path) {
    let mut callers = format!("./{}", words.join(" "));
    let mut scripts: Vec<&File> = files
        .iter()
        .filter(|file| file.bytes.starts_with(b"#!"))
        .collect();

    let is_called = |script: &File, callers: &str| callers.contains(&format!("./{}", script.name));
    while let Some(index) = scripts.iter().position(|it| is_called(it, &callers)) {
        let script = scripts.swap_remove(index);
        callers += &script.text();
        make_executable(&dir.join(&script.name));
    }
}

/// If this fails, running the script reports the problem.
fn make_executable(path: &Path) {
    let found = path.symlink_metadata().ok().and_then(|found| mode(&found));
    if let Some(mode) = found.filter(|mode| mode & 0o100 == 0) {
        set_mode(path, mode | 0o100);
    }
}
