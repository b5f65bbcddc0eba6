//! Checks that the service at BASE_URL doesn't serve a stale article from its cache.

use std::env;

use anyhow::{Context, Result, ensure};
use minreq::{Request, get, post, put};
use serde_json::{Value, json};
use uuid::Uuid;

fn send(request: Request) -> Result<Value> {
    let response = request.with_timeout(10).send()?;
    let status = response.status_code;
    ensure!(status < 300, "status {status}: {}", response.as_str()?);
    Ok(response.json()?)
}

#[test]
fn an_anonymous_reader_sees_an_edit_right_away() -> Result<()> {
    let base_url = env::var("BASE_URL").context("set BASE_URL to a running service")?;
    let api = format!("{base_url}/api");

    // Random names keep the test independent of what is already in the database.
    let name = Uuid::new_v4().to_string();
    let email = format!("{name}@example.com");
    let user = json!({ "user": { "username": name, "email": email, "password": "correct horse" } });
    let registered = send(post(format!("{api}/users")).with_json(&user)?)?;
    let token = registered["user"]["token"].as_str().context("no token")?;
    let as_author =
        |request: Request| request.with_header("authorization", format!("Token {token}"));

    let article = json!({ "article": { "title": name, "summary": "Draft", "body": "Text" } });
    send(as_author(post(format!("{api}/articles"))).with_json(&article)?)?;
    let url = format!("{api}/articles/{name}");
    assert_eq!(send(get(&url))?["article"]["summary"], "Draft");

    let edit = json!({ "article": { "summary": "Final" } });
    send(as_author(put(&url)).with_json(&edit)?)?;
    assert_eq!(send(get(&url))?["article"]["summary"], "Final");
    Ok(())
}
