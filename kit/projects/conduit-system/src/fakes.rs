//! The fake moderation and notification services.

use fault_injection::fake::{Call, Fake, Reply};
use http_tests::json;

/// Returns the moderation service's verdict.
pub fn verdict(is_allowed: bool) -> Reply {
    Reply::json(200, json!({"allowed": is_allowed}))
}

/// Starts a moderation service that allows a comment unless it contains a marker word.
pub fn moderator() -> Fake {
    Fake::start("moderation", moderate)
}

/// Starts a notification service that accepts a notification unless it contains a marker word.
pub fn notifier() -> Fake {
    Fake::start("notifier", notify)
}

pub fn moderate(call: &Call) -> Reply {
    let has = |word| call.body.contains(word);
    if has("moderation-hang") {
        Reply::Hold
    } else if has("moderation-down") || (has("moderation-flaky") && call.attempt == 1) {
        Reply::status(503)
    } else {
        verdict(!has("spam"))
    }
}

pub fn notify(call: &Call) -> Reply {
    let has = |word| call.body.contains(word);
    if has("notify-reject") {
        Reply::status(400)
    } else if has("notify-down") || (has("notify-flaky") && call.attempt == 1) {
        Reply::status(503)
    } else if has("notify-hang") && call.attempt == 1 {
        Reply::Hold
    } else {
        Reply::status(202)
    }
}
