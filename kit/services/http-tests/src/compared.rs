//! Shows the values that a failed check compared, which a long response would hide.

use std::cell::RefCell;
use std::sync::Arc;

use subprocess::report::section;

use crate::layout::{field, value_line};
use crate::transcript::{Exchange, Transcript};
use crate::{Value, jwt};

/// How many characters are shown before the first difference between two strings.
const CONTEXT: usize = 20;

/// One side of a comparison.
#[derive(Clone)]
pub(crate) enum Operand {
    /// The field of a response at a JSON Pointer.
    Field(Arc<Exchange>, String),
    /// What the test expected, if the failure message can't show it.
    Expected(Value),
}

thread_local! {
    /// The last two operands since this thread's last request or successful check.
    static OPERANDS: RefCell<Vec<Operand>> = const { RefCell::new(Vec::new()) };
    /// The last two responses whose whole bodies were read in that time.
    static BODIES: RefCell<Vec<Arc<Exchange>>> = const { RefCell::new(Vec::new()) };
}

pub(crate) fn remember(operand: Operand) {
    OPERANDS.with_borrow_mut(|operands| {
        if let Operand::Field(exchange, pointer) = &operand {
            operands.retain(|it| it.pointer_in(exchange) != Some(pointer));
        }
        operands.push(operand);
        operands.drain(..operands.len().saturating_sub(2));
    });
}

pub(crate) fn remember_body(exchange: &Arc<Exchange>) {
    BODIES.with_borrow_mut(|bodies| {
        bodies.retain(|it| !Arc::ptr_eq(it, exchange));
        bodies.push(exchange.clone());
        bodies.drain(..bodies.len().saturating_sub(2));
    });
}

pub(crate) fn forget() {
    OPERANDS.take();
    BODIES.take();
}

/// Describes what the check that failed on the response to `failed` was about.
pub(crate) fn describe(
    transcript: &Transcript,
    failed: &Arc<Exchange>,
    is_response_short: bool,
) -> String {
    if let Some(claims) = checked_claims(transcript, failed) {
        return section("Claims:", &[value_line(&claims)]);
    }

    let operands = describe_operands(failed, is_response_short);
    if operands.is_empty() {
        describe_bodies(failed).unwrap_or_default()
    } else {
        operands
    }
}

/// Decodes the JWT that the check was about. That is the field that it read, or else a token that the
/// test captured from the response, or else the request's, if the test built it or it was rejected.
fn checked_claims(transcript: &Transcript, failed: &Arc<Exchange>) -> Option<String> {
    let pointer = OPERANDS.with_borrow(|operands| {
        let mut pointers = operands.iter().filter_map(|it| it.pointer_in(failed));
        pointers.next_back().cloned()
    });
    if let Some(pointer) = pointer {
        let (_, value) = closest_field(failed, &pointer)?;
        return jwt::describe(value.as_str()?);
    }

    let step = transcript.position(failed);
    if let Some(capture) = transcript.captures.iter().rfind(|it| it.step == step) {
        return jwt::describe(&capture.value);
    }

    let is_captured = |word: &str| transcript.captures.iter().any(|it| it.value == word);
    let is_rejected = failed.status() == Some(401);
    let headers = failed.request.headers.iter();
    let words = headers.flat_map(|(_, value)| value.split(' '));
    words
        .filter(|word| is_rejected || !is_captured(word))
        .find_map(jwt::describe)
}

/// Shows where the response differs from another one for the same path, if the check read both.
fn describe_bodies(failed: &Arc<Exchange>) -> Option<String> {
    let bodies = BODIES.take();
    let other = match &bodies[..] {
        [own, other] | [other, own] if Arc::ptr_eq(own, failed) => other,
        _ => return None,
    };
    let (body, other_body) = (body(failed)?, body(other)?);
    if other.request.path != failed.request.path || body == other_body {
        return None;
    }

    let (pointer, [value, other_value]) = first_difference(&body, &other_body);
    let name = field(&pointer);
    let place = format!("in the other response {}", other.about);
    let lines = [
        format!("{name} is {value}"),
        format!("{name} is {other_value} {place}"),
    ];
    Some(section("Differs:", &lines.map(|line| value_line(&line))))
}

/// Describes the fields that the check read. A single one is left out if the response is short enough
/// to read at a glance.
fn describe_operands(failed: &Arc<Exchange>, is_response_short: bool) -> String {
    let operands = OPERANDS.take();
    let own = operands.iter().enumerate();
    let mut own = own.filter_map(|(index, it)| Some((index, it.pointer_in(failed)?)));
    let Some((index, pointer)) = own.next() else {
        return String::new();
    };
    let Some((pointer, actual)) = closest_field(failed, pointer) else {
        return String::new();
    };
    let other = operands.get(1 - index).and_then(|operand| match operand {
        Operand::Expected(value) => Some((operand, pointer, value.clone())),
        Operand::Field(exchange, pointer) => {
            closest_field(exchange, pointer).map(|(pointer, value)| (operand, pointer, value))
        }
    });
    let Some((operand, other_pointer, other)) = other else {
        if is_response_short {
            return String::new();
        }
        let row = format!("{} is {actual}", field(pointer));
        return section("Value:", &[value_line(&row)]);
    };
    let (inner, [actual, other]) = first_difference(&actual, &other);
    let [name, other_name] = [pointer, other_pointer].map(|it| field(&format!("{it}{inner}")));
    let other = match operand {
        Operand::Expected(_) => format!("expected {other}"),
        Operand::Field(exchange, _) if Arc::ptr_eq(exchange, failed) => {
            format!("{other_name} is {other}")
        }
        Operand::Field(exchange, _) => {
            let (method, path) = (&exchange.request.method, &exchange.request.path);
            format!("{other_name} was {other} in the response to {method} {path}")
        }
    };
    let lines = [format!("{name} is {actual}"), other];
    section("Compared:", &lines.map(|line| value_line(&line)))
}

impl Operand {
    fn pointer_in(&self, exchange: &Arc<Exchange>) -> Option<&String> {
        match self {
            Self::Field(own, pointer) if Arc::ptr_eq(own, exchange) => Some(pointer),
            _ => None,
        }
    }
}

fn body(exchange: &Exchange) -> Option<Value> {
    serde_json::from_slice(&exchange.response()?.body).ok()
}

/// Returns the response's field at `pointer`, or its closest parent if it's missing.
fn closest_field<'a>(exchange: &Exchange, mut pointer: &'a str) -> Option<(&'a str, Value)> {
    let json = body(exchange)?;
    while !pointer.is_empty() {
        if let Some(value) = json.pointer(pointer) {
            return Some((pointer, value.clone()));
        }
        pointer = pointer.rsplit_once('/')?.0;
    }
    None
}

/// Narrows two values down to where they first differ. Returns that place as a JSON Pointer, and the
/// text of both values there.
fn first_difference(one: &Value, other: &Value) -> (String, [String; 2]) {
    let keys: Vec<String> = match (one, other) {
        (Value::Object(fields), Value::Object(_)) => fields.keys().cloned().collect(),
        (Value::Array(items), Value::Array(_)) => (0..items.len()).map(|i| i.to_string()).collect(),
        _ => Vec::new(),
    };
    for step in keys.iter().map(|key| format!("/{key}")) {
        if let (Some(one), Some(other)) = (one.pointer(&step), other.pointer(&step))
            && one != other
        {
            let (rest, texts) = first_difference(one, other);
            return (step + &rest, texts);
        }
    }
    let texts = [one.to_string(), other.to_string()];
    let pairs = texts[0].chars().zip(texts[1].chars());
    let same = pairs.take_while(|(one, other)| one == other).count();
    if same <= 2 * CONTEXT {
        return (String::new(), texts);
    }
    let shorten = |text: String| {
        "…"
            .chars()
            .chain(text.chars().skip(same - CONTEXT))
            .collect()
    };
    (String::new(), texts.map(shorten))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::{Incoming, Outgoing};
    use crate::json;
    use crate::jwt::tests::TOKEN;
    use crate::transcript::Step;

    fn response(body: Value) -> Arc<Exchange> {
        let response = Incoming {
            status: 200,
            headers: Vec::new(),
            body: body.to_string().into(),
        };
        Arc::new(Exchange {
            request: Outgoing::new("GET", "/a"),
            outcome: Ok(response).into(),
            ..Exchange::default()
        })
    }

    fn read(exchange: &Arc<Exchange>, pointer: &str) {
        remember(Operand::Field(exchange.clone(), pointer.into()));
    }

    #[test]
    fn a_long_response_still_shows_the_field_that_was_checked() {
        let exchange = response(json!({"b": [{"count": 7}]}));
        let row = |pointer, is_whole| {
            read(&exchange, pointer);
            describe_operands(&exchange, is_whole)
        };
        assert_eq!(row("/b/0/count", false), "Value:    b[0].count is 7\n");
        assert_eq!(row("/b/0/none", false), "Value:    b[0] is {\"count\":7}\n");
        assert_eq!(row("/b/0/count", true), "");
    }

    #[test]
    fn two_responses_are_shown_where_they_differ() {
        let [old, new] = [1, 2].map(|it| response(json!({"note": {"id": 7, "version": it}})));
        read(&new, "/note/id");
        read(&old, "/note");
        read(&new, "/note");
        assert_eq!(
            describe_operands(&new, true),
            "Compared: note.version is 2\n          note.version was 1 in the response to GET /a\n"
        );
    }

    #[test]
    fn whole_bodies_are_shown_where_they_differ() {
        let [old, new] = [1, 2].map(|it| response(json!({"note": {"id": 7, "version": it}})));
        remember_body(&old);
        remember_body(&new);
        assert_eq!(
            describe_bodies(&old).unwrap(),
            "Differs:  note.version is 1\n          note.version is 2 in the other response\n"
        );
    }

    #[test]
    fn claims_are_only_shown_if_the_check_was_about_the_token() {
        let exchange = response(json!({"token": TOKEN, "bio": "Hello"}));
        let mut transcript = Transcript::default();
        transcript.steps.push(Step::Request(exchange.clone()));
        assert_eq!(describe(&transcript, &exchange, true), "");

        transcript.capture(&exchange, "token", "TOKEN", TOKEN);
        let text = describe(&transcript, &exchange, true);
        assert!(text.starts_with(r#"Claims:   {"exp":86400}"#), "{text}");

        read(&exchange, "/bio");
        assert_eq!(describe(&transcript, &exchange, true), "");
    }

    #[test]
    fn long_strings_are_shown_where_they_differ() {
        let exchange = response(json!({"text": "é".repeat(500) + "a"}));
        read(&exchange, "/text");
        remember(Operand::Expected(json!("é".repeat(500) + "b")));
        let text = describe_operands(&exchange, false);
        assert!(
            text.contains("éa\"\n") && text.ends_with("éb\"\n"),
            "{text}"
        );
    }
}
