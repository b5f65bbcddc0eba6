//! Connects the shell interpreter to the image's files and programs.

use std::mem::replace;

use shellsim::{Call, Entry, Host, Vars};

use super::Shell;
use crate::commands::loader;
use crate::error::{Error, Result, unsupported};
use crate::filesystem::{Content, EXECUTE};

impl Shell {
    /// Runs a program that shellsim implements, with the current environment and input.
    pub fn delegate(
        &mut self,
        name: &str,
        args: &[&str],
        program: impl FnOnce(Call, &mut dyn Host) -> shellsim::Result<String>,
    ) -> Result<String> {
        let (env, dir, input) = (self.vars.clone(), self.dir.clone(), self.input.clone());
        let call = Call {
            argv: &[&[name], args].concat(),
            env: &env,
            dir: &dir,
            input: &input,
            substituting: false,
            replaces_shell: true,
        };
        Ok(program(call, self)?)
    }
}

impl Host for Shell {
    fn run(&mut self, call: Call) -> shellsim::Result<String> {
        (self.vars, self.dir, self.input) = (call.env.clone(), call.dir.into(), call.input.into());
        let waiting = usize::from(!call.replaces_shell);
        self.waiting_shells += waiting;
        let result = self.start(call.argv);
        self.waiting_shells -= waiting;
        Ok(result?)
    }

    fn locate(&mut self, name: &str, env: &Vars) -> shellsim::Result<Option<String>> {
        let outer = replace(&mut self.vars, env.clone());
        let found = loader::load(self, name);
        self.vars = outer;
        match found {
            Ok((path, _)) => Ok(Some(path)),
            Err(Error::Refused(_)) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    fn entry(&self, path: &str) -> shellsim::Result<Option<Entry>> {
        Ok(self.files.get(path).map(|file| Entry {
            is_dir: file.is_dir(),
            is_empty: self.files.text(path) == Some(""),
            is_executable: self.files.allows(path, self.user, EXECUTE),
        }))
    }

    fn glob(&self, pattern: &str) -> Vec<String> {
        self.files.glob(pattern)
    }

    fn read(&mut self, path: &str) -> shellsim::Result<String> {
        Ok(match &self.files.need(path)?.content {
            Content::Text(text) => text.clone(),
            _ => unsupported(
                format!("reading the contents of {path}"),
                "Copy the file with `cp` or `COPY` instead.",
            )?,
        })
    }

    fn write(&mut self, path: &str, text: &str, append: bool) -> shellsim::Result {
        Ok(self.write_text(path, text, append)?)
    }
}
