use std::sync::Arc;

use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};

mod parts;
use parts::{Account, Config, Counts, Down, Memory, Store, Window};

const MINUTE: u64 = 60;
/// Every window is empty after two minutes without a request.
const MAX_WAIT: u64 = 2 * MINUTE;

pub struct Gateway {
    config: Config,
    shared: Arc<dyn Store>,
    /// Local fallback counters, used while `shared` is down.
    own: Memory,
}

impl Gateway {
    pub fn new(config: Config, shared: Arc<dyn Store>) -> Self {
        Self {
            config,
            shared,
            own: Memory::default(),
        }
    }

    /// Returns `None` to allow the request, or the response to reject it with. The response needs
    /// no body.
    pub fn check(&mut self, headers: &HeaderMap, now: u64) -> Option<Response> {
        let Some(account) = self.account(headers) else {
            return Some(StatusCode::UNAUTHORIZED.into_response());
        };

        // While the shared store is down, each gateway enforces its own share of the limits.
        let wait = charge(&*self.shared, &account, 1, now)
            .or_else(|Down| charge(&self.own, &account, self.config.gateways, now))
            .expect("the in-memory store never fails");
        if wait == 0 {
            return None;
        }

        let retry_after = [("retry-after", wait.to_string())];
        Some((StatusCode::TOO_MANY_REQUESTS, retry_after).into_response())
    }

    fn account(&self, headers: &HeaderMap) -> Option<Account> {
        if let Some(key) = headers.get("x-api-key") {
            return self.config.keys.get(key.to_str().ok()?).cloned();
        }

        // Trust only the last entry, which our load balancer appended.
        let line = headers.get_all("x-forwarded-for").iter().next_back();
        // Parse as bytes, because the client controls the start of the line.
        let entry = line.and_then(|line| line.as_bytes().rsplit(|&b| b == b',').next());
        Some(Account::anonymous(
            String::from_utf8_lossy(entry.unwrap_or(b"unknown")).trim(),
        ))
    }
}

/// Counts the request and returns 0, or returns the number of seconds to wait. The limits are
/// divided by `shares`.
fn charge(store: &dyn Store, account: &Account, shares: u64, now: u64) -> Result<u64, Down> {
    loop {
        let old = store.get(&account.tenant)?;
        let mut new = old.clone();

        // Check both limits before counting, so that a rejected request uses up neither.
        let user = new.users.entry(account.user.clone()).or_default();
        let user_wait = seconds_until_allowed(*user, account.user_limit.div_ceil(shares), now);
        let tenant_wait =
            seconds_until_allowed(new.tenant, account.tenant_limit.div_ceil(shares), now);
        if user_wait > 0 || tenant_wait > 0 {
            return Ok(user_wait.max(tenant_wait));
        }

        for window in [user, &mut new.tenant] {
            *window = advance(*window, now);
            window.current += 1;
        }

        // If another gateway has written since our read, start over with its counts.
        if store.compare_and_set(&account.tenant, &old, new)? {
            return Ok(0);
        }
    }
}

/// Returns 0 if the window has room for a request now.
fn seconds_until_allowed(window: Window, limit: u64, now: u64) -> u64 {
    let has_room = |then: u64| {
        let Window {
            previous, current, ..
        } = advance(window, then);
        // A sliding window counter weights the previous minute by how much of it is still in the
        // window. Both sides are multiplied by `MINUTE` to avoid rounding.
        previous * (MINUTE - then % MINUTE) + (current + 1) * MINUTE <= limit * MINUTE
    };
    (0..MAX_WAIT)
        .find(|secs| has_room(now + secs))
        .unwrap_or(MAX_WAIT)
}

/// Moves a window forward to the minute that contains `now`.
fn advance(window: Window, now: u64) -> Window {
    let minute = now / MINUTE;
    let previous = match minute.saturating_sub(window.minute) {
        0 => return window,
        1 => window.current,
        _ => 0,
    };
    Window {
        minute,
        previous,
        current: 0,
    }
}

#[cfg(test)]
mod tests;
