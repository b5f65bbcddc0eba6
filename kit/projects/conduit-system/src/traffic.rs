//! Simulates users in `backlings serve`, so that the metrics have something to measure.

use conduit_api::{article_fields, registration, user_fields};
use http_tests::{Request, Response, Service, Value, json};

use crate::output::{SIMULATED, print_as};
use crate::{Supervised, article_path};

/// A user who keeps reading one article and commenting on it.
#[derive(Default)]
pub struct Traffic {
    visitor: Option<Visitor>,
    rounds: usize,
    /// The most recently printed outcome.
    outcome: String,
}

struct Visitor {
    authorization: String,
    article_path: String,
}

impl Traffic {
    /// Sends one round of requests to the next of `replicas`, and prints the outcome if it differs
    /// from the previous one.
    pub fn send(&mut self, replicas: &[Supervised<'_>]) {
        self.rounds += 1;
        let outcome = self.visit(&replicas[self.rounds % replicas.len()].service);
        let outcome = outcome.unwrap_or_else(|problem| problem);
        if outcome != self.outcome {
            print_as("traffic", &outcome);
            self.outcome = outcome;
        }
    }

    fn visit(&mut self, api: &Service) -> Result<String, String> {
        let visitor = match self.visitor.take() {
            Some(visitor) => visitor,
            None => Visitor::register(api, &format!("visitor{}", self.rounds))?,
        };
        let read = send(api.get(&visitor.article_path));
        let comment = send(
            api.post(&format!("{}/comments", visitor.article_path))
                .header("Authorization", &visitor.authorization)
                .json(json!({"comment": {"body": format!("Nice post! ({SIMULATED})")}})),
        );
        let has_expired = comment.as_ref().is_some_and(|it| it.status() == 401);
        self.visitor = (!has_expired).then_some(visitor);
        let [read, comment] = [read, comment].map(|it| describe(it.as_ref()));
        Ok(format!("reads get {read}, and comments get {comment}"))
    }
}

impl Visitor {
    fn register(api: &Service, name: &str) -> Result<Self, String> {
        let request = registration(api, user_fields(name));
        let authorization = format!("Token {}", create(request, "user", "token")?);
        let request = api
            .post("/api/articles")
            .header("Authorization", &authorization)
            .json(json!({"article": article_fields("Simulated traffic", &[])}));
        Ok(Self {
            article_path: article_path(&create(request, "article", "slug")?),
            authorization,
        })
    }
}

/// Sends a request that creates a `resource`, and returns that resource's `field`.
fn create(request: Request<'_>, resource: &str, field: &str) -> Result<String, String> {
    let response = send(request);
    let body = response.as_ref().and_then(|it| it.text().parse().ok());
    let body: Value = body.unwrap_or_default();
    let value = body[resource][field].as_str().map(String::from);
    value.ok_or_else(|| {
        let status = describe(response.as_ref());
        format!("can't create the {resource}: got {status} and no {field}")
    })
}

fn send(request: Request<'_>) -> Option<Response> {
    request.header("X-Request-Id", SIMULATED).attempt().ok()
}

fn describe(response: Option<&Response>) -> String {
    response.map_or("no response".into(), |it| it.status().to_string())
}
