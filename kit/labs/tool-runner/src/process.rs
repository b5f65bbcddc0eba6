//! A tool that keeps running in the background, such as a server.

use std::fs::{self, File};
use std::process::{Child, Command};
use std::sync::Mutex;
use std::time::Duration;

use bash_runner::Outage;
use subprocess::{lock, poll_for, poll_silently};

use crate::Tool;

/// The file in the tool's home directory that gets both of its output streams.
const LOG: &str = "log";

/// How long a process may take to become ready. A working one always does, so this is generous.
const STARTUP_LIMIT: Duration = Duration::from_secs(50);

/// How long a dying process may take to exit after its connections have closed.
const EXIT_LIMIT: Duration = Duration::from_secs(2);

/// Every process that should be running.
static RUNNING: Mutex<Vec<Running>> = Mutex::new(Vec::new());

struct Running {
    name: String,
    child: Child,
    tool: Tool,
}

impl Running {
    fn outage(&mut self) -> Option<Outage> {
        let status = self.child.try_wait().ok()??;
        Some(Outage::ended(&self.name, status, log_of(&self.tool)))
    }
}

/// A process that has to run until it is dropped. If it ends sooner, the verdict is an environment error.
pub struct Process {
    name: String,
    tool: Tool,
}

impl Process {
    /// Starts `tool` in its home directory, which no other process may use. Errors call it `name`.
    pub fn start(name: &str, tool: Tool, args: &[&str]) -> Self {
        let log = File::create(tool.home().join(LOG)).expect("the tests can write a file");
        let same_log = log.try_clone().expect("the tests can open a file");

        let mut command = tool.command(args);
        command.stdout(log).stderr(same_log);
        let child = bash_runner::spawn(&mut command)
            .unwrap_or_else(|error| Outage::cannot_run(name, &error).fail());

        lock(&RUNNING).push(Running {
            name: name.into(),
            child,
            tool: tool.clone(),
        });
        Self {
            name: name.into(),
            tool,
        }
    }

    /// Returns the tool, whose home directory has the process's files.
    pub fn tool(&self) -> &Tool {
        &self.tool
    }

    /// Returns everything that the process has printed.
    pub fn log(&self) -> String {
        log_of(&self.tool)
    }

    /// Sends SIGHUP, which asks a server to reload its configuration.
    pub fn hang_up(&self) {
        // The lock keeps other threads from reaping the process, which would free its ID for reuse.
        let mut running = lock(&RUNNING);
        for process in running.iter_mut() {
            if process.tool.home() == self.tool.home() && process.outage().is_none() {
                let kill = format!("kill -HUP {}", process.child.id());
                let status = Command::new("/bin/sh").args(["-c", &kill]).status();
                status.expect("the tests can run sh");
            }
        }
    }

    /// Calls `check` until it returns a value, which shows that the process has started.
    pub fn wait_until_ready<T>(&self, mut check: impl FnMut() -> Option<T>) -> T {
        let result = poll_for(
            format_args!("{} to start", self.name),
            STARTUP_LIMIT,
            || {
                Self::require_all_running();
                check()
            },
        );

        result.unwrap_or_else(|| {
            let problem = format!("{} didn't start", self.name);
            let log = self.log();
            Outage::Failed { problem, log }.fail()
        })
    }

    /// Ends the test if any process has ended, because the test may be waiting for its work.
    pub fn require_all_running() {
        require_all_running_for(Duration::ZERO);
    }

    /// Ends the test if any process is about to end, which would explain a broken connection.
    pub fn require_none_dying() {
        require_all_running_for(EXIT_LIMIT);
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let is_ours = |process: &mut Running| process.tool.home() == self.tool.home();
        let ours = Vec::from_iter(lock(&RUNNING).extract_if(.., is_ours));

        for mut process in ours {
            if let Some(outage) = process.outage() {
                outage.report();
            }
            process.child.kill().ok();
            process.child.wait().ok();
        }
    }
}

fn require_all_running_for(time: Duration) {
    if let Some(outage) =
        poll_silently(time, || lock(&RUNNING).iter_mut().find_map(Running::outage))
    {
        outage.fail();
    }
}

fn log_of(tool: &Tool) -> String {
    let bytes = fs::read(tool.home().join(LOG)).unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}
