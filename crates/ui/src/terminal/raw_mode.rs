//! Raw mode, in which keys are delivered immediately and aren't echoed, and pastes are bracketed.

use std::io;
#[cfg(unix)]
use std::io::Write;
#[cfg(unix)]
use std::sync::Mutex;

#[cfg(unix)]
use backlings_base::sync::lock;

#[cfg(not(unix))]
pub use crossterm::terminal::disable_raw_mode as end;
#[cfg(unix)]
use rustix::termios::{OptionalActions, Termios, tcgetattr, tcsetattr};

#[cfg(unix)]
const BRACKETED_PASTE_ON: &[u8] = b"\x1b[?2004h";
#[cfg(unix)]
pub const BRACKETED_PASTE_OFF: &[u8] = b"\x1b[?2004l";

/// The modes to restore when raw mode ends.
#[cfg(unix)]
static SAVED_MODES: Mutex<Option<Termios>> = Mutex::new(None);

#[cfg(unix)]
pub fn begin() -> io::Result<()> {
    let mut modes = tcgetattr(io::stdin())?;
    *lock(&SAVED_MODES) = Some(modes.clone());
    // Lines can still be printed while a prompt waits for a key.
    let output_modes = modes.output_modes;
    modes.make_raw();
    modes.output_modes = output_modes;
    tcsetattr(io::stdin(), OptionalActions::Now, &modes)?;
    send(BRACKETED_PASTE_ON)
}

#[cfg(unix)]
pub fn end() -> io::Result<()> {
    if let Some(modes) = lock(&SAVED_MODES).take() {
        tcsetattr(io::stdin(), OptionalActions::Now, &modes)?;
        send(BRACKETED_PASTE_OFF)?;
    }
    Ok(())
}

#[cfg(unix)]
fn send(sequence: &[u8]) -> io::Result<()> {
    io::stdout().write_all(sequence)?;
    io::stdout().flush()
}

#[cfg(not(unix))]
pub fn begin() -> io::Result<()> {
    // As a side effect, this call enables escape sequences in the Windows console.
    crossterm::ansi_support::supports_ansi();
    crossterm::terminal::enable_raw_mode()
}
