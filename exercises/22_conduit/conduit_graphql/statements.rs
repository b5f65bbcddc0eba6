//! Finds out which SQL statements a request runs.

use fault_injection::postgres::Proxy;
use http_tests::{Database, Launch, Request, Response, Service, Value};

/// A service that logs its statements or, on PostgreSQL, sends them through a proxy.
pub struct Traced {
    pub service: Service,
    proxy: Option<Proxy>,
}

impl Traced {
    pub fn start() -> Self {
        let (mut launch, mut proxy) = (Launch::new().env("LOG_SQL", "1"), None);
        if Database::is_provided() {
            let database = Database::create();
            let url = proxy.insert(Proxy::start(&database.url())).url();
            launch = launch
                .database(&database)
                .env("DATABASE_URL", url)
                .env_remove("REDIS_URL");
        }
        let service = launch.start();
        Self { service, proxy }
    }

    /// Sends a request, and returns those of its statements that contain `keyword`.
    #[track_caller]
    pub fn send(&self, request: Request<'_>, keyword: &str) -> (Response, Vec<String>) {
        let (response, mut statements) = match &self.proxy {
            Some(proxy) => {
                proxy.take_statements();
                let response = request.send();
                let statements = proxy.take_statements().into_iter();
                (response, statements.map(|it| it.sql).collect())
            }
            None => logged(&self.service, request),
        };
        statements.retain(|sql| sql.to_uppercase().contains(keyword));
        (response, statements)
    }

    /// Like `send`, for a request that can't succeed without such a statement.
    #[track_caller]
    pub fn expect(&self, request: Request<'_>, keyword: &str) -> (Response, Vec<String>) {
        let (response, statements) = self.send(request, keyword);
        let place = match self.proxy {
            Some(_) => "to reach PostgreSQL",
            None => "in the `sql` field of a log line",
        };
        response.expect_status(200).expect(
            !statements.is_empty(),
            &format!("expected at least one {keyword} statement {place}"),
        );
        (response, statements)
    }
}

/// Sends a request, and returns the statements between the previous request line and its own.
#[track_caller]
pub fn logged(service: &Service, request: Request<'_>) -> (Response, Vec<String>) {
    let start = request_line(service, &service.get("/health").send());
    let response = request.send();
    let end = request_line(service, &response);
    let lines = service.logs().into_iter().skip_while(|line| *line != start);
    let statements = lines.take_while(|line| *line != end).filter_map(|line| {
        let json = line.parse().ok()?;
        let words = field(&json, "sql")?.as_str()?.split_whitespace();
        Some(Vec::from_iter(words).join(" "))
    });
    (response, statements.collect())
}

#[track_caller]
fn request_line(service: &Service, response: &Response) -> String {
    let line = response.header("X-Request-Id").and_then(|id| {
        service.wait_for_log(|line| {
            line.contains(id)
                && line.parse().is_ok_and(|json| {
                    field(&json, "status").is_some()
                        && field(&json, "request_id").is_some_and(|it| it == id)
                })
        })
    });
    line.unwrap_or_else(|| response.fail("expected a request line in the log, as in conduit_logs"))
}

/// Finds a field at the top level or inside nested objects.
fn field<'a>(json: &'a Value, name: &str) -> Option<&'a Value> {
    let object = json.as_object()?;
    object
        .get(name)
        .or_else(|| object.values().find_map(|it| field(it, name)))
}
