//! Runs parsed commands.

use std::mem::{replace, take};

use crate::lexer::assignment;
use crate::parse::{Command, Joint, Kind, Pipeline, Redirect, parse};
use crate::{Error, Host, Outcome, Result, Shell, arithmetic, failed, path, unsupported};

const MAX_COMMANDS: usize = 10_000;
const MAX_DEPTH: usize = 40;

/// A jump out of the current list of commands.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Jump {
    Break,
    Continue,
    Return,
}

/// Runs one script. The exit status of each command is stored in the shell.
///
/// `Error::Failed` means an error that ends the shell, such as a syntax error.
pub(crate) struct Interpreter<'a> {
    pub shell: &'a mut Shell,
    pub host: &'a mut dyn Host,
    pub input: String,
    pub output: String,
    /// The reason for the most recent failure.
    pub reason: String,
    pub jump: Option<Jump>,
    /// The values that `local` has hidden, to be restored when the function returns.
    pub hidden: Vec<(String, Option<String>)>,
    /// The exit status of the current command's last `$(…)`.
    pub substitution_status: u8,
    pub substituting: bool,
    pub in_subshell: bool,
    /// Whether the exit status is being tested, which turns off `set -e`.
    in_condition: bool,
    commands: usize,
    depth: usize,
}

impl<'a> Interpreter<'a> {
    pub fn new(shell: &'a mut Shell, host: &'a mut dyn Host) -> Self {
        Self {
            shell,
            host,
            input: String::new(),
            output: String::new(),
            reason: String::new(),
            jump: None,
            hidden: Vec::new(),
            substitution_status: 0,
            substituting: false,
            in_subshell: false,
            in_condition: false,
            commands: 0,
            depth: 0,
        }
    }

    pub fn main(mut self, script: &str) -> Result<Outcome> {
        self.process(|this| this.source(script))?;
        Ok(Outcome {
            failure: (!self.succeeded()).then_some(self.reason),
            output: self.output,
        })
    }

    pub fn source(&mut self, script: &str) -> Result {
        self.list(&parse(script)?)
    }

    pub fn succeeded(&self) -> bool {
        self.shell.state.status == 0
    }

    /// Records the output and the exit status of a command.
    pub fn finish(&mut self, result: Result<String>) -> Result {
        self.shell.state.status = u8::from(result.is_err());
        match result {
            Ok(output) => self.output += &output,
            Err(Error::Failed(reason)) => self.reason = reason,
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Runs the body of a shell process, and then its `EXIT` trap.
    fn process(&mut self, body: impl FnOnce(&mut Self) -> Result) -> Result {
        if let Err(error) = body(self) {
            self.finish(Err(error))?;
            self.shell.exited = true;
        }
        if let Some(trap) = self.shell.state.exit_trap.take() {
            let (status, exited) = (self.shell.state.status, take(&mut self.shell.exited));
            self.source(&trap)
                .or_else(|error| self.finish(Err(error)))?;
            if !self.shell.exited {
                (self.shell.state.status, self.shell.exited) = (status, exited);
            }
        }
        Ok(())
    }

    /// Runs `body` in a copy of the shell, and keeps only its exit status.
    pub fn subshell(&mut self, body: impl FnOnce(&mut Self) -> Result) -> Result {
        let (mut outer, nested) = (self.shell.clone(), replace(&mut self.in_subshell, true));
        self.shell.state.exit_trap = None;
        self.process(body)?;
        outer.state.status = self.shell.state.status;
        (*self.shell, self.in_subshell, self.jump) = (outer, nested, None);
        Ok(())
    }

    /// Returns the output of `body` instead of printing it.
    pub fn capture(&mut self, body: impl FnOnce(&mut Self) -> Result) -> Result<String> {
        let outer = take(&mut self.output);
        let result = body(self);
        let captured = replace(&mut self.output, outer);
        result.map(|()| captured)
    }

    fn tested(&mut self, tested: bool, body: impl FnOnce(&mut Self) -> Result) -> Result {
        let outer = self.in_condition;
        self.in_condition |= tested;
        let result = body(self);
        self.in_condition = outer;
        result
    }

    fn is_interrupted(&self) -> bool {
        self.shell.exited || self.jump.is_some()
    }

    fn list(&mut self, list: &[Pipeline]) -> Result {
        if list.is_empty() && !self.is_interrupted() {
            self.shell.state.status = 0;
        }
        for (at, pipeline) in list.iter().enumerate() {
            if self.is_interrupted() {
                break;
            }
            if pipeline.joint
                == if self.succeeded() {
                    Joint::Or
                } else {
                    Joint::And
                }
            {
                continue;
            }
            let continues = list
                .get(at + 1)
                .is_some_and(|next| next.joint != Joint::Then);
            self.tested(continues || pipeline.negated, |this| {
                this.pipeline(pipeline)
            })?;
        }
        Ok(())
    }

    fn pipeline(&mut self, pipeline: &Pipeline) -> Result {
        match &pipeline.commands[..] {
            [command] if pipeline.background => {
                self.subshell(|this| this.command(command))?;
                let status = take(&mut self.shell.state.status);
                self.shell.state.jobs.push(status);
            }
            [command] => self.command(command)?,
            commands => {
                let mut status = 0;
                for command in commands {
                    self.input = self.capture(|this| this.subshell(|it| it.command(command)))?;
                    if !self.succeeded() || !self.shell.pipefail {
                        status = self.shell.state.status;
                    }
                }
                self.output += &take(&mut self.input);
                self.shell.state.status = status;
                self.exit_on_error();
            }
        }
        if pipeline.negated && !self.is_interrupted() {
            self.conclude(!self.succeeded(), "the command after `!` succeeded")?;
        }
        Ok(())
    }

    fn conclude(&mut self, succeeded: bool, reason: &str) -> Result {
        self.finish(if succeeded {
            Ok(String::new())
        } else {
            failed(reason)
        })
    }

    /// Implements `set -e`.
    fn exit_on_error(&mut self) {
        let applies = !self.shell.ignores_errors && !self.in_condition && self.jump.is_none();
        self.shell.exited |= applies && !self.succeeded();
    }

    pub fn command(&mut self, command: &Command) -> Result {
        self.commands += 1;
        if self.commands > MAX_COMMANDS || self.depth > MAX_DEPTH {
            let rewrite = "Remove the loop or the recursion, or make sure that it ends.";
            return unsupported("scripts that run this many commands", rewrite);
        }
        self.depth += 1;
        let result = self.redirected(&command.redirects, &command.kind);
        self.depth -= 1;
        result
    }

    fn redirected(&mut self, redirects: &[Redirect], kind: &Kind) -> Result {
        let Some((redirect, rest)) = redirects.split_first() else {
            return self.execute(kind);
        };
        let input = match redirect {
            Redirect::Write {
                file,
                append,
                stdout,
            } => {
                let file = self.string(file)?;
                return self.write_to(&file, *append, *stdout, |this| this.redirected(rest, kind));
            }
            Redirect::Read(file) => match self.string(file)?.as_str() {
                "/dev/null" => Ok(String::new()),
                file => self.host.read(&path::join(&self.shell.dir, file)),
            },
            Redirect::Heredoc {
                body,
                expands: true,
            } => Ok(self.heredoc(body)?),
            Redirect::Heredoc { body, .. } => Ok(body.clone()),
            Redirect::HereString(word) => Ok(self.string(word)? + "\n"),
        };
        let Ok(input) = input else {
            self.finish(input)?;
            self.exit_on_error();
            return Ok(());
        };
        let outer = replace(&mut self.input, input);
        let result = self.redirected(rest, kind);
        self.input = outer;
        result
    }

    fn write_to(
        &mut self,
        file: &str,
        append: bool,
        stdout: bool,
        body: impl FnOnce(&mut Self) -> Result,
    ) -> Result {
        let path = path::join(&self.shell.dir, file);
        let is_file = !path.starts_with("/dev/");
        // The file is created or truncated before the command runs.
        let opened = match file {
            "" => failed("sh: cannot redirect to an empty file name. Is a variable unset?"),
            _ if is_file => self.host.write(&path, "", append),
            _ => Ok(()),
        };
        if let Err(error) = opened {
            self.finish(Err(error))?;
            self.exit_on_error();
            return Ok(());
        }
        if !stdout || path == "/dev/stdout" {
            return body(self);
        }
        let output = self.capture(body)?;
        if is_file {
            self.host.write(&path, &output, true)?;
        }
        Ok(())
    }

    fn execute(&mut self, kind: &Kind) -> Result {
        match kind {
            Kind::Simple(words) => self.simple(words)?,
            Kind::Subshell(body) => self.subshell(|this| this.list(body))?,
            Kind::Test(_) if self.shell.posix => {
                self.conclude(
                    false,
                    "sh: [[: not found. Use `[`, or run the script with bash",
                )?;
            }
            Kind::Test(words) => {
                let holds = self.extended_test(words)?;
                self.conclude(holds, &format!("[[ {} ]] is false", words.join(" ")))?;
            }
            Kind::Arithmetic(expression) => {
                let value = arithmetic::evaluate(&self.string(expression)?, self.shell)?;
                self.conclude(value != 0, &format!("({expression}) is 0"))?;
            }
            Kind::Function(name, body) => {
                self.shell
                    .state
                    .functions
                    .insert(name.clone(), (**body).clone());
                self.shell.state.status = 0;
            }
            // `set -e` applies to the commands inside these, and not to their own exit status.
            Kind::Group(body) => return self.list(body),
            Kind::If(branches) => {
                for (condition, body) in branches {
                    if self.holds(condition)? {
                        return self.list(body);
                    }
                }
                return self.list(&[]);
            }
            Kind::Case(word, branches) => {
                let word = self.string(word)?;
                for (patterns, body) in branches {
                    for pattern in patterns {
                        if path::matches_text(&self.pattern(pattern)?, &word) {
                            return self.list(body);
                        }
                    }
                }
                return self.list(&[]);
            }
            Kind::For(name, words, body) => {
                let values = self.fields(words)?;
                self.shell.state.status = 0;
                for value in values {
                    self.shell.set(name, value);
                    if !self.iterate(body)? {
                        break;
                    }
                }
                return Ok(());
            }
            Kind::While(condition, wanted, body) => {
                let mut status = 0;
                while self.holds(condition)? == *wanted {
                    if !self.iterate(body)? {
                        return Ok(());
                    }
                    status = self.shell.state.status;
                }
                self.shell.state.status = status;
                return Ok(());
            }
        }
        self.exit_on_error();
        Ok(())
    }

    fn holds(&mut self, condition: &[Pipeline]) -> Result<bool> {
        if condition.is_empty() {
            return Ok(true);
        }
        self.tested(true, |this| this.list(condition))?;
        Ok(self.succeeded())
    }

    /// Runs the body of a loop once, and returns whether the loop continues.
    fn iterate(&mut self, body: &[Pipeline]) -> Result<bool> {
        self.list(body)?;
        let jump = self.jump.take_if(|jump| *jump != Jump::Return);
        Ok(jump != Some(Jump::Break) && !self.is_interrupted())
    }

    fn simple(&mut self, words: &[String]) -> Result {
        let count = words
            .iter()
            .take_while(|word| assignment(word).is_some())
            .count();
        let (assignments, words) = words.split_at(count);
        self.substitution_status = 0;
        if let [builtin, operands @ ..] = words
            && crate::among(builtin, "export local readonly declare")
        {
            return self.declare(builtin, operands);
        }
        let argv = self.fields(words)?;
        if argv.is_empty() {
            assignments.iter().try_for_each(|word| self.assign(word))?;
            self.shell.state.status = self.substitution_status;
            return Ok(());
        }
        // The assignments before a command apply only to that command.
        let mut outer = Vec::new();
        for (name, _, value) in assignments.iter().filter_map(|word| assignment(word)) {
            let value = self.string(value)?;
            outer.push((name, self.shell.env.insert(name.into(), value)));
        }
        self.call(&argv.iter().map(String::as_str).collect::<Vec<_>>())?;
        for (name, value) in outer.into_iter().rev() {
            self.shell.env.remove(name);
            self.shell
                .env
                .extend(value.map(|value| (name.into(), value)));
        }
        Ok(())
    }

    /// Performs an assignment such as `a=1`, `a+=1` or `a=(1 2)`.
    pub fn assign(&mut self, word: &str) -> Result {
        let Some((name, appends, value)) = assignment(word) else {
            return Ok(());
        };
        if let Some(items) = value.strip_prefix('(').and_then(|it| it.strip_suffix(')')) {
            let mut values = Vec::new();
            for line in parse(items)?.iter().flat_map(|line| &line.commands) {
                match &line.kind {
                    Kind::Simple(words) if !self.shell.posix => values.extend(self.fields(words)?),
                    _ => return failed("sh: syntax error: unexpected ("),
                }
            }
            let array = self.shell.state.arrays.entry(name.into()).or_default();
            if !appends {
                array.clear();
            }
            array.extend(values);
        } else {
            let old = self.shell.get(name).filter(|_| appends).unwrap_or_default();
            let value = old + &self.string(value)?;
            self.shell.set(name, value);
        }
        Ok(())
    }
}
