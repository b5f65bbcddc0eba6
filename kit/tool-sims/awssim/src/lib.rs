//! An in-process AWS emulator: S3, DynamoDB, SQS, SNS, Lambda event sources and API Gateway.
//!
//! Each call names an operation from the AWS API reference, and its input and output use that
//! operation's JSON format.
//!
//! ```
//! use serde_json::json;
//!
//! let aws = awssim::Aws::new();
//! let url = &aws.sqs("CreateQueue", json!({"QueueName": "jobs"}))?["QueueUrl"];
//! aws.sqs("SendMessage", json!({"QueueUrl": url, "MessageBody": "pack"}))?;
//! let got = aws.sqs("ReceiveMessage", json!({"QueueUrl": url}))?;
//! assert_eq!(got["Messages"][0]["Body"], "pack");
//! # Ok::<(), awssim::Error>(())
//! ```
//!
//! Everything runs on the caller's thread, and the clock moves only when you call [`Aws::advance`]
//! or [`Aws::settle`]. [`Aws::intercept`] and [`Aws::conflict_next_transactions`] inject faults.
//! [`Aws::serve`] exposes the services to real clients on a loopback port.
//! [`Aws::connect`] does the reverse, and sends the calls to a server such as Moto.
//!
//! There is one account and one region. An operation or a parameter that the emulator doesn't
//! support fails with the code `NotEmulated`, which says nothing about whether AWS accepts it.
//!
//! # Where the emulator is more forgiving than AWS
//!
//! Code that works here can still fail on AWS:
//!
//! - Signatures and permissions are not checked. A queue's `Policy` is stored but not enforced.
//! - Most quotas, size limits and naming rules are not checked.
//! - Responses omit most metadata, such as timestamps, checksums and consumed capacity.
//! - A `QueueUrl` can be just the queue's name.
//! - Transactions conflict or are throttled only when a test injects that fault. DynamoDB can also
//!   cancel a transaction with the reasons `ProvisionedThroughputExceeded` and
//!   `ItemCollectionSizeLimitExceeded`, which never occur here.

mod batch;
mod dynamodb;
mod faults;
pub mod gateway;
pub mod http;
mod input;
mod lambda;
mod remote;
mod s3;
mod service;
mod sns;
mod sqs;
mod wire;

pub use faults::Fault;
pub use wire::ApiCall;

use serde_json::Value;
use service::Service;
use std::cell::{Cell, RefCell};
use std::fmt;

const REGION: &str = "us-east-1";
const ACCOUNT: &str = "000000000000";

/// Returns the Amazon Resource Name (ARN) of a queue (`"sqs"`) or a topic (`"sns"`).
pub fn arn(service: &str, name: &str) -> String {
    format!("arn:aws:{service}:{REGION}:{ACCOUNT}:{name}")
}

/// An error returned by a service call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The service's error code, such as `ConditionalCheckFailedException`.
    pub code: String,
    /// A human-readable explanation.
    pub message: String,
    /// For a `TransactionCanceledException`, the cancellation reason of each action: `None`,
    /// `ConditionalCheckFailed`, `TransactionConflict`, `ThrottlingError` or `ValidationError`. The
    /// real DynamoDB has more reasons than these.
    pub reasons: Vec<String>,
}

impl Error {
    /// Creates an error with no cancellation reasons.
    pub fn new(code: &str, message: impl Into<String>) -> Self {
        Self {
            code: code.into(),
            message: message.into(),
            reasons: Vec::new(),
        }
    }

    /// Returns the error in a service's HTTP response, unless the call succeeded.
    pub fn in_response(response: &http::Response) -> Option<Self> {
        (response.status >= 300).then(|| remote::parse_error(response))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.code, self.message)
    }
}

impl std::error::Error for Error {}

type Result<T = Value> = std::result::Result<T, Error>;

/// An emulated AWS account and its services.
#[derive(Default)]
pub struct Aws {
    now: Cell<u64>,
    tables: RefCell<dynamodb::Tables>,
    queues: RefCell<sqs::Queues>,
    topics: RefCell<sns::Topics>,
    buckets: RefCell<s3::Buckets>,
    functions: RefCell<lambda::Functions>,
    routes: RefCell<gateway::Routes>,
    faults: faults::Faults,
    remote: Option<remote::Remote>,
}

impl Aws {
    /// Creates an empty account with the clock at 0.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates an account whose DynamoDB, SQS, SNS and S3 calls go to a server such as Moto, with
    /// dummy credentials. `endpoint` must be a loopback URL, such as `http://127.0.0.1:4566`.
    ///
    /// Functions, event source mappings and routes stay in this process, and [`Aws::work`] polls
    /// the server's queues and streams for them. The server keeps its own time, so [`Aws::advance`]
    /// has no effect on it, and neither do the faults that aren't injected by [`Aws::intercept`].
    pub fn connect(endpoint: &str) -> Result<Self> {
        Ok(Self {
            remote: Some(remote::Remote::new(endpoint)?),
            ..Self::default()
        })
    }

    /// Advances the clock.
    pub fn advance(&self, seconds: u64) {
        self.now.set(self.now.get() + seconds);
    }

    /// Calls DynamoDB. Supports `CreateTable`, `GetItem`, `PutItem`, `UpdateItem`, `DeleteItem`,
    /// `TransactWriteItems`, `TransactGetItems`, `BatchGetItem`, `BatchWriteItem`, `DescribeTable`,
    /// `ListTables`, `Query` (without indexes) and `Scan` (without pagination).
    pub fn dynamodb(&self, operation: &str, input: Value) -> Result {
        self.call_service(Service::DynamoDb, operation, &input)
    }

    /// Returns the items that `ReturnValuesOnConditionCheckFailure` asked for in the latest DynamoDB
    /// call, if that call failed. There is one entry per action, which is null if the action
    /// returned no item. The AWS SDKs attach these items to the error instead.
    pub fn condition_failure_items(&self) -> Vec<Value> {
        match &self.remote {
            Some(remote) => remote.condition_failure_items.borrow().clone(),
            None => self.tables.borrow().condition_failure_items.clone(),
        }
    }

    /// Calls SQS (standard queues only). Supports `CreateQueue`, `GetQueueUrl`,
    /// `GetQueueAttributes`, `SetQueueAttributes`, `SendMessage`, `ReceiveMessage`, `DeleteMessage`,
    /// `SendMessageBatch`, `DeleteMessageBatch`, `ListQueues`, `ChangeMessageVisibility` and
    /// `StartMessageMoveTask`. Long polling doesn't wait.
    pub fn sqs(&self, operation: &str, input: Value) -> Result {
        self.call_service(Service::Sqs, operation, &input)
    }

    /// Calls SNS. Supports `CreateTopic`, `Subscribe` (queues only), `SetSubscriptionAttributes`,
    /// `ListTopics`, `ListSubscriptionsByTopic`, `Publish` and `PublishBatch`.
    pub fn sns(&self, operation: &str, input: Value) -> Result {
        self.call_service(Service::Sns, operation, &input)
    }

    /// Calls S3. Supports `CreateBucket`, `PutObject`, `GetObject`, `DeleteObject`, `HeadObject`,
    /// `HeadBucket` and `ListObjectsV2`. `Body` is a string.
    pub fn s3(&self, operation: &str, input: Value) -> Result {
        self.call_service(Service::S3, operation, &input)
    }
}

#[cfg(test)]
mod tests;
