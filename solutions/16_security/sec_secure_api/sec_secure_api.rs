use axum::extract::{DefaultBodyLimit, Path, Query, Request, State};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use rusqlite::OptionalExtension;
use serde_json::{Value, json};
use url::Url;

mod blocks;
use blocks::{App, Session, harden, header, is_public, same, session_id};

const OPEN: [&str; 3] = ["/signup", "/login", "/hooks/paid"];
const SESSION_SECONDS: u64 = 3600;
const MIN_PASSWORD_CHARS: usize = 15;
/// In bytes. The `DefaultBodyLimit::max(n)` layer makes extractors reject bodies larger than n.
const MAX_BODY: usize = 16 * 1024;

/// `more` contains the routes that your colleagues will add next year.
pub fn router(app: App, more: Router<App>) -> Router {
    Router::new()
        .route("/signup", post(signup))
        .route("/login", post(login))
        .route("/logout", post(logout))
        .route("/notes", get(search).post(create))
        .route("/notes/{id}", get(read).delete(delete))
        .route("/notes/{id}/share", post(share))
        .route("/notes/{id}/files/{name}", get(file))
        .route("/import", post(import))
        .route("/hooks/paid", post(paid))
        .route("/admin/users", get(users))
        // A layer wraps only what was added before it. So the routes come first, and `finish` comes
        // last, where it also sees the responses of `guard`.
        .merge(more)
        .layer(DefaultBodyLimit::max(MAX_BODY))
        .layer(from_fn_with_state(app.clone(), guard))
        .layer(from_fn_with_state(app.clone(), finish))
        .with_state(app)
}

async fn finish(State(app): State<App>, request: Request, next: Next) -> Response {
    // Don't log the query string, which may contain secrets.
    let request_line = format!("{} {}", request.method(), request.uri().path());
    let mut response = next.run(request).await;
    harden(response.headers_mut());

    let status = response.status().as_u16();
    if status >= 400 {
        app.log(format!("{request_line} {status}"));
    }
    response
}

/// Passes the session to the handlers, which extract it as `Extension<Session>`.
async fn guard(State(app): State<App>, mut request: Request, next: Next) -> Reply {
    let (path, headers) = (request.uri().path(), request.headers());
    // Deny by default, so that a new route is protected even if its author forgets to do that.
    if !OPEN.contains(&path) {
        let session = session_id(headers)
            .and_then(|id| app.session(id))
            .filter(|session| app.now() < session.started + SESSION_SECONDS)
            .ok_or(UNAUTHORIZED)?;

        // Cross-site request forgery (CSRF): another site may get the browser to send the cookie,
        // but it can't read the token.
        let is_safe_method = matches!(*request.method(), Method::GET | Method::HEAD);
        if !is_safe_method && !same(header(headers, "x-csrf-token"), &session.csrf) {
            return Err(FORBIDDEN);
        }

        if path.starts_with("/admin/") && !session.admin {
            return Err(FORBIDDEN);
        }
        request.extensions_mut().insert(session);
    }
    Ok(next.run(request).await)
}

enum Failure {
    Status(StatusCode),
    Database(rusqlite::Error),
}

type Reply<T = Response> = Result<T, Failure>;

const UNAUTHORIZED: Failure = Failure::Status(StatusCode::UNAUTHORIZED);
const FORBIDDEN: Failure = Failure::Status(StatusCode::FORBIDDEN);
const NOT_FOUND: Failure = Failure::Status(StatusCode::NOT_FOUND);
const INVALID: Failure = Failure::Status(StatusCode::UNPROCESSABLE_ENTITY);
const TOO_MANY: Failure = Failure::Status(StatusCode::TOO_MANY_REQUESTS);
const BROKEN: Failure = Failure::Status(StatusCode::INTERNAL_SERVER_ERROR);

impl From<rusqlite::Error> for Failure {
    fn from(error: rusqlite::Error) -> Self {
        Self::Database(error)
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        match self {
            Self::Status(status) => status.into_response(),
            // The database's message would reveal the schema.
            Self::Database(_) => {
                (StatusCode::INTERNAL_SERVER_ERROR, "internal error").into_response()
            }
        }
    }
}

fn field<'a>(input: &'a Value, name: &str) -> Reply<&'a str> {
    input[name].as_str().ok_or(INVALID)
}

async fn signup(State(app): State<App>, Json(body): Json<Value>) -> Reply<StatusCode> {
    let (name, password) = (field(&body, "name")?, field(&body, "password")?);
    if password.chars().count() < MIN_PASSWORD_CHARS {
        return Err(INVALID);
    }

    // Taking this from the request would let anyone become an admin (mass assignment).
    let admin = false;
    let user = (name, app.hash_password(password), admin);
    let sql = "INSERT OR IGNORE INTO users (name, password, admin) VALUES (?, ?, ?)";
    match app.db().execute(sql, user)? {
        0 => Ok(StatusCode::CONFLICT),
        _ => Ok(StatusCode::CREATED),
    }
}

async fn login(State(app): State<App>, headers: HeaderMap, Json(body): Json<Value>) -> Reply {
    let (name, password) = (field(&body, "name")?, field(&body, "password")?);
    // Throttle before hashing, which is expensive by design.
    if !app.may_try(name) {
        return Err(TOO_MANY);
    }

    let sql = "SELECT id, admin, password FROM users WHERE name = ?";
    let found: Option<(i64, bool, String)> = app
        .db()
        .query_row(sql, [name], |row| row.try_into())
        .optional()?;

    // Compute a hash even for an unknown name, or the response time would reveal which names exist.
    let stored = found.as_ref().map(|(_, _, stored)| stored.as_str());
    if !app.verify_password(stored, password) {
        return Err(UNAUTHORIZED);
    }
    let (user, admin, _) = found.ok_or(UNAUTHORIZED)?;

    // Issue a new ID, because an attacker may have planted the old one (session fixation).
    if let Some(old) = session_id(&headers) {
        app.end_session(old);
    }
    let session = app.start_session(app.token(), user, admin);
    let cookie = format!("sid={}; Path=/; HttpOnly; Secure; SameSite=Lax", session.id);
    Ok((
        [("set-cookie", cookie)],
        Json(json!({"csrf": session.csrf})),
    )
        .into_response())
}

async fn logout(State(app): State<App>, who: Extension<Session>) -> Response {
    // Clearing the cookie isn't enough, because a stolen copy would still work.
    app.end_session(&who.id);
    let forget = [("set-cookie", "sid=; Path=/; Max-Age=0")];
    (StatusCode::NO_CONTENT, forget).into_response()
}

#[derive(PartialEq)]
enum Need {
    Read,
    Own,
}

/// Checks whether this user has the required access to this note.
fn authorize(app: &App, who: &Session, note: i64, need: Need) -> Reply<()> {
    let sql =
        "SELECT owner, ? IN (SELECT user FROM shares WHERE note = id) FROM notes WHERE id = ?";
    let found = app
        .db()
        .query_row(sql, [who.user, note], |row| row.try_into());
    let (owner, shared): (i64, bool) = found.optional()?.ok_or(NOT_FOUND)?;

    if owner == who.user || (shared && need == Need::Read) {
        Ok(())
    } else if shared {
        Err(FORBIDDEN)
    } else {
        // A 403 would reveal that the note exists.
        Err(NOT_FOUND)
    }
}

fn save(app: &App, who: &Session, title: &str, text: &str) -> Reply {
    let mut db = app.db();
    let change = db.transaction()?;
    change.execute(
        "INSERT INTO notes (owner, title) VALUES (?, ?)",
        (who.user, title),
    )?;
    let id = change.last_insert_rowid();
    // The ciphertext is bound to the ID, so it can't be decrypted if it's copied to another note.
    let stored = app.seal(id, text);
    change.execute("UPDATE notes SET text = ? WHERE id = ?", (stored, id))?;
    change.commit()?;
    Ok((StatusCode::CREATED, Json(json!({"id": id}))).into_response())
}

async fn create(State(app): State<App>, who: Extension<Session>, Json(body): Json<Value>) -> Reply {
    save(&app, &who, field(&body, "title")?, field(&body, "text")?)
}

async fn read(State(app): State<App>, who: Extension<Session>, Path(id): Path<i64>) -> Reply {
    authorize(&app, &who, id, Need::Read)?;
    let sql = "SELECT title, text FROM notes WHERE id = ?";
    let (title, stored): (String, Vec<u8>) = app.db().query_row(sql, [id], |row| row.try_into())?;
    let text = app.open(id, &stored).ok_or(BROKEN)?;
    Ok(Json(json!({"title": title, "text": text})).into_response())
}

async fn delete(State(app): State<App>, who: Extension<Session>, Path(id): Path<i64>) -> Reply {
    authorize(&app, &who, id, Need::Own)?;
    app.db().execute("DELETE FROM notes WHERE id = ?", [id])?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

async fn share(
    State(app): State<App>,
    who: Extension<Session>,
    Path(id): Path<i64>,
    Json(body): Json<Value>,
) -> Reply<StatusCode> {
    authorize(&app, &who, id, Need::Own)?;
    let sql = "INSERT OR IGNORE INTO shares SELECT ?, id FROM users WHERE name = ?";
    app.db().execute(sql, (id, field(&body, "with")?))?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns the IDs of the user's own notes that have exactly this title.
async fn search(
    State(app): State<App>,
    who: Extension<Session>,
    Query(query): Query<Value>,
) -> Reply {
    let title = field(&query, "title")?;
    let sql = "SELECT id FROM notes WHERE owner = ? AND title = ? ORDER BY id";
    let db = app.db();
    let mut statement = db.prepare(sql)?;
    let ids = statement.query_map((who.user, title), |row| row.get::<_, i64>(0))?;
    Ok(Json(ids.collect::<Result<Value, _>>()?).into_response())
}

async fn file(
    State(app): State<App>,
    who: Extension<Session>,
    Path((id, name)): Path<(i64, String)>,
) -> Reply<&'static str> {
    authorize(&app, &who, id, Need::Read)?;

    // The allowlist prevents path traversal. `name` is already decoded, so it may contain a slash.
    let is_allowed = |each: char| each.is_ascii_alphanumeric() || ".-_".contains(each);
    if name.starts_with('.') || !name.chars().all(is_allowed) {
        return Err(INVALID);
    }
    app.read_file(&format!("/files/{id}"), &name)
        .ok_or(NOT_FOUND)
}

async fn import(State(app): State<App>, who: Extension<Session>, Json(body): Json<Value>) -> Reply {
    let url = Url::parse(field(&body, "url")?).map_err(|_| INVALID)?;
    if !matches!(url.scheme(), "http" | "https") {
        return Err(INVALID);
    }

    // Prevent server-side request forgery (SSRF). Connect to an address that we have checked,
    // because a second lookup could return a private one (DNS rebinding).
    let addresses = app.resolve(&url);
    if !addresses.iter().all(|ip| is_public(*ip)) {
        return Err(INVALID);
    }
    let text = app.fetch(*addresses.first().ok_or(INVALID)?, &url);
    save(&app, &who, "imported", &text)
}

/// Handles a payment notification from the payment provider. The body is the user's name.
async fn paid(State(app): State<App>, headers: HeaderMap, body: String) -> Reply<StatusCode> {
    if !app.genuine(header(&headers, "x-signature"), &body) {
        return Err(UNAUTHORIZED);
    }
    let sql = "UPDATE users SET payments = payments + 1 WHERE name = ?";
    app.db().execute(sql, [body])?;
    Ok(StatusCode::NO_CONTENT)
}

async fn users(State(app): State<App>) -> Reply {
    let db = app.db();
    let mut statement = db.prepare("SELECT name FROM users ORDER BY id")?;
    let names = statement.query_map([], |row| row.get::<_, String>(0))?;
    Ok(Json(names.collect::<Result<Value, _>>()?).into_response())
}

/// Given: runs your service until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let start = std::time::Instant::now();
    let clock = Box::new(move || start.elapsed().as_secs());
    let secret = aes_gcm::aead::Generate::generate();
    let app = blocks::Service::new(secret, argon2::Params::DEFAULT, clock);
    app.memory().print_log = true;
    let commands = [
        r#"ann='{"name": "ann", "password": "tulips in the rain"}'; jar=$(mktemp)"#,
        r#"curl -i --json "$ann" {url}/signup"#,
        r#"csrf=$(curl -s -c $jar --json "$ann" {url}/login | cut -d'"' -f4)"#,
        r#"curl -b $jar -H "x-csrf-token: $csrf" --json '{"title":"a","text":"b"}' {url}/notes"#,
        "curl -b $jar {url}/notes/1",
        "curl -i -b $jar -X DELETE {url}/notes/1",
    ];
    webcall::serve(router(app, Router::new()), &commands);
}

#[cfg(test)]
mod tests;
