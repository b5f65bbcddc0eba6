//! One process of a node, which is driven one line at a time.

use std::io::{BufRead, ErrorKind, Write};
use std::process::{ChildStderr, ChildStdin, ChildStdout, Command};
use std::time::{Duration, Instant};
use std::{fmt, mem};

use subprocess::{PATIENCE, Process, describe_exit, has_timed_out, record_timeout};

use crate::{launcher, pipe};

const MAX_LINE_BYTES: usize = 1 << 20;

/// The most that a node may log during one event.
const MAX_LOG_BYTES: usize = 64 << 20;

/// How much of one event's log is kept, counting from its end.
const KEPT_LOG_BYTES: usize = 256 << 10;

/// How long a node may take to respond to an event.
const RESPONSE_LIMIT: Duration = Duration::from_secs(20);
const LIMIT_AFTER_A_TIMEOUT: Duration = Duration::from_secs(2);

/// The longest wait for a pipe. Any time beyond it is the machine's fault, and doesn't count.
const TICK: Duration = Duration::from_millis(100);

/// Why a node didn't respond with one line.
#[derive(Debug)]
pub(crate) enum StepError {
    /// The process has ended, as this text describes.
    Exited(String),
    Silent,
    /// The line begins with this text.
    TooLong(String),
    NotUtf8(String),
    /// The output begins with this text.
    EndlessOutput(String),
    EndlessLog,
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Exited(_) => "a node exited instead of responding to an event",
            Self::Silent => {
                "a node didn't respond to an event. Does it end its line with a newline and flush \
                 standard output?"
            }
            Self::TooLong(_) => "a node wrote a line of more than 1 MiB",
            Self::NotUtf8(_) => "a node wrote a line that isn't UTF-8",
            Self::EndlessOutput(_) => {
                "a node doesn't stop writing to standard output. Is it stuck in a loop?"
            }
            Self::EndlessLog => {
                "a node doesn't stop writing to standard error. Is it stuck in a loop, or is \
                 `start` still compiling?"
            }
        })
    }
}

/// A running node, which is killed on drop. Each of its pipes is `None` once it's closed.
pub(crate) struct NodeProcess {
    process: Process,
    stdin: Option<ChildStdin>,
    stdout: Option<ChildStdout>,
    stderr: Option<ChildStderr>,
    /// The output that hasn't been returned yet.
    unread: Vec<u8>,
    /// The end of the log that hasn't been returned yet, and the number of bytes before it.
    log: Vec<u8>,
    omitted_log_bytes: usize,
    total_log_bytes: usize,
    /// Whether the next line may still be a launcher's.
    is_in_banner: bool,
}

impl NodeProcess {
    /// Runs `command`, such as [`launcher::node_command`]. An error is a failure message.
    pub fn spawn(command: Command) -> Result<Self, String> {
        let is_in_banner = launcher::has_banner(&command);
        let (process, pipes) = Process::spawn_with_pipes(command)?;
        pipe::set_nonblocking(&pipes.stdin);
        pipe::set_nonblocking(&pipes.stdout);
        pipe::set_nonblocking(&pipes.stderr);
        Ok(Self {
            process,
            stdin: Some(pipes.stdin),
            stdout: Some(pipes.stdout),
            stderr: Some(pipes.stderr),
            unread: Vec::new(),
            log: Vec::new(),
            omitted_log_bytes: 0,
            total_log_bytes: 0,
            is_in_banner,
        })
    }

    /// Sends an event's line, and returns the node's line. Neither has a newline.
    pub fn step(&mut self, event: &str) -> Result<String, StepError> {
        let response = self.expect_line(format!("{event}\n").as_bytes());
        self.process.end_startup();
        response
    }

    /// Closes stdin, and reads one more line. A correct node exits instead.
    pub fn close(&mut self) -> Result<String, StepError> {
        self.stdin = None;
        self.expect_line(&[])
    }

    /// Closes stdin, and returns a line that the node has written but no event asked for.
    pub fn surplus_line(&mut self) -> Option<String> {
        self.stdin = None;
        self.exchange(&[], || 10 * TICK).ok()
    }

    /// Returns what the node has written to stderr since the last call, or the end of that.
    pub fn take_log(&mut self) -> String {
        let log = mem::take(&mut self.log);
        let log = String::from_utf8_lossy(&log);
        match mem::take(&mut self.omitted_log_bytes) {
            0 => log.into(),
            bytes => format!("({bytes} bytes omitted)\n{log}"),
        }
    }

    /// Returns how much the node has ever written to stderr.
    pub fn total_log_bytes(&self) -> usize {
        self.total_log_bytes
    }

    /// Returns the section of a report that says where a silent node is. This may end the process.
    pub fn stacks(&mut self) -> String {
        self.process.stacks_from(|| {
            let mut bytes = Vec::new();
            pipe::drain(&mut self.stderr, &mut bytes);
            String::from_utf8_lossy(&bytes).into()
        })
    }

    fn expect_line(&mut self, input: &[u8]) -> Result<String, StepError> {
        use StepError::{EndlessLog, EndlessOutput, Silent};
        let limit = || {
            if has_timed_out() {
                LIMIT_AFTER_A_TIMEOUT
            } else {
                RESPONSE_LIMIT
            }
        };
        let expected = match input {
            [] => "a node to exit after its input has ended",
            _ => "a node's response to an event",
        };
        let wait = self.process.begin_wait(expected, limit());
        let response = self.exchange(input, limit);
        drop(wait);

        if let Err(Silent | EndlessOutput(_) | EndlessLog) = response {
            record_timeout();
        }
        response
    }

    /// Writes `input`, and reads a line.
    fn exchange(&mut self, mut input: &[u8], limit: fn() -> Duration) -> Result<String, StepError> {
        let (mut waited, mut logged) = (Duration::ZERO, 0);
        // The values of `waited` when each stream last had data.
        let (mut last_output, mut last_log) = (waited, waited);
        loop {
            let start = Instant::now();
            input = self.write(input);
            if input.is_empty()
                && let Some(line) = self.take_line()?
            {
                return Ok(line);
            }
            let is_late = waited >= limit();
            if self.unread.len() > MAX_LINE_BYTES || is_late && last_output >= PATIENCE {
                return Err(StepError::EndlessOutput(lossy(&self.unread)));
            }
            let keeps_logging = last_log >= PATIENCE && (is_late || logged > KEPT_LOG_BYTES);
            if keeps_logging || logged > MAX_LOG_BYTES {
                return Err(StepError::EndlessLog);
            } else if is_late {
                return Err(StepError::Silent);
            }

            let stdin = self.stdin.as_ref().filter(|_| !input.is_empty());
            pipe::wait(stdin, self.stdout.as_ref(), self.stderr.as_ref(), TICK);
            if pipe::drain(&mut self.stdout, &mut self.unread) > 0 {
                last_output = waited;
            }
            // This comes second, so that whatever the node logged before a line belongs to its event.
            if let count @ 1.. = self.read_log() {
                (logged, last_log) = (logged + count, waited);
            }
            waited += start.elapsed().min(TICK);
        }
    }

    /// Writes as much as the pipe accepts, and returns the rest.
    fn write<'a>(&mut self, input: &'a [u8]) -> &'a [u8] {
        let stdin = self.stdin.as_mut().filter(|_| !input.is_empty());
        match stdin.map(|stdin| stdin.write(input)) {
            Some(Ok(count)) => &input[count..],
            Some(Err(error)) if error.kind() == ErrorKind::WouldBlock => input,
            // If the node has exited, it may have left a line that says why.
            _ => &[],
        }
    }

    /// Returns the number of new bytes.
    fn read_log(&mut self) -> usize {
        let count = pipe::drain(&mut self.stderr, &mut self.log);
        let excess = self.log.len().saturating_sub(KEPT_LOG_BYTES);
        self.log.drain(..excess);
        self.omitted_log_bytes += excess;
        self.total_log_bytes += count;
        count
    }

    /// Returns the node's next line, if all of it has arrived.
    fn take_line(&mut self) -> Result<Option<String>, StepError> {
        loop {
            // Unlike `position`, this is fast in an unoptimized build.
            let end = self.unread.as_slice().skip_until(b'\n').unwrap_or(0);
            let is_complete = self.unread[..end].ends_with(b"\n");
            let line = &self.unread[..end - usize::from(is_complete)];
            if line.len() > MAX_LINE_BYTES {
                return Err(StepError::TooLong(lossy(line)));
            } else if !is_complete && self.stdout.is_some() {
                return Ok(None);
            } else if end == 0 {
                let status = self.process.wait(20 * TICK);
                self.read_log();
                let how = status.map_or("closed standard output".into(), describe_exit);
                return Err(StepError::Exited(how));
            }
            self.is_in_banner &= launcher::is_banner(line);
            let line = String::from_utf8(line.into()).map_err(|_| StepError::NotUtf8(lossy(line)));
            self.unread.drain(..end);
            if !self.is_in_banner {
                return line.map(Some);
            }
        }
    }
}

fn lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn shell(script: &str) -> NodeProcess {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        NodeProcess::spawn(command).unwrap()
    }

    #[test]
    fn a_log_line_belongs_to_its_event() {
        let mut node = shell("while read line; do echo got $line >&2; echo $line; done");
        for event in ["a", "b", "c"] {
            assert_eq!(node.step(event).unwrap(), event);
            assert_eq!(node.take_log(), format!("got {event}\n"));
        }
        assert_eq!(node.surplus_line(), None);
    }

    #[test]
    fn an_exit_is_described() {
        let error = shell("exit 3").step("a").unwrap_err();
        assert!(matches!(error, StepError::Exited(how) if how == "exited with status 3"));
    }

    #[test]
    fn a_long_line_is_rejected() {
        let error = shell("head -c 2000000 /dev/zero").step("a").unwrap_err();
        assert!(matches!(error, StepError::TooLong(_)));
    }

    #[test]
    fn a_line_may_exceed_the_capacity_of_a_pipe() {
        let event = "é".repeat(50_000);
        assert_eq!(
            shell("read -r line; echo $line").step(&event).unwrap(),
            event
        );
    }

    #[test]
    fn a_long_log_keeps_its_end() {
        let mut node = shell("read line; head -c 5000000 /dev/zero >&2; echo end >&2; echo 1");
        assert_eq!(node.step("a").unwrap(), "1");
        let log = node.take_log();
        assert!(log.len() < 2 * KEPT_LOG_BYTES && log.ends_with("end\n"));
    }

    #[test]
    fn endless_output_is_stopped_on_either_stream() {
        let exchange = |script| shell(script).exchange(&vec![b'a'; 2 << 20], || RESPONSE_LIMIT);
        assert!(matches!(
            exchange("cat /dev/zero >&2"),
            Err(StepError::EndlessLog)
        ));
        assert!(matches!(
            exchange("yes {}"),
            Err(StepError::EndlessOutput(_))
        ));
    }

    #[test]
    fn only_npms_banner_is_skipped() {
        let script = r"printf '\n> start\n> node main.js\n\n'; cat";
        assert_eq!(shell(script).step("a").unwrap(), "");
        let mut node = shell(&format!("npm() {{ {script}; }}; npm start"));
        for event in ["a", "> b"] {
            assert_eq!(node.step(event).unwrap(), event);
        }
    }

    #[test]
    fn a_node_behind_a_wrapper_is_killed_too() {
        let mut node = shell("(echo 1; exec sleep 600) & wait");
        node.step("a").unwrap();
        let mut stdout = node.stdout.take();
        drop(node);
        let has_ended = || {
            pipe::drain(&mut stdout, &mut Vec::new());
            stdout.is_none().then_some(())
        };
        assert!(subprocess::poll(PATIENCE, has_ended).is_some());
    }

    #[test]
    fn a_second_line_is_found() {
        let mut node = shell("read line; echo 1; echo 2");
        assert_eq!(node.step("a").unwrap(), "1");
        assert_eq!(node.surplus_line().as_deref(), Some("2"));
    }
}
