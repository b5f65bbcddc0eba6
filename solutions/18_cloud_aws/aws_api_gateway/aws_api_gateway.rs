// `event(&request, key, &params)` builds an event in payload format 2.0. `refusal(status)` returns
// a `Response`.
use awssim::gateway::{event, refusal};
// A `Request` has `method`, `path()` and `header(name) -> Option<&str>`. `decode(text)` decodes
// `%XX` escapes. `Response::new(status, body).with(name, value)` creates a response with a header.
use awssim::http::{Request, Response, decode};
// `BASE64_STANDARD.decode(text)` returns the bytes in a `Result`.
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::Value;
use std::collections::BTreeMap;

/// Path parameters by name, without the braces and `+`.
pub type Params = BTreeMap<String, String>;

#[derive(Clone, Copy, Debug, Default)]
pub struct Limit {
    pub burst: u32,
    pub per_second: u32,
}

#[derive(Clone, Debug, Default)]
pub struct Config {
    pub keys: Vec<&'static str>,
    /// The limit shared by all routes.
    pub stage: Limit,
    /// Per-route limits, by route key.
    pub limits: BTreeMap<&'static str, Limit>,
    /// The names of the headers that identify the caller. There is at least one.
    pub identity: Vec<&'static str>,
    /// In milliseconds. A cached result expires when it reaches this age.
    pub ttl: u64,
}

/// The functions behind the gateway.
pub struct Backend<'a> {
    pub authorizer: &'a dyn Fn(&Value) -> Result<bool, String>,
    pub function: &'a dyn Fn(&Value) -> Result<Value, String>,
}

/// `path` starts with `/` and has no query string.
pub fn route<'a>(keys: &[&'a str], method: &str, path: &str) -> Option<(&'a str, Params)> {
    // Split before decoding, so that `%2F` stays inside its segment.
    let segments: Vec<_> = path.split('/').map(decode).collect();
    let matching = keys
        .iter()
        .filter_map(|&key| Some((key, match_route(key, method, &segments)?)));
    matching.min_by_key(|&(key, _)| rank(key))
}

/// The kinds of segment in a pattern, from most to least specific.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Literal,
    Parameter,
    Greedy,
}

fn kind(part: &str) -> Kind {
    match part.as_bytes() {
        [b'{', .., b'+', b'}'] => Kind::Greedy,
        [b'{', .., b'}'] => Kind::Parameter,
        _ => Kind::Literal,
    }
}

/// A route's precedence. The fields are compared in order, and the smallest rank wins.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_default: bool,
    is_greedy: bool,
    kinds: Vec<Kind>,
    is_any_method: bool,
}

fn rank(key: &str) -> Rank {
    let kinds: Vec<_> = key.split('/').map(kind).collect();
    Rank {
        is_default: key == "$default",
        is_greedy: kinds.contains(&Kind::Greedy),
        kinds,
        is_any_method: key.starts_with("ANY "),
    }
}

/// Returns the path parameters if the route matches the request.
fn match_route(key: &str, method: &str, mut segments: &[String]) -> Option<Params> {
    let mut params = Params::new();
    if key == "$default" {
        return Some(params);
    }

    let (verb, pattern) = key.split_once(' ')?;
    if verb != method && verb != "ANY" {
        return None;
    }

    for part in pattern.split('/') {
        let count = if kind(part) == Kind::Greedy {
            segments.len()
        } else {
            1
        };
        let value = segments.split_off(..count)?.join("/");
        if kind(part) != Kind::Literal && !value.is_empty() {
            params.insert(part.trim_matches(['{', '+', '}']).into(), value);
        } else if part != value {
            return None;
        }
    }
    segments.is_empty().then_some(params)
}

pub fn from_lambda(result: Result<Value, String>) -> Response {
    result
        .ok()
        .and_then(parse_response)
        .unwrap_or_else(|| refusal(500))
}

/// Returns `None` if a field is present but invalid.
fn parse_response(result: Value) -> Option<Response> {
    let Some(status) = result.get("statusCode") else {
        let body = result
            .as_str()
            .map_or_else(|| result.to_string(), String::from);
        return Some(Response::new(200, body).with("content-type", "application/json"));
    };

    let status = status.as_u64().filter(|n| (100..600).contains(n))?;
    let body = result.get("body").map_or(Some(""), Value::as_str)?;
    let mut response = Response::new(status as u16, body);
    if result
        .get("isBase64Encoded")
        .map_or(Some(false), Value::as_bool)?
    {
        response.body = BASE64_STANDARD.decode(body).ok()?;
    }

    if let Some(headers) = result.get("headers") {
        for (name, value) in headers.as_object()? {
            response = response.with(name, value.as_str()?);
        }
    }
    if let Some(cookies) = result.get("cookies") {
        for cookie in cookies.as_array()? {
            response = response.with("set-cookie", cookie.as_str()?);
        }
    }
    Some(response)
}

/// Buckets count thousandths of a token, so each millisecond refills exactly `per_second` of them.
const TOKEN: u64 = 1_000;

/// A token bucket. It tracks the deficit, so a new bucket is full.
#[derive(Clone, Copy, Default)]
struct Bucket {
    deficit: u64,
    at: u64,
}

impl Bucket {
    /// Returns the bucket with one token removed, if it has one.
    fn take(self, limit: Limit, now: u64) -> Option<Self> {
        let refill = (now - self.at).saturating_mul(limit.per_second.into());
        let deficit = self.deficit.saturating_sub(refill) + TOKEN;
        (deficit <= u64::from(limit.burst) * TOKEN).then_some(Self { deficit, at: now })
    }
}

#[derive(Default)]
pub struct Gateway {
    config: Config,
    /// Maps identity header values to when the authorizer was called and what it returned.
    answers: BTreeMap<Vec<String>, (u64, bool)>,
    stage: Bucket,
    buckets: BTreeMap<&'static str, Bucket>,
}

impl Gateway {
    /// Given. You may change its body.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// `now` is in milliseconds and never decreases.
    pub fn handle(&mut self, request: &Request, now: u64, backend: &Backend) -> Response {
        match self.admit(request, now, backend) {
            Ok(event) => from_lambda((backend.function)(&event)),
            Err(status) => refusal(status),
        }
    }

    /// Returns the event for an allowed request, or the status code that rejects it.
    fn admit(&mut self, request: &Request, now: u64, backend: &Backend) -> Result<Value, u16> {
        let (key, params) =
            route(&self.config.keys, &request.method, request.path()).ok_or(404_u16)?;

        // Throttle first, so that a flood of requests doesn't reach the authorizer.
        self.take_tokens(key, now).ok_or(429_u16)?;

        let value = |name: &&str| {
            request
                .header(name)
                .filter(|value| !value.is_empty())
                .map(String::from)
        };
        let identity: Option<Vec<_>> = self.config.identity.iter().map(value).collect();
        let identity = identity.ok_or(401_u16)?;

        let event = event(request, key, &params);
        let allowed = match self.answers.get(&identity) {
            Some(&(at, allowed)) if now - at < self.config.ttl => allowed,
            _ => {
                // A denial is cached, but a failure isn't, because it may be temporary.
                let allowed = (backend.authorizer)(&event).map_err(|_| 500_u16)?;
                self.answers.insert(identity, (now, allowed));
                allowed
            }
        };
        if allowed { Ok(event) } else { Err(403) }
    }

    fn take_tokens(&mut self, key: &'static str, now: u64) -> Option<()> {
        let stage = self.stage.take(self.config.stage, now)?;
        if let Some(&limit) = self.config.limits.get(key) {
            let bucket = self.buckets.entry(key).or_default();
            *bucket = bucket.take(limit, now)?;
        }

        // Spend the stage's token only now, or one throttled route would starve the others.
        self.stage = stage;
        Some(())
    }
}

/// Given: runs your gateway in front of a function that echoes its event.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let mut gateway = Gateway::new(Config {
        keys: vec!["ANY /orders/{id}"],
        stage: Limit {
            burst: 3,
            per_second: 1,
        },
        identity: vec!["x-user"],
        ..Config::default()
    });
    let backend = Backend {
        authorizer: &|event| Ok(event["headers"]["x-user"] == "ann"),
        function: &|event| Ok(event.clone()),
    };
    let start = std::time::Instant::now();
    awssim::http::serve(
        &mut |request| gateway.handle(request, start.elapsed().as_millis() as u64, &backend),
        &[
            "curl -H 'X-User: ann' '{url}/orders/a%2Fb?x=1&x=2'",
            "curl -H 'X-User: bob' '{url}/orders/[1-5]'",
        ],
    );
}

#[cfg(test)]
mod tests;
