//! Keeps programs running between the tests of one test binary.

use std::ffi::c_int;
use std::mem;
use std::sync::{Mutex, Once};

use crate::lock;

/// The running programs that no test is using. They are stopped when the test binary exits.
pub struct Pool<T> {
    idle: Mutex<Vec<T>>,
    stop: fn(T),
    registration: Once,
}

impl<T: Send> Pool<T> {
    /// Returns an empty pool, which calls `stop` to end a program.
    pub const fn new(stop: fn(T)) -> Self {
        Self {
            idle: Mutex::new(Vec::new()),
            stop,
            registration: Once::new(),
        }
    }

    /// Adds a program.
    pub fn put(&'static self, program: T) {
        // Statics aren't dropped, so the programs would outlive the tests.
        self.registration
            .call_once(|| at_exit(Box::new(|| self.clear())));
        lock(&self.idle).push(program);
    }

    /// Removes and returns the most recently added program that `matches`.
    pub fn take(&self, matches: impl Fn(&T) -> bool) -> Option<T> {
        let mut idle = lock(&self.idle);
        let index = idle.iter().rposition(matches)?;
        Some(idle.remove(index))
    }

    /// Stops all of the programs.
    pub fn clear(&self) {
        let idle = mem::take(&mut *lock(&self.idle));
        idle.into_iter().for_each(self.stop);
    }
}

type Callback = Box<dyn FnOnce() + Send>;

fn at_exit(callback: Callback) {
    static CALLBACKS: Mutex<Vec<Callback>> = Mutex::new(Vec::new());
    unsafe extern "C" {
        fn atexit(callback: extern "C" fn()) -> c_int;
    }
    extern "C" fn run_callbacks() {
        lock(&CALLBACKS).drain(..).for_each(|callback| callback());
    }
    lock(&CALLBACKS).push(callback);
    // SAFETY: The declaration matches C's, and the function is valid for the whole program.
    unsafe { atexit(run_callbacks) };
}
