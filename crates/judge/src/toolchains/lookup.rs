//! Remembers the result of looking for a compiler or an interpreter.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_base::sync::{self, lock};

use crate::EnvironmentError;

const CANCEL_INTERVAL: Duration = Duration::from_millis(20);

/// A success is kept for good. A failure is kept for one run, so that the next run notices a
/// toolchain that has been installed since.
#[derive(Clone)]
pub(crate) struct Lookup<T> {
    found: Arc<OnceLock<T>>,
    failure: Arc<Mutex<Option<EnvironmentError>>>,
    cancel: Cancel,
}

impl<T: Send + Sync + 'static> Lookup<T> {
    pub(crate) fn new() -> Self {
        Self {
            found: Arc::default(),
            failure: Arc::default(),
            cancel: Cancel::new(),
        }
    }

    /// Returns the lookup for a new run, which stops waiting for a probe once `cancel` is canceled.
    pub(crate) fn for_run(&self, cancel: &Cancel) -> Self {
        Self {
            found: Arc::clone(&self.found),
            failure: Arc::default(),
            cancel: cancel.clone(),
        }
    }

    /// Returns the known result, or else that of `probe`.
    pub(crate) fn get(
        &self,
        probe: impl FnOnce() -> Result<T, EnvironmentError> + Send + 'static,
    ) -> Result<&T, EnvironmentError> {
        // The run's other threads wait here instead of probing too.
        let mut failure = lock(&self.failure);
        if let Some(found) = self.found.get() {
            return Ok(found);
        }
        if let Some(error) = &*failure {
            return Err(error.clone());
        }
        match self.wait_for(probe) {
            Ok(found) => Ok(self.found.get_or_init(|| found)),
            Err(error) => Err(failure.insert(error).clone()),
        }
    }

    /// Runs `probe` in a thread, which is left to finish by itself if the run is canceled.
    fn wait_for(
        &self,
        probe: impl FnOnce() -> Result<T, EnvironmentError> + Send + 'static,
    ) -> Result<T, EnvironmentError> {
        let (sender, result) = mpsc::channel();
        sync::spawn("probe", move || drop(sender.send(probe())))
            .map_err(|error| EnvironmentError::no_thread(&error))?;
        loop {
            match result.recv_timeout(CANCEL_INTERVAL) {
                Ok(result) => return result,
                Err(RecvTimeoutError::Timeout) if !self.cancel.is_cancelled() => {}
                Err(_) => {
                    let what = "the search for a toolchain was interrupted";
                    return Err(EnvironmentError::new(what, "try again"));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_lasts_for_one_run_and_a_success_for_good() {
        let (lookup, cancel) = (Lookup::new(), Cancel::new());
        let missing = || Err(EnvironmentError::new("missing", "install it"));
        let first = lookup.for_run(&cancel);
        first.get(missing).unwrap_err();
        assert_eq!(first.clone().get(|| Ok(1)).unwrap_err().what, "missing");
        assert_eq!(first.for_run(&cancel).get(|| Ok(2)).unwrap(), &2);
        assert_eq!(lookup.for_run(&cancel).get(missing).unwrap(), &2);
    }
}
