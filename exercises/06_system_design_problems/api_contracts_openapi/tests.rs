//! Reads the contract, checks its operations, and serves it as a mock.

use axum::extract::{Path, Query};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::{Json, Router, body::Bytes, routing::on};
use learner_files::OPENAPI;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::OnceLock;
use webcall::Api;

mod serve;

#[test]
fn twitter_posts_tweets_and_paginates_timeline() {
    list("homeTimeline", "/timeline");
    text("postTweet", "/tweets", 280);
}

#[test]
fn instagram_posts_up_to_ten_uploads() {
    let op = create("postPhoto", "/photos", 201);
    let body = json!({ "uploads": ["1"] });
    op.field(
        &body,
        "/uploads",
        json!([vec!["1"; 10]]),
        json!([
            [],
            vec!["1"; 11],
            "1",
            [1],
            ["x"],
            ["1", ""],
            ["1".repeat(21)]
        ]),
    );
}

#[test]
fn whatsapp_sends_and_paginates_messages() {
    text("sendMessage", "/chats/{id}/messages", 4096);
    list("messageHistory", "/chats/{id}/messages");
}

#[test]
fn uber_requires_valid_coordinates_and_integer_cents() {
    let op = create("requestTrip", "/trips", 201);
    let place = json!({ "lat": 52.5, "lon": 13.4 });
    let body = json!({ "from": place, "to": place, "fare_cents": 950 });
    op.field(
        &body,
        "/fare_cents",
        json!([0, 1u64 << 40]),
        json!([-1, 9.5, "9"]),
    );
    for end in ["/from", "/to"] {
        op.field(&body, end, json!([]), json!(["home"]));
        for (name, most) in [("lat", 90.0), ("lon", 180.0)] {
            op.field(
                &body,
                &format!("{end}/{name}"),
                json!([most, -most]),
                json!([most + 1e-6, -most - 1e-6, "1"]),
            );
        }
    }
}

#[test]
fn trip_changes_use_post_and_can_conflict() {
    operation("acceptTrip", "POST", "/trips/{id}/accept", 204).answer("409");
    operation("cancelTrip", "POST", "/trips/{id}/cancel", 204).answer("409");
}

#[test]
fn netflix_takes_ids_as_strings() {
    create("startPlayback", "/playbacks", 201).field(
        &json!({ "title": "7" }),
        "/title",
        json!([u64::MAX.to_string()]),
        json!([7, "", "7x", "1".repeat(21)]),
    );
}

#[test]
fn upload_parts_are_idempotent() {
    create("startUpload", "/uploads", 201).field(
        &json!({ "bytes": 0 }),
        "/bytes",
        json!([1u64 << 40]),
        json!([-1, 0.5, "1"]),
    );
    list("uploadedParts", "/uploads/{id}/parts");
    let op = operation("uploadPart", "PUT", "/uploads/{id}/parts/{n}", 204);
    op.answer("409");
    op.takes("application/octet-stream");
    op.allows(
        "n",
        &op.parameter("path", "n", true)["schema"],
        json!([0, 1u64 << 40]),
        json!([-1, 0.5, "x"]),
    );
}

#[test]
fn a_crawl_is_a_job_with_a_status_resource() {
    create("startCrawl", "/crawls", 202).field(
        &json!({ "seed": "http://a.example" }),
        "/seed",
        json!(["https://a.example/b", "http://"]),
        json!([
            "ftp://a.example",
            "xhttp://a.example",
            "xhttps://a.example",
            "htt://a",
            "httpd",
            "http:/a",
            "https:a",
            "httpss://a",
            1
        ]),
    );
    operation("crawlStatus", "GET", "/crawls/{id}", 200);
}

// The rules

fn operation(id: &str, method: &str, path: &str, success: u16) -> Operation {
    let mut found = operations();
    found.retain(|op| op.id == id);
    assert!(
        !found.is_empty() || !learner_files::read("openapi.yaml").contains("TODO step"),
        "not yet implemented: the operation {id}"
    );
    assert!(
        found.len() == 1,
        "expected one operation with the operationId {id}, got {}",
        found.len()
    );
    let op = found.remove(0);
    assert!(
        op.method == method && op.path == path,
        "{id}: expected {method} {path}, got {} {}",
        op.method,
        op.path
    );
    assert!(
        op.successes() == [success],
        "{id}: expected {success} as the only success response, got {:?}",
        op.successes()
    );
    assert!(
        method != "GET" || op.spec["requestBody"].is_null(),
        "{id}: expected a GET without a requestBody"
    );
    let body = &op.spec["requestBody"];
    assert!(
        body.is_null() || body["required"] == true,
        "{id}: expected a required requestBody, got {body}"
    );
    let security = items(op.spec.get("security").unwrap_or(&contract()["security"]));
    assert!(
        !security.is_empty() && security.iter().all(|way| way["bearer"].is_array()),
        "{id}: expected the bearer token to be required, got security {}",
        json!(security)
    );
    op.answer("401");
    op.answer("403");
    op.header("429", "Retry-After");
    for (status, answer) in entries(&op.spec["responses"]) {
        assert!(
            answer["description"].is_string(),
            "{id}: OpenAPI requires a description for the {status} response"
        );
        assert!(
            !status.eq_ignore_ascii_case("2XX"),
            "{id}: expected {success} as the only success response, but {status} is also listed"
        );
        if status.starts_with(['4', '5']) || status == "default" {
            op.allows(
                &format!("{status} as application/problem+json"),
                &answer["content"]["application/problem+json"]["schema"],
                json!([{ "title": "no" }]),
                json!([{}, "no", { "title": 1 }]),
            );
        }
    }
    if path.contains("{id}") {
        op.allows(
            "id",
            &op.parameter("path", "id", true)["schema"],
            json!(["0", "7", u64::MAX.to_string()]),
            json!([7, "7x", "", "1".repeat(21)]),
        );
    }
    for (place, name) in op.parameters.keys() {
        assert!(
            place != "path" || path.contains(&format!("{{{name}}}")),
            "{id}: the path parameter {name} is not in {path}"
        );
    }
    op
}

fn create(id: &str, path: &str, success: u16) -> Operation {
    let op = operation(id, "POST", path, success);
    op.parameter("header", "idempotency-key", true);
    op.header(&success.to_string(), "Location");
    op.takes("application/json");
    op.post(&json!([]), 400);
    op
}

fn text(id: &str, path: &str, most: usize) {
    create(id, path, 201).field(
        &json!({ "text": "a" }),
        "/text",
        json!(["a".repeat(most), " É\n"]),
        json!(["", "a".repeat(most + 1), 1]),
    );
}

fn list(id: &str, path: &str) {
    let op = operation(id, "GET", path, 200);
    let names: Vec<_> = op
        .parameters
        .keys()
        .filter(|key| key.0 == "query")
        .map(|key| &key.1)
        .collect();
    assert!(
        names == ["cursor", "limit"],
        "{id}: expected the query parameters cursor and limit, got {names:?}"
    );
    op.allows(
        "cursor",
        &op.parameter("query", "cursor", false)["schema"],
        json!(["17", "aZ_-="]),
        json!([17]),
    );
    op.allows(
        "limit",
        &op.parameter("query", "limit", false)["schema"],
        json!([1, 37, 100]),
        json!([0, 101, 1.5, "5"]),
    );
    op.allows(
        "200 as application/json",
        &op.answer("200")["content"]["application/json"]["schema"],
        json!([{ "items": [], "next": null }, { "items": [], "next": "7" }]),
        json!([[], { "items": [] }, { "next": null }, { "items": 1, "next": null }, { "items": [], "next": 7 }]),
    );
    Api::new(mock(vec![op]))
        .get(&path.replace("{id}", "7"))
        .header("authorization", "Bearer t")
        .send()
        .expect_status(200);
}

#[derive(Clone)]
struct Operation {
    id: &'static str,
    method: String,
    path: &'static str,
    spec: &'static Value,
    /// Keyed by location (`in`) and name.
    parameters: BTreeMap<(String, String), &'static Value>,
}

impl Operation {
    fn successes(&self) -> Vec<u16> {
        entries(&self.spec["responses"])
            .filter_map(|(status, _)| status.parse().ok())
            .filter(|status| (200..300).contains(status))
            .collect()
    }

    fn answer(&self, status: &str) -> &Value {
        let answer = &self.spec["responses"][status];
        assert!(
            answer.is_object(),
            "{}: expected a {status} response, got none",
            self.id
        );
        answer
    }

    fn header(&self, status: &str, name: &str) {
        assert!(
            entries(&self.answer(status)["headers"]).any(|(got, _)| got.eq_ignore_ascii_case(name)),
            "{}: expected the header {name} in the {status} response",
            self.id
        );
    }

    fn takes(&self, media: &str) {
        let body = &self.spec["requestBody"];
        assert!(
            body["required"] == true && body["content"][media].is_object(),
            "{}: expected a required requestBody of {media}, got {body}",
            self.id
        );
    }

    fn parameter(&self, place: &str, name: &str, required: bool) -> &Value {
        let Some(got) = self.parameters.get(&(place.into(), name.into())) else {
            panic!(
                "{}: expected the {place} parameter {name}, got none",
                self.id
            );
        };
        assert!(
            (got["required"] == true) == required,
            "{}: expected `required: {required}`, got {got}",
            self.id
        );
        got
    }

    fn allows(&self, what: &str, schema: &Value, good: Value, bad: Value) {
        assert!(
            !schema.is_null(),
            "{}: expected a schema for {what}, got none",
            self.id
        );
        for (values, verb) in [(good, "accept"), (bad, "refuse")] {
            for value in items(&values) {
                assert!(
                    valid(schema, value) == (verb == "accept"),
                    "{}: expected the schema for {what} to {verb} {value}, got {schema}",
                    self.id
                );
            }
        }
    }

    fn post(&self, body: &Value, status: u16) {
        Api::new(mock(vec![self.clone()]))
            .post(&self.path.replace("{id}", "7"))
            .header("authorization", "Bearer t")
            .header("idempotency-key", "7b0c3c52-5f0e-4d7a-9c11-2f6a8e4b9d30")
            .json(body)
            .send()
            .expect_status(status);
    }

    /// Sends a valid body, then the same body with other values in one field, and then without that
    /// field.
    fn field(&self, body: &Value, pointer: &str, good: Value, bad: Value) {
        let (mut body, success) = (body.clone(), self.successes()[0]);
        self.post(&body, success);
        for (values, status) in [(good, success), (bad, 400), (json!([null]), 400)] {
            for value in items(&values) {
                *body.pointer_mut(pointer).unwrap() = value.clone();
                self.post(&body, status);
            }
        }
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        body.pointer_mut(parent)
            .unwrap()
            .as_object_mut()
            .unwrap()
            .remove(name);
        self.post(&body, 400);
    }
}

// The mock validates a request against the contract, responds with an example, and stores nothing.

type Texts = BTreeMap<String, String>;

fn mock(operations: Vec<Operation>) -> Router {
    operations.into_iter().fold(Router::new(), |router, op| {
        let (route, method) = (op.path, op.method.parse::<Method>().unwrap());
        let handler = move |Path(path), Query(query), headers, body| {
            std::future::ready(respond(&op, path, query, headers, body))
        };
        router.route(route, on(method.try_into().unwrap(), handler))
    })
}

fn respond(op: &Operation, path: Texts, query: Texts, headers: HeaderMap, body: Bytes) -> Response {
    let refuse = |status: StatusCode, what: &str| {
        let problem =
            json!({ "title": format!("{what} is missing or does not match the contract") });
        (
            status,
            [
                ("content-type", "application/problem+json"),
                ("www-authenticate", "Bearer"),
            ],
            problem.to_string(),
        )
            .into_response()
    };
    if !headers.contains_key("authorization") {
        return refuse(StatusCode::UNAUTHORIZED, "the token");
    }
    for ((place, name), parameter) in &op.parameters {
        let text = match place.as_str() {
            "path" => path.get(name).map(String::as_str),
            "query" => query.get(name).map(String::as_str),
            _ => headers.get(name).and_then(|value| value.to_str().ok()),
        };
        let fits = |value: Value| valid(&parameter["schema"], &value);
        if !text.map_or(parameter["required"] != true, |text| {
            fits(json!(text)) || text.parse().is_ok_and(fits)
        }) {
            return refuse(StatusCode::BAD_REQUEST, name);
        }
    }
    let schema = &op.spec["requestBody"]["content"]["application/json"]["schema"];
    if !schema.is_null() && !serde_json::from_slice(&body).is_ok_and(|body| valid(schema, &body)) {
        return refuse(StatusCode::BAD_REQUEST, "the body");
    }
    let status = StatusCode::from_u16(*op.successes().first().unwrap_or(&501)).unwrap();
    let here = op
        .path
        .replace("{id}", path.get("id").map_or("", String::as_str));
    match status.as_u16() {
        200 => Json(&op.answer("200")["content"]["application/json"]["schema"]["examples"][0])
            .into_response(),
        201 | 202 => (status, [("location", format!("{here}/1"))]).into_response(),
        _ => status.into_response(),
    }
}

// Parsing the contract

fn valid(schema: &Value, value: &Value) -> bool {
    let (mut compiler, mut schemas) = (boon::Compiler::new(), boon::Schemas::new());
    compiler
        .add_resource("urn:contract", schema.clone())
        .unwrap();
    let index = compiler.compile("urn:contract", &mut schemas);
    let index =
        index.unwrap_or_else(|error| panic!("expected a JSON Schema, got {schema}\n{error:#}"));
    schemas.validate(value, index).is_ok()
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn operations() -> Vec<Operation> {
    let mut all = Vec::new();
    for (path, item) in entries(&contract()["paths"]) {
        for (method, spec) in entries(item) {
            let Some(id) = spec["operationId"].as_str() else {
                continue;
            };
            let mut parameters = BTreeMap::new();
            for parameter in items(&item["parameters"])
                .iter()
                .chain(items(&spec["parameters"]))
            {
                let [place, mut name] =
                    ["in", "name"].map(|key| parameter[key].as_str().unwrap_or("").to_string());
                if place == "header" {
                    name.make_ascii_lowercase();
                }
                parameters.insert((place, name), parameter);
            }
            all.push(Operation {
                id,
                method: method.to_uppercase(),
                path,
                spec,
                parameters,
            });
        }
    }
    all
}

fn contract() -> &'static Value {
    static READ: OnceLock<Value> = OnceLock::new();
    READ.get_or_init(|| {
        let yaml = yaml_serde::from_str::<yaml_serde::Value>(learner_files::read("openapi.yaml"));
        let yaml = yaml.unwrap_or_else(|error| panic!("openapi.yaml is not valid YAML: {error}"));
        let root = serde_json::to_value(yaml).expect("OpenAPI keys are strings");
        OPENAPI.note_unknown_keys(
            "openapi.yaml",
            "document",
            &root,
            Value::as_array,
            Value::as_object,
        );
        resolved(&root, &root, &[])
    })
}

/// Expands every `$ref` and `<<`. A recursive reference to a schema accepts any value.
fn resolved(value: &Value, root: &Value, inside: &[&str]) -> Value {
    if let Value::Array(all) = value {
        return all
            .iter()
            .map(|item| resolved(item, root, inside))
            .collect();
    }
    if !value.is_object() {
        return value.clone();
    }
    let mut map: serde_json::Map<_, _> = entries(value)
        .map(|(key, item)| (key.clone(), resolved(item, root, inside)))
        .collect();
    let mut bases = match map.remove("<<") {
        Some(Value::Array(many)) => many,
        one => Vec::from_iter(one),
    };
    if let Some(Value::String(link)) = map.remove("$ref")
        && !inside.contains(&link.as_str())
    {
        let pointer = link.replace("%7B", "{").replace("%7D", "}");
        let target = pointer
            .strip_prefix('#')
            .and_then(|pointer| root.pointer(pointer));
        let target =
            target.unwrap_or_else(|| panic!("the $ref {link} does not resolve within this file"));
        let target = resolved(target, root, &[inside, &[&link]].concat());
        // Keywords next to a schema's `$ref` add constraints and don't override any.
        bases.push(if link.contains("/schema") && !map.is_empty() {
            json!({ "allOf": [target] })
        } else {
            target
        });
    }
    for (key, item) in bases.iter().flat_map(entries) {
        map.entry(key).or_insert(item.clone());
    }
    map.into()
}
