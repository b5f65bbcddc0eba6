//! A client of Lambda's Runtime API. You don't need to edit this file.

use std::env;

use serde_json::{Value, json};

use crate::{Result, http};

/// Calls `handle` with each function's name and event. An error fails that event.
pub fn run(handle: fn(&str, &Value) -> Result<Value>) -> Result {
    let address = env::var("AWS_LAMBDA_RUNTIME_API")
        .map_err(|_| "AWS_LAMBDA_RUNTIME_API is not set. Start this with `backlings serve`.")?;
    let api = format!("http://{address}/2018-06-01/runtime/invocation");
    loop {
        let next = http::send("GET", &format!("{api}/next"), &[], "")?;
        let id = &next.headers["lambda-runtime-aws-request-id"];
        let arn = &next.headers["lambda-runtime-invoked-function-arn"];
        let name = arn.split(':').nth(6).ok_or("invalid function ARN")?;
        let (outcome, body) = match handle(name, &next.body.parse()?) {
            Ok(result) => ("response", result),
            Err(error) => {
                eprintln!("{name}: {error}");
                (
                    "error",
                    json!({"errorType": "Error", "errorMessage": error.to_string()}),
                )
            }
        };
        http::send(
            "POST",
            &format!("{api}/{id}/{outcome}"),
            &[],
            &body.to_string(),
        )?;
    }
}
