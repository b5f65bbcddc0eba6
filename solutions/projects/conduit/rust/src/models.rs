//! The data that the service works with.

use serde::Serialize;

use crate::trace_context::TraceContext;

/// This type doesn't implement `Serialize`, so the hash can't end up in a response by accident.
pub struct User {
    /// Never changes, unlike the username and the email. It is random, so that an old token
    /// can't come to mean a different user after the data has been wiped.
    pub id: String,
    pub username: String,
    pub email: String,
    pub password_hash: String,
    pub bio: Option<String>,
    pub image: Option<String>,
    /// Tells whether a standby has this user's writes. See the `replica` module.
    pub write_count: i64,
}

/// A partial update. `None` leaves a field unchanged, and `Some(None)` clears it.
pub struct UserChanges {
    pub username: Option<String>,
    pub email: Option<String>,
    pub password_hash: Option<String>,
    pub bio: Option<Option<String>>,
    pub image: Option<Option<String>>,
}

impl User {
    pub fn with_changes(self, changes: UserChanges) -> Self {
        Self {
            id: self.id,
            username: changes.username.unwrap_or(self.username),
            email: changes.email.unwrap_or(self.email),
            password_hash: changes.password_hash.unwrap_or(self.password_hash),
            bio: changes.bio.unwrap_or(self.bio),
            image: changes.image.unwrap_or(self.image),
            write_count: self.write_count,
        }
    }
}

/// The public part of a user.
#[derive(Serialize)]
pub struct Profile {
    #[serde(skip)]
    pub id: String,
    pub username: String,
    pub bio: Option<String>,
    pub image: Option<String>,
    /// Whether the viewer, who is the user making the request, follows this user.
    pub following: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Article {
    pub slug: String,
    pub title: String,
    pub summary: String,
    /// The old name of `summary`, which installed mobile apps still read.
    pub description: String,
    pub language: String,
    /// Lists leave the body out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub body: Option<String>,
    pub tag_list: Vec<String>,
    pub created_at: String,
    pub updated_at: String,
    pub favorited: bool,
    pub favorites_count: i64,
    pub comments_count: i64,
    pub author: Profile,
}

/// Its JSON is hashed into the fingerprint of an idempotency key. That JSON must not change,
/// because a retry may reach a different version than the original request.
#[derive(Serialize)]
pub struct NewArticle {
    pub title: String,
    #[serde(rename = "description")]
    pub summary: String,
    #[serde(skip)]
    pub language: String,
    pub body: String,
    pub tags: Vec<String>,
}

/// A partial update. `None` leaves a field unchanged.
pub struct ArticleChanges {
    pub title: Option<String>,
    pub summary: Option<String>,
    pub language: Option<String>,
    pub body: Option<String>,
    pub tags: Option<Vec<String>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Comment {
    pub id: i64,
    pub body: String,
    pub created_at: String,
    pub updated_at: String,
    pub author: Profile,
}

/// Tells the author of an article about a comment. It serializes to the body of the worker's call.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Notification {
    #[serde(skip)]
    pub idempotency_key: String,
    #[serde(skip)]
    pub attempt: i64,
    /// The context of the request that posted the comment.
    #[serde(skip)]
    pub trace: TraceContext,
    pub to: String,
    pub article: String,
    pub comment_id: i64,
    pub body: String,
}

#[derive(Serialize)]
pub struct Tip {
    pub id: String,
    /// In cents.
    pub amount: i64,
    pub status: TipStatus,
    /// The current slug, or `None` if the article has been deleted.
    pub article: Option<String>,
    /// A hash of the request that created the tip.
    #[serde(skip)]
    pub fingerprint: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum TipStatus {
    Pending,
    Succeeded,
    Failed,
    Refunding,
    Refunded,
}

impl TipStatus {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
            Self::Refunding => "refunding",
            Self::Refunded => "refunded",
        }
    }
}
