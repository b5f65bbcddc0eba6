use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Form, Json, Router};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use serde_json::json;
use sha2::{Digest, Sha256};
use url::Url;

/// The registered clients and their redirect URIs. A client may have more than one URI.
pub const CLIENTS: [(&str, &str); 3] = [
    ("print", "https://print.test/back"),
    ("print", "https://print.test/back?lang=de"),
    ("album", "https://album.test/back"),
];

const CODE_LIFETIME: Duration = Duration::from_secs(60);

/// Decoded query string or form parameters.
type Params = HashMap<String, String>;

/// The grant that an authorization code represents.
#[derive(Clone)]
pub struct Grant {
    pub client_id: String,
    pub redirect_uri: String,
    pub challenge: String,
    /// From `server.time.now()`.
    pub issued_at: Duration,
    pub used: bool,
    pub revoked: bool,
}

pub struct Server {
    /// Maps each authorization code to its grant.
    pub grants: Mutex<HashMap<String, Grant>>,
    /// Maps each access token to the code that it was issued for.
    pub tokens: Mutex<HashMap<String, String>>,
    pub time: Box<dyn clock::Time + Send + Sync>,
    pub random: Box<dyn Fn() -> String + Send + Sync>,
}

impl Server {
    /// Given: generates an unguessable string. This takes a while, and other requests can run in
    /// the meantime.
    pub async fn new_secret(&self) -> String {
        tokio::time::sleep(Duration::from_millis(10)).await;
        (self.random)()
    }

    /// Given: returns whether the photo service would accept this access token.
    pub fn accepts(&self, token: &str) -> bool {
        let code = self.tokens.lock().unwrap().get(token).cloned();
        let grants = self.grants.lock().unwrap();
        code.and_then(|code| grants.get(&code))
            .is_some_and(|grant| !grant.revoked)
    }
}

/// Given: builds the service's router.
pub fn app(server: Arc<Server>) -> Router {
    Router::new()
        .route("/authorize", get(authorize))
        .route("/token", post(token))
        .with_state(server)
}

/// Computes the code challenge for a code verifier.
pub fn s256(verifier: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(verifier))
}

async fn authorize(State(server): State<Arc<Server>>, Query(params): Query<Params>) -> Response {
    let client_id = required(&params, "client_id").unwrap_or_default();
    let uri = required(&params, "redirect_uri").unwrap_or_default();
    // Redirect only to an exact, registered URI, even to report an error. Any other could belong to
    // an attacker.
    if !CLIENTS.contains(&(client_id, uri)) {
        return (StatusCode::BAD_REQUEST, "unknown client or redirect URI").into_response();
    }

    let (name, value) = match challenge(&params) {
        Ok(challenge) => {
            let code = server.new_secret().await;
            let grant = Grant {
                client_id: client_id.to_string(),
                redirect_uri: uri.to_string(),
                challenge: challenge.to_string(),
                issued_at: server.time.now(),
                used: false,
                revoked: false,
            };
            server.grants.lock().unwrap().insert(code.clone(), grant);
            ("code", code)
        }
        Err(error) => ("error", error.to_string()),
    };

    let mut redirect = Url::parse(uri).expect("a registered URI is valid");
    redirect.query_pairs_mut().append_pair(name, &value);
    // The client compares `state` with what it sent, to prevent cross-site request forgery (CSRF).
    if let Ok(state) = required(&params, "state") {
        redirect.query_pairs_mut().append_pair("state", state);
    }
    (StatusCode::FOUND, [("location", redirect.as_str())]).into_response()
}

async fn token(State(server): State<Arc<Server>>, Form(params): Form<Params>) -> Response {
    let (status, body) = match redeem(&server, &params) {
        Ok(code) => {
            let token = server.new_secret().await;
            server
                .tokens
                .lock()
                .unwrap()
                .insert(token.clone(), code.to_string());
            (
                StatusCode::OK,
                json!({ "access_token": token, "token_type": "Bearer" }),
            )
        }
        Err(error) => (StatusCode::BAD_REQUEST, json!({ "error": error })),
    };

    // The response contains a secret, so no cache may keep it.
    (status, [("cache-control", "no-store")], Json(body)).into_response()
}

fn required<'a>(params: &'a Params, name: &str) -> Result<&'a str, &'static str> {
    match params.get(name) {
        Some(value) if !value.is_empty() => Ok(value),
        _ => Err("invalid_request"),
    }
}

fn challenge(params: &Params) -> Result<&str, &'static str> {
    if required(params, "response_type")? != "code" {
        return Err("unsupported_response_type");
    }
    // The `plain` method would expose the verifier to anyone who sees this request.
    if required(params, "code_challenge_method")? != "S256" {
        return Err("invalid_request");
    }
    required(params, "code_challenge")
}

/// Validates a code and marks it as used, all under one lock.
fn redeem<'a>(server: &Server, params: &'a Params) -> Result<&'a str, &'static str> {
    if required(params, "grant_type")? != "authorization_code" {
        return Err("unsupported_grant_type");
    }
    let code = required(params, "code")?;
    let client_id = required(params, "client_id")?;
    let uri = required(params, "redirect_uri")?;
    let verifier = required(params, "code_verifier")?;

    let mut grants = server.grants.lock().unwrap();
    let grant = grants.get_mut(code).ok_or("invalid_grant")?;
    // A second use suggests that the code has leaked, so revoke the token that was issued for it.
    if grant.used {
        grant.revoked = true;
        return Err("invalid_grant");
    }
    // Even a failed attempt uses up the code, so an attacker gets only one guess.
    grant.used = true;

    // PKCE: only the app that started the flow knows the verifier, so a stolen code is useless.
    let is_valid = server.time.now() < grant.issued_at + CODE_LIFETIME
        && grant.client_id == client_id
        && grant.redirect_uri == uri
        && grant.challenge == s256(verifier);
    is_valid.then_some(code).ok_or("invalid_grant")
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let server = Server {
        grants: Mutex::default(),
        tokens: Mutex::default(),
        time: Box::new(clock::Real::start()),
        random: Box::new(|| oauth2::CsrfToken::new_random().into_secret()),
    };
    webcall::serve(
        app(Arc::new(server)),
        &[
            "A='client_id=print&redirect_uri=https://print.test/back'",
            "V=code_verifier=dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk",
            "H=code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM",
            "Q='response_type=code&code_challenge_method=S256'",
            "C=$(curl -sG {url}/authorize -d $A -d $H -d $Q -w '%{redirect_url}' | cut -d= -f2)",
            "curl -i {url}/token -d $A -d $V -d grant_type=authorization_code -d code=$C",
        ],
    );
}

#[cfg(test)]
mod tests;
