//! Comments on articles.

use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use deadpool_postgres::Object;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio_postgres::Client;

use crate::api::articles;
use crate::auth::{self, Auth};
use crate::db;
use crate::db::articles::Lock;
use crate::error::ApiError;
use crate::extract::Path;
use crate::models::Comment;
use crate::moderation::Verdict;
use crate::request::{self, Field};
use crate::state::AppState;
use crate::trace_context::TraceContext;
use crate::validation::{self, Validator};

#[derive(Default, Deserialize)]
#[serde(default)]
struct CommentInput {
    body: Field<String>,
}

pub async fn create(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Extension(trace): Extension<TraceContext>,
    Path(slug): Path<String>,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    // Each check costs money, so a request that would fail anyway is rejected first.
    let conn = state.pool.get().await?;
    let article_id = articles::find_ref(&conn, &slug, Lock::None).await?.id;
    // If requests kept their connections during the check, a slow vendor would exhaust the pool.
    drop(conn);
    let input: CommentInput = request::parse(&body, "comment")?;
    let mut check = Validator::default();
    let text = check.required("body", input.body, validation::any_text);
    check.finish()?;

    match state.moderation.check(&text, &trace).await {
        Ok(Verdict { allowed: true }) => {}
        Ok(Verdict { allowed: false }) => return Err(ApiError::invalid("body", "was rejected")),
        Err(cause) => return Err(ApiError::unavailable("moderation", cause)),
    }

    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    auth::lock_user(tx.client(), &user.id).await?;
    // During the check, the article may have been renamed or deleted, and another one may have
    // taken its slug. Only the ID still identifies it.
    let slug = db::articles::lock_slug(tx.client(), article_id).await?;
    let slug = slug.ok_or_else(|| ApiError::not_found("article"))?;
    let id = db::comments::insert(tx.client(), article_id, &user.id, &text).await?;
    db::outbox::insert(tx.client(), id, &trace).await?;
    let comment = find(tx.client(), article_id, id, &user.id).await?;
    tx.commit().await?;
    drop(conn);
    // The cached article has `commentsCount`.
    state.cache.invalidate(&[&slug]).await;
    Ok((StatusCode::CREATED, Json(json!({ "comment": comment }))))
}

pub async fn list(
    State(state): State<AppState>,
    auth: Option<Auth>,
    Path(slug): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let viewer = auth.as_ref().map(|auth| &auth.user);
    let viewer_id = viewer.map(|user| user.id.as_str());
    let slug = &slug;
    let query = |conn: Object| async move {
        match db::articles::find_ref(&conn, slug, Lock::None).await? {
            Some(article) => db::comments::list(&conn, article.id, viewer_id)
                .await
                .map(Some),
            None => Ok(None),
        }
    };
    let comments = state.reads.read(viewer, query).await?;
    let comments = comments.ok_or_else(|| ApiError::not_found("article"))?;
    Ok(Json(json!({ "comments": comments })))
}

pub async fn delete(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path((slug, id)): Path<(String, String)>,
) -> Result<StatusCode, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    // The lock prevents a rename, after which the wrong slug would be invalidated.
    let article = articles::find_ref(tx.client(), &slug, Lock::Shared).await?;
    let id = id.parse().map_err(|_| ApiError::not_found("comment"))?;
    let comment = find(tx.client(), article.id, id, &user.id).await?;
    if comment.author.id != user.id {
        return Err(ApiError::forbidden("comment"));
    }
    if !db::comments::delete(tx.client(), comment.id).await? {
        return Err(ApiError::not_found("comment"));
    }
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&[&slug]).await;
    Ok(StatusCode::NO_CONTENT)
}

/// Fails with status 404 unless the comment exists and belongs to this article.
async fn find(conn: &Client, article_id: i64, id: i64, viewer: &str) -> Result<Comment, ApiError> {
    let comment = db::comments::find(conn, article_id, id, viewer).await?;
    comment.ok_or_else(|| ApiError::not_found("comment"))
}
