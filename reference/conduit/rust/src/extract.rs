//! Reads the parameters in a request's path.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use serde::de::DeserializeOwned;

use crate::error::ApiError;

/// axum's own `Path` sends a plain-text error if a parameter isn't UTF-8, such as `%ff`. This one
/// passes empty strings to the handler instead. They match nothing, so the client gets a JSON error.
pub struct Path<T>(pub T);

impl<T, S> FromRequestParts<S> for Path<T>
where
    T: DeserializeOwned + Default + Send,
    S: Send + Sync,
{
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        match axum::extract::Path::from_request_parts(parts, state).await {
            Ok(path) => Ok(Self(path.0)),
            Err(rejection) if rejection.status().is_client_error() => Ok(Self(T::default())),
            Err(rejection) => Err(ApiError::internal(rejection)),
        }
    }
}
