use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use serde::{Deserialize, Serialize};

/// The response body for a bookmark.
#[derive(Clone, Serialize)]
pub struct Bookmark {
    pub id: u64,
    pub url: String,
    pub title: Option<String>,
}

/// The request body for POST and PUT.
#[derive(Deserialize)]
pub struct Draft {
    pub id: Option<u64>,
    pub url: String,
    pub title: Option<String>,
}

/// Given: all bookmarks, keyed by ID.
#[derive(Default)]
pub struct Shelf {
    pub bookmarks: BTreeMap<u64, Bookmark>,
    last_id: u64,
}

impl Shelf {
    /// Returns an unused ID that this method has never returned before.
    pub fn new_id(&mut self) -> u64 {
        self.last_id += 1;
        while self.bookmarks.contains_key(&self.last_id) {
            self.last_id += 1;
        }
        self.last_id
    }
}

pub type Store = Arc<Mutex<Shelf>>;

/// Builds the service's router.
pub fn app(store: Store) -> Router {
    Router::new()
        .route("/bookmarks", get(list).post(create))
        .route("/bookmarks/{id}", get(read).put(replace).delete(remove))
        .with_state(store)
}

/// Given.
async fn list(State(store): State<Store>) -> Response {
    let shelf = store.lock().unwrap();
    let all: Vec<&Bookmark> = shelf.bookmarks.values().collect();
    Json(all).into_response()
}

/// Given.
async fn read(State(store): State<Store>, Path(id): Path<u64>) -> Response {
    match store.lock().unwrap().bookmarks.get(&id) {
        Some(bookmark) => Json(bookmark).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

async fn create(State(store): State<Store>, Json(draft): Json<Draft>) -> Response {
    // Hold the lock until the bookmark is saved, so that a concurrent PUT can't take the new ID.
    let mut shelf = store.lock().unwrap();
    let id = shelf.new_id();
    save(&mut shelf, id, draft)
}

async fn replace(
    State(store): State<Store>,
    Path(id): Path<u64>,
    Json(draft): Json<Draft>,
) -> Response {
    if draft.id.is_some_and(|body_id| body_id != id) {
        return StatusCode::UNPROCESSABLE_ENTITY.into_response();
    }
    save(&mut store.lock().unwrap(), id, draft)
}

async fn remove(State(store): State<Store>, Path(id): Path<u64>) -> Response {
    // A retry gets a 404, but DELETE is still idempotent, because the resulting state is the same.
    match store.lock().unwrap().bookmarks.remove(&id) {
        Some(_) => StatusCode::NO_CONTENT.into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

/// Creates the bookmark (201) or replaces all of it (204). Nothing of the old one is kept, so the
/// result depends only on the request, and a PUT is safe to retry.
fn save(shelf: &mut Shelf, id: u64, draft: Draft) -> Response {
    let Draft { url, title, .. } = draft;
    let bookmark = Bookmark { id, url, title };
    if shelf.bookmarks.insert(id, bookmark.clone()).is_some() {
        return StatusCode::NO_CONTENT.into_response();
    }

    let location = [("location", format!("/bookmarks/{id}"))];
    (StatusCode::CREATED, location, Json(&bookmark)).into_response()
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    webcall::serve(
        app(Store::default()),
        &[
            r#"curl -i {url}/bookmarks --json '{"url":"https://example.com"}'"#,
            "curl -i {url}/bookmarks",
            "curl -i -X DELETE {url}/bookmarks/1",
        ],
    );
}

#[cfg(test)]
mod tests;
