//! What the kit knows about a failure, besides its message.

use std::thread;

use crate::file;
use crate::json::Object;

/// How many bytes of a message identify it.
pub(crate) const MAX_QUOTE: usize = 2000;

/// Why a test failed. `docs/reference/events.md` says what backlings does with each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A status code or an exit status is wrong.
    WrongStatus,
    /// The learner's code panicked or exited with an error.
    Crash,
    /// The code used up its CPU time.
    CpuLimit,
    /// The code performed too many counted operations, as an infinite loop would.
    OperationLimit,
    /// The code needed more steps, calls or memory than a rule allows, or its time grows too fast.
    WorkLimit,
    /// The code made no progress.
    Blocked,
    /// The test gave up waiting.
    Timeout,
    /// The program hung up.
    ClosedConnection,
    /// The program exited.
    Exit,
    /// The program exited or was killed before it was first ready.
    StartupExit,
    /// The program listens on another port than the one that it was given.
    WrongPort,
    /// A simulator can't run a file that may be valid.
    Unsupported,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::WrongStatus => "wrong_status",
            Self::Crash => "crash",
            Self::CpuLimit => "cpu_limit",
            Self::OperationLimit => "operation_limit",
            Self::WorkLimit => "work_limit",
            Self::Blocked => "blocked",
            Self::Timeout => "timeout",
            Self::ClosedConnection => "closed_connection",
            Self::Exit => "exit",
            Self::StartupExit => "startup_exit",
            Self::WrongPort => "wrong_port",
            Self::Unsupported => "unsupported",
        }
    }

    /// Reports that `message` describes this kind of failure, and returns it.
    pub fn of(self, message: String) -> String {
        Facts::about(&message).kind(self).report();
        message
    }
}

/// Facts about a failure. Each one is set at most once.
#[derive(Debug)]
#[must_use = "facts have no effect until they are reported"]
pub struct Facts(Object);

impl Facts {
    /// Begins the facts of any failure whose message contains `quote`. They can be reported as soon as an
    /// error is worded, because they have no effect if the test recovers from it.
    pub fn about(quote: &str) -> Self {
        let quote = quote.trim();
        let quote = &quote[..quote.floor_char_boundary(MAX_QUOTE)];
        Self(Self::about_this_test().0.text("quote", quote))
    }

    /// Begins the facts of the test that this thread is named after, whatever its message is.
    pub fn about_this_test() -> Self {
        Self(Object::new("failure").optional_text("test", thread::current().name()))
    }

    /// Says why the test failed.
    pub fn kind(self, kind: Kind) -> Self {
        Self(self.0.text("kind", kind.name()))
    }

    /// Names the call or describes the input that the test was checking.
    pub fn input(self, input: &str) -> Self {
        Self(self.0.text("input", input))
    }

    /// Gives the values that the test compared, as its message shows them.
    pub fn comparison(self, expected: &str, actual: &str) -> Self {
        Self(self.0.text("expected", expected).text("actual", actual))
    }

    /// Points to a line of one of the learner's files. `file` is relative to the exercise's directory.
    pub fn place(self, file: &str, line: usize) -> Self {
        Self(self.0.text("place", &format!("{file}:{line}")))
    }

    /// Says that the remaining tests would only wait too, for example because the code is still running.
    pub fn ends_run(self) -> Self {
        Self(self.0.literal("ends_run", true))
    }

    /// Tells backlings. Call this before the test ends.
    pub fn report(self) {
        file::append(self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shared_examples_are_written_exactly() {
        let write = || {
            [
                Facts::about("sum([1, 2])\nexpected: 3\nactual:   2\n")
                    .input("sum([1, 2])")
                    .comparison("3", "2"),
                Facts::about("timed out after 2.0 s of CPU time")
                    .kind(Kind::CpuLimit)
                    .ends_run(),
                Facts::about("duplicate key `image`").place("compose.yaml", 12),
                Facts::about_this_test().input("a list of 3 numbers"),
            ]
            .map(|facts| facts.0.finish())
        };
        let test = thread::Builder::new().name("tests::sums".into());

        let written = test.spawn(write).unwrap().join().unwrap();
        assert_eq!(crate::json::examples(&["failure"]), written);
    }
}
