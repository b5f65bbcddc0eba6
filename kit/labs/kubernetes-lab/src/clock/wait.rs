//! How long a script's commands wait, and when they have waited long enough.

use std::time::Duration;

/// How long a rollout takes, as the statement of `kubectl_rollback` says.
pub(crate) const ROLLOUT: Duration = Duration::from_secs(30);

/// How long any kubectl command takes, so that a loop without a sleep also ends.
const COMMAND: Duration = Duration::from_secs(1);

/// The number of commands that tells a polling loop from a fixed sleep.
const POLLS: u32 = 3;

/// The default timeout of `kubectl wait`.
const WAIT_TIMEOUT: Duration = Duration::from_secs(30);

/// What a script has done since the rollout began.
pub(super) struct Clock {
    elapsed: Duration,
    commands: u32,
    /// Why the script's last wait ended before a rollout did. This outlasts the rollout.
    pub shortfall: Option<&'static str>,
}

impl Clock {
    pub const START: Self = Self {
        elapsed: Duration::ZERO,
        commands: 0,
        shortfall: None,
    };

    /// Gets ready for the next rollout.
    pub fn restart(&mut self) {
        self.elapsed = Duration::ZERO;
        self.commands = 0;
    }

    pub fn advance(&mut self, duration: Duration) {
        self.elapsed = self.elapsed.saturating_add(duration);
    }

    /// Counts a kubectl command that blocks for up to `timeout`. Returns whether the rollout ends in time.
    pub fn sees_result(&mut self, timeout: Duration) -> bool {
        self.commands += 1;
        self.advance(timeout.max(COMMAND));

        let has_watched = !timeout.is_zero();
        let has_polled = self.commands >= POLLS;
        self.elapsed >= ROLLOUT && (has_watched || has_polled)
    }
}

/// What a kubectl command blocks for, and its timeout.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Wait {
    Never,
    /// `wait`, which returns at once if its condition already holds.
    ForCondition(Duration),
    /// `rollout status`, or another command with `--watch`.
    ForChange(Duration),
}

impl Wait {
    pub fn of(args: &[&str]) -> Self {
        let has = |word: &str| args.contains(&word);
        let timeout = value(args, "--timeout").and_then(|it| humantime::parse_duration(it).ok());

        let watches = args.iter().rev().find_map(|arg| {
            let (flag, value) = arg.split_once('=').unwrap_or((arg, "true"));
            let is_true = ["true", "True", "TRUE", "t", "T", "1"].contains(&value);
            ["-w", "--watch", "--watch-only"]
                .contains(&flag)
                .then_some(is_true)
        });

        if has("wait") {
            Self::ForCondition(timeout.unwrap_or(WAIT_TIMEOUT))
        } else if watches.unwrap_or(has("rollout") && has("status")) {
            // Here, unlike in `wait`, a timeout of zero means none.
            Self::ForChange(timeout.filter(|it| !it.is_zero()).unwrap_or(Duration::MAX))
        } else {
            Self::Never
        }
    }
}

/// Returns the last value of a flag.
fn value<'a>(args: &[&'a str], flag: &str) -> Option<&'a str> {
    args.windows(2)
        .rev()
        .find_map(|pair| match pair[1].split_once('=') {
            Some((name, value)) => (name == flag).then_some(value),
            None => (pair[0] == flag).then_some(pair[1]),
        })
}

/// Reads the arguments of `sleep`, if they are a number of seconds.
pub(super) fn sleep_duration(args: &[&str]) -> Option<Duration> {
    let [seconds] = args else {
        return None;
    };
    Duration::try_from_secs_f64(seconds.trim_end_matches('s').parse().ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(count: u64) -> Duration {
        Duration::from_secs(count)
    }

    #[test]
    fn a_command_blocks_as_kubectl_would() {
        let forever = || Wait::ForChange(Duration::MAX);
        for (line, expected) in [
            ("get deployment shop", Wait::Never),
            ("rollout undo deployment/shop", Wait::Never),
            ("rollout status deployment/shop --watch=false", Wait::Never),
            ("rollout status -w=0 deployment/shop", Wait::Never),
            ("-n default rollout status deployment/shop", forever()),
            ("rollout status deployment/shop --timeout=0", forever()),
            ("get pods -w", forever()),
            (
                "rollout status --timeout 1m30s",
                Wait::ForChange(seconds(90)),
            ),
            ("wait --for=delete pod/a", Wait::ForCondition(seconds(30))),
            ("wait --timeout=0s pod/a", Wait::ForCondition(seconds(0))),
        ] {
            let args = Vec::from_iter(line.split(' '));
            assert_eq!(Wait::of(&args), expected, "{line}");
        }
    }

    #[test]
    fn a_watch_sees_the_result_unless_it_times_out_first() {
        for (timeout, expected) in [(0, false), (29, false), (30, true), (u64::MAX, true)] {
            let mut clock = Clock::START;
            assert_eq!(clock.sees_result(seconds(timeout)), expected, "{timeout}");
        }
    }

    #[test]
    fn polling_sees_the_result_but_one_look_after_a_sleep_does_not() {
        for (sleep, expected_polls) in [(0, 30), (5, 5), (600, 3)] {
            let mut clock = Clock::START;
            let polls = (1..100).find(|_| {
                clock.advance(seconds(sleep));
                clock.sees_result(Duration::ZERO)
            });
            assert_eq!(polls, Some(expected_polls), "{sleep}");
        }
    }
}
