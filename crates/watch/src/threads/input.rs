//! Reads keys and signals, each on its own thread.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Sender, channel};

use backlings_base::sync;
use backlings_ui::keyboard;

use super::message::Message;
use crate::session::{End, Event};

/// Starts the thread that reads keys. It sends each one and waits until it has been handled.
///
/// # Errors
/// Fails if the thread can't be spawned.
pub(crate) fn send_keys_to(tx: Sender<Message>) -> io::Result<()> {
    let read = move || {
        while let Ok(input) = keyboard::read() {
            let (handled, dropped) = channel();
            // Sending fails only during shutdown.
            let _ = tx.send(Message::Input(input, handled));
            let _ = dropped.recv();
        }
        let _ = tx.send(Message::Event(Event::Leave(End::TerminalClosed)));
    };
    sync::spawn("keys", read).map(drop)
}

/// Listens for signals. A second termination signal during shutdown exits immediately.
pub(crate) struct Signals {
    editor_active: Arc<AtomicBool>,
}

impl Signals {
    /// Ignores SIGINT while an editor has the terminal, because Ctrl-C is meant for the editor.
    pub(crate) fn set_editor_active(&self, editor_active: bool) {
        self.editor_active.store(editor_active, Ordering::SeqCst);
    }

    /// Starts listening.
    ///
    /// # Errors
    /// Fails if the handlers can't be registered or the thread can't be spawned.
    #[cfg(unix)]
    pub(crate) fn start(tx: Sender<Message>) -> io::Result<Self> {
        use signal_hook::consts::{SIGCONT, SIGHUP, SIGINT, SIGTERM, SIGTSTP, SIGWINCH};

        use crate::session::Signal;

        let editor_active = Arc::new(AtomicBool::new(false));
        let ignore_sigint = Arc::clone(&editor_active);
        let mut signals = signal_hook::iterator::Signals::new([
            SIGINT, SIGTERM, SIGHUP, SIGTSTP, SIGCONT, SIGWINCH,
        ])?;

        let listen = move || {
            let mut is_ending = false;
            for number in &mut signals {
                let message = match number {
                    SIGWINCH => Message::Resized,
                    SIGTSTP => Message::Event(Event::Signal(Signal::Stop)),
                    SIGCONT => Message::Event(Event::Signal(Signal::Continue)),
                    SIGINT if ignore_sigint.load(Ordering::SeqCst) => continue,
                    number => {
                        let number = u8::try_from(number).unwrap_or(SIGTERM as u8);
                        // A second signal exits right away, in case the event loop is stuck.
                        if is_ending {
                            backlings_ui::terminal::restore();
                            std::process::exit(128 + i32::from(number));
                        }
                        is_ending = true;
                        Message::Event(Event::Signal(Signal::End(number)))
                    }
                };
                if tx.send(message).is_err() {
                    return;
                }
            }
        };

        sync::spawn("signals", listen)?;
        Ok(Self { editor_active })
    }

    /// This platform has no signals. Ctrl-C arrives as a key.
    ///
    /// # Errors
    /// Never fails.
    #[cfg(not(unix))]
    pub(crate) fn start(_: Sender<Message>) -> io::Result<Self> {
        Ok(Self {
            editor_active: Arc::new(AtomicBool::new(false)),
        })
    }
}
