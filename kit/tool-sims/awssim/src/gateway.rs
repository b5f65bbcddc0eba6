//! API Gateway: an HTTP API in front of Lambda functions, using payload format 2.0.

use crate::Aws;
use crate::http::{Request, Response, decode, pairs};
use crate::input::entries;
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Maps route keys to function names.
pub(crate) type Routes = BTreeMap<String, String>;

/// Builds the event that a function receives for a request. Repeated headers and query parameters
/// are joined with commas.
pub fn event(request: &Request, route_key: &str, params: &BTreeMap<String, String>) -> Value {
    let mut event = json!({
        "version": "2.0", "routeKey": route_key, "rawPath": request.path(), "rawQueryString": request.query(),
        "headers": {}, "isBase64Encoded": false,
        "requestContext": {"stage": "$default", "http": {"method": request.method, "path": request.path()}},
    });
    let mut add = |field: &str, name: &str, value: &str| match &mut event[field][name] {
        Value::String(known) => known.extend([",", value]),
        none => *none = value.into(),
    };
    let mut cookies = Vec::new();
    for (name, value) in &request.headers {
        match name.to_ascii_lowercase().as_str() {
            "cookie" => cookies.extend(value.split(';').map(str::trim)),
            name => add("headers", name, value),
        }
    }
    for (name, value) in pairs(request.query()) {
        add("queryStringParameters", &name, &value);
    }
    for (name, value) in params {
        add("pathParameters", name, value);
    }
    if !cookies.is_empty() {
        event["cookies"] = cookies.into();
    }
    match str::from_utf8(&request.body) {
        Ok("") => {}
        Ok(text) => event["body"] = text.into(),
        Err(_) => {
            event["body"] = BASE64_STANDARD.encode(&request.body).into();
            event["isBase64Encoded"] = true.into();
        }
    }
    event
}

/// Builds an error response from the gateway itself: 401, 403, 404, 429 or 500.
pub fn refusal(status: u16) -> Response {
    let message = match status {
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        429 => "Too Many Requests",
        _ => "Internal Server Error",
    };
    Response::new(status, json!({"message": message}).to_string())
        .with("content-type", "application/json")
}

fn response(result: Value) -> Option<Response> {
    let Some(status) = result.get("statusCode") else {
        let body = result
            .as_str()
            .map_or_else(|| result.to_string(), String::from);
        return Some(Response::new(200, body).with("content-type", "application/json"));
    };
    let body = result.get("body").map_or(Some(""), Value::as_str)?;
    let mut response = Response::new(status.as_u64()?.try_into().ok()?, body);
    if result["isBase64Encoded"] == true {
        response.body = BASE64_STANDARD.decode(body).ok()?;
    }
    entries(&result["headers"]).try_fold(response, |response, (name, value)| {
        Some(response.with(name, value.as_str()?))
    })
}

fn params(key: &str, request: &Request) -> Option<BTreeMap<String, String>> {
    let pattern = key.strip_prefix(&request.method)?.strip_prefix(' ')?;
    let (mut parts, mut params) = (request.path().split('/'), BTreeMap::new());
    for expected in pattern.split('/') {
        let part = decode(parts.next()?);
        if expected.starts_with('{') && !part.is_empty() {
            params.insert(expected.trim_matches(['{', '}']).into(), part);
        } else if expected != part {
            return None;
        }
    }
    parts.next().is_none().then_some(params)
}

impl Aws {
    /// Routes requests that match a key such as `GET /orders/{id}` to a function. `ANY` and
    /// `{rest+}` are not supported.
    pub fn route(&self, key: &str, function: &str) {
        self.routes.borrow_mut().insert(key.into(), function.into());
    }

    /// Sends a request through the gateway and returns the response.
    pub fn request(&self, request: &Request) -> Response {
        let routes = self.routes.borrow().clone();
        let fitting = routes
            .keys()
            .filter_map(|key| Some((key, params(key, request)?)));
        let Some((key, params)) = fitting.min_by_key(|(_, params)| params.len()) else {
            return refusal(404);
        };
        let mut event = event(request, key, &params);
        event["requestContext"]["timeEpoch"] = self.now.get().saturating_mul(1_000).into();
        let result = self.invoke(&routes[key], &event);
        result
            .ok()
            .and_then(response)
            .unwrap_or_else(|| refusal(500))
    }
}
