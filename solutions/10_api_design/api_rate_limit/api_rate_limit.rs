use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::extract::{ConnectInfo, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};

/// Both values are nonzero.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub burst: u32,
    pub interval: Duration,
}

pub struct Bucket {
    plan: Plan,
    /// The available tokens, stored as accumulated refill time so that fractions stay exact.
    credit: Duration,
    updated: Duration,
}

impl Bucket {
    pub fn new(plan: Plan, now: Duration) -> Self {
        Self {
            plan,
            credit: plan.interval * plan.burst,
            updated: now,
        }
    }

    pub fn take(&mut self, now: Duration) -> Result<u32, Duration> {
        let interval = self.plan.interval;
        self.credit = self.credit_at(now);
        // Never move backward, or the same period would earn tokens twice.
        self.updated = self.updated.max(now);

        if self.credit < interval {
            return Err(interval - self.credit);
        }
        self.credit -= interval;
        Ok((self.credit.as_nanos() / interval.as_nanos()) as u32)
    }

    /// Returns the time until the bucket is full, or zero if it is already full.
    pub fn until_full(&self, now: Duration) -> Duration {
        self.capacity().saturating_sub(self.credit_at(now))
    }

    fn capacity(&self) -> Duration {
        self.plan.interval * self.plan.burst
    }

    fn credit_at(&self, now: Duration) -> Duration {
        let earned = self.credit + now.saturating_sub(self.updated);
        earned.min(self.capacity())
    }
}

pub struct Config {
    pub keys: HashMap<String, Plan>,
    pub anonymous: Plan,
    pub proxy: IpAddr,
    pub max_clients: usize,
}

#[derive(Clone, PartialEq, Eq, Hash)]
pub enum Client {
    Key(String),
    Address(IpAddr),
}

pub struct Limiter {
    pub config: Config,
    pub buckets: Mutex<HashMap<Client, Bucket>>,
    /// Pass `time.now()` to the buckets as `now`.
    pub time: Box<dyn clock::Time + Send + Sync>,
}

fn identify(config: &Config, peer: IpAddr, headers: &HeaderMap) -> (Client, Plan) {
    // Only a known key counts. Otherwise, a client could get a new bucket by making up a key.
    if let Some(key) = headers
        .get("x-api-key")
        .and_then(|key| str::from_utf8(key.as_bytes()).ok())
        && let Some(&plan) = config.keys.get(key)
    {
        return (Client::Key(key.to_string()), plan);
    }

    // Anyone can send `X-Forwarded-For`, so trust it only if it comes from our proxy.
    let address = match forwarded(headers) {
        Some(address) if peer == config.proxy => address,
        _ => peer,
    };
    (Client::Address(address), config.anonymous)
}

/// Returns the last address in `X-Forwarded-For`, which is the one that the proxy added.
fn forwarded(headers: &HeaderMap) -> Option<IpAddr> {
    let header = headers.get_all("x-forwarded-for").iter().next_back()?;
    // The earlier entries come from the client and may not even be valid UTF-8.
    let entries = String::from_utf8_lossy(header.as_bytes());
    entries.rsplit(',').next()?.trim().parse().ok()
}

/// Rounds up, so that a client that waits this long isn't rejected again.
fn seconds(time: Duration) -> HeaderValue {
    (time.as_secs() + u64::from(time.subsec_nanos() > 0)).into()
}

/// The middleware. `peer` is the remote address of the TCP connection.
async fn rate_limit(
    State(limiter): State<Arc<Limiter>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    request: Request,
    next: Next,
) -> Response {
    let (client, plan) = identify(&limiter.config, peer.ip(), request.headers());
    let (now, max_clients) = (limiter.time.now(), limiter.config.max_clients);

    // The lock is released at the end of this block, before the handler runs.
    let (taken, reset) = {
        let mut buckets = limiter.buckets.lock().unwrap();
        if buckets.len() >= max_clients && !buckets.contains_key(&client) {
            // A full bucket is the same as a new one, so evicting it gives its client nothing
            // extra.
            buckets.retain(|_, bucket| !bucket.until_full(now).is_zero());
            if buckets.len() >= max_clients {
                return StatusCode::SERVICE_UNAVAILABLE.into_response();
            }
        }
        let bucket = buckets
            .entry(client)
            .or_insert_with(|| Bucket::new(plan, now));
        (bucket.take(now), bucket.until_full(now))
    };

    let mut response = match taken {
        Ok(_) => next.run(request).await,
        Err(wait) => (
            StatusCode::TOO_MANY_REQUESTS,
            [("retry-after", seconds(wait))],
        )
            .into_response(),
    };

    let headers = response.headers_mut();
    headers.insert("ratelimit-limit", plan.burst.into());
    headers.insert("ratelimit-remaining", taken.unwrap_or(0).into());
    headers.insert("ratelimit-reset", seconds(reset));
    response
}

/// Given: wraps the routes in your middleware.
pub fn protect(routes: Router, limiter: Arc<Limiter>) -> Router {
    routes.layer(from_fn_with_state(limiter, rate_limit))
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let config = Config {
        keys: HashMap::new(),
        anonymous: Plan {
            burst: 2,
            interval: Duration::from_secs(10),
        },
        proxy: [127, 0, 0, 2].into(),
        max_clients: 1000,
    };
    let limiter = Limiter {
        config,
        buckets: Mutex::default(),
        time: Box::new(clock::Real::start()),
    };
    let routes = Router::new().route("/", axum::routing::get("hello\n"));
    webcall::serve(
        protect(routes, Arc::new(limiter)),
        &["curl -i {url} {url} {url}"],
    );
}

#[cfg(test)]
mod tests;
