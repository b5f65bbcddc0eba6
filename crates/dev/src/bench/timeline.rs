//! Follows the diagnostic log of watch mode, and notes when each milestone appears in it.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Seek, SeekFrom};
use std::path::Path;
use std::time::{Duration, Instant};

use backlings_base::logging::Milestone;

/// The lines that have been added to a log since a moment, such as a save.
pub(super) struct Timeline {
    log: BufReader<File>,
    start: Instant,
    /// Each complete line, with the time from the start until it was read.
    lines: Vec<(String, Duration)>,
    incomplete_line: String,
}

impl Timeline {
    /// Starts now, at the end of the log.
    pub(super) fn start(log: &Path) -> io::Result<Self> {
        let mut file = File::open(log)?;
        file.seek(SeekFrom::End(0))?;

        Ok(Self {
            log: BufReader::new(file),
            start: Instant::now(),
            lines: Vec::new(),
            incomplete_line: String::new(),
        })
    }

    /// Reads the new lines.
    pub(super) fn update(&mut self) -> io::Result<()> {
        while self.log.read_line(&mut self.incomplete_line)? > 0 {
            if self.incomplete_line.ends_with('\n') {
                let line = std::mem::take(&mut self.incomplete_line);
                self.lines.push((line, self.start.elapsed()));
            }
        }
        Ok(())
    }

    /// Returns the time until the first of these milestones, if there has been one.
    pub(super) fn earliest(&self, milestones: &[Milestone]) -> Option<Duration> {
        let is_wanted = |line: &str| milestones.iter().any(|it| it.count_in(line) > 0);
        let (_, time) = self.lines.iter().find(|(line, _)| is_wanted(line))?;
        Some(*time)
    }
}
