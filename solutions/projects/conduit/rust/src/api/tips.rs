//! Tips, which readers send to the authors of articles.

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use serde::Deserialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::api::articles;
use crate::auth::Auth;
use crate::db::articles::Lock;
use crate::error::ApiError;
use crate::events::{self, Event, TipRequest};
use crate::extract::Path;
use crate::models::{Tip, TipStatus};
use crate::request::{self, Field};
use crate::state::AppState;
use crate::validation::{self, Validator};
use crate::{db, idempotency};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct TipInput {
    amount: Field<i64>,
    payment_method: Field<String>,
}

pub async fn create(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(slug): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let key = idempotency::key(&headers)?;
    let key = key.ok_or_else(|| ApiError::invalid("idempotency_key", "is required"))?;
    let input: TipInput = request::parse(&body, "tip")?;
    let mut check = Validator::default();
    let amount = check.amount("amount", input.amount);
    let payment_method = check.required(
        "paymentMethod",
        input.payment_method,
        validation::identifier,
    );
    check.finish()?;
    let fingerprint = Sha256::digest(json!([slug, amount, payment_method]).to_string()).to_vec();

    let mut conn = state.pool.get().await?;
    let tx = conn.transaction().await?;
    // The key is checked before the slug, because a retry must succeed even if the article is gone.
    db::locks::acquire(tx.client(), &format!("tip key {} {key}", user.id)).await?;
    if let Some(earlier) = db::tips::find_by_key(tx.client(), &user.id, &key).await? {
        if earlier.fingerprint != fingerprint {
            let message = "was already used for a different tip";
            return Err(ApiError::invalid("idempotency_key", message));
        }
        return Ok((StatusCode::ACCEPTED, Json(json!({ "tip": earlier }))));
    }

    let article = articles::find_ref(tx.client(), &slug, Lock::Shared).await?;
    if article.author_id == user.id {
        return Err(ApiError::forbidden("article"));
    }
    let tip = Tip {
        id: Uuid::new_v4().to_string(),
        amount,
        status: TipStatus::Pending,
        article: Some(slug),
        fingerprint,
    };
    db::tips::insert(tx.client(), &tip, &user.id, &key, article.id).await?;
    let event = Event::TipRequested(TipRequest {
        id: tip.id.clone(),
        payer: user.id,
        payee: article.author_id,
        amount,
        payment_method,
    });
    events::outbox::insert(tx.client(), &event).await?;
    tx.commit().await?;
    Ok((StatusCode::ACCEPTED, Json(json!({ "tip": tip }))))
}

/// Someone else's tip gets 404 and not 403, which would reveal that it exists.
///
/// This uses the primary, because switching between servers could make the status move backward.
pub async fn read(
    State(state): State<AppState>,
    Auth { user, .. }: Auth,
    Path(id): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let conn = state.pool.get().await?;
    let tip = db::tips::find_by_id(&conn, &user.id, &id).await?;
    let tip = tip.ok_or_else(|| ApiError::not_found("tip"))?;
    Ok(Json(json!({ "tip": tip })))
}
