//! Test data, and the requests that create it.

use http_tests::{Request, Service, Value, json};

/// A registered user.
#[derive(Clone, Debug)]
pub struct User {
    pub username: String,
    pub email: String,
    pub password: String,
    pub token: String,
}

/// Returns the email address that the tests use for `username`.
pub fn email_of(username: &str) -> String {
    format!("{username}@example.com")
}

/// Returns the password that the tests use for `username`.
pub fn password_of(username: &str) -> String {
    format!("{username}-secret-1")
}

/// Returns valid registration fields for `username`.
pub fn user_fields(username: &str) -> Value {
    json!({"username": username, "email": email_of(username), "password": password_of(username)})
}

/// Returns valid registration fields that no other test of a shared service uses.
pub fn unique_user(service: &Service, username: &str) -> Value {
    user_fields(&service.unique(username))
}

/// Returns valid fields for an article.
pub fn article_fields(title: &str, tags: &[&str]) -> Value {
    json!({"title": title, "description": "Summary", "body": "Text", "tagList": tags})
}

/// Returns `fields` with the field `name` set to `value`.
pub fn with(mut fields: Value, name: &str, value: impl Into<Value>) -> Value {
    fields[name] = value.into();
    fields
}

/// Returns `fields` without the field `name`.
pub fn without(mut fields: Value, name: &str) -> Value {
    if let Some(fields) = fields.as_object_mut() {
        fields.remove(name);
    }
    fields
}

/// Builds `POST /api/users`.
pub fn registration(service: &Service, fields: Value) -> Request<'_> {
    let body = json!({"user": fields});
    service.post("/api/users").json(body).cpu_bound()
}

/// Builds `POST /api/users/login`.
pub fn login<'a>(service: &'a Service, email: &str, password: &str) -> Request<'a> {
    let body = json!({"user": {"email": email, "password": password}});
    service.post("/api/users/login").json(body).cpu_bound()
}

/// Builds `GET /api/user`.
pub fn current_user<'a>(service: &'a Service, user: &User) -> Request<'a> {
    service.get("/api/user").by(user)
}

/// Builds `PUT /api/user`.
pub fn user_update<'a>(service: &'a Service, user: &User, fields: Value) -> Request<'a> {
    service
        .put("/api/user")
        .by(user)
        .json(json!({"user": fields}))
        .cpu_bound()
}

/// Builds `POST /api/articles`.
pub fn new_article<'a>(service: &'a Service, author: &User, fields: Value) -> Request<'a> {
    let body = json!({"article": fields});
    service.post("/api/articles").by(author).json(body)
}

/// Registers a user. The response must include a token, so this works from the login stage on.
///
/// On a shared service, the username gets the suffix from [`Service::unique`].
#[track_caller]
pub fn register(service: &Service, username: &str) -> User {
    register_with(service, unique_user(service, username))
}

/// Registers a user with the given username, email and password.
#[track_caller]
pub fn register_with(service: &Service, fields: Value) -> User {
    let field = |name: &str| fields[name].as_str().unwrap_or_default().to_string();
    let request = registration(service, fields.clone()).about("with a valid user");
    let response = request.send().expect_status(201);
    response.string("/user/token");
    User {
        username: field("username"),
        email: field("email"),
        password: field("password"),
        token: response.capture("/user/token", "TOKEN"),
    }
}

/// Creates an article and returns its slug.
#[track_caller]
pub fn create_article(service: &Service, author: &User, title: &str, tags: &[&str]) -> String {
    let request = new_article(service, author, article_fields(title, tags));
    let response = request.about("with a valid article").send();
    response.expect_status(201).capture("/article/slug", "SLUG")
}

/// Adds a comment to an article and returns the comment's ID.
#[track_caller]
pub fn create_comment(service: &Service, author: &User, slug: &str, body: &str) -> String {
    let request = service.post(&format!("/api/articles/{slug}/comments"));
    let request = request.by(author).json(json!({"comment": {"body": body}}));
    let response = request.about("with a valid comment").send();
    response.expect_status(201).capture("/comment/id", "ID")
}

/// Authenticates a request.
pub trait Authenticate: Sized {
    /// Sends `token` in the `Authorization` header.
    fn token(self, token: &str) -> Self;

    /// Sends the request as `user`.
    fn by(self, user: &User) -> Self {
        self.token(&user.token)
    }
}

impl Authenticate for Request<'_> {
    fn token(self, token: &str) -> Self {
        self.header("Authorization", &format!("Token {token}"))
    }
}
