//! The ways in which a call can go wrong.

/// A fault to inject into one call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The call has no effect. In a batch operation, only one entry is throttled.
    Throttled,
    /// A write to DynamoDB or a charge has no effect, because another one is in progress.
    Conflict,
    /// The call has no effect, and gets a 503.
    Unavailable,
    /// The call has no effect, and its connection is closed.
    LostRequest,
    /// The call takes effect, and its connection is closed.
    LostResponse,
    /// The call takes effect, but gets a 500.
    ServerError,
    /// The call takes effect, but the invocation's later calls and its result are lost. To the
    /// account, this looks like a crash, but it doesn't cost a cold start.
    Disconnected,
    /// The call takes effect, and the process is killed.
    Killed,
}

impl Fault {
    /// The faults that the process survives.
    pub(crate) const SURVIVABLE: [Self; 7] = [
        Self::Throttled,
        Self::Conflict,
        Self::Unavailable,
        Self::LostRequest,
        Self::LostResponse,
        Self::ServerError,
        Self::Disconnected,
    ];

    pub(crate) fn applies_to(self, operation: &str) -> bool {
        const CONFLICTING: [&str; 5] = [
            "TransactWriteItems",
            "PutItem",
            "UpdateItem",
            "DeleteItem",
            "POST /charges",
        ];
        self != Self::Conflict || CONFLICTING.contains(&operation)
    }

    pub(crate) fn describe(self) -> &'static str {
        match self {
            Self::Throttled => "the call is throttled",
            Self::Conflict => "the call conflicts with another one",
            Self::Unavailable => "the service is unavailable",
            Self::LostRequest => "the request is lost",
            Self::LostResponse => "that response is lost",
            Self::ServerError => "the function gets a 500 instead of that response",
            Self::Disconnected => "that response is lost, and the function loses its network",
            Self::Killed => "the process is killed before it gets that response",
        }
    }
}
