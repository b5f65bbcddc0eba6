//! Responds to a function's calls to AWS and the bank, with the faults that the test asks for.

use awssim::Error;
use awssim::http::{Request, Response};
use serde_json::Value;

use crate::trace::{describe_input, describe_item};
use crate::{Fault, Function, Invocation, Shop, Stage, bank};

/// A call that a function is waiting for.
pub struct Call<'a> {
    /// The invocation that made the call.
    pub invocation: &'a Invocation,
    /// An AWS operation such as `PutItem`, or `POST /charges`.
    pub operation: String,
    /// The operation's input, or the body of a request to the bank.
    pub input: Value,
}

pub(crate) type Interceptor = Box<dyn FnMut(&Shop, &Call) -> Option<Fault>>;

impl<'a> Call<'a> {
    fn decode(invocation: &'a Invocation, request: &Request) -> Self {
        let (method, path) = (&request.method, request.path());
        let (operation, input) = match (request.service(), path.strip_prefix("/bank")) {
            (Some(service), _) => match request.api_call() {
                Ok(call) => (call.operation, call.input),
                Err(_) => (format!("{service} {method} {path}"), Value::Null),
            },
            (None, Some(path)) => (
                format!("{method} {path}"),
                serde_json::from_slice(&request.body).unwrap_or_default(),
            ),
            (None, None) => panic!(
                "{method} {path} is not a request to the Runtime API or the bank, and it has no AWS \
                 signature in its Authorization header"
            ),
        };
        Self {
            invocation,
            operation,
            input,
        }
    }

    /// Returns whether the call is known to change nothing.
    pub fn is_read(&self) -> bool {
        ["Get", "Query", "Head", "List", "Describe"]
            .iter()
            .any(|verb| self.operation.contains(verb))
    }
}

impl Shop {
    /// Calls `decide` before each call that a function makes, replacing any earlier interceptor.
    /// `decide` can run other invocations meanwhile, whose calls are not intercepted.
    pub fn intercept(&self, decide: impl FnMut(&Shop, &Call) -> Option<Fault> + 'static) {
        self.interceptor.set(Some(Box::new(decide)));
    }

    /// Stops injecting faults.
    pub fn heal(&self) {
        self.interceptor.set(None);
    }

    /// Returns the injected fault, and the response unless it is lost.
    pub(crate) fn handle_call(
        &self,
        invocation: &Invocation,
        request: &Request,
    ) -> (Option<Fault>, Option<Response>) {
        let (call, function) = (Call::decode(invocation, request), invocation.function);
        let fault = self.interceptor.take().and_then(|mut decide| {
            let fault = self.aws.untraced(|| decide(self, &call));
            self.interceptor.set(Some(decide));
            fault.filter(|fault| fault.applies_to(&call.operation))
        });
        let response = self.perform(&call, request, fault);
        self.trace_call(&call, request, response.as_ref());
        if let Some(fault) = fault {
            self.trace.add(&format!("! {}", fault.describe()));
        }
        if let Some(error) = response.as_ref().and_then(Error::in_response) {
            check_emulated(&call, &error);
        }
        assert!(call.operation != "Scan", "{function} scans a table");
        if function == Function::Setup {
            self.setup_calls.borrow_mut().push(request.clone());
        } else if self.stage >= Stage::Stock && !call.is_read() && !self.trace.is_live.get() {
            let (mut invariants, bank) = (self.invariants.borrow_mut(), self.bank.borrow());
            self.aws
                .untraced(|| invariants.check(&self.aws, &bank, function));
        }
        let response = match fault {
            Some(Fault::LostResponse | Fault::Disconnected | Fault::Killed) => None,
            Some(Fault::ServerError) => Some(match request.service() {
                None => bank::error(500, "internal error"),
                Some("dynamodb") => self.aws_error(request, "InternalServerError"),
                Some(_) => self.aws_error(request, "InternalError"),
            }),
            _ => response,
        };
        (fault, response)
    }

    /// Returns the service's response, if the request reaches it.
    fn perform(&self, call: &Call, request: &Request, fault: Option<Fault>) -> Option<Response> {
        Some(match (request.service(), fault) {
            (_, Some(Fault::LostRequest)) => return None,
            (None, Some(Fault::Throttled)) => bank::error(429, "too many requests"),
            (None, Some(Fault::Conflict)) => {
                bank::error(409, "a request with this key is in progress")
            }
            (None, Some(Fault::Unavailable)) => bank::error(503, "unavailable"),
            (None, _) => self.bank.borrow_mut().respond(request),
            (_, Some(Fault::Unavailable)) => self.aws_error(request, "ServiceUnavailable"),
            (Some("lambda"), Some(Fault::Throttled)) => {
                self.aws_error(request, "TooManyRequestsException")
            }
            (_, Some(fault @ (Fault::Conflict | Fault::Throttled)))
                if call.operation == "TransactWriteItems" =>
            {
                self.aws.error_response(request, &cancellation(call, fault))
            }
            (_, Some(Fault::Conflict)) => self.aws_error(request, "TransactionConflictException"),
            _ => {
                let mut throttle =
                    (fault == Some(Fault::Throttled)).then_some(awssim::Fault::Throttled);
                self.aws.intercept(move |_, _| throttle.take());
                self.aws.answer(request)
            }
        })
    }

    fn aws_error(&self, request: &Request, code: &str) -> Response {
        self.aws
            .error_response(request, &Error::new(code, "Try again later"))
    }

    fn trace_call(&self, call: &Call, request: &Request, response: Option<&Response>) {
        let body = response
            .map(|it| String::from_utf8_lossy(&it.body))
            .unwrap_or_default();
        let subject = match request.service() {
            Some(_) => describe_input(&call.input),
            None => format!(
                " key {:?} {}",
                request.header("idempotency-key").unwrap_or_default(),
                call.input
            ),
        };
        let outcome = match (response, response.and_then(Error::in_response)) {
            (None, _) => "no response".into(),
            (Some(response), _) if request.service().is_none() => {
                format!("{} {body}", response.status)
            }
            (_, Some(error)) => error.to_string(),
            _ if call.operation == "GetItem" => {
                describe_item(&body.parse::<Value>().unwrap_or_default()["Item"])
            }
            _ => "ok".into(),
        };
        let mut line = format!("  {}{subject}", call.operation);
        if matches!(&*call.operation, "GetItem" | "Query") && call.input["ConsistentRead"] != true {
            line += " (eventually consistent)";
        }
        let details = format!("request:  {}\nresponse: {body}", call.input);
        if line.len() + outcome.len() > 70 && outcome != "ok" {
            self.trace.add(&line);
            self.trace
                .add_detailed(&format!("    -> {outcome}"), details);
        } else {
            self.trace
                .add_detailed(&format!("{line} -> {outcome}"), details);
        }
    }
}

/// Cancels a transaction because of a product if it is throttled, and because of every item if it
/// conflicts. A function's check of either kind of action then sees a reason that it has to retry.
fn cancellation(call: &Call, fault: Fault) -> Error {
    let actions = call.input["TransactItems"].as_array().into_iter().flatten();
    let actions = Vec::from_iter(actions.filter_map(|action| action.as_object()?.values().next()));
    let product = actions
        .iter()
        .rposition(|action| action["TableName"] == "stock");
    let reasons = (0..actions.len()).map(|index| match fault {
        Fault::Conflict => "TransactionConflict",
        _ if index == product.unwrap_or(0) => "ThrottlingError",
        _ => "None",
    });
    let reasons = Vec::from_iter(reasons.map(String::from));
    Error {
        code: "TransactionCanceledException".into(),
        message: format!("[{}]", reasons.join(", ")),
        reasons,
    }
}

fn check_emulated(call: &Call, error: &Error) {
    if error.code == "NotEmulated" {
        let message = format!(
            "the tests can't run your call to {}, because {}. This is a limit of the course, not a \
             mistake in your code. `backlings read scratch_lambda` lists what you can use instead.",
            call.operation, error.message
        );
        learner_files::note(&message);
        panic!("{message}");
    }
}
