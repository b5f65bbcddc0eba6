//! Tells backlings that one of a lab's programs was killed or couldn't run.
//!
//! backlings then reports an environment error instead of the tests' results, and picks the cause out
//! of the program's log.

use std::process::ExitStatus;

use crate::system;

const SIGKILL: i32 = 9;

/// A failure of the machine, as opposed to the learner's answer.
pub enum Outage {
    /// The program with this name got SIGKILL.
    Killed(String),
    /// A program went wrong in another way.
    Failed {
        /// A sentence such as "Prometheus didn't start".
        problem: String,
        /// What the program printed.
        log: String,
    },
}

impl Outage {
    /// Describes a program that shouldn't have ended with `status`.
    pub fn ended(name: &str, status: ExitStatus, log: String) -> Self {
        if system::signal_of(status) == Some(SIGKILL) {
            return Self::Killed(name.into());
        }
        let problem = format!("{name} stopped unexpectedly ({status})");
        Self::Failed { problem, log }
    }

    /// Describes a program that couldn't be executed.
    pub fn cannot_run(name: &str, error: &std::io::Error) -> Self {
        Self::Failed {
            problem: format!("cannot run {name}: {error}"),
            log: String::new(),
        }
    }

    /// Tells backlings, and lets the test continue.
    pub fn report(&self) {
        match self {
            Self::Killed(name) => test_events::program_killed(name),
            Self::Failed { problem, log } => test_events::program_failed(problem, log),
        }
    }

    /// Tells backlings, and ends the test.
    pub fn fail(&self) -> ! {
        self.report();
        match self {
            Self::Killed(name) => panic!("{name} was killed"),
            Self::Failed { problem, .. } => panic!("{problem}"),
        }
    }
}
