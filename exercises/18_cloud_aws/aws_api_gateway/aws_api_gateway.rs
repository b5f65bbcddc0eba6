//! # API Gateway: routes, authorizer, throttle, proxy
//!
//! Every function would have to ask who is calling, and how often. Write the gateway that asks once for all.
//!
//! 1. `route` splits the path at `/`, and then decodes each segment. A key is `$default`, or a method and a
//!    pattern: `GET /orders/{id}`. `ANY` fits every method. `{name}` takes one segment. `{name+}` stands
//!    last and takes all the rest, joined by `/`. No parameter is empty. Case matters.
//! 2. Of the keys that fit, those without `{name+}` come first, and `$default` comes last. Next, the
//!    leftmost segment of a different kind decides: text beats `{name}`, which beats `{name+}`. Last, a
//!    named method beats `ANY`. No two keys are equal in all of this.
//! 3. `from_lambda` turns a function's result into a response. Without a `statusCode` it is 200 with
//!    `content-type: application/json`. The body is then the result as JSON, but for a string it is the text
//!    itself. With a `statusCode` from 100 to 599, it may have `headers` (an object of strings), `cookies`
//!    (strings, each a `set-cookie` header), `body` (a string) and `isBase64Encoded` (a boolean: decode the
//!    body). An error, or anything else in one of these five fields, gives `refusal(500)`.
//! 4. `handle` answers `refusal(404)` without a route. Next, the request needs a token of the stage's
//!    bucket, and one of its route's if that has a limit. If one is lacking, it takes neither and gets
//!    `refusal(429)`. Buckets begin full and fill evenly, millisecond by millisecond, up to `burst`.
//! 5. Next, if a header of `identity` is missing or empty, the answer is `refusal(401)`. The authorizer's
//!    false gives `refusal(403)`, and its error gives `refusal(500)`. True and false are used again for the
//!    same values of all these headers, on any route, until `ttl` has passed since it was asked.
//! 6. An allowed request goes to the function. Both it and the authorizer get `event(request, key, params)`.
//!
//! Times, `ttl` and limits can be as large as their types allow.
//!
//! An example with `GET /orders/{id}` and `GET /{rest+}`: /orders/a%2Fb takes the first, with the id "a/b".
//! /orders/a/b and /orders/ take the second.
//!
//! Before you write: the authorizer's database is down for a second. What if you cached that as a no?
//!
//! How it is judged: keys in many orders, good and malformed results, and requests at exact milliseconds.
//!
//! Once it was judged, this serves your gateway to curl, and prints what to paste:
//! `.backlings/cache/bin/aws_api_gateway --ignored --nocapture serve`.

// `event(&request, key, &params)` builds an event of payload format 2.0. `refusal(status)` is a `Response`.
use awssim::gateway::{event, refusal};
// A `Request` has `method`, `path()` and `header(name) -> Option<&str>`. `decode(text)` undoes `%XX`.
// `Response::new(status, body).with(name, value)` makes a response with a header.
use awssim::http::{Request, Response, decode};
// `BASE64_STANDARD.decode(text)` gives a `Result` of bytes.
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::Value;
use std::collections::BTreeMap;

/// Path parameters by their names, without braces and `+`.
pub type Params = BTreeMap<String, String>;

#[derive(Clone, Copy, Debug, Default)]
pub struct Limit {
    pub burst: u32,
    pub per_second: u32,
}

#[derive(Clone, Debug, Default)]
pub struct Config {
    pub keys: Vec<&'static str>,
    /// The limit of all routes together.
    pub stage: Limit,
    /// The limits of single routes, by key.
    pub limits: BTreeMap<&'static str, Limit>,
    /// The names of the headers that say who is calling. There is at least one.
    pub identity: Vec<&'static str>,
    /// In milliseconds. An answer that is this old is not used any more.
    pub ttl: u64,
}

/// What stands behind the gateway.
pub struct Backend<'a> {
    pub authorizer: &'a dyn Fn(&Value) -> Result<bool, String>,
    pub function: &'a dyn Fn(&Value) -> Result<Value, String>,
}

/// `path` begins with `/`, and has no query.
pub fn route<'a>(keys: &[&'a str], method: &str, path: &str) -> Option<(&'a str, Params)> {
    todo!("step 1: find the keys that fit, and take the most exact one")
}

pub fn from_lambda(result: Result<Value, String>) -> Response {
    todo!("step 2: build the response, or a 500 that tells nothing")
}

#[derive(Default)]
pub struct Gateway {
    config: Config,
    /// For the values of the identity headers: when the authorizer was asked, and its answer.
    answers: BTreeMap<Vec<String>, (u64, bool)>,
    // Add the buckets.
}

impl Gateway {
    /// Given. You may change its body.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// `now` is in milliseconds, and never goes back.
    pub fn handle(&mut self, request: &Request, now: u64, backend: &Backend) -> Response {
        todo!("step 3: route, throttle, authorize, and call the function")
    }
}

/// Given: your gateway in front of a function that returns its event.
#[test]
#[ignore = "runs until you end it"]
fn serve_until_ended() {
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
