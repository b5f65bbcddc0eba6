//! Error responses, which all have the form `{"errors":{"KEY":["message"]}}`.

use std::collections::BTreeMap;
use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::pin;
use std::task::Poll;

use anyhow::anyhow;
use axum::Json;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::http::header::RETRY_AFTER;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use deadpool_postgres::PoolError;
use serde_json::json;

use crate::db;

/// One message for each key, such as the name of an invalid field.
pub type Errors = BTreeMap<&'static str, &'static str>;

pub struct ApiError {
    status: StatusCode,
    errors: Errors,
    retry_after: Option<u64>,
}

impl ApiError {
    pub fn new(status: StatusCode, key: &'static str, message: &'static str) -> Self {
        Self::with_errors(status, Errors::from([(key, message)]))
    }

    pub fn with_errors(status: StatusCode, errors: Errors) -> Self {
        Self {
            status,
            errors,
            retry_after: None,
        }
    }

    /// Adds a `Retry-After` header, which tells the client how many seconds to wait.
    pub fn retry_after(mut self, seconds: u64) -> Self {
        self.retry_after = Some(seconds);
        self
    }

    pub fn invalid(key: &'static str, message: &'static str) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, key, message)
    }

    pub fn unauthorized(key: &'static str, message: &'static str) -> Self {
        Self::new(StatusCode::UNAUTHORIZED, key, message)
    }

    pub fn forbidden(key: &'static str) -> Self {
        Self::new(StatusCode::FORBIDDEN, key, "forbidden")
    }

    pub fn not_found(key: &'static str) -> Self {
        Self::new(StatusCode::NOT_FOUND, key, "not found")
    }

    /// A service that this one depends on is down, so the same request may succeed later.
    pub fn unavailable(key: &'static str, cause: impl Into<anyhow::Error>) -> Self {
        let cause = format!("{:#}", cause.into());
        tracing::warn!(dependency = key, cause, "a dependency is unavailable");
        Self::new(StatusCode::SERVICE_UNAVAILABLE, key, "is unavailable").retry_after(1)
    }

    /// The cause goes to the log and not to the client, because it may reveal internal details.
    pub fn internal(cause: impl Into<anyhow::Error>) -> Self {
        // `:#` also prints the error's causes, which include the message from the database.
        let cause = format!("{:#}", cause.into());
        tracing::error!(cause, "internal error");
        Self::new(
            StatusCode::INTERNAL_SERVER_ERROR,
            "server",
            "internal error",
        )
    }
}

// This lets handlers use `?` on the result of a query.
impl From<tokio_postgres::Error> for ApiError {
    fn from(error: tokio_postgres::Error) -> Self {
        // There is no retry, because a commit whose response was lost may have succeeded.
        if db::is_outage(&error) || db::is_timeout(&error) {
            Self::unavailable("database", error)
        } else {
            Self::internal(error)
        }
    }
}

impl From<PoolError> for ApiError {
    fn from(error: PoolError) -> Self {
        Self::unavailable("database", error)
    }
}

// This lets a handler return an `ApiError`.
impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let mut body = json!({ "errors": {} });
        for (key, message) in self.errors {
            body["errors"][key] = json!([message]);
        }
        let retry_after = self.retry_after.map(|seconds| [(RETRY_AFTER, seconds)]);
        (self.status, retry_after, Json(body)).into_response()
    }
}

/// Middleware that turns a handler's panic into a 500, which is logged like any other response.
/// A load balancer would take a closed connection for a failure of the whole replica.
pub async fn catch_panic(request: Request, next: Next) -> Result<Response, ApiError> {
    let mut handler = pin!(next.run(request));
    // A future's code runs while it is polled, so that is where a panic can be caught.
    poll_fn(|context| {
        match catch_unwind(AssertUnwindSafe(|| handler.as_mut().poll(context))) {
            Ok(poll) => poll.map(Ok),
            // The panic's message and location have already been written to stderr.
            Err(_) => Poll::Ready(Err(ApiError::internal(anyhow!("the handler panicked")))),
        }
    })
    .await
}
