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

fn is_active(user: &Subject) -> bool {
    !user.suspended && matches!(user.role.as_str(), "guest" | "member" | "admin")
}

fn is_allowed(user: &Subject, action: &str, doc: &Doc) -> bool {
    // Check the tenant before any ID, because user IDs are unique only within a tenant.
    if !is_active(user) || user.tenant != doc.tenant {
        return false;
    }
    if user.role == "guest" && action != "read" {
        return false;
    }

    let is_owner = doc.owner == user.id;
    let is_admin = user.role == "admin";
    let is_editor = doc.editors.contains(&user.id);
    match action {
        "read" => is_owner || is_editor || is_admin || doc.readers.contains(&user.id),
        "change" => is_owner || is_editor,
        "delete" => is_owner || is_admin,
        "share" => is_owner,
        // Deny by default.
        _ => false,
    }
}

/// Authorizes an action on one document (object-level authorization).
pub fn decide(user: &Subject, action: &str, doc: Option<&Doc>) -> Result<(), Denied> {
    match doc {
        Some(doc) if is_allowed(user, action, doc) => Ok(()),
        Some(doc) if is_allowed(user, "read", doc) => Err(Denied::Forbidden),
        // An unreadable document looks like a missing one, so nobody can probe which IDs exist.
        _ => Err(Denied::NotFound),
    }
}

/// Expresses the `read` permission as a filter, so that a list never loads a forbidden document.
pub fn scope(user: &Subject) -> Filter {
    if !is_active(user) {
        return Filter::Nothing;
    }

    let tenant = Filter::TenantIs(user.tenant);
    if user.role == "admin" {
        return tenant;
    }

    let related = vec![
        Filter::OwnerIs(user.id),
        Filter::HasEditor(user.id),
        Filter::HasReader(user.id),
    ];
    Filter::And(vec![tenant, Filter::Or(related)])
}

/// Returns the document with the fields in `body` replaced.
pub fn patch(user: &Subject, doc: &Doc, body: &Value) -> Result<Doc, Denied> {
    decide(user, "change", Some(doc))?;
    let fields = body.as_object().ok_or(Denied::Invalid)?;

    // An allowlist prevents mass assignment, such as a client setting `owner` or `tenant`.
    for name in fields.keys() {
        match name.as_str() {
            "title" | "text" => {}
            "readers" | "editors" => decide(user, "share", Some(doc))?,
            _ => return Err(Denied::Forbidden),
        }
    }

    let mut updated = doc.clone();
    if let Some(title) = fields.get("title") {
        updated.title = parse_string(title)?;
    }
    if let Some(text) = fields.get("text") {
        updated.text = parse_string(text)?;
    }
    if let Some(readers) = fields.get("readers") {
        updated.readers = parse_ids(readers)?;
    }
    if let Some(editors) = fields.get("editors") {
        updated.editors = parse_ids(editors)?;
    }
    Ok(updated)
}

fn parse_string(value: &Value) -> Result<String, Denied> {
    value.as_str().map(String::from).ok_or(Denied::Invalid)
}

fn parse_ids(value: &Value) -> Result<Vec<u64>, Denied> {
    let items = value.as_array().ok_or(Denied::Invalid)?;
    let ids: Option<Vec<u64>> = items.iter().map(Value::as_u64).collect();
    ids.ok_or(Denied::Invalid)
}

#[cfg(test)]
mod tests;
