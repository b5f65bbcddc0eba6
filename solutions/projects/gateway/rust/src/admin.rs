//! The admin API.

use std::collections::HashMap;

use http_body_util::BodyExt;
use hyper::header::{CONTENT_TYPE, HeaderValue};
use hyper::{Method, StatusCode};
use serde::Deserialize;
use serde_json::json;

use crate::canary::Canary;
use crate::lock;
use crate::pool::Pool;
use crate::server::{Request, Response, empty, full};
use crate::service::Service;

const INVALID: StatusCode = StatusCode::BAD_REQUEST;
const UNKNOWN: StatusCode = StatusCode::NOT_FOUND;

#[derive(Deserialize)]
struct Instance {
    canary: bool,
}

pub async fn handle(services: &HashMap<String, Service>, request: Request) -> Response {
    route(services, request).await.unwrap_or_else(empty)
}

async fn route(
    services: &HashMap<String, Service>,
    request: Request,
) -> Result<Response, StatusCode> {
    let (head, body) = request.into_parts();
    let body = body.collect().await.or(Err(INVALID))?.to_bytes();
    let segments = Vec::from_iter(head.uri.path().split('/'));
    let ["", "services", name, rest @ ..] = &segments[..] else {
        return Err(UNKNOWN);
    };
    let service = services.get(*name).ok_or(UNKNOWN)?;
    let ttl = service.ttl.ok_or(UNKNOWN)?;
    let mut pool = lock(&service.pool);
    match (head.method, rest) {
        (Method::GET, []) => return Ok(status(&mut pool)),
        (Method::PUT, ["instances", address]) => {
            let instance: Instance = serde_json::from_slice(&body).or(Err(INVALID))?;
            pool.register(address.parse().or(Err(UNKNOWN))?, instance.canary, ttl);
        }
        (Method::DELETE, ["instances", address]) => {
            pool.deregister(address.parse().or(Err(UNKNOWN))?)
        }
        (Method::PUT, ["canary"]) => {
            let canary = serde_json::from_slice(&body).ok();
            pool.canary = canary.filter(Canary::is_valid).ok_or(INVALID)?;
        }
        _ => return Err(UNKNOWN),
    }
    Ok(empty(StatusCode::NO_CONTENT))
}

fn status(pool: &mut Pool) -> Response {
    let status = json!({"instances": pool.states(), "canary_percent": pool.canary.percent});
    let mut response = Response::new(full(format!("{status}\n")));
    let json = HeaderValue::from_static("application/json");
    response.headers_mut().insert(CONTENT_TYPE, json);
    response
}
