//! Handles the clients' requests.

use std::collections::HashMap;
use std::net::IpAddr;

use hyper::header::{
    CONNECTION, HeaderMap, HeaderName, HeaderValue, RETRY_AFTER, WWW_AUTHENTICATE,
};
use hyper::{StatusCode, Version};

use crate::config::{Config, Route};
use crate::identity::{USER_ID, authenticate};
use crate::server::{Request, Response, empty};
use crate::service::Service;

const HOP_BY_HOP: [&str; 6] = [
    "connection",
    "keep-alive",
    "proxy-connection",
    "te",
    "transfer-encoding",
    "upgrade",
];

pub struct Proxy {
    routes: Vec<Route>,
    pub services: HashMap<String, Service>,
    api_keys: HashMap<String, String>,
}

impl Proxy {
    pub fn new(config: Config) -> Self {
        let services = config.services.into_iter();
        Self {
            routes: config.routes,
            services: services
                .map(|(name, it)| (name, Service::new(it)))
                .collect(),
            api_keys: config.api_keys,
        }
    }

    pub async fn handle(&self, mut request: Request, client: IpAddr) -> Response {
        let Some(service) = self.route(request.uri().path()) else {
            return empty(StatusCode::NOT_FOUND);
        };
        let headers = request.headers_mut();
        remove_hop_by_hop(headers);
        let client = client.to_string().parse().expect("an IP address is ASCII");
        headers.insert("x-forwarded-for", client);
        headers.remove(USER_ID);
        if service.needs_key {
            let Some(user) = authenticate(headers, &self.api_keys) else {
                let challenge = HeaderValue::from_static("Bearer");
                return reject(StatusCode::UNAUTHORIZED, WWW_AUTHENTICATE, challenge);
            };
            if let Some(limiter) = &service.limiter
                && let Err(seconds) = limiter.take(user)
            {
                return reject(StatusCode::TOO_MANY_REQUESTS, RETRY_AFTER, seconds.into());
            }
        }
        let mut response = service.call(request).await.unwrap_or_else(empty);
        remove_hop_by_hop(response.headers_mut());
        *response.version_mut() = Version::HTTP_11;
        response
    }

    fn route(&self, path: &str) -> Option<&Service> {
        let matches = self.routes.iter().filter(|route| {
            let rest = path.strip_prefix(route.prefix.trim_end_matches('/'));
            rest.is_some_and(|it| it.is_empty() || it.starts_with('/'))
        });
        let longest = matches.max_by_key(|route| route.prefix.len())?;
        self.services.get(&longest.service)
    }
}

fn remove_hop_by_hop(headers: &mut HeaderMap) {
    let lines = headers.get_all(CONNECTION).iter();
    let listed = Vec::from_iter(lines.filter_map(|it| it.to_str().ok())).join(",");
    for name in listed.split(',').chain(HOP_BY_HOP) {
        headers.remove(name.trim());
    }
}

fn reject(status: StatusCode, name: HeaderName, value: HeaderValue) -> Response {
    let mut response = empty(status);
    response.headers_mut().insert(name, value);
    response
}
