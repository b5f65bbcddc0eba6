//! Building requests, sending them and waiting for their responses.

use std::net::SocketAddr;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::ConnectInfo;
use axum::http::request::Builder;
use serde_json::Value;
use test_events::Kind;
use tokio::runtime::Runtime;
use tokio::task::JoinHandle;
use tower::ServiceExt;

use crate::Answer;
use crate::answer::shown;

/// A timeout measured on Tokio's paused clock, so it only expires when no task can make progress.
const NEVER: Duration = Duration::from_secs(24 * 3600);
const LONGEST_BODY: usize = 64 << 20;

/// An in-process test client for a router.
pub struct Api {
    router: Router,
    runtime: Runtime,
}

impl Api {
    /// Creates a client for the router under test.
    pub fn new(router: Router) -> Self {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        let runtime = runtime.enable_time().start_paused(true).build();
        let runtime = runtime.expect("failed to start the tokio runtime");
        Self { router, runtime }
    }

    /// Starts building a request. The target is a path with an optional query string.
    pub fn call(&self, method: &str, target: &str) -> Call<'_> {
        let call = Call {
            api: self,
            head: Builder::new().method(method).uri(target),
            body: Vec::new(),
            asked: format!("{method} {}", shown(target.as_bytes())),
        };
        call.peer(SocketAddr::from(([127, 0, 0, 1], 50_000)))
    }

    /// Starts building a GET request.
    pub fn get(&self, target: &str) -> Call<'_> {
        self.call("GET", target)
    }

    /// Starts building a POST request.
    pub fn post(&self, target: &str) -> Call<'_> {
        self.call("POST", target)
    }

    /// Runs all in-flight requests until each one has finished or is blocked.
    pub fn settle(&self) {
        let idle = async { tokio::time::sleep(Duration::from_millis(1)).await };
        self.runtime.block_on(idle);
    }
}

/// A request that has not been sent yet.
#[must_use = "a request does nothing until you call `send` or `start`"]
pub struct Call<'a> {
    api: &'a Api,
    head: Builder,
    body: Vec<u8>,
    asked: String,
}

impl<'a> Call<'a> {
    /// Appends a header, keeping any existing headers with the same name.
    pub fn header(self, name: &str, value: &str) -> Self {
        let head = self.head.header(name, value);
        Self { head, ..self }
    }

    /// Sets the address that a handler sees as `ConnectInfo<SocketAddr>`. No socket is opened.
    pub fn peer(self, address: SocketAddr) -> Self {
        let head = self.head.extension(ConnectInfo(address));
        Self { head, ..self }
    }

    /// Sets the body without adding any headers.
    pub fn body(self, bytes: &[u8]) -> Self {
        let (asked, body) = (format!("{} {}", self.asked, shown(bytes)), bytes.to_vec());
        Self {
            body,
            asked,
            ..self
        }
    }

    /// Sets a JSON body and the `application/json` content type.
    pub fn json(self, value: &Value) -> Self {
        self.header("content-type", "application/json")
            .body(value.to_string().as_bytes())
    }

    /// Sends the request and waits for the response.
    #[track_caller]
    pub fn send(self) -> Answer {
        self.start().answer()
    }

    /// Sends the request and runs it until it finishes or blocks, so that other requests can run
    /// concurrently.
    #[track_caller]
    pub fn start(self) -> Pending<'a> {
        let Self {
            api,
            head,
            body,
            asked,
        } = self;
        let request = head
            .body(Body::from(body))
            .expect("the test built an invalid HTTP request");
        let (router, said) = (api.router.clone(), asked.clone());
        let task = api.runtime.spawn(async move {
            let Ok(response) = router.oneshot(request).await;
            let (head, body) = response.into_parts();
            match axum::body::to_bytes(body, LONGEST_BODY).await {
                Ok(body) => Answer {
                    asked: said,
                    status: head.status.as_u16(),
                    headers: head.headers,
                    body: body.into(),
                },
                Err(error) => panic!("{said}: failed to read the response body: {error}"),
            }
        });
        api.settle();
        Pending { api, task, asked }
    }
}

/// An in-flight request.
pub struct Pending<'a> {
    api: &'a Api,
    task: JoinHandle<Answer>,
    asked: String,
}

impl Pending<'_> {
    /// Runs all requests until they finish or block, then returns whether this one has a response.
    pub fn is_answered(&self) -> bool {
        self.api.settle();
        self.task.is_finished()
    }

    /// Simulates a client disconnect, which drops the handler at its current await point.
    pub fn hang_up(self) {
        self.task.abort();
        self.api.settle();
    }

    /// Waits for the response. If the handler panics, the panic propagates to the test.
    #[track_caller]
    pub fn answer(self) -> Answer {
        let Self { api, task, asked } = self;
        match api
            .runtime
            .block_on(async { tokio::time::timeout(NEVER, task).await })
        {
            Ok(Ok(answer)) => answer,
            Ok(Err(error)) => std::panic::resume_unwind(error.into_panic()),
            Err(_) => {
                let message = format!(
                    "{asked}: no response. The handler is waiting for something that will never \
                     happen"
                );
                panic!("{}", Kind::Timeout.of(message))
            }
        }
    }
}
