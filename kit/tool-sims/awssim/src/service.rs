//! The services, and the error codes that differ between them.

use crate::dynamodb::cancel_first_action;
use crate::input::INVALID;
use crate::{Aws, Error, Result};
use serde_json::Value;

#[derive(Clone, Copy)]
pub(crate) enum Service {
    DynamoDb,
    Sqs,
    Sns,
    S3,
}

impl Service {
    /// Returns the error for a throttled request.
    fn throttled(self, operation: &str, input: &Value) -> Error {
        let code = match self {
            Self::DynamoDb if operation.starts_with("Transact") => {
                return cancel_first_action(input, "ThrottlingError");
            }
            Self::DynamoDb => "ThrottlingException",
            Self::Sqs => "RequestThrottled",
            Self::Sns => "Throttled",
            Self::S3 => "SlowDown",
        };
        Error::new(code, "Rate exceeded")
    }

    fn invalid_input_code(self) -> &'static str {
        match self {
            Self::DynamoDb => INVALID,
            Self::Sqs => "InvalidParameterValue",
            Self::Sns => "InvalidParameter",
            Self::S3 => "InvalidArgument",
        }
    }
}

impl Error {
    /// Gives an error about invalid input the code that its service uses.
    pub(crate) fn with_invalid_input_code(self, code: &str) -> Self {
        if self.code == INVALID {
            Self::new(code, self.message)
        } else {
            self
        }
    }
}

impl Aws {
    /// Calls a service with tracing and fault injection.
    pub(crate) fn call_service(&self, service: Service, operation: &str, input: &Value) -> Result {
        if let Some(result) = self.batch(service, operation, input) {
            return result;
        }
        self.call_with_faults(operation, &|| service.throttled(operation, input), &|| {
            self.dispatch(service, operation, input)
        })
    }

    /// Calls a service on behalf of the platform, so nothing is traced or injected.
    pub(crate) fn dispatch(&self, service: Service, operation: &str, input: &Value) -> Result {
        if let Some(remote) = &self.remote {
            return remote.call(service, operation, input);
        }
        let now = self.now.get();
        let result = match service {
            Service::DynamoDb => self.tables.borrow_mut().call(operation, input, now),
            Service::Sqs => self.queues.borrow_mut().call(operation, input, now),
            Service::Sns => {
                let queues = &mut self.queues.borrow_mut();
                self.topics.borrow_mut().call(operation, input, queues, now)
            }
            Service::S3 => self.buckets.borrow_mut().call(operation, input),
        };
        result.map_err(|error| error.with_invalid_input_code(service.invalid_input_code()))
    }
}
