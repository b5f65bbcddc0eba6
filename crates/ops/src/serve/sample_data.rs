//! Creates a stage's sample data through the learner's own API, and defines the shell variables that the
//! statement's commands use.
//!
//! A restart issues new tokens, but can't change a variable in the learner's shell. So a header is kept
//! in a file, and its variable is `@FILE`, which makes `curl -H` read that file for every request.

use std::collections::HashMap;
use std::fs;
use std::path::Path;
use std::thread;
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_course::project::serving::{Sample, SampleRequest, SampleVariable};
use serde_json::Value;

const TIMEOUT_SECONDS: u64 = 10;
/// A gateway listens before its replicas have registered, so its 502 or 503 is retried.
const ATTEMPTS: usize = 50;
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// What could be created.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct SampleData {
    /// The shell's assignments, such as `API=http://127.0.0.1:8080/api`.
    pub assignments: Vec<String>,
    /// What went wrong first, such as `POST /api/articles returned 404`.
    pub problem: Option<String>,
}

/// Creates what the service at `url` can create so far. The files with the headers go in `dir`.
pub fn create_sample_data(
    samples: &[&Sample],
    url: &str,
    dir: &Path,
    cancel: &Cancel,
) -> SampleData {
    let mut client = Client {
        url,
        dir,
        cancel,
        headers: HashMap::new(),
    };

    let mut data = SampleData::default();
    for sample in samples.iter().take_while(|_| !cancel.is_cancelled()) {
        match client.create(sample) {
            Ok(assignment) => data.assignments.extend(assignment),
            Err(problem) => data.problem = data.problem.or(Some(problem)),
        }
    }
    data
}

struct Client<'a> {
    url: &'a str,
    dir: &'a Path,
    cancel: &'a Cancel,
    /// The headers so far, by their variables' names.
    headers: HashMap<String, String>,
}

impl Client<'_> {
    /// Returns the assignment of the sample's variable, if it has one.
    fn create(&mut self, sample: &Sample) -> Result<Option<String>, String> {
        let response = match &sample.post {
            Some(request) => self.post(request)?,
            None => Value::Null,
        };
        let fill = |template| {
            fill(template, self.url, &response).map_err(|pointer| {
                let path = sample.post.as_ref().map_or("", |request| &request.path);
                format!("the response to POST {path} has no string at {pointer}")
            })
        };

        let (name, value) = match &sample.variable {
            None => return Ok(None),
            Some(SampleVariable::Value { name, value }) => (name, fill(value)?),
            Some(SampleVariable::Header { name, header }) => {
                let header = fill(header)?;
                let file = self.dir.join(name.to_lowercase());
                fs::write(&file, format!("{header}\n"))
                    .map_err(|error| format!("{} can't be written: {error}", file.display()))?;

                self.headers.insert(name.clone(), header);
                (name, format!("@{}", file.display()))
            }
        };
        Ok(Some(format!("{name}={}", quoted(&value))))
    }

    fn post(&self, sample: &SampleRequest) -> Result<Value, String> {
        let path = &sample.path;
        let mut request = minreq::post(format!("{}{path}", self.url))
            .with_header("Connection", "close")
            .with_header("Content-Type", "application/json")
            .with_body(sample.json.as_str())
            .with_follow_redirects(false)
            .with_timeout(TIMEOUT_SECONDS);
        if let Some(variable) = &sample.header {
            let header = self.headers.get(variable);
            let Some((name, value)) = header.and_then(|it| it.split_once(": ")) else {
                return Err(format!("POST {path} needs the header in ${variable}"));
            };
            request = request.with_header(name, value);
        }

        let mut attempts = 0;
        loop {
            let response = request.clone().send();
            let response = response.map_err(|error| format!("POST {path} failed: {error}"))?;
            attempts += 1;

            match response.status_code {
                200..=299 => {
                    return Ok(serde_json::from_slice(response.as_bytes()).unwrap_or_default());
                }
                502 | 503 if attempts < ATTEMPTS && !self.cancel.is_cancelled() => {
                    thread::sleep(RETRY_DELAY);
                }
                status => return Err(format!("POST {path} returned {status}")),
            }
        }
    }
}

/// Replaces `{url}` and the JSON pointers in a template. The error is a pointer that finds no string on
/// one line.
fn fill(template: &str, url: &str, response: &Value) -> Result<String, String> {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{')
        && let Some((name, after)) = after.split_once('}')
    {
        let value = match name {
            "url" => Some(url),
            pointer => response.pointer(pointer).and_then(Value::as_str),
        };
        let value = value.filter(|it| !it.contains(char::is_control));
        text.extend([before, value.ok_or(name)?]);
        rest = after;
    }
    Ok(text + rest)
}

/// Quotes a value for the shell, if necessary.
fn quoted(value: &str) -> String {
    let is_plain = |it: char| it.is_ascii_alphanumeric() || "-_./:@".contains(it);
    if value.chars().all(is_plain) {
        return value.into();
    }
    format!("'{}'", value.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_template_takes_the_url_and_the_responses_strings() {
        let response = json!({"slug": "hello", "id": 1, "lines": "a\nb"});
        let fill = |template| fill(template, "http://a", &response);

        assert_eq!(fill("{url}/{/slug}/x").unwrap(), "http://a/hello/x");
        assert_eq!(fill("{/id}").unwrap_err(), "/id");
        assert_eq!(fill("{/lines}").unwrap_err(), "/lines");
    }

    #[test]
    fn a_value_with_spaces_or_shell_syntax_is_quoted() {
        assert_eq!(quoted("@/a/b-8080"), "@/a/b-8080");
        assert_eq!(quoted("/Ada's $HOME"), r"'/Ada'\''s $HOME'");
    }
}
