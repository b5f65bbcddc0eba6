//! # Multi-tenant authorization: RBAC and mass assignment
//!
//! Several companies store their documents in your service. Implement its access control for single
//! documents, for lists and for individual fields. User IDs are unique only within a tenant.
//!
//! 1. No user has any permission on another tenant's documents. A suspended user has no permissions
//!    at all, and neither does a user whose role is not exactly `guest`, `member` or `admin`.
//! 2. Every other user gets the permissions from every row below that applies, except that a
//!    `guest` never gets more than `read`. No other action is ever allowed.
//!
//! ```text
//! the owner      read, change, delete, share
//! in `editors`   read, change
//! in `readers`   read
//! an admin       read, delete
//! ```
//!
//! 3. `decide` returns `NotFound` if the document is missing or the user may not read it. It
//!    returns `Forbidden` if the user may read it but lacks permission for the action.
//! 4. `scope` returns a database filter that matches exactly the documents the user may read.
//! 5. `patch` takes a JSON object, replaces the corresponding fields of the document, and returns
//!    the result. `title` and `text` are strings. `readers` and `editors` are arrays of IDs (`u64`)
//!    and require the `share` permission.
//! 6. `patch` rejects the entire request with the first of these errors that applies:
//!
//! ```text
//! the user lacks the `change` permission                   the error from `decide`
//! the body is not an object                                Invalid
//! it has any other field, or a list without `share`        Forbidden
//! a value has the wrong type                               Invalid
//! ```
//!
//! Example: an editor sends `{"text": "hi"}` and gets the updated document. Sending
//! `{"text": "hi", "readers": []}` is `Forbidden`, even if the list is already empty.
//!
//! How it's tested: the tests cover more than 3,000 combinations of user, action and document. Your
//! filters are evaluated against all of these documents, and every user tries to write every field.

use serde_json::Value;

/// The caller.
#[derive(Clone, Debug)]
pub struct Subject {
    pub id: u64,
    pub tenant: u64,
    pub role: String,
    pub suspended: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Doc {
    pub tenant: u64,
    pub owner: u64,
    pub editors: Vec<u64>,
    pub readers: Vec<u64>,
    pub title: String,
    pub text: String,
}

/// These map to status codes 404, 403 and 422.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Denied {
    NotFound,
    Forbidden,
    Invalid,
}

/// A predicate on documents, like a `WHERE` clause.
#[derive(Clone, Debug)]
pub enum Filter {
    /// Matches no document.
    Nothing,
    TenantIs(u64),
    OwnerIs(u64),
    HasEditor(u64),
    HasReader(u64),
    /// All of these match.
    And(Vec<Filter>),
    /// At least one of these matches.
    Or(Vec<Filter>),
}

/// Authorizes an action on one document (object-level authorization).
pub fn decide(user: &Subject, action: &str, doc: Option<&Doc>) -> Result<(), Denied> {
    todo!("step 1: determine the user's permissions and choose the result")
}

pub fn scope(user: &Subject) -> Filter {
    todo!("step 2: express what this user may read as a filter")
}

/// `Value` has `as_object`, `as_array`, `as_str` and `as_u64`. Each returns `None` for any other
/// type.
pub fn patch(user: &Subject, doc: &Doc, body: &Value) -> Result<Doc, Denied> {
    todo!("step 3: check the permission for every field, then apply the fields to a copy")
}

#[cfg(test)]
mod tests;
