//! Runs the real program against the servers at DATABASE_URL and REDIS_URL.

use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};
use reqwest::{Client, RequestBuilder};
use serde_json::{Value, json};
use uuid::Uuid;

struct Service {
    process: Child,
    api: String,
}

impl Service {
    fn start() -> Result<Self> {
        let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
        let process = Command::new(env!("CARGO_BIN_EXE_conduit"))
            .env("PORT", port.to_string())
            .env("TOKEN_SECRET", Uuid::new_v4().to_string())
            .env("PASSWORD_HASHING", "fast")
            .stdout(Stdio::piped())
            .spawn()?;
        let api = format!("http://127.0.0.1:{port}/api");
        let mut service = Self { process, api };

        let log = service.process.stdout.as_mut().context("no stdout")?;
        let mut lines = BufReader::new(log).lines().map_while(Result::ok);
        ensure!(
            lines.any(|line| line.contains("listening")),
            "the service didn't start"
        );
        Ok(service)
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

async fn send(request: RequestBuilder) -> Result<Value> {
    Ok(request.send().await?.error_for_status()?.json().await?)
}

#[tokio::test]
async fn an_anonymous_reader_sees_an_edit_right_away() -> Result<()> {
    let service = Service::start()?;
    let api = &service.api;
    let client = Client::builder().no_proxy().build()?;

    // Random names keep the test independent of what is already in the database.
    let name = Uuid::new_v4().to_string();
    let email = format!("{name}@example.com");
    let user = json!({ "user": { "username": name, "email": email, "password": "correct horse" } });
    let registered = send(client.post(format!("{api}/users")).json(&user)).await?;
    let token = registered["user"]["token"].as_str().context("no token")?;
    let as_author =
        |request: RequestBuilder| request.header("authorization", format!("Token {token}"));

    let article = json!({ "article": { "title": name, "summary": "Draft", "body": "Text" } });
    send(as_author(client.post(format!("{api}/articles"))).json(&article)).await?;
    let url = format!("{api}/articles/{name}");
    assert_eq!(send(client.get(&url)).await?["article"]["summary"], "Draft");

    let edit = json!({ "article": { "summary": "Final" } });
    send(as_author(client.put(&url)).json(&edit)).await?;
    assert_eq!(send(client.get(&url)).await?["article"]["summary"], "Final");
    Ok(())
}
