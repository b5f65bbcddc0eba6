//! Lists of articles, one page at a time.

use std::collections::HashMap;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use deadpool_postgres::Object;
use serde_json::{Value, json};

use crate::auth::Auth;
use crate::db;
use crate::db::feed::{Filter, Page};
use crate::error::{ApiError, Errors};
use crate::models::User;
use crate::state::AppState;

type Params = HashMap<String, String>;

/// Everyone's articles, narrowed down by the filters in the query string.
pub async fn global(
    State(state): State<AppState>,
    auth: Option<Auth>,
    Query(params): Query<Params>,
) -> Result<Json<Value>, ApiError> {
    let filter = Filter {
        tag: params.get("tag").cloned(),
        author: params.get("author").map(|name| name.to_ascii_lowercase()),
        favorited_by: params
            .get("favorited")
            .map(|name| name.to_ascii_lowercase()),
        follower_id: None,
    };
    let viewer = auth.as_ref().map(|auth| &auth.user);
    list(&state, &filter, &parse_page(&params)?, viewer).await
}

/// The articles of the users that the current user follows.
pub async fn personal(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Query(params): Query<Params>,
) -> Result<Json<Value>, ApiError> {
    let filter = Filter {
        follower_id: Some(user.id.clone()),
        ..Filter::default()
    };
    list(&state, &filter, &parse_page(&params)?, Some(&user)).await
}

async fn list(
    state: &AppState,
    filter: &Filter,
    page: &Page,
    viewer: Option<&User>,
) -> Result<Json<Value>, ApiError> {
    if filter.matches_nothing() {
        return Ok(Json(json!({ "articles": [], "articlesCount": 0 })));
    }
    let viewer_id = viewer.map(|user| user.id.as_str());
    let query = |conn: Object| async move {
        let articles = db::feed::list(&conn, filter, page, viewer_id).await?;
        Ok((articles, db::feed::count(&conn, filter).await?))
    };
    let (articles, total) = state.reads.read(viewer, query).await?;
    Ok(Json(
        json!({ "articles": articles, "articlesCount": total }),
    ))
}

fn parse_page(params: &Params) -> Result<Page, ApiError> {
    let limit = integer(params, "limit", 20).filter(|limit| (1..=100).contains(limit));
    let offset = integer(params, "offset", 0).filter(|offset| *offset >= 0);
    if let (Some(limit), Some(offset)) = (limit, offset) {
        return Ok(Page { limit, offset });
    }

    let mut errors = Errors::new();
    if limit.is_none() {
        errors.insert("limit", "must be an integer from 1 to 100");
    }
    if offset.is_none() {
        errors.insert("offset", "must be an integer of at least 0");
    }
    Err(ApiError::with_errors(
        StatusCode::UNPROCESSABLE_ENTITY,
        errors,
    ))
}

/// Returns `None` if the parameter is present but isn't an integer.
fn integer(params: &Params, name: &str, default: i64) -> Option<i64> {
    match params.get(name) {
        Some(text) => text.parse().ok(),
        None => Some(default),
    }
}
