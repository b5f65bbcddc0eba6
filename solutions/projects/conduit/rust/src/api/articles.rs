//! Single articles, and the list of tags.

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use deadpool_postgres::Object;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio_postgres::Client;

use crate::auth::{self, Auth};
use crate::cache::Lookup;
use crate::db::articles::{ArticleRef, Lock};
use crate::error::ApiError;
use crate::extract::Path;
use crate::models::{Article, ArticleChanges, NewArticle};
use crate::request::{self, Field};
use crate::state::AppState;
use crate::validation::{self, Validator};
use crate::{db, idempotency, slug};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ArticleInput {
    title: Field<String>,
    summary: Field<String>,
    description: Field<String>,
    language: Field<String>,
    body: Field<String>,
    tag_list: Field<Vec<String>>,
}

pub async fn create(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    headers: HeaderMap,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let key = idempotency::key(&headers)?;
    let input: ArticleInput = request::parse(&body, "article")?;
    let (summary_name, summary) = summary_field(input.summary, input.description);
    let mut check = Validator::default();
    let new = NewArticle {
        title: check.required("title", input.title, validation::title),
        summary: check.required(summary_name, summary, validation::any_text),
        language: check
            .optional("language", input.language, validation::language)
            .unwrap_or_else(|| "en".to_string()),
        body: check.required("body", input.body, validation::any_text),
        tags: check.tags("tagList", input.tag_list).unwrap_or_default(),
    };
    check.finish()?;

    // The article, its tags and the key are committed together, or not at all. Returning early
    // drops the transaction, which rolls it back.
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    auth::lock_user(tx.client(), &user.id).await?;
    let slug = insert_once(tx.client(), &user.id, key.as_deref(), &new).await?;
    let article = find(tx.client(), &slug, Some(&user.id)).await?;
    tx.commit().await?;
    // The connection goes back to the pool first, so that a slow Redis can't tie it up.
    drop(conn);
    state.cache.invalidate(&[&slug]).await;
    Ok((StatusCode::CREATED, Json(json!({ "article": article }))))
}

/// Returns the slug of the new article, or of the original one if the request is a retry.
async fn insert_once(
    conn: &Client,
    user_id: &str,
    key: Option<&str>,
    new: &NewArticle,
) -> Result<String, ApiError> {
    if let Some(key) = key
        && let Some(slug) = idempotency::earlier_slug(conn, user_id, key, new).await?
    {
        return Ok(slug);
    }
    let slug = slug::unique(conn, &new.title).await?;
    let id = db::articles::insert(conn, user_id, &slug, new).await?;
    if let Some(key) = key {
        idempotency::remember(conn, user_id, key, new, id).await?;
    }
    Ok(slug)
}

pub async fn read(
    State(state): State<AppState>,
    auth: Option<Auth>,
    Path(slug): Path<String>,
) -> Result<Json<Value>, ApiError> {
    // `favorited` and `following` differ from user to user, so only anonymous reads are cached.
    let article = match auth {
        Some(auth) => load(&state, &slug, Some(&auth.user.id)).await?,
        None => load_cached(&state, &slug).await?,
    };
    Ok(Json(json!({ "article": article })))
}

async fn load_cached(state: &AppState, slug: &str) -> Result<Value, ApiError> {
    let lease = match state.cache.lookup(slug).await {
        // The previous version cached this. Both versions have to use the same key, because that is
        // the only one that the previous version invalidates.
        Lookup::Hit(article) if article.get("summary").is_none() => {
            state.cache.invalidate(&[slug]).await;
            None
        }
        Lookup::Hit(article) => return Ok(article),
        Lookup::Miss(lease) => lease,
    };
    let loaded = load(state, slug, None).await;
    if let Some(lease) = lease {
        match &loaded {
            Ok(article) => state.cache.fill(slug, lease, article).await,
            // Otherwise, requests for made-up slugs would fill Redis with leases.
            Err(_) => state.cache.invalidate(&[slug]).await,
        }
    }
    loaded
}

/// This uses the primary. A standby could return what a write has just invalidated, and the cache
/// would then keep that long after the standby had caught up.
async fn load(state: &AppState, slug: &str, viewer: Option<&str>) -> Result<Value, ApiError> {
    let conn = state.pool.get().await?;
    Ok(json!(find(&conn, slug, viewer).await?))
}

pub async fn update(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(slug): Path<String>,
    body: Bytes,
) -> Result<Json<Value>, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    auth::lock_user(tx.client(), &user.id).await?;
    // Ownership comes first: someone who may not edit the article gets 403 whatever they sent.
    let old = lock_owned(tx.client(), &slug, &user.id).await?;
    let changes = parse_changes(&body)?;
    let new_slug = match &changes.title {
        Some(title) if slug::differs(title, &old.title) => slug::unique(tx.client(), title).await?,
        _ => slug.clone(),
    };
    db::articles::update(tx.client(), old.id, &new_slug, &changes).await?;
    let article = find(tx.client(), &new_slug, Some(&user.id)).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&[&slug, &new_slug]).await;
    Ok(Json(json!({ "article": article })))
}

pub async fn delete(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(slug): Path<String>,
) -> Result<StatusCode, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    let article = lock_owned(tx.client(), &slug, &user.id).await?;
    db::articles::delete(tx.client(), article.id).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&[&slug]).await;
    Ok(StatusCode::NO_CONTENT)
}

pub async fn favorite(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(slug): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    auth::lock_user(tx.client(), &user.id).await?;
    let id = find_ref(tx.client(), &slug, Lock::Shared).await?.id;
    db::articles::favorite(tx.client(), id, &user.id).await?;
    let article = find(tx.client(), &slug, Some(&user.id)).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&[&slug]).await;
    Ok(Json(json!({ "article": article })))
}

pub async fn unfavorite(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(slug): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    let id = find_ref(tx.client(), &slug, Lock::Shared).await?.id;
    db::articles::unfavorite(tx.client(), id, &user.id).await?;
    let article = find(tx.client(), &slug, Some(&user.id)).await?;
    tx.commit().await?;
    drop(conn);
    state.cache.invalidate(&[&slug]).await;
    Ok(Json(json!({ "article": article })))
}

pub async fn tags(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<Json<Value>, ApiError> {
    // Everyone gets the same tags, so an invalid token isn't an error here. A valid one still
    // matters, because an author has to see the tags of their new article.
    let viewer = auth::user_if_valid(&headers, &state).await?;
    let query = |conn: Object| async move { db::tags::all(&conn).await };
    let tags = state.reads.read(viewer.as_ref(), query).await?;
    Ok(Json(json!({ "tags": tags })))
}

/// Fails with status 404 if there is no such article.
async fn find(conn: &Client, slug: &str, viewer: Option<&str>) -> Result<Article, ApiError> {
    let article = db::articles::find(conn, slug, viewer).await?;
    article.ok_or_else(|| ApiError::not_found("article"))
}

/// Fails with status 404 if there is no such article.
pub async fn find_ref(conn: &Client, slug: &str, lock: Lock) -> Result<ArticleRef, ApiError> {
    let article = db::articles::find_ref(conn, slug, lock).await?;
    article.ok_or_else(|| ApiError::not_found("article"))
}

/// Also fails with status 403 unless the user wrote it. It compares IDs, because usernames change.
async fn lock_owned(conn: &Client, slug: &str, user_id: &str) -> Result<ArticleRef, ApiError> {
    let article = find_ref(conn, slug, Lock::Exclusive).await?;
    if article.author_id != user_id {
        return Err(ApiError::forbidden("article"));
    }
    Ok(article)
}

fn parse_changes(body: &[u8]) -> Result<ArticleChanges, ApiError> {
    let input: ArticleInput = request::parse(body, "article")?;
    let (summary_name, summary) = summary_field(input.summary, input.description);
    let mut check = Validator::default();
    let changes = ArticleChanges {
        title: check.optional("title", input.title, validation::title),
        summary: check.optional(summary_name, summary, validation::any_text),
        language: check.optional("language", input.language, validation::language),
        body: check.optional("body", input.body, validation::any_text),
        tags: check.tags("tagList", input.tag_list),
    };
    check.finish()?;
    Ok(changes)
}

/// Older clients still send the summary as `description`.
fn summary_field(
    summary: Field<String>,
    description: Field<String>,
) -> (&'static str, Field<String>) {
    match summary {
        Field::Missing => ("description", description),
        _ => ("summary", summary),
    }
}
