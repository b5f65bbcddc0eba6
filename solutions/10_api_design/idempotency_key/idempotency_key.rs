use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use sha2::{Digest, Sha256};

pub const KEEP: Duration = Duration::from_secs(24 * 3600);

/// The name of the user who sent the request.
#[derive(Clone)]
pub struct Caller(pub String);

/// A fully buffered response. It can be cloned, and `.into_response()` converts it to a `Response`.
type Stored = (StatusCode, HeaderMap, Bytes);

struct Keys {
    table: Mutex<Table>,
    /// `time.now()` returns the `Duration` since an arbitrary starting point.
    time: Box<dyn clock::Time + Send + Sync>,
}

#[derive(Default)]
struct Table {
    entries: HashMap<Slot, Entry>,
}

/// The caller and the key.
type Slot = (String, Vec<u8>);

struct Entry {
    /// A hash of the request, which detects a key that is reused for a different one.
    fingerprint: [u8; 32],
    /// The response and its expiration time, or `None` while the handler is running.
    done: Option<(Stored, Duration)>,
}

/// A guard that grants the right to run the handler. Dropping it finalizes the key's entry, however
/// the request ends.
struct Reservation<'a> {
    keys: &'a Keys,
    slot: Slot,
    response: Option<Stored>,
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        let entries = &mut self.keys.table.lock().unwrap().entries;
        if let Some(response) = self.response.take()
            && let Some(entry) = entries.get_mut(&self.slot)
        {
            entry.done = Some((response, self.keys.time.now() + KEEP));
        } else {
            // There is nothing to replay, so release the key for a retry.
            entries.remove(&self.slot);
        }
    }
}

impl Keys {
    /// Returns the response for a known key. Otherwise, marks the key as in progress under the same
    /// lock.
    fn replay_or_reserve(&self, slot: &Slot, fingerprint: [u8; 32]) -> Option<Response> {
        let entries = &mut self.table.lock().unwrap().entries;
        if let Some(entry) = entries.get(slot) {
            match &entry.done {
                // An expired entry is replaced below.
                Some((_, expires_at)) if self.time.now() >= *expires_at => {}
                _ if entry.fingerprint != fingerprint => {
                    return Some(StatusCode::UNPROCESSABLE_ENTITY.into_response());
                }
                Some((response, _)) => return Some(response.clone().into_response()),
                // The first request is still running.
                None => return Some(StatusCode::CONFLICT.into_response()),
            }
        }

        entries.insert(
            slot.clone(),
            Entry {
                fingerprint,
                done: None,
            },
        );
        None
    }
}

async fn idempotency(State(keys): State<Arc<Keys>>, request: Request, next: Next) -> Response {
    if !matches!(*request.method(), Method::POST | Method::PATCH) {
        return next.run(request).await;
    }

    let (head, body) = request.into_parts();
    let key = head.headers.get("idempotency-key");
    let Some(key) = key.filter(|key| !key.is_empty()) else {
        return StatusCode::BAD_REQUEST.into_response();
    };
    // Scope keys to the caller, so that nobody can replay another user's response.
    let Caller(caller) = head.extensions.get().expect("the caller is known");
    let slot = (caller.clone(), key.as_bytes().to_vec());

    let Some(body) = read_all(body).await else {
        return StatusCode::PAYLOAD_TOO_LARGE.into_response();
    };
    let request_line = format!("{} {}\n", head.method, head.uri);
    let fingerprint = Sha256::new()
        .chain_update(request_line)
        .chain_update(&body)
        .finalize();

    if let Some(response) = keys.replay_or_reserve(&slot, fingerprint.into()) {
        return response;
    }
    // The guard also runs if the handler panics or the client disconnects.
    let mut reservation = Reservation {
        keys: &keys,
        slot,
        response: None,
    };

    let request = Request::from_parts(head, Body::from(body));
    let (head, body) = next.run(request).await.into_parts();
    let Some(body) = read_all(body).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };

    // A server error may be temporary, so it isn't stored, and a retry runs the handler again.
    let response = (head.status, head.headers, body);
    if head.status < StatusCode::INTERNAL_SERVER_ERROR {
        reservation.response = Some(response.clone());
    }
    drop(reservation);
    response.into_response()
}

/// Given: reads a whole body. Returns `None` if the body is truncated or exceeds 1 MiB, which never
/// happens in the tests.
async fn read_all(body: Body) -> Option<Bytes> {
    axum::body::to_bytes(body, 1 << 20).await.ok()
}

/// Given: wraps the routes in your middleware.
pub fn protect(routes: Router, time: Box<dyn clock::Time + Send + Sync>) -> Router {
    let table = Mutex::default();
    routes.layer(from_fn_with_state(
        Arc::new(Keys { table, time }),
        idempotency,
    ))
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let start = std::time::Instant::now();
    let pay = axum::routing::post(async move || format!("paid at {:?}\n", start.elapsed()));
    let app = protect(
        Router::new().route("/payments", pay),
        Box::new(clock::Real::start()),
    );
    let again = "curl -i {url}/payments -H 'Idempotency-Key: k1' -d 'pay 5'";
    webcall::serve(
        app.layer(axum::Extension(Caller("ann".into()))),
        &[again, again],
    );
}

#[cfg(test)]
mod tests;
