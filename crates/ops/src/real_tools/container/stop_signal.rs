//! The signal that stops a container.

/// The numbers that the usual signals have in a Linux container.
const NUMBERS: [(&str, i32); 7] = [
    ("HUP", 1),
    ("INT", 2),
    ("QUIT", 3),
    ("USR1", 10),
    ("USR2", 12),
    ("TERM", 15),
    ("WINCH", 28),
];

/// A signal's name without `SIG`, or its number if the name is unknown.
pub(super) struct StopSignal(String);

impl StopSignal {
    /// Reads the value of an image's `STOPSIGNAL`, which is empty by default.
    pub(super) fn new(value: &str) -> Self {
        let value = value.to_uppercase();
        let numbered = NUMBERS
            .iter()
            .find(|(_, number)| value.parse() == Ok(*number));

        let name = match numbered {
            Some((name, _)) => name,
            None => value.trim_start_matches("SIG"),
        };
        Self(if name.is_empty() { "TERM" } else { name }.into())
    }

    pub(super) fn option(&self) -> String {
        format!("--signal={}", self.0)
    }

    /// Some servers finish a graceful shutdown with 128 plus the signal's number instead of 0.
    pub(super) fn is_clean_exit(&self, status: i32) -> bool {
        status == 0 || NUMBERS.contains(&(&self.0, status - 128))
    }
}

impl std::fmt::Display for StopSignal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "SIG{}", self.0)
    }
}
