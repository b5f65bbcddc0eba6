//! Deploys the learner's code on top of the data that the released code has written.

use conduit_api::{Authenticate, User, create_article, create_comment, login, register};
use http_tests::{Launch, Request, Service, Value};

/// Starts the code that is in production: the ticket's original code or, for a pull request, the
/// branch that it would be merged into.
#[track_caller]
pub fn start_released() -> Service {
    let service = Launch::new().previous_version().start();
    service.note("Begin with the released code, without your changes.");
    service
}

/// Restarts `service` with the learner's code, and checks that the responses to `reads` still have
/// the same values. They may have new fields.
///
/// It checks the same for the data of two more users, which it adds first: `writer` has an article
/// titled "Archive", which `fan` has favorited and commented on. `fan` also follows `writer`.
#[track_caller]
pub fn upgrade<'a>(service: &'a Service, reads: impl IntoIterator<Item = Request<'a>>) {
    let [writer, fan] = ["writer", "fan"].map(|name| register(service, name));
    let common = add_common_data(service, &writer, &fan);
    let mut before = Vec::new();
    for request in reads.into_iter().chain(common) {
        let response = request.clone().send().expect_status(200);
        before.push((request, response));
    }
    service.note("Switch to your code, and keep the data.");
    service.restart_with(Launch::new());
    for (request, old) in before {
        let new = request.about("after an upgrade").send().expect_status(200);
        if let Some(pointer) = first_change(old.json(), new.json()) {
            let [was, is] = [&old, &new].map(|it| it.json().pointer(&pointer));
            let [was, is] = [was, is].map(|it| it.map_or("missing".into(), Value::to_string));
            println!("Before the upgrade, it was {was:.300}.\nNow it is {is:.300}.");
            new.fail(&format!("expected {pointer} to be the same as before"));
        }
    }
    login(service, &fan.email, &fan.password)
        .about("after an upgrade")
        .send()
        .expect_status(200);
}

/// Returns the requests that read the data.
#[track_caller]
fn add_common_data<'a>(service: &'a Service, writer: &User, fan: &User) -> [Request<'a>; 3] {
    let slug = create_article(service, writer, "Archive", &["archive"]);
    create_comment(service, fan, &slug, "Still here");
    let article = format!("/api/articles/{slug}");
    for path in [
        &format!("{article}/favorite"),
        "/api/profiles/writer/follow",
    ] {
        service.post(path).by(fan).send().expect_status(200);
    }
    let comments = format!("{article}/comments");
    [&article, &comments, "/api/articles/feed"].map(|path| service.get(path).by(fan))
}

/// Returns the JSON Pointer of the first value in `old` that is different in `new`.
pub(super) fn first_change(old: &Value, new: &Value) -> Option<String> {
    let below = |key: &str, old, new| Some(format!("/{key}{}", first_change(old, new)?));
    match (old, new) {
        (Value::Object(old), Value::Object(_)) => old
            .iter()
            .find_map(|(key, value)| below(key, value, &new[key])),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            (0..old.len()).find_map(|index| below(&index.to_string(), &old[index], &new[index]))
        }
        _ => (old != new).then(String::new),
    }
}

#[cfg(test)]
mod tests {
    use http_tests::json;

    use super::*;

    #[test]
    fn only_a_new_field_is_not_a_change() {
        let change = |new| first_change(&json!({"list": [{"a": 1}]}), &new);
        assert_eq!(change(json!({"list": [{"a": 1, "b": 2}]})), None);
        assert_eq!(change(json!({"list": [{"b": 2}]})).unwrap(), "/list/0/a");
        assert_eq!(change(json!({"list": [{"a": 1}, {}]})).unwrap(), "/list");
    }
}
