//! Authentication: finds out which user sent a request.

use axum::extract::{FromRequestParts, OptionalFromRequestParts};
use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use tokio_postgres::Client;

use crate::db;
use crate::error::ApiError;
use crate::jwt::Jwt;
use crate::models::User;
use crate::state::AppState;

/// A handler with an argument of this type only runs for requests with a valid token.
pub struct Auth {
    pub user: User,
    pub token: String,
}

impl FromRequestParts<AppState> for Auth {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, ApiError> {
        authenticate(parts, state).await
    }
}

// With `Option<Auth>`, a request may have no token, but an invalid token is still rejected.
impl OptionalFromRequestParts<AppState> for Auth {
    type Rejection = ApiError;

    async fn from_request_parts(
        parts: &mut Parts,
        state: &AppState,
    ) -> Result<Option<Self>, ApiError> {
        if parts.headers.contains_key(AUTHORIZATION) {
            authenticate(parts, state).await.map(Some)
        } else {
            Ok(None)
        }
    }
}

async fn authenticate(parts: &Parts, state: &AppState) -> Result<Auth, ApiError> {
    if !parts.headers.contains_key(AUTHORIZATION) {
        return Err(ApiError::unauthorized("token", "is missing"));
    }
    let token = token(&parts.headers).ok_or_else(invalid_token)?;
    let user = user_if_valid(&parts.headers, state).await?;
    Ok(Auth {
        user: user.ok_or_else(invalid_token)?,
        token: token.to_string(),
    })
}

/// Treats a request with an invalid token as anonymous.
pub async fn user_if_valid(
    headers: &HeaderMap,
    state: &AppState,
) -> Result<Option<User>, ApiError> {
    let Some(id) = user_id(headers, &state.jwt) else {
        return Ok(None);
    };
    // This uses the primary, because a standby may not have a new user yet.
    let conn = state.pool.get().await?;
    Ok(db::users::find_by_id(&conn, &id).await?)
}

/// Returns the ID in a valid token, without checking that the user still exists.
pub fn user_id(headers: &HeaderMap, jwt: &Jwt) -> Option<String> {
    jwt.verify(token(headers)?)
}

fn token(headers: &HeaderMap) -> Option<&str> {
    headers
        .get(AUTHORIZATION)?
        .to_str()
        .ok()?
        .strip_prefix("Token ")
}

/// Keeps the account from being updated or deleted until the transaction ends.
///
/// Call this first. Transactions that take the same locks in different orders can deadlock.
pub async fn lock_user(conn: &Client, id: &str) -> Result<(), ApiError> {
    if !db::users::lock_shared(conn, id).await? {
        return Err(invalid_token());
    }
    Ok(())
}

pub fn invalid_token() -> ApiError {
    ApiError::unauthorized("token", "is invalid")
}
