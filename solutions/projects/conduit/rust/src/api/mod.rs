//! The HTTP API: maps each method and path to the function that handles it.

mod articles;
mod comments;
mod feed;
mod operations;
mod profiles;
mod tips;
mod users;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::{delete, get, post};

use crate::auth;
use crate::error::ApiError;
use crate::state::AppState;

pub fn router(state: AppState) -> Router {
    Router::new()
        .route("/api/users", post(users::register))
        .route("/api/users/login", post(users::login))
        .route(
            "/api/user",
            get(users::current).put(users::update).delete(users::delete),
        )
        .route("/api/user/balance", get(users::balance))
        .route("/api/profiles/{name}", get(profiles::read))
        .route(
            "/api/profiles/{name}/follow",
            post(profiles::follow).delete(profiles::unfollow),
        )
        .route("/api/articles", get(feed::global).post(articles::create))
        .route("/api/articles/feed", get(feed::personal))
        .route(
            "/api/articles/{slug}",
            get(articles::read)
                .put(articles::update)
                .delete(articles::delete),
        )
        .route(
            "/api/articles/{slug}/comments",
            get(comments::list).post(comments::create),
        )
        .route(
            "/api/articles/{slug}/comments/{comment_id}",
            delete(comments::delete),
        )
        .route(
            "/api/articles/{slug}/favorite",
            post(articles::favorite).delete(articles::unfavorite),
        )
        .route("/api/articles/{slug}/tips", post(tips::create))
        .route("/api/tips/{id}", get(tips::read))
        .route("/api/tags", get(articles::tags))
        .route_layer(middleware::from_fn_with_state(state.clone(), record_writes))
        .route("/metrics", get(operations::metrics))
        .with_state(state)
}

/// A worker has no API, but Prometheus still scrapes it.
pub fn worker_router(state: AppState) -> Router {
    Router::new()
        .route("/metrics", get(operations::metrics))
        .with_state(state)
}

/// As middleware, this covers every write, including those of endpoints that are added later.
async fn record_writes(
    State(state): State<AppState>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let writer = if request.method().is_safe() {
        None
    } else {
        auth::user_id(request.headers(), &state.jwt)
    };
    let response = next.run(request).await;
    // If the process died before it counted a DELETE, the client's retry gets 404, which also tells
    // the user that the deletion has happened.
    let status = response.status();
    if let Some(user_id) = writer
        && (status.is_success() || status == StatusCode::NOT_FOUND)
    {
        state.reads.record_write(&user_id).await?;
    }
    Ok(response)
}
