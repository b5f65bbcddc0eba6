//! A workspace on a disposable machine with one container engine.

use std::path::Path;
use std::process::{Command, Stdio};

use crate::support::installers::SERVERS;
use crate::support::programs::succeeds;
use crate::support::pty::eventually;
use crate::support::{TestProject, stderr};

const SCRIPT: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tools/setup/containers/sandbox.sh"
);

#[derive(Clone, Copy)]
pub enum Engine {
    Docker,
    Podman,
}

impl Engine {
    fn name(self) -> &'static str {
        match self {
            Self::Docker => "docker",
            Self::Podman => "podman",
        }
    }
}

/// Dropping this ends everything that runs in it.
pub struct Sandbox {
    pub project: TestProject,
    engine: Engine,
}

impl Sandbox {
    pub fn start(project: TestProject, engine: Engine) -> Self {
        let sandbox = Self { project, engine };
        let mut start = sandbox.script(&["start", engine.name()]);
        start.env("BACKLINGS_SERVER_PATH", &*SERVERS);
        succeeds(start);
        sandbox
    }

    /// Adds stand-ins for the base images of the Dockerfile in `dir`.
    pub fn add_base_images(&self, dir: &Path) {
        succeeds(self.script(&["images", dir.to_str().unwrap()]));
    }

    /// Returns a command that runs backlings in the sandbox.
    pub fn backlings(&self, args: &[&str]) -> Command {
        // A signal for the command itself would only reach the process that has entered the sandbox.
        let launcher = ["run", "sh", "-c", r#"echo $$ >~/pid && exec "$@""#, "sh"];
        let program = [env!("CARGO_BIN_EXE_backlings")];
        self.script(&[&launcher[..], &program, args].concat())
    }

    /// Runs a script in the sandbox, and returns its output. `$ENGINE` is the engine's command.
    #[track_caller]
    pub fn shell(&self, script: &str) -> String {
        let mut shell = self.script(&["run", "sh", "-ec", script]);
        shell.env("ENGINE", self.engine.name());
        succeeds(shell)
    }

    /// Lists the engine's containers, volumes and named images. The unnamed ones are its build cache.
    pub fn inventory(&self) -> String {
        let containers = match self.engine {
            Engine::Docker => "docker ps --all --quiet",
            Engine::Podman => "podman ps --all --external --quiet",
        };
        self.shell(&format!(
            "{containers}
            $ENGINE volume ls --quiet
            $ENGINE images --filter=dangling=false --format={{{{.Repository}}}} | sort"
        ))
    }

    /// Runs backlings, and presses Ctrl-C once the learner's code has started `sleep 86400`.
    #[track_caller]
    pub fn interrupt_sleep(&self, args: &[&str]) {
        let mut command = self.backlings(args);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();

        // backlings has its own time limits, and a build on a busy machine can outlast a test's.
        while !self.is_sleeping() {
            assert_eq!(child.try_wait().unwrap(), None, "`sleep` never started");
        }
        self.shell("kill -INT $(cat ~/pid)");

        assert_eq!(child.wait().unwrap().code(), Some(130));
        eventually("the end of `sleep`", || !self.is_sleeping());
    }

    fn is_sleeping(&self) -> bool {
        let processes = self.shell("ps -e -o args");
        let mut commands = processes.lines();
        commands.any(|command| command.ends_with("sleep 86400"))
    }

    fn script(&self, args: &[&str]) -> Command {
        let dir = self.project.path().join("sandbox");
        let args = [&[dir.to_str().unwrap()], args].concat();

        let mut command = self.project.command_with(SCRIPT.as_ref(), &args);
        // backlings would look for the engine and for kind only there.
        command.env_remove("BACKLINGS_SERVER_PATH");
        command
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        let output = self.script(&["stop"]).output().unwrap();
        let has_failed = std::thread::panicking();
        assert!(output.status.success() || has_failed, "{}", stderr(&output));
    }
}
