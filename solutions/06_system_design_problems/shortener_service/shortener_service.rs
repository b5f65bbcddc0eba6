use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{delete, get, post};
use axum::{Json, Router};
use rusqlite::{Connection, OptionalExtension};
use serde_json::json;

mod parts;
use parts::{Buckets, Refusal, header, is_taken, next_code, valid_alias};

#[derive(serde::Deserialize, serde::Serialize)]
pub struct NewLink {
    pub target: String,
    pub alias: Option<String>,
    /// A time on the same clock as `Service::now`. `None` means that the link never expires.
    pub expires: Option<i64>,
}

struct Link {
    owner: String,
    target: String,
    expires: Option<i64>,
    deleted: bool,
    clicks: i64,
}

pub struct Service {
    db: Connection,
    now: Box<dyn Fn() -> i64 + Send>,
    buckets: Buckets,
    cache: HashMap<String, Link>,
    /// Stored separately from the cache, so that invalidating a link doesn't lose its clicks.
    unflushed: HashMap<String, i64>,
}

pub type Shared = Arc<Mutex<Service>>;

impl Service {
    /// `now` returns the time in seconds. Call it as `(self.now)()`.
    pub fn new(db: Connection, now: Box<dyn Fn() -> i64 + Send>) -> Self {
        Self {
            db,
            now,
            buckets: Buckets::default(),
            cache: HashMap::new(),
            unflushed: HashMap::new(),
        }
    }

    /// Called periodically and before shutdown. Other servers also add clicks to the table.
    pub fn flush(&mut self) -> rusqlite::Result<()> {
        let tx = self.db.transaction()?;
        // Add to the stored count instead of overwriting it, because other servers add clicks too.
        for row in &self.unflushed {
            tx.execute("UPDATE links SET clicks = clicks + ?2 WHERE code = ?1", row)?;
        }
        tx.commit()?;

        // Only now is it safe to forget the clicks. After an error, the next flush retries them.
        self.unflushed.clear();
        Ok(())
    }

    fn load(&self, code: &str) -> Result<Link, Refusal> {
        let sql = "SELECT owner, target, expires, deleted, clicks FROM links WHERE code = ?";
        let link = self.db.query_row(sql, [code], |row| {
            Ok(Link {
                owner: row.get(0)?,
                target: row.get(1)?,
                expires: row.get(2)?,
                deleted: row.get(3)?,
                clicks: row.get(4)?,
            })
        });
        link.optional()?.ok_or(Refusal(StatusCode::NOT_FOUND))
    }

    /// Loads a link, provided that the caller owns it.
    fn owned(&self, code: &str, headers: &HeaderMap) -> Result<Link, Refusal> {
        let (caller, link) = (caller(headers)?, self.load(code)?);
        if link.owner != caller {
            return Err(Refusal(StatusCode::FORBIDDEN));
        }
        Ok(link)
    }
}

/// Given.
pub fn app(service: Shared) -> Router {
    Router::new()
        .route("/links", post(create))
        .route("/{code}", get(follow))
        .route("/links/{code}/stats", get(stats))
        .route("/links/{code}", delete(remove))
        .with_state(service)
}

async fn create(
    State(service): State<Shared>,
    headers: HeaderMap,
    Json(new): Json<NewLink>,
) -> Result<Response, Refusal> {
    let owner = caller(&headers)?;
    if !valid_target(&new.target) || !new.alias.as_deref().is_none_or(valid_alias) {
        return Err(Refusal(StatusCode::BAD_REQUEST));
    }

    let (key, request) = (header(&headers, "idempotency-key"), json!(new).to_string());
    let service = &mut *service.lock().unwrap();
    // Take the write lock right away, so that no other server can use the key between our lookup
    // and our insert.
    let tx = service
        .db
        .transaction_with_behavior(rusqlite::TransactionBehavior::Immediate)?;

    // A retry gets the original response, and doesn't count against the rate limit. A missing key
    // is bound as NULL, which matches no row.
    let sql = "SELECT request = ?, code FROM requests WHERE owner = ? AND key = ?";
    let earlier = tx.query_row(sql, (&request, owner, key), |row| {
        Ok((row.get(0)?, row.get(1)?))
    });
    match earlier.optional()? {
        // The first column says whether the key was used for the same request.
        Some((true, code)) => return Ok(created(code)),
        Some(_) => return Err(Refusal(StatusCode::UNPROCESSABLE_ENTITY)),
        None => {}
    }

    if let Err(wait) = service.buckets.take(owner, (service.now)()) {
        let wait = [("retry-after", wait.to_string())];
        return Ok((StatusCode::TOO_MANY_REQUESTS, wait).into_response());
    }

    let code = new.alias.map_or_else(|| next_code(&tx), Ok)?;
    // The table's constraint decides whether an alias is taken, even if another server took it.
    let sql = "INSERT INTO links (code, owner, target, expires) VALUES (?, ?, ?, ?)";
    match tx.execute(sql, (&code, owner, new.target, new.expires)) {
        Err(error) if is_taken(&error) => return Err(Refusal(StatusCode::CONFLICT)),
        other => other?,
    };

    // The key commits together with its link, so a retry finds both or neither.
    if key.is_some() {
        tx.execute(
            "INSERT INTO requests VALUES (?, ?, ?, ?)",
            (owner, key, request, &code),
        )?;
    }
    tx.commit()?;
    Ok(created(code))
}

async fn follow(
    State(service): State<Shared>,
    Path(code): Path<String>,
) -> Result<Response, Refusal> {
    let service = &mut *service.lock().unwrap();
    if !service.cache.contains_key(&code) {
        service.cache.insert(code.clone(), service.load(&code)?);
    }

    // Check on every request, because a link can expire while it is in the cache.
    let link = &service.cache[&code];
    if link.deleted || link.expires.is_some_and(|end| (service.now)() >= end) {
        return Err(Refusal(StatusCode::GONE));
    }

    // Count in memory, so that a redirect doesn't have to write to the database.
    *service.unflushed.entry(code).or_default() += 1;
    // Browsers cache a 301, and their later clicks would never reach us, so respond with a 302.
    Ok((StatusCode::FOUND, [("location", link.target.clone())]).into_response())
}

async fn stats(
    State(service): State<Shared>,
    Path(code): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let service = service.lock().unwrap();
    // The total is what the table has, plus the clicks that haven't been flushed yet.
    let clicks =
        service.owned(&code, &headers)?.clicks + service.unflushed.get(&code).unwrap_or(&0);
    Ok(Json(json!({ "clicks": clicks })).into_response())
}

async fn remove(
    State(service): State<Shared>,
    Path(code): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let mut service = service.lock().unwrap();
    service.owned(&code, &headers)?;

    // Keep the row, so that nobody can take over the code and the statistics remain.
    service
        .db
        .execute("UPDATE links SET deleted = 1 WHERE code = ?", [&code])?;
    service.cache.remove(&code);
    Ok(StatusCode::NO_CONTENT.into_response())
}

fn caller(headers: &HeaderMap) -> Result<&str, Refusal> {
    header(headers, "x-api-key").ok_or(Refusal(StatusCode::UNAUTHORIZED))
}

fn valid_target(target: &str) -> bool {
    target.bytes().all(|b| b.is_ascii_graphic())
        && url::Url::parse(target).is_ok_and(|url| matches!(url.scheme(), "http" | "https"))
}

fn created(code: String) -> Response {
    let location = [("location", format!("/{code}"))];
    (StatusCode::CREATED, location, Json(json!({ "code": code }))).into_response()
}

#[cfg(test)]
mod tests;
