use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use hmac::{Hmac, KeyInit, Mac};
use rusqlite::{Connection, ToSql, params};
use serde_json::{Value, json};
use subtle::ConstantTimeEq;

pub const SCHEMA: &str = "
    CREATE TABLE posts (id INTEGER PRIMARY KEY, topic TEXT NOT NULL, created_at INTEGER NOT NULL);
    CREATE INDEX posts_in_order ON posts (topic, created_at, id);";

const DEFAULT_LIMIT: i64 = 20;
const MAX_LIMIT: i64 = 100;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Post {
    pub id: i64,
    pub created_at: i64,
}

#[derive(serde::Deserialize)]
pub struct ListQuery {
    pub topic: String,
    pub limit: Option<i64>,
    pub cursor: Option<String>,
}

#[derive(Debug)]
pub struct Page {
    pub posts: Vec<Post>,
    pub next: Option<String>,
    pub prev: Option<String>,
}

#[derive(Debug, PartialEq)]
pub enum ListError {
    BadLimit,
    BadCursor,
}

/// The starting point of a page. The tests don't use this type, so you can change it.
#[derive(Clone, Copy)]
enum Cursor {
    Behind(Post),
    Before(Post),
}

fn encode_cursor(key: &[u8], topic: &str, cursor: Cursor) -> String {
    let position = match cursor {
        Cursor::Behind(post) => format!("n.{}.{}", post.created_at, post.id),
        Cursor::Before(post) => format!("p.{}.{}", post.created_at, post.id),
    };
    // Sign the topic too, so that a cursor is valid only for the query that produced it.
    format!("{position}.{}", mac(key, &format!("{position} {topic}")))
}

fn decode_cursor(key: &[u8], topic: &str, text: &str) -> Option<Cursor> {
    let mut parts = text.split('.');
    let direction = parts.next()?;
    let post = Post {
        created_at: parts.next()?.parse().ok()?,
        id: parts.next()?.parse().ok()?,
    };
    let cursor = if direction == "n" {
        Cursor::Behind(post)
    } else {
        Cursor::Before(post)
    };

    // Re-encoding the cursor verifies both the signature and the canonical form.
    same(text, &encode_cursor(key, topic, cursor)).then_some(cursor)
}

pub fn list(db: &Connection, key: &[u8], query: &ListQuery) -> Result<Page, ListError> {
    let topic = &query.topic;
    let limit = query.limit.unwrap_or(DEFAULT_LIMIT);
    if !(1..=MAX_LIMIT).contains(&limit) {
        return Err(ListError::BadLimit);
    }
    let cursor = match &query.cursor {
        Some(text) => Some(decode_cursor(key, topic, text).ok_or(ListError::BadCursor)?),
        None => None,
    };

    // Keyset pagination: seek to the cursor in the index instead of skipping rows with OFFSET. The
    // ID breaks ties between equal timestamps.
    let top = Post {
        id: i64::MAX,
        created_at: i64::MAX,
    };
    let (from, operator, order) = match cursor {
        None => (top, "<=", "DESC"),
        Some(Cursor::Behind(post)) => (post, "<", "DESC"),
        // Scan backward, so that LIMIT keeps the posts that are closest to the cursor.
        Some(Cursor::Before(post)) => (post, ">", "ASC"),
    };
    let sql = format!(
        "SELECT id, created_at FROM posts
         WHERE topic = ?1 AND (created_at, id) {operator} (?2, ?3)
         ORDER BY created_at {order}, id {order} LIMIT ?4"
    );

    // Fetch one extra post to find out whether there is another page.
    let mut posts = select(
        db,
        &sql,
        params![topic, from.created_at, from.id, limit + 1],
    );
    let has_more = posts.len() > limit as usize;
    posts.truncate(limit as usize);

    // The extra post tells us only about the direction of the scan. In the other direction is the
    // page that the cursor came from.
    let (has_prev, has_next) = if let Some(Cursor::Before(_)) = cursor {
        posts.reverse();
        (has_more, true)
    } else {
        (cursor.is_some(), has_more)
    };

    let next = if has_next { posts.last() } else { None };
    let prev = if has_prev { posts.first() } else { None };
    Ok(Page {
        next: next.map(|&post| encode_cursor(key, topic, Cursor::Behind(post))),
        prev: prev.map(|&post| encode_cursor(key, topic, Cursor::Before(post))),
        posts,
    })
}

/// Given: runs a query that selects `id` and `created_at`. `params![a, b]` binds the values of `?1`
/// and `?2`.
fn select(db: &Connection, sql: &str, values: &[&dyn ToSql]) -> Vec<Post> {
    let mut statement = db.prepare(sql).expect("the SQL is valid");
    let mut rows = statement.query(values).expect("each parameter has a value");
    let mut posts = Vec::new();
    while let Some(row) = rows.next().expect("the query runs") {
        posts.push(Post {
            id: row.get_unwrap("id"),
            created_at: row.get_unwrap("created_at"),
        });
    }
    posts
}

/// Given: returns the base64url-encoded HMAC of a string.
fn mac(key: &[u8], text: &str) -> String {
    let mac = Hmac::<sha2::Sha256>::new_from_slice(key).expect("HMAC takes keys of any length");
    BASE64_URL_SAFE_NO_PAD.encode(mac.chain_update(text).finalize().into_bytes())
}

/// Given: compares two strings in constant time.
fn same(a: &str, b: &str) -> bool {
    a.as_bytes().ct_eq(b.as_bytes()).into()
}

/// Given: builds the service's router.
pub fn app(db: Connection) -> Router {
    Router::new()
        .route("/posts", axum::routing::get(get_posts))
        .with_state(Arc::new(Mutex::new(db)))
}

/// Given: returns the cursors as page URLs in the `Link` header (RFC 8288).
async fn get_posts(
    State(db): State<Arc<Mutex<Connection>>>,
    Query(query): Query<ListQuery>,
) -> Response {
    let page = match list(
        &db.lock().unwrap(),
        b"a key for this course and no more",
        &query,
    ) {
        Ok(page) => page,
        Err(error) => return (StatusCode::BAD_REQUEST, format!("{error:?}")).into_response(),
    };
    let ids: Value = page
        .posts
        .iter()
        .map(|post| json!({ "id": post.id }))
        .collect();
    let mut response = axum::Json(ids).into_response();
    let topic: String = url::form_urlencoded::byte_serialize(query.topic.as_bytes()).collect();
    let limit = query.limit.unwrap_or(DEFAULT_LIMIT);
    for (rel, cursor) in [("next", page.next), ("prev", page.prev)] {
        let Some(cursor) = cursor else { continue };
        let link = format!("</posts?topic={topic}&limit={limit}&cursor={cursor}>; rel=\"{rel}\"");
        response.headers_mut().append(
            "link",
            link.parse().expect("a cursor should be valid in a header"),
        );
    }
    response
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let db = Connection::open_in_memory().unwrap();
    db.execute_batch(SCHEMA).unwrap();
    for id in 1..=9 {
        db.execute("INSERT INTO posts VALUES (?1, 'rust', ?1 / 3)", params![id])
            .unwrap();
    }
    webcall::serve(app(db), &["curl -i '{url}/posts?topic=rust&limit=2'"]);
}

#[cfg(test)]
mod tests;
