use axum::http::{Method, Request, Response};
use serde_json::{Value, json};
use std::sync::MutexGuard;

#[derive(Clone, Debug, PartialEq)]
pub struct ETag {
    pub weak: bool,
    /// The text between the quotes.
    pub opaque: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Condition {
    Any,
    Tags(Vec<ETag>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    pub version: u64,
    pub body: Value,
}

impl Document {
    /// Given. Returns the document's strong ETag, without the quotes.
    pub fn opaque_tag(&self) -> String {
        format!("v{}", self.version)
    }
}

/// Holds one document, which may not exist yet. Other clients can write whenever it is unlocked.
pub trait Store {
    fn lock(&self) -> MutexGuard<'_, Option<Document>>;
}

/// Given. Returns a header's value, with repeated header lines joined by commas.
fn header(request: &Request<Value>, name: &str) -> Option<String> {
    let lines = request.headers().get_all(name).iter();
    let lines: Vec<_> = lines
        .map(|line| String::from_utf8_lossy(line.as_bytes()))
        .collect();
    (!lines.is_empty()).then(|| lines.join(","))
}

/// Given. Builds a response. With a document, it includes the ETag and the body.
fn response(status: u16, document: Option<&Document>) -> Response<Option<Value>> {
    let mut builder = Response::builder().status(status);
    if let Some(document) = document {
        builder = builder.header("etag", format!("\"{}\"", document.opaque_tag()));
    }
    builder
        .body(document.map(|document| document.body.clone()))
        .unwrap()
}

/// Returns `None` if the value is malformed. You don't need to validate the text between the
/// quotes.
pub fn parse_condition(value: &str) -> Option<Condition> {
    if value.trim() == "*" {
        return Some(Condition::Any);
    }

    // An ETag may contain commas, so scan the list instead of splitting it.
    let mut rest = value;
    let mut tags = Vec::new();
    loop {
        rest = rest.trim_start_matches([' ', '\t', ',']);
        if rest.is_empty() {
            return (!tags.is_empty()).then_some(Condition::Tags(tags));
        }

        let weak = rest.starts_with("W/");
        let quoted = rest.strip_prefix("W/").unwrap_or(rest);
        let (opaque, after) = quoted.strip_prefix('"')?.split_once('"')?;
        tags.push(ETag {
            weak,
            opaque: opaque.into(),
        });

        rest = after.trim_start_matches([' ', '\t']);
        if !rest.is_empty() && !rest.starts_with(',') {
            return None;
        }
    }
}

pub fn merge_patch(target: &mut Value, patch: &Value) {
    let Value::Object(changes) = patch else {
        *target = patch.clone();
        return;
    };

    if !target.is_object() {
        *target = json!({});
    }
    let members = target.as_object_mut().unwrap();
    for (name, change) in changes {
        // In a merge patch, null means removal, so a patch can't set a member to null.
        if change.is_null() {
            members.remove(name);
        } else {
            // Recurse even for a new member, so that the nulls inside it are removed too.
            merge_patch(members.entry(name).or_insert(Value::Null), change);
        }
    }
}

/// How ETags are compared (RFC 9110, section 8.8.3.2).
#[derive(PartialEq)]
enum Comparison {
    /// A weak ETag never matches.
    Strong,
    /// `W/` is ignored.
    Weak,
}

impl Condition {
    fn matches(&self, document: Option<&Document>, comparison: Comparison) -> bool {
        let Some(document) = document else {
            return false;
        };
        match self {
            Self::Any => true,
            Self::Tags(tags) => tags.iter().any(|tag| {
                let is_comparable = comparison == Comparison::Weak || !tag.weak;
                is_comparable && tag.opaque == document.opaque_tag()
            }),
        }
    }
}

/// Returns the status to respond with if the request must not proceed.
fn evaluate(request: &Request<Value>, document: Option<&Document>) -> Result<(), u16> {
    if document.is_none() && request.method() != Method::PUT {
        return Err(404);
    }

    let condition = |name| header(request, name).map(|value| parse_condition(&value).ok_or(400u16));
    let if_match = condition("if-match").transpose()?;
    let if_none_match = condition("if-none-match").transpose()?;

    // A write without a precondition could overwrite a change that the client hasn't seen.
    let is_write = request.method() != Method::GET;
    if is_write && if_match.is_none() && if_none_match != Some(Condition::Any) {
        return Err(428);
    }

    // A write needs the exact version, whereas a cached copy only has to be equivalent.
    if if_match.is_some_and(|condition| !condition.matches(document, Comparison::Strong)) {
        return Err(412);
    }
    if if_none_match.is_some_and(|condition| condition.matches(document, Comparison::Weak)) {
        return Err(if is_write { 412 } else { 304 });
    }
    Ok(())
}

/// The method is GET, PUT or PATCH.
pub fn handle(store: &dyn Store, request: &Request<Value>) -> Response<Option<Value>> {
    // Hold one lock from the check to the write, or two clients with the same ETag could both
    // succeed.
    let mut slot = store.lock();
    match evaluate(request, slot.as_ref()) {
        // Not Modified has the ETag, but no body.
        Err(304) => return response(304, slot.as_ref()).map(|_| None),
        Err(status) => return response(status, None),
        Ok(()) => {}
    }
    if request.method() == Method::GET {
        return response(200, slot.as_ref());
    }

    let status = if slot.is_some() { 200 } else { 201 };
    let document = slot.get_or_insert(Document {
        version: 0,
        body: Value::Null,
    });
    document.version += 1;
    if request.method() == Method::PUT {
        document.body = request.body().clone();
    } else {
        merge_patch(&mut document.body, request.body());
    }
    response(status, Some(document))
}

#[cfg(test)]
mod tests;
