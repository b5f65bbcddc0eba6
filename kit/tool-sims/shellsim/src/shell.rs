//! The state of a shell process, and the ways to run a script in it.

use std::collections::BTreeMap;

use crate::interpreter::Interpreter;
use crate::parse::Command;
use crate::{Call, Host, Result, Vars, failed, path};

/// A shell process. The default is equivalent to `bash -e`.
#[derive(Clone, Default)]
pub struct Shell {
    /// The exported variables.
    pub env: Vars,
    /// The working directory.
    pub dir: String,
    /// Whether `set -o pipefail` is on.
    pub pipefail: bool,
    /// Whether `set -e` is off.
    pub ignores_errors: bool,
    /// Whether the shell lacks bash's extensions, as dash does.
    pub posix: bool,
    /// Whether the shell has exited, after which it runs nothing.
    pub exited: bool,
    /// The state that only scripts can change.
    pub state: State,
}

/// The private part of a [`Shell`].
#[derive(Clone, Default)]
pub struct State {
    pub(crate) unexported: Vars,
    pub(crate) arrays: BTreeMap<String, Vec<String>>,
    pub(crate) functions: BTreeMap<String, Command>,
    /// `$1`, `$2` and so on.
    pub(crate) args: Vec<String>,
    /// `$?`.
    pub(crate) status: u8,
    /// The exit statuses of the background jobs. A job's process ID is its position, from 1.
    pub(crate) jobs: Vec<u8>,
    /// The directories that `pushd` has left.
    pub(crate) dirs: Vec<String>,
    pub(crate) exit_trap: Option<String>,
    pub(crate) nounset: bool,
    pub(crate) allexport: bool,
}

/// The result of a script.
#[derive(Debug)]
pub struct Outcome {
    /// The standard output.
    pub output: String,
    /// The reason for the failure, if the exit status is not 0.
    pub failure: Option<String>,
}

impl Shell {
    /// Runs a script. The only error is `Unsupported`.
    pub fn run(&mut self, script: &str, host: &mut dyn Host) -> Result<Outcome> {
        Interpreter::new(self, host).main(script)
    }

    /// Returns the exit status of the last command.
    pub fn status(&self) -> u8 {
        self.state.status
    }

    /// Runs a command line such as `sh -ec SCRIPT` or `bash FILE` in a new shell.
    pub fn spawn(call: Call, posix: bool, host: &mut dyn Host) -> Result<String> {
        let mut shell = Self {
            env: call.env.clone(),
            dir: call.dir.into(),
            ignores_errors: true,
            posix,
            ..Self::default()
        };
        let (letters, operands) = shell.set_options(&call.argv[1..])?;
        let (script, args, input) = match operands {
            [script, rest @ ..] if letters.contains('c') => {
                (script.to_string(), rest.get(1..).unwrap_or(&[]), call.input)
            }
            [file, rest @ ..] if !letters.contains('s') => {
                (host.read(&path::join(call.dir, file))?, rest, call.input)
            }
            _ => (call.input.into(), operands, ""),
        };
        shell.state.args = args.iter().map(|arg| arg.to_string()).collect();
        let mut interpreter = Interpreter::new(&mut shell, host);
        interpreter.input = input.into();
        interpreter.substituting = call.substituting;
        let outcome = interpreter.main(&script)?;
        outcome.failure.map_or(Ok(outcome.output), failed)
    }

    /// Applies the options of `set` or `sh`. Returns the letters that were turned on, and the
    /// operands.
    pub(crate) fn set_options<'a>(
        &mut self,
        mut args: &'a [&'a str],
    ) -> Result<(String, &'a [&'a str])> {
        let mut letters = String::new();
        while let [option, rest @ ..] = args
            && option.starts_with(['-', '+'])
        {
            args = rest;
            match *option {
                "-" | "--" => break,
                "--noprofile" | "--norc" | "--login" => continue,
                _ => {}
            }
            let on = option.starts_with('-');
            for letter in option[1..].chars() {
                let mut name = letter.to_string();
                if let ('o', [long, rest @ ..]) = (letter, args) {
                    (name, args) = (long.to_string(), rest);
                }
                match name.as_str() {
                    "e" | "errexit" => self.ignores_errors = !on,
                    "u" | "nounset" => self.state.nounset = on,
                    "a" | "allexport" => self.state.allexport = on,
                    "pipefail" => self.pipefail = on,
                    "xtrace" | "verbose" | "errtrace" | "noglob" | "noclobber" | "posix" => {}
                    _ if name.len() == 1 && "cfhilmosvxCET".contains(letter) => {
                        letters.extend(on.then_some(letter));
                    }
                    _ => return failed(format!("set: invalid option: {name}")),
                }
            }
        }
        Ok((letters, args))
    }

    /// Returns the value of a variable or a special parameter.
    pub(crate) fn get(&self, name: &str) -> Option<String> {
        let state = &self.state;
        match (name, name.parse::<usize>()) {
            ("?", _) => Some(state.status.to_string()),
            ("#", _) => Some(state.args.len().to_string()),
            ("!", _) => Some(state.jobs.len().to_string()),
            ("$", _) => Some("1".into()),
            ("PWD", _) => Some(self.dir.clone()),
            (_, Ok(0)) => Some("sh".into()),
            (_, Ok(position)) => state.args.get(position - 1).cloned(),
            _ => self.env.get(name).or(state.unexported.get(name)).cloned(),
        }
    }

    pub(crate) fn set(&mut self, name: &str, value: String) {
        if self.state.allexport || self.env.contains_key(name) {
            self.env.insert(name.into(), value);
        } else {
            self.state.unexported.insert(name.into(), value);
        }
    }

    pub(crate) fn unset(&mut self, name: &str) {
        self.env.remove(name);
        self.state.unexported.remove(name);
        self.state.arrays.remove(name);
    }
}
