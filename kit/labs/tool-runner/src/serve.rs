//! Lets the learner use the tools by hand, during `backlings serve`.

use std::path::{Path, PathBuf};
use std::{env, fs, thread};

use bash_runner::{quote, write_guards, write_program};
use subprocess::TempDir;

use crate::wrapper::clean_env;
use crate::{Tool, isolation};

/// The `lab` command, which runs any other command with the tools' wrappers first on its `PATH`. That
/// command can write only to the tests' temporary directory.
///
/// The wrappers aren't put on the learner's own `PATH`, because in a terminal that lacked it,
/// `kubectl` would silently use their own cluster. A missing `lab` is only an error.
pub struct Terminal {
    dir: TempDir,
    /// Their home directories have to outlive the wrappers.
    _tools: Vec<Tool>,
}

impl Terminal {
    /// Writes `lab` and the wrappers.
    pub fn new(tools: &[&Tool]) -> Self {
        let terminal = Self {
            dir: TempDir::create(),
            _tools: tools.iter().copied().cloned().collect(),
        };
        for tool in tools {
            terminal.program(&tool.name, &tool.terminal_wrapper());
        }

        let home = terminal.dir.path().join("home");
        fs::create_dir(&home).expect("the tests can create a directory");
        let mut variables = isolation::variables();
        for name in ["HOME", "TMPDIR"] {
            variables.insert(name.into(), home.display().to_string());
        }

        let writable = env::temp_dir();
        write_guards(&terminal.wrappers(), &writable, &home);
        let confine = confine_to(&writable);

        let wrappers = quote(&terminal.wrappers().to_string_lossy());
        let env = clean_env(&variables);
        let lab = format!(
            r#"#!/bin/sh
if [ $# = 0 ]; then
    echo "Usage: lab COMMAND" >&2
    exit 2
fi
exec {confine} {env} PATH={wrappers}:"$PATH" "$@"
"#
        );
        write_program(&terminal.lab(), lab);
        terminal
    }

    /// Adds a program, written in POSIX sh, that `lab NAME` runs.
    pub fn program(&self, name: &str, code: &str) {
        write_program(&self.wrappers().join(name), format!("#!/bin/sh\n{code}\n"));
    }

    /// Returns the path of `lab`.
    pub fn lab(&self) -> PathBuf {
        self.bin().join("lab")
    }

    /// Prints `situation`, how to get the `lab` command, and `commands`, which should start with it.
    pub fn print_instructions(&self, situation: &str, commands: &[&str]) {
        println!("{situation}\n\nIn another terminal, run:\n");
        println!(
            "  export PATH={}:\"$PATH\"",
            quote(&self.bin().to_string_lossy())
        );
        for command in commands {
            println!("  {command}");
        }
        println!(
            "\nStart every command with `lab`, or it may reach your own systems. Nothing that you \
             do here is judged."
        );
    }

    fn bin(&self) -> PathBuf {
        self.dir.path().join("bin")
    }

    fn wrappers(&self) -> PathBuf {
        self.dir.path().join("wrappers")
    }
}

/// Returns the words that make backlings confine the command after them. There are none unless the
/// tests run under `backlings serve`.
fn confine_to(dir: &Path) -> String {
    let Ok(backlings) = env::var("BACKLINGS_PROGRAM") else {
        return String::new();
    };
    let dir = quote(&dir.to_string_lossy());
    format!("{} __confine {dir}", quote(&backlings))
}

/// Prints a [`Terminal`]'s instructions, and keeps it until `backlings serve` stops.
pub fn serve(tools: &[&Tool], situation: &str, commands: &[&str]) -> ! {
    let terminal = Terminal::new(tools);
    terminal.print_instructions(situation, commands);
    loop {
        thread::park();
    }
}
