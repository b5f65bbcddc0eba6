//! Reads keys and pasted text from a terminal in raw mode.

mod burst;
#[cfg(unix)]
mod decode;
mod key;
#[cfg(unix)]
mod unix;
#[cfg(not(unix))]
mod windows;

use std::collections::VecDeque;
use std::io;
use std::sync::Mutex;

use backlings_base::sync::lock;

pub use key::Key;
#[cfg(unix)]
use unix::read_burst;
#[cfg(not(unix))]
use windows::read_burst;

/// What the terminal sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A key that the user pressed.
    Key(Key),
    /// Text that was pasted, or typed by another program. It must not be treated as commands.
    Text(String),
    /// The window was resized. On Unix, that is a signal instead.
    Resized,
}

/// Waits for the next input.
///
/// # Errors
/// Fails if the terminal is closed.
pub fn read() -> io::Result<Input> {
    static PENDING: Mutex<VecDeque<Input>> = Mutex::new(VecDeque::new());
    loop {
        if let Some(input) = lock(&PENDING).pop_front() {
            return Ok(input);
        }
        let burst = read_burst()?;
        let mut pending = lock(&PENDING);
        pending.extend(burst.is_resized.then_some(Input::Resized));
        match burst.text() {
            Some(text) => pending.push_back(Input::Text(text)),
            None => pending.extend(burst.keys.into_iter().map(Input::Key)),
        }
    }
}
