//! The programs available on a runner.

use shellsim::cargo::Invocation;
use shellsim::{Args, Call, Host, Result, Shell, among, failed, path, unsupported, utilities};
use simkit::note;

use crate::shell::Runner;
use crate::{Command, Project, Texts, tools};

/// A job's working directory.
pub(crate) const WORKSPACE: &str = "/builds/shop";

/// Commands that always succeed and have no effect on the simulation.
const HARMLESS: &str = "true rustc chmod chown ls sleep apt apt-get apk";

/// Tools that aren't simulated. A call is skipped with a note, unless the script needs its output.
const SKIPPED: &str = "actionlint aws az base64 codecov cosign curl df diesel docker \
    docker-compose du find free gcloud gh gitleaks glab grcov grype gzip hadolint helm jq kubectl \
    ln lscpu mdbook mysql nc node npm npx pg_isready pip pip3 pipx pkg-config protoc psql python \
    python3 redis-cli rustfmt sccache scp sha256sum shellcheck sqlx ssh ssh-add ssh-agent \
    ssh-keyscan strip syft taplo tar tree trivy typos uname unzip wget whoami yamllint yq zip";

/// The tools of other languages, which are skipped too, unless they are the project's own.
const OTHER_LANGUAGES: &str = "black bun bundle composer dotnet eslint flake8 go gofmt golangci-lint \
    gradle isort java mvn mypy php pnpm poetry prettier pytest ruff terraform yarn";

/// The git subcommands that leave the working tree as it is, and can therefore be skipped too.
const SKIPPED_GIT: &str =
    "--version branch config describe diff fetch log ls-files remote show status submodule";

/// Stands for output that isn't simulated, so that no decision is based on it unnoticed.
pub(crate) const UNKNOWN_OUTPUT: &str = "<output that is not simulated>\n";

const SCRIPTS: &str = "ci/build.sh ci/deploy.sh ci/announce.sh";

pub(crate) fn relative(path: &str) -> &str {
    path.trim_start_matches(WORKSPACE)
        .trim_matches('/')
        .trim_start_matches("./")
}

/// Parses the `KEY=value` lines of a file.
pub(crate) fn assignments(content: &str) -> Texts {
    let pairs = content.lines().filter_map(|line| line.split_once('='));
    pairs
        .map(|(key, value)| (key.into(), value.into()))
        .collect()
}

fn is_skipped(words: &[&str]) -> bool {
    match words {
        ["git", subcommand, ..] => among(subcommand, SKIPPED_GIT),
        [name, ..] => among(name, SKIPPED) || among(name, OTHER_LANGUAGES),
        [] => false,
    }
}

pub(crate) fn skip(what: &str) -> String {
    note::ignored(format!("{what} and assumes that it succeeds"));
    UNKNOWN_OUTPUT.into()
}

fn needs_output<T>(call: Call) -> Result<T> {
    let what = format!("the output that `{}` prints or reads", call.argv.join(" "));
    unsupported(
        what,
        "Use the command's exit status, or write out the value that you need.",
    )
}

impl Runner<'_> {
    pub(crate) fn program(&mut self, call: Call) -> Result<String> {
        let output = self.dispatch(call)?;
        if call.substituting && output.contains(UNKNOWN_OUTPUT) {
            return needs_output(call);
        }
        Ok(output)
    }

    fn dispatch(&mut self, call: Call) -> Result<String> {
        let locate = |file: &str| relative(&path::join(call.dir, file)).to_string();
        let is_script = |file: &&str| file.contains('/') && among(&locate(file), SCRIPTS);
        let (sha, unknown_input) = (self.scenario.sha(), call.input.contains(UNKNOWN_OUTPUT));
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
            ["go", args @ ..] if project == Project::Go => tools::go::run(self, args, call)?,
            [name, ..] if project == Project::Python && tools::python::is_tool(name) => {
                tools::python::run(self, call.argv, call)?
            }
            ["cargo", ..] if project != Project::Rust => {
                return failed(format!(
                    "cargo: this is a {project:?} project, with no Cargo.toml"
                ));
            }
            ["cargo", "--version" | "-V" | "version", ..] => UNKNOWN_OUTPUT.into(),
            ["cargo", args @ ..] => self.project("cargo", args, call)?,
            ["rustup", args @ ..] => {
                if !args.contains(&"remove") {
                    self.missing_components.install(&args.join(" "));
                }
                String::new()
            }
            ["git", "rev-parse", "HEAD"] if self.checked_out => sha + "\n",
            ["git", "rev-parse", "--short", "HEAD"] if self.checked_out => {
                format!("{}\n", &sha[..8])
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
            ["grep", args @ ..] => {
                let is_unknown = |arg: &&str| {
                    self.files
                        .get(&locate(arg))
                        .is_some_and(|text| text.contains(UNKNOWN_OUTPUT))
                };
                if unknown_input || args.iter().any(is_unknown) {
                    return needs_output(call);
                }
                utilities::run(call, self)?
            }
            [name, ..]
                if unknown_input && among(name, "awk cut head sed sort tail tr uniq wc xargs") =>
            {
                UNKNOWN_OUTPUT.into()
            }
            [name, ..] if among(name, utilities::NAMES) => utilities::run(call, self)?,
            [name, ..] if among(name, HARMLESS) && call.substituting => String::new(),
            [name, ..] if among(name, HARMLESS) => UNKNOWN_OUTPUT.into(),
            [name, ..] if is_skipped(call.argv) => skip(&format!("the `{name}` command")),
            [name, ..] if name.contains('/') && self.files.contains_key(&locate(name)) => {
                let argv = &[&["bash"], call.argv].concat();
                Shell::spawn(Call { argv, ..call }, false, self)?
            }
            [name, ..]
                if locate(name).starts_with("ci/")
                    || among(&format!("ci/{}", path::name(name)), SCRIPTS) =>
            {
                return failed(format!("{name}: No such file or directory"));
            }
            words => {
                let rewrite = format!(
                    "The exercise only needs {} and the scripts in `ci/`, so call them directly or remove this command.",
                    project.toolchain()
                );
                return unsupported(format!("the command `{}`", words.join(" ")), &rewrite);
            }
        })
    }

    /// Simulates the commands that create, copy and remove files.
    fn change_files(&mut self, name: &str, paths: &[String]) -> String {
        match (name, paths) {
            ("mkdir", _) => self.dirs.extend_from_slice(paths),
            ("touch", _) => paths.iter().for_each(|path| self.write(path, "", true)),
            ("cp" | "mv", [sources @ .., to]) => {
                let into = self
                    .entry(to)
                    .is_ok_and(|it| it.is_some_and(|entry| entry.is_dir));
                for source in sources {
                    let mut files = self.collect(source);
                    // Build outputs aren't simulated, so a missing source is assumed to be one.
                    if files.is_empty() {
                        skip(&format!("copying `{source}`"));
                        files.insert(source.clone(), UNKNOWN_OUTPUT.into());
                    }
                    let top = path::join(to, if into { path::name(source) } else { "" });
                    for (file, text) in files {
                        self.write(
                            &path::join(&top, path::below(source, &file).unwrap_or("")),
                            &text,
                            false,
                        );
                    }
                }
                if name == "mv" {
                    self.change_files("rm", sources);
                }
            }
            _ => self
                .files
                .retain(|file, _| paths.iter().all(|top| path::below(top, file).is_none())),
        }
        String::new()
    }

    /// Runs the project's toolchain or one of its scripts, and records the call.
    pub(crate) fn project(&mut self, name: &str, args: &[&str], call: Call) -> Result<String> {
        let (mut words, mut error) = ([&[name], args].concat(), None);
        if name == "cargo" {
            let cargo = Invocation::parse(args);
            // The simulator only tracks the components of the default toolchain.
            let missing = self.missing_components.error(cargo.subcommand);
            error = missing
                .filter(|_| cargo.toolchain.is_none())
                .or(cargo.usage_error());
            let only_builds = cargo.subcommand == "test" && cargo.args.has("--no-run");
            let subcommand = if only_builds {
                "build"
            } else {
                cargo.subcommand
            };
            words = [&[name, subcommand], &cargo.words[..]].concat();
        }
        let mut command = Command {
            words: words.into_iter().map(String::from).collect(),
            env: call.env.clone(),
            ..Command::default()
        };
        let error = error.or_else(|| self.obstacle(&command));
        command.ok = error.is_none();
        let result = match error {
            Some(reason) => {
                self.fail(&reason);
                failed(reason)
            }
            None if name == "ci/build.sh" => {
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
