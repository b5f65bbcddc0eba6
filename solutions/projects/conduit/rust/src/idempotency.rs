//! Idempotency keys, which let a client retry a request without creating a second article.

use axum::http::HeaderMap;
use serde_json::json;
use sha2::{Digest, Sha256};
use tokio_postgres::Client;

use crate::db;
use crate::error::ApiError;
use crate::models::NewArticle;

/// Returns the request's key, if it has one.
pub fn key(headers: &HeaderMap) -> Result<Option<String>, ApiError> {
    let Some(value) = headers.get("idempotency-key") else {
        return Ok(None);
    };
    match value.to_str() {
        Ok(key) if (1..=255).contains(&key.len()) => Ok(Some(key.to_string())),
        _ => Err(ApiError::invalid(
            "idempotency_key",
            "must be 1 to 255 ASCII characters",
        )),
    }
}

/// If the request is a retry, returns the slug of the article that the first attempt created.
pub async fn earlier_slug(
    conn: &Client,
    user_id: &str,
    key: &str,
    article: &NewArticle,
) -> Result<Option<String>, ApiError> {
    // A retry can arrive while the first attempt is still running. It waits here for the outcome.
    db::locks::acquire(conn, &format!("idempotency key {user_id} {key}")).await?;
    let Some(earlier) = db::idempotency_keys::find(conn, user_id, key).await? else {
        return Ok(None);
    };
    if earlier.fingerprint != fingerprint(article) {
        return Err(ApiError::invalid(
            "idempotency_key",
            "was already used for a different article",
        ));
    }
    Ok(Some(earlier.slug))
}

pub async fn remember(
    conn: &Client,
    user_id: &str,
    key: &str,
    article: &NewArticle,
    article_id: i64,
) -> db::Result<()> {
    db::idempotency_keys::insert(conn, user_id, key, &fingerprint(article), article_id).await
}

/// Hashes the parsed fields rather than the raw body, so that spacing and key order don't matter.
/// The stored article is no substitute, because its author may edit it before the retry arrives.
fn fingerprint(article: &NewArticle) -> Vec<u8> {
    Sha256::digest(json!(article).to_string()).to_vec()
}
