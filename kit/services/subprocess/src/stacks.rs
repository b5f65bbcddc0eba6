//! Asks a program that doesn't respond where its threads are.

use std::thread;
use std::time::{Duration, Instant};

use crate::process_tree::ProcessTree;
use crate::{Process, poll, report, signal, system};

/// A program is busy if it uses `BUSY_CPU_TIME` within `SAMPLE_TIME`, or is runnable throughout.
const SAMPLE_TIME: Duration = Duration::from_millis(100);
const BUSY_CPU_TIME: Duration = Duration::from_millis(30);

/// The stacks are complete once the output has paused for this long.
const PAUSE: Duration = Duration::from_millis(100);
const MAX_WAIT: Duration = Duration::from_secs(2);

impl Process {
    /// Returns the section of a report that says whether the program is busy and, in Python and Go,
    /// has its stacks. A Go program exits as a result, so only call this for a test that has failed.
    pub fn stacks(&self) -> String {
        self.log.divert();
        let section = self.stacks_from(|| self.log.take_diverted());
        self.log.end_diversion();
        section
    }

    /// Like [`Process::stacks`], for a caller that reads stderr itself. `read` returns what has
    /// arrived since its last call, and must not block.
    pub fn stacks_from(&self, mut read: impl FnMut() -> String) -> String {
        // backlings recognizes this wording.
        let state = match self.is_busy() {
            Some(true) => "The program is using the CPU.",
            Some(false) => "The program is idle.",
            None => return String::new(),
        };

        // Discard what the program printed in the meantime.
        read();
        let mut text = format!("{state}\n");
        if signal::request_stacks(&ProcessTree::of(self.pid()).pids()) {
            text += &self.read_dump(read);
        }
        report::section("Stacks:", &Vec::from_iter(text.lines()))
    }

    /// Returns `None` if the process has exited.
    fn is_busy(&self) -> Option<bool> {
        let before = self.cpu_time()?;
        let start = Instant::now();

        // On an overloaded machine, even an infinite loop gets little CPU time.
        let pids = ProcessTree::of(self.pid()).pids();
        let is_asleep = || (!system::has_runnable_thread(&pids)).then_some(());
        let has_slept = poll(SAMPLE_TIME, is_asleep).is_some();

        thread::sleep(SAMPLE_TIME.saturating_sub(start.elapsed()));
        Some(self.cpu_time()? >= before + BUSY_CPU_TIME || !has_slept)
    }

    fn read_dump(&self, mut read: impl FnMut() -> String) -> String {
        let start = Instant::now();
        let mut text = String::new();
        while start.elapsed() < MAX_WAIT {
            // Go writes its stacks piece by piece and then exits, so a pause may only be the machine's load.
            let has_more = text.contains("SIGQUIT: quit") && self.wait(Duration::ZERO).is_none();
            thread::sleep(PAUSE);
            let chunk = read();
            if chunk.is_empty() && !text.is_empty() && !has_more {
                break;
            }
            text += &chunk;
        }
        text
    }
}
