//! One invocation of a function, through Lambda's Runtime API (version 2018-06-01).

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use awssim::http::Request;
use awssim::{Error, arn};
use serde_json::{Value, json};
use test_events::Kind;

use crate::bank::json_response;
use crate::environment::{Environment, Exchange};
use crate::model::list;
use crate::trace::describe_event;
use crate::{Fault, Function, Shop};

const RUNTIME: &str = "/2018-06-01/runtime/";
/// A long timeout, because a test may hold a call back for a while.
const TIMEOUT: Duration = Duration::from_secs(900);
const MOST_CALLS: usize = 500;
/// A function that keeps retrying without a network is killed after this many calls.
const MOST_DISCONNECTED_CALLS: usize = 12;

/// A function and the event that it was invoked with.
#[derive(Clone, Debug)]
#[allow(missing_docs)]
pub struct Invocation {
    pub function: Function,
    pub event: Value,
}

impl Invocation {
    /// Returns the messages or stream records in the event.
    pub fn records(&self) -> &[Value] {
        list(&self.event["Records"])
    }
}

/// The state of an invocation that is in progress.
struct Running<'a> {
    shop: &'a Shop,
    invocation: &'a Invocation,
    environment: &'a Environment,
    /// The request ID, once the runtime has the event.
    id: Option<String>,
    result: Option<Result<Value, Error>>,
    calls: usize,
    disconnected_at: Option<usize>,
}

impl Shop {
    /// Runs an invocation in an idle environment.
    pub(crate) fn execute(&self, invocation: &Invocation) -> Result<Value, Error> {
        let Invocation { function, event } = invocation;
        self.count_deliveries(invocation);
        self.invocations.borrow_mut().push(invocation.clone());
        let line = format!("{function} is invoked{}", describe_event(event));
        self.trace.add_detailed(&line, event.to_string());
        self.trace.last_error.take();

        let mut environment = self
            .idle
            .borrow_mut()
            .pop()
            .unwrap_or_else(Environment::acquire);
        let waiting = environment.waiting.take();
        let running = Running {
            shop: self,
            invocation,
            environment: &environment,
            id: None,
            result: None,
            calls: 0,
            disconnected_at: None,
        };
        let Some((result, waiting)) = running.finish(waiting) else {
            return Err(Error::new("Runtime.ExitError", "the process was killed"));
        };
        environment.waiting = Some(waiting);
        self.idle.borrow_mut().push(environment);
        let error = result.as_ref().err();
        *self.trace.last_error.borrow_mut() = error.map(|it| format!("{function} fails: {it}"));
        match result
            .as_ref()
            .map(|it| list(&it["batchItemFailures"]).len())
        {
            Ok(0) => {}
            Ok(count) => {
                self.trace.add(&format!(
                    "  {function} reports {count} of its records as failed"
                ));
                if self.ignores_item_failures(*function) {
                    self.trace.add(
                        "  Lambda ignores the report: the mapping lacks ReportBatchItemFailures",
                    );
                }
            }
            Err(error) => self
                .trace
                .add_detailed(&format!("  {function} fails: {error}"), error.to_string()),
        }
        result
    }

    fn ignores_item_failures(&self, function: Function) -> bool {
        let input = json!({"FunctionName": function.name()});
        let output = self.aws.lambda("ListEventSourceMappings", input);
        list(&output.unwrap_or_default()["EventSourceMappings"])
            .iter()
            .any(|mapping| list(&mapping["FunctionResponseTypes"]).is_empty())
    }
}

impl Running<'_> {
    /// Responds to requests until the runtime asks for another event, and returns that request with
    /// the result. Returns `None` if the process has to be killed.
    fn finish(mut self, waiting: Option<Exchange>) -> Option<(Result<Value, Error>, Exchange)> {
        let function = self.invocation.function;
        if let Some(exchange) = waiting {
            self.send_event(exchange);
        }
        loop {
            let activity = if self.id.is_some() {
                function.name()
            } else {
                "startup"
            };
            let exchange = self
                .environment
                .receive(activity)
                .unwrap_or_else(|error| panic!("{error}"));
            let request = &exchange.request;
            match (
                request.method.as_str(),
                request.path().strip_prefix(RUNTIME),
            ) {
                (_, None) => self.call(exchange)?,
                ("GET", Some("invocation/next")) if self.id.is_none() => self.send_event(exchange),
                ("GET", Some("invocation/next")) => {
                    let Some(result) = self.result.take() else {
                        panic!(
                            "the program asked for the next event without posting the response or error of {function}"
                        );
                    };
                    return Some((result, exchange));
                }
                ("POST", Some("init/error")) => {
                    panic!(
                        "the program failed to initialize: {}",
                        reported_error(request)
                    );
                }
                (_, Some(path)) => {
                    self.result = Some(self.posted_result(path, request));
                    exchange.respond(json_response(202, &json!({"status": "OK"})));
                }
            }
        }
    }

    fn send_event(&mut self, exchange: Exchange) {
        static SERIAL: AtomicU64 = AtomicU64::new(1);
        self.environment.process.end_startup();
        let serial = SERIAL.fetch_add(1, Ordering::Relaxed);
        let id = self
            .id
            .insert(format!("00000000-0000-4000-b000-{serial:012}"));
        let now = SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .unwrap_or_default();
        let function = arn("lambda", &format!("function:{}", self.invocation.function));
        let trace = format!("Root=1-{:08x}-{serial:024x};Sampled=0", now.as_secs());
        let response = json_response(200, &self.invocation.event)
            .with("Lambda-Runtime-Aws-Request-Id", id)
            .with(
                "Lambda-Runtime-Deadline-Ms",
                &(now + TIMEOUT).as_millis().to_string(),
            )
            .with("Lambda-Runtime-Invoked-Function-Arn", &function)
            .with("Lambda-Runtime-Trace-Id", &trace);
        exchange.respond(response);
    }

    fn posted_result(&self, path: &str, request: &Request) -> Result<Value, Error> {
        let id = self
            .id
            .as_ref()
            .filter(|_| self.result.is_none() && request.method == "POST");
        match id.and_then(|id| path.strip_prefix(&format!("invocation/{id}/"))) {
            Some("response" | "error") if self.disconnected_at.is_some() => {
                Err(Error::new("Sandbox.Timedout", "its result never arrived"))
            }
            Some("response") if request.body.is_empty() => Ok(Value::Null),
            Some("response") => serde_json::from_slice(&request.body)
                .map_err(|error| Error::new("InvalidResponse", format!("not JSON: {error}"))),
            Some("error") => Err(reported_error(request)),
            _ => panic!(
                "unexpected request to the Runtime API: {} {}. Each event takes one POST to \
                 {RUNTIME}invocation/REQUEST_ID/response or .../error.",
                request.method, request.target
            ),
        }
    }

    /// Handles a call to AWS or the bank. Returns `None` if the process has to be killed.
    fn call(&mut self, exchange: Exchange) -> Option<()> {
        self.calls += 1;
        if self.calls > MOST_CALLS {
            let message = format!(
                "{} made more than {MOST_CALLS} calls for one event. Let it fail instead of retrying forever.",
                self.invocation.function
            );
            panic!("{}", Kind::WorkLimit.of(message));
        }
        if let Some(at) = self.disconnected_at {
            return (self.calls - at < MOST_DISCONNECTED_CALLS).then_some(());
        }
        let (fault, response) = self.shop.handle_call(self.invocation, &exchange.request);
        match (fault, response) {
            (Some(Fault::Killed), _) => {
                self.environment.process.signal(subprocess::Signal::Kill);
                return None;
            }
            (Some(Fault::Disconnected), _) => self.disconnected_at = Some(self.calls),
            (_, Some(response)) => exchange.respond(response),
            (_, None) => {}
        }
        Some(())
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        let Environment {
            log, log_position, ..
        } = self.environment;
        let end = log.position();
        self.shop
            .trace
            .add_output(log.range(log_position.replace(end)..end));
    }
}

fn reported_error(request: &Request) -> Error {
    let text = String::from_utf8_lossy(&request.body);
    let body: Value = text.parse().unwrap_or_default();
    Error::new(
        body["errorType"].as_str().unwrap_or("Error"),
        body["errorMessage"].as_str().unwrap_or(&text),
    )
}
