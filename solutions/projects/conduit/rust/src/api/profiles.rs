//! Public profiles, and following other users.

use axum::Json;
use axum::extract::State;
use deadpool_postgres::Object;
use serde_json::{Value, json};
use tokio_postgres::Client;

use crate::auth::{self, Auth};
use crate::db;
use crate::error::ApiError;
use crate::extract::Path;
use crate::models::Profile;
use crate::state::AppState;

pub async fn read(
    State(state): State<AppState>,
    auth: Option<Auth>,
    Path(name): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let viewer = auth.as_ref().map(|auth| &auth.user);
    let viewer_id = viewer.map(|user| user.id.as_str());
    let name = &name;
    let query = |conn: Object| async move { db::profiles::find(&conn, name, viewer_id).await };
    let profile = state.reads.read(viewer, query).await?;
    let profile = profile.ok_or_else(|| ApiError::not_found("profile"))?;
    Ok(Json(json!({ "profile": profile })))
}

pub async fn follow(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(name): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    auth::lock_user(tx.client(), &user.id).await?;
    let mut profile = find(tx.client(), &name, Some(&user.id)).await?;
    if profile.id == user.id {
        return Err(ApiError::invalid("profile", "can't be your own"));
    }
    // The other user may be deleting their account.
    if !db::users::lock_shared(tx.client(), &profile.id).await? {
        return Err(ApiError::not_found("profile"));
    }
    db::profiles::follow(tx.client(), &user.id, &profile.id).await?;
    tx.commit().await?;
    profile.following = true;
    Ok(Json(json!({ "profile": profile })))
}

pub async fn unfollow(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(name): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let conn = state.pool.get().await?;
    let mut profile = find(&conn, &name, Some(&user.id)).await?;
    db::profiles::unfollow(&conn, &user.id, &profile.id).await?;
    profile.following = false;
    Ok(Json(json!({ "profile": profile })))
}

async fn find(conn: &Client, name: &str, viewer: Option<&str>) -> Result<Profile, ApiError> {
    let profile = db::profiles::find(conn, name, viewer).await?;
    profile.ok_or_else(|| ApiError::not_found("profile"))
}
