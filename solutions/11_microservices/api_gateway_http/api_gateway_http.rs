use axum::extract::{ConnectInfo, Request};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode};
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tower::ServiceExt;

// Given: `prefix::route(&[&str], path) -> Option<usize>`.
#[path = "prefix.rs"]
mod prefix;
#[path = "wire.rs"]
pub mod wire;

/// RFC 9110, section 7.6.1.
const HOP_BY_HOP: [&str; 6] = [
    "connection",
    "keep-alive",
    "proxy-connection",
    "te",
    "transfer-encoding",
    "upgrade",
];

/// `client.clone().oneshot(request).await` calls the service named in the `Host` header.
pub type Client = tower::util::BoxCloneSyncService<Request, Response, io::Error>;

pub struct Route {
    pub prefix: &'static str,
    pub host: &'static str,
    pub timeout: Duration,
}

pub struct Gateway {
    routes: Vec<Route>,
    /// `(self.user)(headers)` validates the caller's token and returns the user ID.
    user: fn(&HeaderMap) -> Option<u64>,
    client: Client,
    /// `fetch_add(1, Ordering::Relaxed)` returns a new number on every call.
    requests: AtomicU64,
}

fn remove_hop_by_hop(headers: &mut HeaderMap) {
    // `Connection` names further headers that apply only to this hop.
    let values: Vec<_> = headers.get_all("connection").iter().cloned().collect();
    for value in values {
        for name in String::from_utf8_lossy(value.as_bytes()).split(',') {
            headers.remove(name.trim());
        }
    }
    for name in HOP_BY_HOP {
        headers.remove(name);
    }
}

impl Gateway {
    fn rewrite(&self, request: &mut Request, route: &Route, user: u64, peer: IpAddr) {
        // The prefix `/` becomes empty here, so that nothing is stripped for it.
        let prefix = route.prefix.trim_end_matches('/');
        // Work on the raw path, because decoding it would turn `%2F` into a separator.
        let rest = &request.uri().path()[prefix.len()..];
        let mut target = String::from(if rest.is_empty() { "/" } else { rest });
        if let Some(query) = request.uri().query() {
            target = format!("{target}?{query}");
        }
        *request.uri_mut() = target.parse().expect("parts of a valid target");

        let headers = request.headers_mut();
        let original_host = headers.get("host").cloned();
        // Remove headers first. Otherwise, the caller could make us strip the ones we set.
        remove_hop_by_hop(headers);

        // The services trust these headers, so the caller must not be able to supply them.
        let forwarded_names: Vec<_> = headers
            .keys()
            .filter(|name| name.as_str().starts_with("x-forwarded-"))
            .cloned()
            .collect();
        for name in forwarded_names {
            headers.remove(name);
        }
        headers.remove("authorization");
        headers.remove("forwarded");

        // `insert` replaces any value that the caller sent, such as a forged `x-user-id`.
        if let Some(host) = original_host {
            headers.insert("x-forwarded-host", host);
        }
        let peer = peer.to_string().parse().expect("an address is ASCII");
        let id = self.requests.fetch_add(1, Ordering::Relaxed);
        headers.insert("host", HeaderValue::from_static(route.host));
        headers.insert("x-forwarded-for", peer);
        headers.insert("x-request-id", id.into());
        headers.insert("x-user-id", user.into());
    }

    pub async fn handle(&self, peer: IpAddr, mut request: Request) -> Response {
        let prefixes: Vec<_> = self.routes.iter().map(|route| route.prefix).collect();
        let Some(route_index) = prefix::route(&prefixes, request.uri().path()) else {
            return StatusCode::NOT_FOUND.into_response();
        };
        let Some(user) = (self.user)(request.headers()) else {
            return (StatusCode::UNAUTHORIZED, [("www-authenticate", "Bearer")]).into_response();
        };

        let route = &self.routes[route_index];
        self.rewrite(&mut request, route, user, peer);

        // The timeout ends with the response headers. The body is streamed, however long it takes.
        let call = self.client.clone().oneshot(request);
        let kind = match tokio::time::timeout(route.timeout, call).await {
            Ok(Ok(mut response)) => {
                remove_hop_by_hop(response.headers_mut());
                return response;
            }
            Ok(Err(error)) => error.kind(),
            Err(_) => ErrorKind::TimedOut,
        };

        let status = match kind {
            ErrorKind::TimedOut => StatusCode::GATEWAY_TIMEOUT,
            ErrorKind::ResourceBusy => StatusCode::SERVICE_UNAVAILABLE,
            _ => StatusCode::BAD_GATEWAY,
        };
        status.into_response()
    }

    /// Given: creates a gateway with this routing table.
    pub fn new(routes: Vec<Route>, user: fn(&HeaderMap) -> Option<u64>, client: Client) -> Self {
        Self {
            routes,
            user,
            client,
            requests: AtomicU64::new(1),
        }
    }

    /// Given: returns a router that sends every request to `handle`.
    pub fn into_router(self) -> axum::Router {
        let gateway = Arc::new(self);
        axum::Router::new().fallback(
            move |peer: ConnectInfo<SocketAddr>, request: Request| async move {
                gateway.handle(peer.ip(), request).await
            },
        )
    }
}

/// Given: a stub for real token validation.
pub fn demo_user(headers: &HeaderMap) -> Option<u64> {
    (headers.get("authorization")? == "Bearer demo").then_some(42)
}

/// Given: runs your gateway in front of a service that echoes each request.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let echo = tower::service_fn(|request: Request| async move {
        Ok(format!("{} {:#?}\n", request.uri(), request.headers()).into_response())
    });
    let route = Route {
        prefix: "/api",
        host: "echo",
        timeout: Duration::from_secs(2),
    };
    webcall::serve(
        Gateway::new(vec![route], demo_user, Client::new(echo)).into_router(),
        &[
            "curl -i {url}/api",
            "curl --oauth2-bearer demo -H 'X-User-Id: 1' {url}/api/7%2F8",
        ],
    );
}

#[cfg(test)]
mod tests;
