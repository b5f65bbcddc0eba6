//! The calls that the provider receives, and what can go wrong with them.

use fault_injection::fake::Call;
use seeded::Rng;

/// The endpoint that a call is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Operation {
    Charge,
    Refund,
    /// A `GET` of one charge or refund.
    Lookup,
    List,
    Unknown,
}

/// A call to the provider, as a script sees it.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub operation: Operation,
    /// The ID of the payment, or an empty string if the call isn't about one.
    pub reference: String,
    pub payment_method: String,
    /// Counts the calls with this operation and reference, starting at 1.
    pub number: usize,
    pub call: Call,
}

/// What goes wrong with a call. "Before" and "after" refer to the change in the provider's books.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    None,
    /// A new charge or refund is `processing` until `Provider::settle`.
    Processing,
    ErrorBefore(u16),
    ErrorAfter(u16),
    CloseBefore,
    CloseAfter,
    /// There is no response, and no effect, until `Provider::release`.
    HoldBefore,
    /// There is no response until `Provider::release`.
    HoldAfter,
    /// The response has the status 200, but its body is an HTML page.
    GarbleAfter,
    /// The response has the status 200, but its body never arrives.
    StallAfter,
    /// The response has this HTTP status, and the usual body with this value as its `status`.
    Misreport(u16, &'static str),
}

impl Fault {
    /// Faults that leave a call's outcome unknown, each with its description.
    pub const UNKNOWN_OUTCOMES: [(Self, &str); 18] = [
        (Self::ErrorAfter(500), "a 500"),
        (Self::ErrorBefore(503), "a 503"),
        (Self::ErrorAfter(504), "a 504"),
        (Self::ErrorBefore(429), "a 429"),
        (Self::ErrorAfter(409), "a 409"),
        (Self::ErrorAfter(400), "a 400"),
        (Self::ErrorAfter(404), "a 404"),
        (Self::ErrorBefore(302), "a 302"),
        (Self::ErrorAfter(402), "a 402 without a `status`"),
        (Self::ErrorBefore(200), "a 200 without a `status`"),
        (
            Self::Misreport(200, "in_review"),
            "a 200 with an unknown `status`",
        ),
        (
            Self::Misreport(502, "failed"),
            "a 502 with the `status` failed",
        ),
        (Self::CloseBefore, "a closed connection"),
        (Self::CloseAfter, "a lost response"),
        (Self::GarbleAfter, "a 200 that isn't JSON"),
        (Self::StallAfter, "a 200 without a body"),
        (Self::HoldBefore, "a timeout before the call had its effect"),
        (Self::HoldAfter, "a timeout after the call had its effect"),
    ];

    /// Draws a fault that doesn't make the caller wait for its timeout.
    pub fn random(rng: &mut Rng) -> Self {
        *rng.pick(&[
            Self::Processing,
            Self::ErrorBefore(429),
            Self::ErrorBefore(503),
            Self::ErrorAfter(500),
            Self::CloseBefore,
            Self::CloseAfter,
            Self::GarbleAfter,
        ])
    }
}

/// The default script, which injects the faults of the special payment methods.
pub fn by_payment_method(attempt: &Attempt) -> Fault {
    match (attempt.payment_method.as_str(), attempt.number) {
        _ if attempt.operation == Operation::Lookup => Fault::None,
        ("pm_down", _) | ("pm_flaky", 1) => Fault::ErrorBefore(503),
        ("pm_timeout", 1) => Fault::HoldAfter,
        ("pm_lost_response", 1) => Fault::CloseAfter,
        _ => Fault::None,
    }
}
