use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::StatusCode;
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};

const PROBLEM: &str = "application/problem+json";
const MAX_QUANTITY: u64 = 99;

pub enum ApiError {
    /// JSON pointers to the invalid values.
    Invalid(Vec<String>),
    /// The name of the item.
    SoldOut(String),
    /// The database's error message.
    Internal(String),
}

/// Builds a problem details response. `members` is a JSON object with any fields other than `type`,
/// `title` and `status`.
fn problem(status: StatusCode, mut members: Value) -> Response {
    members["type"] = json!("about:blank");
    members["title"] = json!(status.canonical_reason());
    members["status"] = json!(status.as_u16());
    (status, [("content-type", PROBLEM)], members.to_string()).into_response()
}

/// Returns a JSON pointer for each invalid value, or an empty list if the order is valid.
pub fn validate(order: &Value) -> Vec<String> {
    if !order.is_object() {
        // The empty pointer refers to the whole document.
        return vec![String::new()];
    }

    // Collect every error, so that the user can fix the whole form at once.
    let mut pointers = Vec::new();
    if order["name"].as_str().is_none_or(str::is_empty) {
        pointers.push("/name".to_string());
    }

    match order["items"].as_object() {
        Some(items) if !items.is_empty() => {
            for (item, quantity) in items {
                if !matches!(quantity.as_u64(), Some(1..=MAX_QUANTITY)) {
                    // Escape `~` first, or the `~` of each new `~1` would be escaped again.
                    let item = item.replace('~', "~0").replace('/', "~1");
                    pointers.push(format!("/items/{item}"));
                }
            }
        }
        _ => pointers.push("/items".to_string()),
    }
    pointers
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        match self {
            Self::Invalid(pointers) => {
                let errors: Value = pointers.iter().map(|at| json!({ "pointer": at })).collect();
                problem(
                    StatusCode::UNPROCESSABLE_ENTITY,
                    json!({ "errors": errors }),
                )
            }
            Self::SoldOut(item) => problem(
                StatusCode::CONFLICT,
                json!({ "detail": format!("{item} is sold out") }),
            ),
            Self::Internal(cause) => {
                // The cause may reveal queries or data, so it goes only to the log.
                eprintln!("internal error: {cause}");
                problem(StatusCode::INTERNAL_SERVER_ERROR, json!({}))
            }
        }
    }
}

/// Converts an error response in any other format to problem details.
pub fn as_problem(response: Response) -> Response {
    // Ignore parameters such as `; charset=utf-8`.
    let media_type = response
        .headers()
        .get("content-type")
        .and_then(|value| value.to_str().ok()?.split(';').next())
        .map(str::trim);
    let is_error = response.status().as_u16() >= 400;
    if !is_error || media_type == Some(PROBLEM) {
        return response;
    }

    // Clients still need headers such as `Allow` and `Retry-After`. Unlike `insert`, `append`
    // keeps every value of a repeated header.
    let mut converted = problem(response.status(), json!({}));
    for (name, value) in response.headers() {
        if name != "content-type" && name != "content-length" {
            converted.headers_mut().append(name, value.clone());
        }
    }
    converted
}

/// Reserves inventory for the items in a valid order.
pub type Reserve = fn(&Value) -> Result<(), ApiError>;

/// Given: builds the service's router.
pub fn app(reserve: Reserve) -> Router {
    Router::new()
        .route("/orders", post(place_order))
        .layer(from_fn(around))
        .with_state(reserve)
}

/// Given. Your `into_response` converts an `Err` to a response.
async fn place_order(
    State(reserve): State<Reserve>,
    Json(order): Json<Value>,
) -> Result<StatusCode, ApiError> {
    let pointers = validate(&order);
    if !pointers.is_empty() {
        return Err(ApiError::Invalid(pointers));
    }
    reserve(&order)?;
    Ok(StatusCode::NO_CONTENT)
}

/// Given: wraps every request. Limits the body to 1000 bytes and turns a panic into an empty 500
/// response.
async fn around(mut request: Request, next: Next) -> Response {
    DefaultBodyLimit::max(1000).apply(&mut request);
    let outcome = tokio::spawn(next.run(request)).await;
    as_problem(outcome.unwrap_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response()))
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    webcall::serve(
        app(|_| Ok(())),
        &[
            r#"curl -i {url}/orders --json '{"items":{"a/b":0}}'"#,
            "curl -i {url}/orders",
        ],
    );
}

#[cfg(test)]
mod tests;
