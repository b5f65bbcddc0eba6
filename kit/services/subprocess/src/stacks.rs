//! Asks a program that doesn't respond where its threads are.

use std::thread;
use std::time::{Duration, Instant};

use test_events::Activity;

use crate::process_tree::ProcessTree;
use crate::{Process, inspection, report, signal};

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
        // Only the `Process` can tell a running program from one that has exited but isn't reaped yet.
        let activity = inspection::activity(self.pid()).filter(|_| self.cpu_time().is_some());
        let Some(activity) = activity else {
            return String::new();
        };

        let state = match activity {
            Activity::Busy => "The program is using the CPU.",
            Activity::Idle => "The program is idle.",
        };

        self.inspector.remove_stacks_file();

        // Discard what the program printed in the meantime.
        read();
        let mut text = format!("{state}\n");
        if signal::request_stacks(&ProcessTree::of(self.pid()).pids()) {
            text += &self.read_dump(read);
        }
        let lines = Vec::from_iter(text.lines());
        report::section_with("Stacks:", &lines, |it| it.activity(activity))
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
