//! A working directory for Terraform.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, thread};

use bash_runner::{Shell, quote};
use tool_runner::{Process, Terminal, Tool};

use crate::provider::Provider;
use crate::screen::{Rejection, screen_directory};
use crate::{Aws, Run, State, excerpt, wrapper};

/// The variable that has the path of Terraform or OpenTofu.
const PROGRAM: &str = "BACKLINGS_TERRAFORM";

/// The only source of providers is an empty directory, so none can be installed.
const CLI_SETTINGS: &str = r#"disable_checkpoint = true
provider_installation {
  filesystem_mirror { path = "EMPTY" }
}
"#;

/// Longer than the limits of backlings, which count CPU time and so allow for a busy machine.
const SCRIPT_TIME_LIMIT: Duration = Duration::from_secs(3600);

/// How often `serve` checks that the provider is still running.
const PROVIDER_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// A temporary directory with a configuration, like a fresh clone of a repository.
pub struct Checkout {
    aws: Aws,
    shell: Shell,
    terraform: Tool,
    /// The wrappers use their home directories.
    _wrappers: Option<[Tool; 2]>,
    script: String,
    learner_files: Vec<String>,
}

impl Checkout {
    /// Returns an empty directory, whose commands work on `aws`.
    pub fn new(aws: &Aws) -> Self {
        Self::in_shell(aws, Shell::without_script())
    }

    /// Returns a directory with one of the learner's scripts, for [`Self::run_script`].
    ///
    /// # Panics
    /// Panics if the script has no commands yet, or has a syntax error.
    #[track_caller]
    pub fn with_script(aws: &Aws, script: &str) -> Self {
        let mut checkout = Self::in_shell(aws, Shell::new(script));
        checkout.script = script.into();
        checkout.shell.allow(SCRIPT_TIME_LIMIT);

        let wrappers = checkout.wrappers(|subcommand| {
            announce(subcommand);
            Ok(())
        });
        for wrapper in &wrappers {
            wrapper.install(&mut checkout.shell);
        }
        checkout._wrappers = Some(wrappers);
        checkout
    }

    fn in_shell(aws: &Aws, shell: Shell) -> Self {
        Provider::get(aws).link_into(&shell.path(""));

        Self {
            aws: aws.clone(),
            shell,
            terraform: configure(Tool::from_env("terraform", PROGRAM), aws),
            _wrappers: None,
            script: String::new(),
            learner_files: Vec::new(),
        }
    }

    fn wrappers(&self, prepare: impl Fn(&str) -> Result<(), String> + Send + 'static) -> [Tool; 2] {
        let program = tool_runner::variable(PROGRAM);
        let configure = |tool| configure(tool, &self.aws);
        wrapper::wrappers(&program, &self.shell.path(""), configure, prepare)
    }

    /// Copies the learner's files to these paths. For example, `service.tf` can become a module with
    /// the path `modules/service/service.tf`.
    #[track_caller]
    pub fn with_files(mut self, paths: &[&str]) -> Self {
        for path in paths {
            self.write(path, learner_files::read(name_of_file(path)));
            self.learner_files.push(path.to_string());
        }
        self
    }

    /// Writes a file, and creates its parent directories.
    pub fn write(&self, path: &str, text: &str) {
        self.shell.write(path, text);
    }

    /// Returns the local state.
    pub fn state(&self) -> State {
        State::parse(&self.shell.read("terraform.tfstate"))
    }

    /// Runs `terraform init`.
    ///
    /// # Panics
    /// Panics if it fails.
    #[track_caller]
    pub fn init(&self) -> &Self {
        self.run(&["init"]).require_success();
        self
    }

    /// Runs a subcommand that takes `-input`, such as `plan`.
    ///
    /// # Panics
    /// Panics if the configuration doesn't pass the screening.
    #[track_caller]
    pub fn run(&self, args: &[&str]) -> Run {
        self.require_screened();
        announce(args[0]);

        let all_args = [args, &["-input=false", "-no-color"]].concat();
        let output = self.terraform.run_in(&self.shell.path(""), &all_args);
        Run {
            command: format!("`terraform {}`", args[0]),
            status: output.status.unwrap_or(-1),
            stdout: output.stdout,
            stderr: output.stderr,
            account: self.aws.account(),
        }
    }

    /// Runs the learner's script.
    ///
    /// # Panics
    /// Panics if one of its commands is refused.
    #[track_caller]
    pub fn run_script(&self, args: &[&str]) -> Run {
        self.require_screened();

        let output = self.shell.run(args);
        Run {
            command: format!("`{}`", [&[self.script.as_str()], args].concat().join(" ")),
            status: output.status,
            stdout: output.stdout,
            stderr: output.stderr,
            account: self.aws.account(),
        }
    }

    #[track_caller]
    fn require_screened(&self) {
        if let Err(message) = screen(&self.terraform, &self.shell.path("")) {
            panic!("{message}");
        }
    }

    /// Lets the learner run Terraform here until `backlings serve` stops. Each command first gets the
    /// latest version of their files, and `lab NAME` runs each of their `scripts`.
    pub fn serve(&self, situation: &str, scripts: &[&str], commands: &[&str]) -> ! {
        let lab_dir = PathBuf::from(tool_runner::variable("BACKLINGS_LAB_DIR"));
        let copies = Vec::from_iter(self.learner_files.iter().map(|path| {
            let original = lab_dir.join(name_of_file(path));
            (original, self.shell.path(path))
        }));

        let (terraform, dir) = (self.terraform.clone(), self.shell.path(""));
        let wrappers = self.wrappers(move |_| {
            for (original, copy) in &copies {
                let copied = fs::read(original).and_then(|bytes| fs::write(copy, bytes));
                copied
                    .map_err(|error| format!("{} can't be copied: {error}", original.display()))?;
            }
            screen(&terraform, &dir)
        });

        let terminal = Terminal::new(&wrappers.each_ref());
        for script in scripts {
            let dir = self.shell.quoted_path("");
            let original = quote(&lab_dir.join(script).to_string_lossy());
            let code = format!(
                r#"cd {dir} && tr -d '\r' <{original} >{script} && exec bash -u ./{script} "$@""#
            );
            terminal.program(script, &code);
        }

        terminal.print_instructions(situation, commands);
        println!("Each command uses a copy of your saved files. To start over, restart `serve`.");
        loop {
            Process::require_all_running();
            thread::sleep(PROVIDER_CHECK_INTERVAL);
        }
    }
}

/// Screens the configuration in `dir`, and lets Terraform explain a syntax error.
fn screen(terraform: &Tool, dir: &Path) -> Result<(), String> {
    let Err(rejection) = screen_directory(dir) else {
        return Ok(());
    };

    // `fmt` only parses, so it is safe without the screening.
    if let Rejection::Syntax(_) = rejection {
        let args = ["fmt", "-no-color", "-write=false", "-recursive"];
        let errors = excerpt::errors(&terraform.run_in(dir, &args).stderr).join("\n");
        if !errors.is_empty() {
            return Err(format!("the configuration has a syntax error\n{errors}"));
        }
    }
    Err(rejection.into_message())
}

fn name_of_file(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Sets up the environment in which Terraform runs.
fn configure(tool: Tool, aws: &Aws) -> Tool {
    let empty_dir = tool.home().join("providers");
    let settings_file = tool.home().join("terraform.rc");
    let quoted_dir = serde_json::Value::from(empty_dir.to_string_lossy()).to_string();
    let settings = CLI_SETTINGS.replace("\"EMPTY\"", &quoted_dir);
    fs::create_dir(&empty_dir)
        .and_then(|()| fs::write(&settings_file, settings))
        .expect("the tests can write to their temporary directory");

    aws.configure(tool)
        .env("TF_CLI_CONFIG_FILE", &settings_file.to_string_lossy())
        .env("TF_REATTACH_PROVIDERS", &Provider::get(aws).attachment)
}

fn announce(subcommand: &str) {
    tool_runner::announce(&format!("terraform {subcommand}"));
}
