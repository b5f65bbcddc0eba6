//! Runs an editor's command, and keeps its output in order to say why it failed.

use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use backlings_base::logging::LogError;
use backlings_base::text;

use crate::{Style, sanitize};

/// How much of the output is kept. The reason comes first, and any stack trace after it.
const MAX_OUTPUT_BYTES: usize = 4096;
const REASON_LINES: usize = 2;
const MAX_REASON_LENGTH: usize = 200;

/// How long to wait for more output from a failed editor, whose daemon may keep the pipe open.
const OUTPUT_TIMEOUT: Duration = Duration::from_millis(500);

/// Why an editor didn't open a file. The message continues a sentence that begins with its name.
#[derive(Debug, thiserror::Error)]
pub enum EditorError {
    #[error("wasn't found")]
    NotFound,
    #[error("couldn't be started: {0}")]
    NotStarted(io::Error),
    #[error("failed ({0})")]
    Failed(ExitStatus),
    #[error("said \"{0}\"")]
    Reported(String),
}

impl From<io::Error> for EditorError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::NotFound => Self::NotFound,
            _ => Self::NotStarted(error),
        }
    }
}

/// An editor that has been started. It must be waited for, or it remains a zombie.
pub struct Running {
    child: Child,
    output: Output,
    started: Instant,
}

enum Output {
    /// A file, because a closed pipe could kill an editor that outlives backlings.
    File(File),
    /// The chunks of standard error, which also go to the terminal.
    Copied(mpsc::Receiver<Vec<u8>>),
    Discarded,
}

impl Running {
    /// Starts an editor in this terminal.
    ///
    /// # Errors
    /// Fails if the editor can't be started.
    pub fn in_terminal(mut command: Command) -> Result<Self, EditorError> {
        let (mut reader, writer) = io::pipe()?;
        let (sender, chunks) = mpsc::channel();
        let copy = move || {
            let mut buffer = [0; MAX_OUTPUT_BYTES];
            let mut total = 0;
            while let Ok(length @ 1..) = reader.read(&mut buffer) {
                let _ = io::stderr().write_all(&buffer[..length]);
                if total < MAX_OUTPUT_BYTES {
                    total += length;
                    let _ = sender.send(buffer[..length].to_vec());
                }
            }
        };
        backlings_base::sync::spawn("editor output", copy)?;

        Self::spawn(command.stderr(writer), Output::Copied(chunks))
    }

    /// Starts an editor that has its own window.
    ///
    /// # Errors
    /// Fails if the editor can't be started.
    pub fn in_background(mut command: Command) -> Result<Self, EditorError> {
        command.stdin(Stdio::null());
        let output = match tempfile::tempfile().log_error("creating a file for the editor's output")
        {
            Some(file) => {
                command.stdout(file.try_clone()?).stderr(file.try_clone()?);
                Output::File(file)
            }
            None => {
                command.stdout(Stdio::null()).stderr(Stdio::null());
                Output::Discarded
            }
        };

        // A separate process group keeps Ctrl-C in our terminal from reaching the editor.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        Self::spawn(&mut command, output)
    }

    fn spawn(command: &mut Command, output: Output) -> Result<Self, EditorError> {
        let child = command
            .spawn()
            .inspect_err(|error| log::warn!("the editor couldn't be started: {error}"))?;
        log::info!("started the editor as process {}", child.id());

        Ok(Self {
            child,
            output,
            started: Instant::now(),
        })
    }

    /// Waits for the command to end.
    ///
    /// # Errors
    /// Fails if the command does.
    pub fn wait(mut self) -> Result<(), EditorError> {
        let status = self.child.wait()?;
        log::info!(
            "the editor (process {}) ended after {:.1?}: {status}",
            self.child.id(),
            self.started.elapsed()
        );
        if status.success() {
            return Ok(());
        }

        Err(match reason(&self.output.read()) {
            Some(reason) => EditorError::Reported(reason),
            None => EditorError::Failed(status),
        })
    }
}

impl Output {
    fn read(self) -> Vec<u8> {
        let mut bytes = Vec::new();
        match self {
            // Without the output, the exit status is reported instead.
            Self::File(mut file) => {
                file.rewind().log_error("rewinding the editor's output");
                file.take(MAX_OUTPUT_BYTES as u64)
                    .read_to_end(&mut bytes)
                    .log_error("reading the editor's output");
            }
            Self::Copied(chunks) => {
                while let Ok(chunk) = chunks.recv_timeout(OUTPUT_TIMEOUT) {
                    bytes.extend(chunk);
                }
            }
            Self::Discarded => {}
        }
        bytes
    }
}

/// Returns the start of an editor's output as one line.
fn reason(output: &[u8]) -> Option<String> {
    let output = String::from_utf8_lossy(output);
    let lines: Vec<String> = sanitize::lines(&output, &Style::plain())
        .filter(|line| !line.trim().is_empty())
        .take(REASON_LINES)
        .collect();
    let start = lines.join(" ");
    if start.is_empty() {
        return None;
    }

    let start = text::one_line(&start);
    Some(Style::plain().cut(&start, MAX_REASON_LENGTH).into_owned())
}
