//! The programs available on a runner.

use shellsim::{Args, Call, Error, Host, Result, Shell, among, failed, path, utilities};
use sim_common::limitation::unmodeled;
use sim_common::spelling;

use crate::project::SCRIPTS;
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, is_unknown, needs_output, skip};
use crate::{Command, Project, tools};

/// A job's working directory.
pub(crate) const WORKSPACE: &str = "/builds/shop";

/// The value of `PATH` that a job starts with.
pub(crate) const SYSTEM_PATH: &str = "/usr/local/bin:/usr/bin:/bin";

/// Commands that always succeed and have no effect on the simulation.
const HARMLESS: &str = "true rustc chmod chown ls sleep";

/// The utilities that compute their output from their input.
const FILTERS: &str = "awk cut grep head sed sort tail tr uniq wc";

pub(crate) fn relative(path: &str) -> &str {
    path.trim_start_matches(WORKSPACE)
        .trim_matches('/')
        .trim_start_matches("./")
}

/// Returns how many digits of a commit's ID `git rev-parse` prints, unless it prints something else.
fn abbreviation_length(options: &[&str]) -> Option<usize> {
    match options {
        [] => Some(40),
        ["--short"] => Some(8),
        [option] => option.strip_prefix("--short=")?.parse().ok(),
        _ => None,
    }
}

impl Runner<'_> {
    pub(crate) fn program(&mut self, call: Call) -> Result<String> {
        let output = self.dispatch(call)?;

        // In a pipeline, the command that first printed the output has been reported.
        let is_source = is_unknown(&output) && !is_unknown(call.input);
        let is_version = |word: &&str| among(word, "--version -V version");
        if call.substituting && is_source && !call.argv.iter().any(is_version) {
            needs_output(call);
        }
        Ok(output)
    }

    fn dispatch(&mut self, call: Call) -> Result<String> {
        let locate = |file: &str| relative(&path::join(call.dir, file)).to_string();
        let is_script =
            |file: &&str| file.contains('/') && SCRIPTS.contains(&locate(file).as_str());
        let (sha, unknown_input) = (self.scenario.sha(), is_unknown(call.input));
        let project = self.scenario.project;
        Ok(match call.argv {
            ["sudo", "-E", argv @ ..] | ["sudo", argv @ ..] => self.run(Call { argv, ..call })?,
            ["bash" | "sh", args @ ..] => match args
                .iter()
                .position(|arg| !among(arg, "-e -x -eu -ex -eux"))
            {
                Some(at) if is_script(&args[at]) => {
                    self.project(&locate(args[at]), &args[at + 1..], call)?
                }
                _ if unknown_input => skip("a downloaded script"),
                _ => Shell::spawn(call, false, self)?,
            },
            [name, args @ ..] if is_script(name) => self.project(&locate(name), args, call)?,
            [name, ..] if is_unknown(name) => skip("a downloaded script"),
            [name, ..] if project == Project::Go && tools::go::is_tool(name) => {
                tools::go::run(self, call)?
            }
            [name, ..] if project == Project::Python && tools::python::is_tool(name) => {
                tools::python::run(self, call)?
            }
            ["cargo", args @ ..] => tools::cargo::run(self, args, call)?,
            ["rustup", "run", _, argv @ ..] if !argv.is_empty() => {
                self.run(Call { argv, ..call })?
            }
            ["rustup", args @ ..] => {
                if !args.contains(&"remove") {
                    self.missing_components.install(&args.join(" "));
                }
                String::new()
            }
            // No simulated command changes the repository's files.
            ["git", "diff"] | ["git", "status", "--porcelain" | "--short" | "-s"] => String::new(),
            ["git", "rev-parse", options @ .., commit]
                if self.checked_out && (*commit == "HEAD" || *commit == sha) =>
            {
                match abbreviation_length(options) {
                    Some(length) => format!("{sha:.length$}\n"),
                    None => self.skip_command(call),
                }
            }
            ["date", format @ ..] => utilities::date(format),
            ["nproc"] => "4\n".into(),
            ["uname", "-m"] => "x86_64\n".into(),
            ["uname"] | ["uname", "-s"] => "Linux\n".into(),
            ["mktemp", options @ ..] => {
                let name = format!("tmp/tmp.{}", self.files.len() + self.dirs.len());
                if options.contains(&"-d") {
                    self.dirs.push(name.clone());
                } else {
                    self.write(&name, "", false);
                }
                format!("/{name}\n")
            }
            [name @ ("mkdir" | "touch" | "rm" | "cp" | "mv"), args @ ..] => {
                let operands = Args::new(args, "-m").operands;
                self.change_files(name, &operands.into_iter().map(locate).collect::<Vec<_>>())
            }
            [name, ..] if among(name, FILTERS) => self.filter(call)?,
            ["xargs", ..] if unknown_input => self.skip_command(call),
            [name, ..] if among(name, utilities::NAMES) => utilities::run(call, self)?,
            [name, ..] if among(name, HARMLESS) => UNKNOWN_OUTPUT.into(),
            [name, ..] if name.contains('/') && self.files.contains_key(&locate(name)) => {
                let argv = &[&["bash"], call.argv].concat();
                Shell::spawn(Call { argv, ..call }, false, self)?
            }
            [name, ..]
                if locate(name).starts_with("ci/")
                    || SCRIPTS.map(path::name).contains(&path::name(name)) =>
            {
                return failed(format!("{name}: No such file or directory"));
            }
            [] => String::new(),
            [name, ..] => match spelling::misspelled(name, "cargo pytest rustup") {
                Some(meant) if !self.has_seen(name) => {
                    return failed(format!(
                        "{name}: command not found; did you mean `{meant}`?"
                    ));
                }
                _ => self.skip_command(call),
            },
        })
    }

    /// Runs one of the [`FILTERS`]. If its input is unknown, so is its output.
    fn filter(&mut self, call: Call) -> Result<String> {
        let is_unknown_file = |word: &&str| self.has_unknown_contents(&path::join(call.dir, word));
        let reads_unknown = is_unknown(call.input) || call.argv[1..].iter().any(is_unknown_file);

        let output = if reads_unknown {
            UNKNOWN_OUTPUT.into()
        } else {
            match utilities::run(call, self) {
                Err(Error::Unsupported(_)) => self.skip_command(call),
                result => return result,
            }
        };

        // A script often branches on whether grep finds a match.
        let only_hides_lines = call.argv.contains(&"-v") && !call.argv.contains(&"-q");
        if call.argv[0] == "grep" && !only_hides_lines {
            needs_output(call);
        }
        Ok(output)
    }

    /// Runs the project's toolchain or one of its scripts, and records the call.
    pub(crate) fn project(&mut self, name: &str, args: &[&str], call: Call) -> Result<String> {
        self.record(&[&[name], args].concat(), None, call)
    }

    /// Records a call as `words`. It fails if the caller has found an `error` in it.
    pub(crate) fn record(
        &mut self,
        words: &[&str],
        error: Option<String>,
        call: Call,
    ) -> Result<String> {
        let mut command = Command {
            words: words.iter().map(|word| word.to_string()).collect(),
            env: call.env.clone(),
            ..Command::default()
        };
        if !command.is_script() {
            self.history.push(call.argv.join(" "));
        } else if words.iter().any(|word| is_unknown(word)) {
            unmodeled(
                &format!(
                    "an argument of `{}` that a skipped command computes",
                    words[0]
                ),
                "Pass the output of `ci/build.sh` on unchanged.",
            );
        }

        let error = error.or_else(|| self.obstacle(&command));
        command.ok = error.is_none();
        let result = match error {
            Some(reason) => {
                self.fail(&reason);
                failed(reason)
            }
            None if command.is("ci/build.sh") => {
                let part = format!("d{:x}{:02x}", self.job.commands.len(), self.number);
                command.output = format!("sha256:{}", part.repeat(16));
                Ok(format!("{}\n", command.output))
            }
            None if call.substituting => Ok(String::new()),
            None => Ok(UNKNOWN_OUTPUT.into()),
        };
        self.job.commands.push(command);
        result
    }

    fn obstacle(&self, command: &Command) -> Option<String> {
        let deploys = command.is("ci/deploy.sh");
        let reason = if !self.checked_out {
            "the repository was not checked out"
        } else if !command.is_script() && !self.has_toolchain {
            let toolchain = self.scenario.project.toolchain();
            self.suspect_toolchain();
            return Some(format!("the job's image does not include {toolchain}"));
        } else if command.is("ci/build.sh") && !self.may_publish {
            "publishing requires `packages: write`"
        } else if deploys && (command.words.len() != 3 || !command.words[2].starts_with("sha256:"))
        {
            "deploy.sh expects an environment and a digest"
        } else if deploys
            && crate::scenario::token(&command.words[1]).as_deref()
                != Some(command.var("DEPLOY_TOKEN"))
        {
            "DEPLOY_TOKEN does not hold that environment's secret"
        } else if (self.scenario.failing)(command) {
            "the test injected this failure"
        } else {
            return None;
        };
        Some(reason.into())
    }
}
