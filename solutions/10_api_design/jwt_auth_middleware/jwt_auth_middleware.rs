use std::collections::HashMap;
use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use serde_json::Value;

mod service;
use service::Auth;

/// The tokens that this service accepts. The middleware reads this from `auth.policy`.
pub struct Policy {
    pub issuer: &'static str,
    pub audience: &'static str,
    /// The allowed clock skew, in seconds.
    pub leeway: u64,
}

/// The authenticated user and their permissions.
#[derive(Clone, Debug, PartialEq)]
pub struct Principal {
    pub user: String,
    pub scopes: Vec<String>,
}

/// Returns `None` if the claims violate rule 1 or 2. `typ` is "access" or "refresh". `now` is less
/// than `u64::MAX`.
pub fn validate(claims: &Value, policy: &Policy, typ: &str, now: u64) -> Option<Principal> {
    let exp = claims["exp"].as_u64()?;
    let nbf = match claims.get("nbf") {
        Some(nbf) => nbf.as_u64()?,
        None => 0,
    };
    // The leeway allows for clock skew between the issuer and this service. The arithmetic
    // saturates, because a token can carry any `u64`.
    let is_current =
        nbf.saturating_sub(policy.leeway) <= now && now < exp.saturating_add(policy.leeway);

    // Without the audience check, the issuer's tokens for other services would work here too.
    let is_for_us = match &claims["aud"] {
        Value::Array(audiences) => audiences.iter().any(|aud| aud == policy.audience),
        audience => audience == policy.audience,
    };

    // Checking `typ` keeps a refresh token from being used as an access token.
    if !is_current || !is_for_us || claims["iss"] != policy.issuer || claims["typ"] != typ {
        return None;
    }

    let scope = claims["scope"].as_str().unwrap_or_default();
    Some(Principal {
        user: claims["sub"].as_str()?.to_string(),
        scopes: scope.split_whitespace().map(String::from).collect(),
    })
}

/// The outer middleware, which authenticates the caller.
pub async fn authenticate(
    State(auth): State<Arc<Auth>>,
    mut request: Request,
    next: Next,
) -> Response {
    let Some(token) = bearer_token(&request) else {
        // A request without credentials gets no error code (RFC 6750, section 3.1).
        return reject(StatusCode::UNAUTHORIZED, None);
    };

    let principal = auth
        .open(token)
        .and_then(|claims| validate(&claims, &auth.policy, "access", auth.now()));
    let Some(principal) = principal else {
        return reject(StatusCode::UNAUTHORIZED, Some("invalid_token"));
    };
    request.extensions_mut().insert(principal);
    next.run(request).await
}

/// The inner middleware, which authorizes the request. It runs only after `authenticate`.
pub async fn require_scope(
    State(scope): State<&'static str>,
    request: Request,
    next: Next,
) -> Response {
    let principal = request.extensions().get::<Principal>();
    if principal.is_some_and(|caller| caller.scopes.iter().any(|held| held == scope)) {
        next.run(request).await
    } else {
        // The caller is known but not allowed, so this is a 403 instead of a 401.
        reject(StatusCode::FORBIDDEN, Some("insufficient_scope"))
    }
}

fn bearer_token(request: &Request) -> Option<&str> {
    let header = request.headers().get("authorization")?.as_bytes();
    let (scheme, token) = header.split_at_checked("bearer ".len())?;
    // Invalid UTF-8 becomes an empty token rather than `None`, so that the caller gets
    // `invalid_token` instead of the response for missing credentials.
    let token = str::from_utf8(token.trim_ascii_start()).unwrap_or_default();
    scheme.eq_ignore_ascii_case(b"bearer ").then_some(token)
}

fn reject(status: StatusCode, error: Option<&str>) -> Response {
    let error = error.map_or(String::new(), |code| format!(r#", error="{code}""#));
    let challenge = format!(r#"Bearer realm="notes"{error}"#);
    (status, [("www-authenticate", challenge)]).into_response()
}

/// The refresh tokens of all login sessions. The service never issues the same token twice.
#[derive(Default)]
pub struct Logins {
    /// Maps every issued token to the index of its session.
    session_of: HashMap<String, usize>,
    /// The latest token of each session, or `None` once the session is revoked.
    latest: Vec<Option<String>>,
}

impl Logins {
    pub fn start(&mut self, token: &str) {
        self.session_of.insert(token.to_string(), self.latest.len());
        self.latest.push(Some(token.to_string()));
    }

    pub fn rotate(&mut self, old: &str, new: &str) -> bool {
        let Some(&session) = self.session_of.get(old) else {
            return false;
        };

        // Unless the session is already revoked, a mismatch means that this token was used before,
        // so someone has a copy. We can't tell the thief from the user, so revoke the session.
        if self.latest[session].as_deref() != Some(old) {
            self.latest[session] = None;
            return false;
        }

        self.latest[session] = Some(new.to_string());
        self.session_of.insert(new.to_string(), session);
        true
    }
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let auth = Auth::new(Box::new(clock::Real::start()));
    webcall::serve(
        service::app(auth),
        &[
            "T=$(curl -s -X POST {url}/login | jq -r .access_token)",
            r#"curl -i {url}/notes -H "Authorization: Bearer $T""#,
            r#"curl -i {url}/admin -H "Authorization: Bearer $T""#,
            "curl -i {url}/notes",
        ],
    );
}

#[cfg(test)]
mod tests;
