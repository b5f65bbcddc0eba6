//! Raw mode, in which keys are delivered immediately and aren't echoed.

use std::io;
#[cfg(unix)]
use std::sync::Mutex;

#[cfg(unix)]
use backlings_base::sync::lock;

#[cfg(not(unix))]
pub use crossterm::terminal::disable_raw_mode as end;
#[cfg(unix)]
use rustix::termios::{OptionalActions, Termios, tcgetattr, tcsetattr};

/// The modes to restore when raw mode ends.
#[cfg(unix)]
static SAVED_MODES: Mutex<Option<Termios>> = Mutex::new(None);

#[cfg(unix)]
pub fn begin() -> io::Result<()> {
    let mut modes = tcgetattr(io::stdin())?;
    *lock(&SAVED_MODES) = Some(modes.clone());
    modes.make_raw();
    Ok(tcsetattr(io::stdin(), OptionalActions::Now, &modes)?)
}

#[cfg(unix)]
pub fn end() -> io::Result<()> {
    if let Some(modes) = lock(&SAVED_MODES).take() {
        tcsetattr(io::stdin(), OptionalActions::Now, &modes)?;
    }
    Ok(())
}

#[cfg(not(unix))]
pub fn begin() -> io::Result<()> {
    // As a side effect, this call enables escape sequences in the Windows console.
    crossterm::ansi_support::supports_ansi();
    crossterm::terminal::enable_raw_mode()
}
