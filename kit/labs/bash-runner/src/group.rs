//! Process groups and their output.

use std::io::{self, Read};
use std::process::{Child, Command};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use subprocess::lock;

use crate::system;

const MAX_OUTPUT: usize = 1 << 20;

/// A new process briefly has a copy of every thread's descriptors. A program that is still open for
/// writing can't be executed, and `lsof` would list a socket twice, so those are opened under this lock.
pub(crate) static SPAWNING: Mutex<()> = Mutex::new(());

/// Starts a process at a moment when no other test is writing a program.
pub fn spawn(command: &mut Command) -> io::Result<Child> {
    let _spawning = lock(&SPAWNING);
    command.spawn()
}

/// The leader of a process group. Dropping it kills the whole group.
pub(crate) struct Group(pub(crate) Child);

impl Group {
    pub(crate) fn spawn(mut command: Command, prepare: impl FnOnce(&mut Command)) -> Self {
        let _spawning = lock(&SPAWNING);
        prepare(&mut command);
        let child = system::spawn_group(&mut command);
        drop(command);
        Self(child.unwrap_or_else(|error| panic!("the tests can't start bash: {error}")))
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        system::kill_group(self.0.id());
        self.0.wait().ok();
    }
}

/// Collects the output from a pipe, up to a limit.
pub(crate) struct Capture {
    bytes: Arc<Mutex<Vec<u8>>>,
    reader: JoinHandle<()>,
}

impl Capture {
    pub(crate) fn start(pipe: impl Read + Send + 'static) -> Self {
        let bytes = Arc::new(Mutex::new(Vec::new()));
        let shared = Arc::clone(&bytes);
        let reader = thread::spawn(move || {
            let (mut pipe, mut chunk) = (pipe.take(MAX_OUTPUT as u64), [0; 8192]);
            while let Ok(length @ 1..) = pipe.read(&mut chunk) {
                lock(&shared).extend_from_slice(&chunk[..length]);
            }
        });
        Self { bytes, reader }
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.reader.is_finished()
    }

    pub(crate) fn is_full(&self) -> bool {
        lock(&self.bytes).len() == MAX_OUTPUT
    }

    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(&lock(&self.bytes)).into_owned()
    }
}
