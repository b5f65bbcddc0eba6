//! Runs a program in a pseudo-terminal, to observe it the way a learner would.

use std::cell::RefCell;
use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;
use std::process::{Child, Command};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use rustix::fs::{Mode, OFlags};
use rustix::io::{FdFlags, fcntl_setfd};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{Winsize, tcsetwinsize};

/// The default timeout for expected output.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A program running in a 100x40 terminal.
pub(super) struct Terminal {
    child: Child,
    master: File,
    /// The output as it is read. The channel closes along with the terminal.
    chunks: mpsc::Receiver<Vec<u8>>,
    /// The chunks received since the last `clear`.
    output: RefCell<Vec<u8>>,
}

impl Terminal {
    pub(super) fn spawn(program: &Path, dir: &Path, args: &[&str]) -> anyhow::Result<Self> {
        let mut command = Command::new(program);
        command.args(args).current_dir(dir);
        Self::run(command)
    }

    /// Starts `command` in a new pseudo-terminal, with a thread that reads its output.
    pub(super) fn run(mut command: Command) -> anyhow::Result<Self> {
        // The child must not inherit the master side, or the terminal would never close. On systems
        // where `openpt` has no CLOEXEC flag, a process spawned at the same moment can still
        // inherit it.
        let flags = OpenptFlags::RDWR | OpenptFlags::NOCTTY;
        #[cfg(target_os = "linux")]
        let flags = flags | OpenptFlags::CLOEXEC;
        let master = openpt(flags).context("cannot open a pseudo-terminal")?;
        fcntl_setfd(&master, FdFlags::CLOEXEC)?;
        grantpt(&master)?;
        unlockpt(&master)?;

        let size = Winsize {
            ws_row: 40,
            ws_col: 100,
            ws_xpixel: 0,
            ws_ypixel: 0,
        };
        tcsetwinsize(&master, size)?;

        let name = ptsname(&master, Vec::new())?;
        // Without NOCTTY, a session leader would adopt the terminal, and get SIGHUP when it closes.
        let flags = OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC;
        let slave = rustix::fs::open(name, flags, Mode::empty())?;

        log::debug!(
            "starting `{}` in a pseudo-terminal",
            crate::command::command_line(&command)
        );
        let child = command
            .env("TERM", "xterm-256color")
            .stdin(slave.try_clone()?)
            .stdout(slave.try_clone()?)
            .stderr(slave)
            .spawn()
            .with_context(|| format!("cannot start {}", command.get_program().display()))?;

        let master = File::from(master);
        let (sender, chunks) = mpsc::channel();
        let mut reader = master.try_clone()?;
        backlings_base::sync::spawn("pty", move || {
            let mut buffer = [0; 16 << 10];
            // Linux reports a closed terminal as a read error, so treat errors as EOF.
            while let Ok(count @ 1..) = reader.read(&mut buffer) {
                let _ = sender.send(buffer[..count].to_vec());
            }
        })?;

        Ok(Self {
            child,
            master,
            chunks,
            output: RefCell::default(),
        })
    }

    pub(super) fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Returns the resident memory in MiB, if the OS reports it.
    pub(super) fn memory(&self) -> Option<f64> {
        self.size("VmRSS:")
    }

    /// Returns the anonymous resident memory in MiB. This excludes the mapped executable, which
    /// dominates in a test build.
    pub(super) fn anonymous_memory(&self) -> Option<f64> {
        self.size("RssAnon:")
    }

    fn size(&self, key: &str) -> Option<f64> {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.pid())).ok()?;
        let line = status.lines().find_map(|line| line.strip_prefix(key))?;
        let kib: f64 = line.split_whitespace().next()?.parse().ok()?;
        Some(kib / 1024.0)
    }

    pub(super) fn send(&mut self, keys: &str) -> anyhow::Result<()> {
        Ok(self.master.write_all(keys.as_bytes())?)
    }

    pub(super) fn is_running(&mut self) -> anyhow::Result<bool> {
        Ok(self.child.try_wait()?.is_none())
    }

    /// Returns whether the output so far contains `needle`.
    pub(super) fn has_shown(&self, needle: &str) -> bool {
        let mut output = self.output.borrow_mut();
        output.extend(self.chunks.try_iter().flatten());
        String::from_utf8_lossy(&output).contains(needle)
    }

    /// Discards the output received so far.
    pub(super) fn clear(&self) {
        self.chunks.try_iter().for_each(drop);
        self.output.take();
    }

    /// Waits until one of these strings appears in the output.
    pub(super) fn wait_for(&self, any: &[&str]) -> anyhow::Result<()> {
        self.wait_for_within(any, TIMEOUT)
    }

    /// Waits until the output contains one of the `needles`, for at most `timeout`.
    pub(super) fn wait_for_within(
        &self,
        needles: &[&str],
        timeout: Duration,
    ) -> anyhow::Result<()> {
        let deadline = Instant::now() + timeout;
        let mut output = self.output.borrow_mut();
        loop {
            output.extend(self.chunks.try_iter().flatten());
            let appears = |needle: &&str| {
                let mut windows = output.windows(needle.len());
                windows.any(|window| window == needle.as_bytes())
            };
            if needles.iter().any(appears) {
                return Ok(());
            }

            let next_chunk = match deadline.checked_duration_since(Instant::now()) {
                Some(time_left) => self.chunks.recv_timeout(time_left).ok(),
                None => None,
            };
            let Some(chunk) = next_chunk else {
                let text = String::from_utf8_lossy(&output);
                anyhow::bail!(
                    "expected one of {needles:?} on the screen, but the output was: {}",
                    console::strip_ansi_codes(&text)
                );
            };
            output.extend(chunk);
        }
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // The child may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
