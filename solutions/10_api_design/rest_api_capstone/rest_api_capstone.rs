use std::sync::Arc;

use axum::extract::{Path, Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{from_fn, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post, put};
use axum::{Extension, Json, Router};
use rusqlite::params;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

mod parts;
use parts::{Db, Service, User};

const DEFAULT_PAGE_SIZE: i64 = 20;
const MAX_PAGE_SIZE: i64 = 100;

type Shared = State<Arc<Service>>;
/// Both variants convert to a response, so `?` can reject a request with just a status code.
type Reply = Result<Response, StatusCode>;

#[derive(Deserialize)]
struct Credentials {
    name: String,
    password: String,
}

#[derive(Deserialize)]
struct Draft {
    text: String,
}

#[derive(Deserialize)]
struct ListQuery {
    order: Option<String>,
    limit: Option<i64>,
    after: Option<i64>,
    contains: Option<String>,
}

pub fn app(service: Arc<Service>) -> Router {
    // A layer wraps only what was added before it, so `/users` and `/login` need no token. The
    // last layer runs first: the rate limit counts requests that fail authentication, and
    // `problems` sees every error.
    Router::new()
        .route("/notes", get(list).post(create))
        .route("/notes/{id}", get(read).put(replace).delete(remove))
        .route("/notes/{id}/readers/{name}", put(share))
        .route_layer(from_fn_with_state(service.clone(), parts::authenticate))
        .route("/users", post(register))
        .route("/login", post(login))
        .layer(from_fn_with_state(service.clone(), parts::limit_by_address))
        .layer(from_fn(parts::problems))
        .with_state(service)
}

async fn register(State(service): Shared, Json(sent): Json<Credentials>) -> Reply {
    if sent.name.is_empty() || sent.password.is_empty() {
        return Err(StatusCode::UNPROCESSABLE_ENTITY);
    }

    // Hashing is slow on purpose, so do it before locking the database.
    let hash = parts::hash_password(&sent.password);

    // The primary key decides who gets a name, even if two requests race for it.
    let sql = "INSERT INTO users VALUES (?1, ?2) ON CONFLICT DO NOTHING RETURNING name";
    let inserted = service.db().run(sql, params![sent.name, hash]);
    if inserted.is_empty() {
        return Err(StatusCode::CONFLICT);
    }
    Ok(StatusCode::CREATED.into_response())
}

async fn login(State(service): Shared, Json(sent): Json<Credentials>) -> Reply {
    if let Some(wait) = service.login_wait(&sent.name) {
        return Ok(parts::too_many(wait));
    }

    let sql = "SELECT password_hash FROM users WHERE name = ?1";
    let rows = service.db().run(sql, params![sent.name]);
    let hash = rows.first().and_then(|row| row["password_hash"].as_str());

    // Don't return early for an unknown name. A different status or a faster response would tell
    // an attacker which names exist (user enumeration).
    if !parts::password_matches(&sent.password, hash) {
        return Err(StatusCode::UNAUTHORIZED);
    }

    let token = service.token_for(&sent.name);
    Ok(Json(json!({ "access_token": token })).into_response())
}

#[derive(Serialize)]
struct Note {
    id: i64,
    owner: String,
    readers: Vec<String>,
    text: String,
    /// Clients see the version only as the ETag.
    #[serde(skip)]
    version: i64,
}

impl Note {
    /// Converts a row that has the columns of `VISIBLE_NOTES`.
    fn from_row(row: &Value) -> Self {
        let integer = |column: &str| row[column].as_i64().expect("the column is an INTEGER");
        let string = |column: &str| row[column].as_str().expect("the column is TEXT");
        Self {
            id: integer("id"),
            owner: string("owner").to_string(),
            readers: serde_json::from_str(string("readers")).expect("the column is a JSON array"),
            text: string("text").to_string(),
            version: integer("version"),
        }
    }

    fn etag(&self) -> String {
        format!("\"v{}\"", self.version)
    }
}

/// Selects the notes that user `?1` is allowed to see. Every lookup starts from this query, so no
/// handler can forget the access check. It includes the readers to avoid a query per note (N+1).
const VISIBLE_NOTES: &str = "
    SELECT id, owner, text, version,
           (SELECT json_group_array(name ORDER BY name) FROM readers WHERE note = notes.id) AS readers
    FROM notes
    WHERE (owner = ?1 OR id IN (SELECT note FROM readers WHERE name = ?1))";

/// Loads a note that the user may read. Any other note is a 404, because a 403 would reveal that
/// it exists.
fn visible_note(db: &Db, user: &str, id: i64) -> Result<Note, StatusCode> {
    let rows = db.run(&format!("{VISIBLE_NOTES} AND id = ?2"), params![user, id]);
    let row = rows.first().ok_or(StatusCode::NOT_FOUND)?;
    Ok(Note::from_row(row))
}

/// Loads a note that the user may change. A reader already knows that it exists, and gets a 403.
fn owned_note(db: &Db, user: &str, id: i64) -> Result<Note, StatusCode> {
    let note = visible_note(db, user, id)?;
    if note.owner != user {
        return Err(StatusCode::FORBIDDEN);
    }
    Ok(note)
}

async fn create(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Json(draft): Json<Draft>,
) -> Reply {
    // The owner comes from the token, never from the request body (mass assignment).
    let sql = "INSERT INTO notes (owner, text) VALUES (?1, ?2) RETURNING *, '[]' AS readers";
    let rows = service.db().run(sql, params![user, draft.text]);
    let note = Note::from_row(&rows[0]);

    let location = format!("/notes/{}", note.id);
    let headers = [(header::LOCATION, location), (header::ETAG, note.etag())];
    Ok((StatusCode::CREATED, headers, Json(note)).into_response())
}

async fn read(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Path(id): Path<i64>,
) -> Reply {
    let note = visible_note(&service.db(), &user, id)?;
    Ok(([(header::ETAG, note.etag())], Json(note)).into_response())
}

async fn replace(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Path(id): Path<i64>,
    headers: HeaderMap,
    Json(draft): Json<Draft>,
) -> Reply {
    // Hold the lock from the check to the write. Otherwise, two requests with the same ETag could
    // both pass the check, and one update would be lost.
    let db = service.db();
    let note = owned_note(&db, &user, id)?;

    let Some(if_match) = headers.get(header::IF_MATCH) else {
        return Err(StatusCode::PRECONDITION_REQUIRED);
    };
    if *if_match != note.etag() {
        return Err(StatusCode::PRECONDITION_FAILED);
    }

    let sql = "UPDATE notes SET text = ?1, version = version + 1 WHERE id = ?2";
    db.run(sql, params![draft.text, id]);
    Ok(StatusCode::NO_CONTENT.into_response())
}

async fn remove(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Path(id): Path<i64>,
) -> Reply {
    let db = service.db();
    owned_note(&db, &user, id)?;

    // ON DELETE CASCADE removes the note's readers.
    db.run("DELETE FROM notes WHERE id = ?1", params![id]);
    Ok(StatusCode::NO_CONTENT.into_response())
}

async fn share(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Path((id, reader)): Path<(i64, String)>,
) -> Reply {
    let db = service.db();
    owned_note(&db, &user, id)?;

    let users = db.run("SELECT 1 FROM users WHERE name = ?1", params![reader]);
    if users.is_empty() {
        return Err(StatusCode::UNPROCESSABLE_ENTITY);
    }

    // A new reader changes the note, so its ETag must change in the same transaction. Repeating
    // the request changes neither, which keeps PUT idempotent.
    db.run("BEGIN", params![]);
    let sql = "INSERT INTO readers VALUES (?1, ?2) ON CONFLICT DO NOTHING RETURNING note";
    let is_new_reader = !db.run(sql, params![id, reader]).is_empty();
    if is_new_reader {
        let sql = "UPDATE notes SET version = version + 1 WHERE id = ?1";
        db.run(sql, params![id]);
    }
    db.run("COMMIT", params![]);

    Ok(StatusCode::NO_CONTENT.into_response())
}

async fn list(
    State(service): Shared,
    Extension(User(user)): Extension<User>,
    Query(query): Query<ListQuery>,
) -> Reply {
    // Keywords and operators can't be bound as parameters. Choosing between fixed strings keeps
    // the client's input out of the SQL.
    let (direction, comparison, initial_cursor) = match query.order.as_deref() {
        None | Some("asc") => ("ASC", ">", 0),
        Some("desc") => ("DESC", "<", i64::MAX),
        Some(_) => return Err(StatusCode::BAD_REQUEST),
    };
    let limit = query.limit.unwrap_or(DEFAULT_PAGE_SIZE);
    if !(1..=MAX_PAGE_SIZE).contains(&limit) {
        return Err(StatusCode::BAD_REQUEST);
    }
    let cursor = query.after.unwrap_or(initial_cursor);
    let substring = query.contains.unwrap_or_default();

    // Keyset pagination: unlike an offset, an ID keeps its place when notes are added or deleted.
    // `instr` matches exactly, whereas LIKE ignores case and has wildcards.
    let filter = format!("id {comparison} ?2 AND instr(text, ?3) > 0");
    let sql = format!("{VISIBLE_NOTES} AND {filter} ORDER BY id {direction} LIMIT ?4");

    // Fetch one extra row to find out whether there is another page.
    let db = service.db();
    let rows = db.run(&sql, params![user, cursor, substring, limit + 1]);
    let mut notes: Vec<Note> = rows.iter().map(Note::from_row).collect();
    let next = if notes.len() > limit as usize {
        notes.pop();
        notes.last().map(|note| note.id)
    } else {
        None
    };

    Ok(Json(json!({ "notes": notes, "next": next })).into_response())
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    // Use a file name instead of ":memory:" to keep the notes across restarts.
    let service = Service::new(":memory:", Box::new(clock::Real::start()));
    webcall::serve(
        app(service),
        &[
            r#"ANN='{"name":"ann","password":"only a demo"}'"#,
            r#"curl -i {url}/users --json "$ANN""#,
            r#"T=$(curl -s {url}/login --json "$ANN" | jq -r .access_token)"#,
            r#"curl -i {url}/notes --oauth2-bearer $T --json '{"text":"milk"}'"#,
            "curl -i {url}/notes --oauth2-bearer $T",
        ],
    );
}

#[cfg(test)]
mod tests;
