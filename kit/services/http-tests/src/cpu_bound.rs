//! Waits for a response that takes real computation, which a busy machine makes many times slower.

use std::io::ErrorKind;
use std::net::TcpStream;
use std::time::Duration;

use subprocess::{Process, Wait};

use crate::http::{Error, TIMEOUT};

/// The CPU time is sampled after each interval. The first comparison needs two samples, so a service
/// that is blocked gets the usual timeout.
const INTERVAL: Duration = Duration::from_secs(TIMEOUT.as_secs() / 2);

/// A background job can look like progress, so the wait ends after two minutes in any case.
const MAX_INTERVALS: usize = 24;

/// A service that uses less CPU time than this in an interval is blocked.
const PROGRESS: Duration = Duration::from_millis(50);

/// Waits until a response begins, unless `process` is blocked or has used [`TIMEOUT`] of CPU time.
pub(crate) fn wait_for_response(
    stream: &TcpStream,
    process: &Process,
    report: &Wait,
) -> Result<(), Error> {
    // This fails only if the connection is already closed, which reading will report.
    stream.set_read_timeout(Some(INTERVAL)).ok();
    let stays_silent = || loop {
        match stream.peek(&mut [0]).map_err(|error| error.kind()) {
            Err(ErrorKind::Interrupted) => {}
            Err(ErrorKind::TimedOut | ErrorKind::WouldBlock) => break true,
            _ => break false,
        }
    };
    let sample = || {
        // The test can only give up when it takes the next sample.
        report.set_remaining(INTERVAL);
        process.cpu_time().unwrap_or_default()
    };
    wait(stays_silent, sample)
}

fn wait(
    mut stays_silent: impl FnMut() -> bool,
    mut cpu_time: impl FnMut() -> Duration,
) -> Result<(), Error> {
    let mut samples = Vec::new();
    while stays_silent() {
        samples.push(cpu_time());
        if let [.., previous, latest] = samples[..] {
            let is_blocked = latest < previous + PROGRESS;
            let is_spinning = latest >= samples[0] + TIMEOUT;
            if is_blocked || is_spinning || samples.len() == MAX_INTERVALS {
                return Err(Error::TimedOut);
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the outcome and the number of intervals that were waited for, if the service is silent
    /// for `silent_intervals` and uses `cpu_ms` in each.
    fn simulate(silent_intervals: usize, cpu_ms: u64) -> (Result<(), Error>, u64) {
        let (mut silence, mut intervals) = (0..silent_intervals, 0);
        let cpu_time = || {
            intervals += 1;
            Duration::from_secs(60) + Duration::from_millis(intervals * cpu_ms)
        };
        (wait(|| silence.next().is_some(), cpu_time), intervals)
    }

    #[test]
    fn a_service_that_gets_little_cpu_time_may_take_longer() {
        assert_eq!(simulate(8, 200), (Ok(()), 8));
    }

    #[test]
    fn a_blocked_service_gets_the_usual_timeout() {
        assert_eq!(simulate(usize::MAX, 10), (Err(Error::TimedOut), 2));
    }

    #[test]
    fn a_service_that_stays_busy_times_out() {
        assert_eq!(simulate(usize::MAX, 5000), (Err(Error::TimedOut), 3));
        assert_eq!(simulate(usize::MAX, 100), (Err(Error::TimedOut), 24));
    }
}
