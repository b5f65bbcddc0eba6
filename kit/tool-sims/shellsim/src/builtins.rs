//! Functions, and the commands that are built into the shell.

use std::mem::{replace, take};

use crate::interpreter::{Interpreter, Jump};
use crate::lexer::{assignment, name};
use crate::parse::Command;
use crate::{Args, Call, Result, failed, path, unsupported, utilities};

impl Interpreter<'_> {
    /// Runs a function, a builtin or a program.
    pub(crate) fn call(&mut self, argv: &[&str]) -> Result {
        if let Some(body) = argv
            .first()
            .and_then(|it| self.shell.state.functions.get(*it))
        {
            return self.function(&body.clone(), &argv[1..]);
        }
        match argv {
            [name @ ("exit" | "return"), code @ ..] => {
                if let [code] = code {
                    let status = code.parse::<i64>().map_or(2, |code| code as u8);
                    // With `|| exit 1`, report the error of the command that failed first.
                    if self.succeeded() {
                        self.reason = format!("exit code {code}");
                    } else if status != 0 {
                        self.reason += &format!(" (exit code {code})");
                    }
                    self.shell.state.status = status;
                }
                self.shell.exited = *name == "exit";
                self.jump = (*name == "return").then_some(Jump::Return);
                Ok(())
            }
            ["eval", words @ ..] => self.source(&words.join(" ")),
            [name @ ("." | "source"), file, ..] if *name == "." || !self.shell.posix => {
                let script = self.host.read(&path::join(&self.shell.dir, file));
                match script {
                    Ok(script) => self.source(&script)?,
                    error => self.finish(error)?,
                }
                self.jump = None;
                Ok(())
            }
            ["time", rest @ ..] => self.call(rest),
            ["command", rest @ ..] if rest.first() != Some(&"-v") => self.call(rest),
            _ => {
                let result = self.builtin(argv);
                self.finish(result)
            }
        }
    }

    fn function(&mut self, body: &Command, args: &[&str]) -> Result {
        let args = args.iter().map(|arg| arg.to_string()).collect();
        let outer = (
            replace(&mut self.shell.state.args, args),
            take(&mut self.hidden),
        );
        self.command(body)?;
        for (name, value) in replace(&mut self.hidden, outer.1).into_iter().rev() {
            match value {
                Some(value) => self.shell.set(&name, value),
                None => self.shell.unset(&name),
            }
        }
        (self.shell.state.args, self.jump) = (outer.0, None);
        Ok(())
    }

    fn builtin(&mut self, argv: &[&str]) -> Result<String> {
        let state = &mut self.shell.state;
        match argv {
            [] | [":" | "true" | "umask" | "ulimit" | "shopt", ..] | ["wait"] => {}
            ["false", ..] => return failed("false: exit code 1"),
            ["echo", args @ ..] => return Ok(utilities::echo(args, self.shell.posix)),
            ["printf", args @ ..] => return utilities::printf(args),
            ["pwd", ..] => return Ok(format!("{}\n", self.shell.dir)),
            ["test", words @ ..] | ["[", words @ .., "]"] => {
                if !self.test(words, false)? {
                    return failed(format!("`{}` is false", argv.join(" ")));
                }
            }
            ["[", ..] => return failed("[: missing ]"),
            ["source", ..] => {
                return failed("sh: source: not found. Use `.`, or run the script with bash");
            }
            ["break"] => self.jump = Some(Jump::Break),
            ["continue"] => self.jump = Some(Jump::Continue),
            ["pushd", dir] if !self.shell.posix => {
                let previous = self.shell.dir.clone();
                self.builtin(&["cd", dir])?;
                self.shell.state.dirs.push(previous);
            }
            ["popd"] if !self.shell.posix => match state.dirs.pop() {
                Some(dir) => self.shell.dir = dir,
                None => return failed("popd: directory stack empty"),
            },
            ["cd", dir] => {
                let path = path::join(&self.shell.dir, dir);
                if !self.host.entry(&path)?.is_some_and(|entry| entry.is_dir) {
                    return failed(format!("cd: {dir}: no such file or directory"));
                }
                self.shell.dir = path;
            }
            ["set", args @ ..] => {
                let (_, operands) = self.shell.set_options(args)?;
                if !operands.is_empty() || args.contains(&"--") {
                    self.shell.state.args = operands.iter().map(|arg| arg.to_string()).collect();
                }
            }
            ["shift", count @ ..] => match count.first().map_or(Ok(1), |count| count.parse()) {
                Ok(count) if count <= state.args.len() => drop(state.args.drain(..count)),
                _ => return failed("shift: can't shift that many"),
            },
            ["unset", names @ ..] => names.iter().for_each(|name| self.shell.unset(name)),
            ["read", args @ ..] => self.read(args)?,
            // No signals are sent to a simulated script.
            ["trap", action, signals @ ..] => {
                if signals.contains(&"EXIT") || signals.contains(&"0") {
                    state.exit_trap = (*action != "-").then(|| action.to_string());
                }
            }
            ["wait", .., id] => {
                let index = id.parse::<usize>().ok().and_then(|id| id.checked_sub(1));
                if index.and_then(|index| state.jobs.get(index)) != Some(&0) {
                    return failed(format!("a background job failed: {}", self.reason));
                }
            }
            ["command", "-v", name] | ["which" | "type" | "hash", name] => {
                return match self.host.locate(name, &self.shell.env)? {
                    Some(path) => Ok(path + "\n"),
                    None => failed(format!("{name}: not found")),
                };
            }
            ["exec"] => {
                return unsupported("`exec` without a command", "Redirect each command instead.");
            }
            ["exec", rest @ ..] => {
                (self.shell.exited, state.exit_trap) = (true, None);
                return self.program(rest, !self.in_subshell);
            }
            _ => return self.program(argv, false),
        }
        Ok(String::new())
    }

    fn program(&mut self, argv: &[&str], replaces_shell: bool) -> Result<String> {
        self.host.run(Call {
            argv,
            env: &self.shell.env,
            dir: &self.shell.dir,
            input: &self.input,
            substituting: self.substituting,
            replaces_shell,
        })
    }

    /// Implements `export`, `local`, `readonly` and `declare`, whose operands are not yet expanded.
    pub(crate) fn declare(&mut self, builtin: &str, operands: &[String]) -> Result {
        if operands.iter().any(|word| word == "-A") {
            return unsupported("associative arrays", "Use a `case` statement instead.");
        }
        let exports = builtin == "export" || operands.iter().any(|word| word == "-x");
        for operand in operands.iter().filter(|word| !word.starts_with('-')) {
            let is_literal = assignment(operand).is_some();
            let words = if is_literal {
                vec![operand.clone()]
            } else {
                self.fields(std::slice::from_ref(operand))?
            };
            for word in &words {
                let (name, rest) = name(word);
                if builtin == "local" {
                    self.hidden.push((name.into(), self.shell.get(name)));
                }
                if is_literal {
                    self.assign(word)?;
                } else if let Some(value) = rest.strip_prefix('=') {
                    self.shell.set(name, value.into());
                }
                if exports && let Some(value) = self.shell.get(name) {
                    self.shell.env.insert(name.into(), value);
                }
            }
        }
        self.shell.state.status = 0;
        Ok(())
    }

    fn read(&mut self, args: &[&str]) -> Result {
        let names = Args::only(args, "", "-r")?.operands;
        let separators = self.shell.get("IFS").unwrap_or(" \t".into());
        let is_blank = |c: char| c.is_whitespace() && separators.contains(c);
        let input = take(&mut self.input);
        let (mut line, rest) = input.split_once('\n').unwrap_or((&input, ""));
        for (at, name) in names.iter().enumerate() {
            let value;
            line = line.trim_matches(is_blank);
            (value, line) = line
                .split_once(|c| at + 1 < names.len() && separators.contains(c))
                .unwrap_or((line, ""));
            self.shell.set(name, value.into());
        }
        self.input = rest.into();
        if input.contains('\n') {
            Ok(())
        } else {
            failed("read: end of input")
        }
    }
}
