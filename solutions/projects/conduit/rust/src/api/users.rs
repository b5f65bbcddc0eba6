//! Registration, login and the current user's account.

use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio_postgres::Client;
use uuid::Uuid;

use crate::auth::{self, Auth};
use crate::db;
use crate::error::{ApiError, Errors};
use crate::models::{User, UserChanges};
use crate::request::{self, Field};
use crate::state::AppState;
use crate::trace_context::TraceContext;
use crate::validation::{self, Validator};

const TAKEN: &str = "has already been taken";

#[derive(Default, Deserialize)]
#[serde(default)]
struct Registration {
    username: Field<String>,
    email: Field<String>,
    password: Field<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Credentials {
    email: Field<String>,
    password: Field<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct UserUpdate {
    username: Field<String>,
    email: Field<String>,
    password: Field<String>,
    bio: Field<String>,
    image: Field<String>,
}

pub async fn register(
    State(state): State<AppState>,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let input: Registration = request::parse(&body, "user")?;
    let mut check = Validator::default();
    let username = check.required("username", input.username, validation::username);
    let email = check.required("email", input.email, validation::email);
    let password = check.required("password", input.password, validation::password);
    check.finish()?;

    let user = User {
        id: Uuid::new_v4().to_string(),
        username,
        email,
        password_hash: state.passwords.hash(password).await?,
        bio: None,
        image: None,
        write_count: 0,
    };
    // Only the unique indexes can decide between concurrent registrations, so the insert comes
    // first. The check finds out which fields to report, and passes if the name is free again.
    let conn = state.pool.get().await?;
    while !db::users::insert(&conn, &user).await? {
        check_unique(&conn, &user).await?;
    }

    let token = state.jwt.issue(&user.id);
    Ok((StatusCode::CREATED, user_json(&user, &token)))
}

pub async fn login(State(state): State<AppState>, body: Bytes) -> Result<Json<Value>, ApiError> {
    let input: Credentials = request::parse(&body, "user")?;
    let mut check = Validator::default();
    let email = check.required("email", input.email, validation::email);
    let password = check.required("password", input.password, validation::any_text);
    check.finish()?;

    state.login_limiter.check(&email).await?;
    let user = check_credentials(&state, email.clone(), password).await?;
    state.login_limiter.record(&email, user.is_some()).await?;
    // Both kinds of failure get the same response, so it doesn't reveal who has an account.
    let Some(user) = user else {
        return Err(ApiError::unauthorized("credentials", "invalid"));
    };

    let token = state.jwt.issue(&user.id);
    Ok(user_json(&user, &token))
}

pub async fn current(auth: Auth) -> Json<Value> {
    user_json(&auth.user, &auth.token)
}

pub async fn update(
    State(state): State<AppState>,
    auth: Auth,
    body: Bytes,
) -> Result<Json<Value>, ApiError> {
    let input: UserUpdate = request::parse(&body, "user")?;
    let mut check = Validator::default();
    let password = check.optional("password", input.password, validation::password);
    let mut changes = UserChanges {
        username: check.optional("username", input.username, validation::username),
        email: check.optional("email", input.email, validation::email),
        password_hash: None,
        bio: check.nullable("bio", input.bio),
        image: check.nullable("image", input.image),
    };
    check.finish()?;
    if let Some(password) = password {
        changes.password_hash = Some(state.passwords.hash(password).await?);
    }

    // Read the user again under a lock, so that a concurrent update isn't overwritten.
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    let user = db::users::lock_by_id(tx.client(), &auth.user.id).await?;
    let user = user.ok_or_else(auth::invalid_token)?.with_changes(changes);
    check_unique(tx.client(), &user).await?;
    // Another transaction can still take the name between the check and the update.
    db::users::update(tx.client(), &user)
        .await
        .map_err(conflict_if_taken)?;

    // Each cached article has a copy of its author's profile. The list is complete, because the
    // lock keeps the user from publishing or renaming an article until the commit.
    let slugs = db::articles::slugs_by_author(tx.client(), &user.id).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&slugs).await;

    Ok(user_json(&user, &auth.token))
}

pub async fn delete(State(state): State<AppState>, auth: Auth) -> Result<StatusCode, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    let slugs = db::account_deletion::delete_user(tx.client(), &auth.user.id).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&slugs).await;
    Ok(StatusCode::NO_CONTENT)
}

pub async fn balance(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Extension(trace): Extension<TraceContext>,
) -> Result<Json<Value>, ApiError> {
    let balance = state.payments.balance(&user.id, &trace).await;
    let balance = balance.map_err(|cause| ApiError::unavailable("payments", cause))?;
    Ok(Json(json!({ "balance": balance })))
}

async fn check_credentials(
    state: &AppState,
    email: String,
    password: String,
) -> Result<Option<User>, ApiError> {
    let conn = state.pool.get().await?;
    let user = db::users::find_by_email(&conn, &email).await?;
    // Hashing is slow, and other requests can use the connection in the meantime.
    drop(conn);

    let Some(user) = user else {
        // Hash anyway, because a faster response would reveal that the email is unknown.
        state.passwords.hash(password).await?;
        return Ok(None);
    };
    let correct = state
        .passwords
        .verify(password, &user.password_hash)
        .await?;
    Ok(correct.then_some(user))
}

/// Fails with status 409 if another user has this username or email.
async fn check_unique(conn: &Client, user: &User) -> Result<(), ApiError> {
    let is_other = |found: User| found.id != user.id;
    let mut errors = Errors::new();
    if db::users::find_by_username(conn, &user.username)
        .await?
        .is_some_and(is_other)
    {
        errors.insert("username", TAKEN);
    }
    if db::users::find_by_email(conn, &user.email)
        .await?
        .is_some_and(is_other)
    {
        errors.insert("email", TAKEN);
    }
    if errors.is_empty() {
        return Ok(());
    }
    Err(ApiError::with_errors(StatusCode::CONFLICT, errors))
}

fn conflict_if_taken(error: tokio_postgres::Error) -> ApiError {
    match db::users::duplicate_field(&error) {
        Some(field) => ApiError::new(StatusCode::CONFLICT, field, TAKEN),
        None => error.into(),
    }
}

fn user_json(user: &User, token: &str) -> Json<Value> {
    Json(json!({
        "user": {
            "username": user.username,
            "email": user.email,
            "bio": user.bio,
            "image": user.image,
            "token": token,
        }
    }))
}
