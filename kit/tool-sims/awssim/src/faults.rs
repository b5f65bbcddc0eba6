//! Fault injection and call tracing.

use crate::{Aws, Error, Result};
use std::cell::{Cell, RefCell};

/// An invocation that makes more calls than this is assumed to be in an infinite loop.
const MOST_CALLS: usize = 1_000;

/// A fault to inject into a service call made by a Lambda function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The call has no effect and fails with its service's throttling error: `ThrottlingException`
    /// (DynamoDB), `RequestThrottled` (SQS), `Throttled` (SNS) or `SlowDown` (S3). A transaction is
    /// canceled with the reason `ThrottlingError`.
    Throttled,
    /// The call takes effect, but the response is lost, so it fails with `RequestTimeout`.
    AnswerLost,
    /// The function is killed before the call.
    KilledBefore,
    /// The function is killed after the call takes effect.
    KilledAfter,
}

/// The panic payload that unwinds a killed function.
pub(crate) struct Killed;

type Interceptor = Box<dyn FnMut(&Aws, &str) -> Option<Fault>>;

#[derive(Default)]
pub(crate) struct Faults {
    interceptor: Cell<Option<Interceptor>>,
    /// The stack of running functions, with the innermost last, along with the number of calls each
    /// has made.
    pub(crate) running: RefCell<Vec<(String, usize)>>,
    pub(crate) trace: RefCell<Vec<String>>,
}

impl Aws {
    /// Calls `decide` with the operation name before each service call that a function makes. To
    /// simulate a race, `decide` can use the account while the function is paused. Those nested
    /// calls are not intercepted.
    pub fn intercept(&self, decide: impl FnMut(&Aws, &str) -> Option<Fault> + 'static) {
        self.faults.interceptor.set(Some(Box::new(decide)));
    }

    /// Enables worst-case behavior: every deleted message is redelivered once, and a `GetItem`
    /// without `ConsistentRead` misses writes made in the same second. The real services can do
    /// both, but rarely do.
    pub fn worst_case(&self) {
        self.queues.borrow_mut().twice = true;
        self.lag_reads();
    }

    /// Enables only the stale reads of [`Aws::worst_case`].
    pub fn lag_reads(&self) {
        self.tables.borrow_mut().lagging = true;
    }

    /// Lets a test use the account while a function is running. The calls that `inspect` makes
    /// itself are not traced, counted or intercepted.
    pub fn untraced<T>(&self, inspect: impl FnOnce() -> T) -> T {
        let running = self.faults.running.take();
        let result = inspect();
        self.faults.running.replace(running);
        result
    }

    /// Makes the next `count` calls to `TransactWriteItems` fail as if another transaction were updating the same
    /// item. They write nothing and return `TransactionCanceledException`, with the reason `TransactionConflict` for
    /// the first action and `None` for the others, whether or not their conditions hold.
    ///
    /// This replaces any previous count, so 0 turns conflicts off. Invalid requests and idempotent retries of a
    /// committed transaction are not affected and do not use up the count. To target a specific call, use this
    /// method inside [`Aws::intercept`].
    pub fn conflict_next_transactions(&self, count: usize) {
        self.tables.borrow_mut().conflicts = count;
    }

    /// Returns the calls that functions have made, one line per call.
    pub fn trace(&self) -> Vec<String> {
        self.faults.trace.borrow().clone()
    }

    /// Runs `effect` as a service call, with tracing and fault injection. Tests use this to add
    /// other services.
    pub fn call(&self, operation: &str, effect: &dyn Fn() -> Result) -> Result {
        let throttled = || Error::new("ThrottlingException", "Rate exceeded");
        self.call_with_faults(operation, &throttled, effect)
    }

    pub(crate) fn call_with_faults(
        &self,
        operation: &str,
        throttled: &dyn Fn() -> Error,
        effect: &dyn Fn() -> Result,
    ) -> Result {
        let caller = self
            .faults
            .running
            .borrow_mut()
            .last_mut()
            .map(|(name, calls)| {
                *calls += 1;
                if *calls > MOST_CALLS {
                    let message = format!("{name} made more than {MOST_CALLS} calls for one event");
                    panic!("{}", test_events::Kind::WorkLimit.of(message));
                }
                name.clone()
            });
        let Some(caller) = caller else {
            return effect();
        };
        let fault = self.faults.interceptor.take().and_then(|mut decide| {
            let fault = decide(self, operation);
            self.faults.interceptor.set(Some(decide));
            fault
        });
        let result = match fault {
            Some(Fault::Throttled | Fault::KilledBefore) => Err(throttled()),
            _ => effect(),
        };
        let outcome = match (fault, &result) {
            (Some(fault), _) => format!("! {fault:?}"),
            (None, Ok(_)) => "ok".into(),
            (None, Err(error)) => error.to_string(),
        };
        self.faults
            .trace
            .borrow_mut()
            .push(format!("{caller}: {operation} {outcome}"));
        match fault {
            Some(Fault::KilledBefore | Fault::KilledAfter) => {
                std::panic::resume_unwind(Box::new(Killed))
            }
            Some(Fault::AnswerLost) => {
                Err(Error::new("RequestTimeout", "no response was received"))
            }
            _ => result,
        }
    }
}
