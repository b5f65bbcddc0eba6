//! Lambda: functions, and the event source mappings that invoke them from queues and streams.

mod mappings;

use crate::faults::Killed;
use crate::input::{entries, invalid, list, not_emulated};
use crate::service::Service;
use crate::{ACCOUNT, Aws, Error, REGION, Result, arn};
use serde_json::{Value, json};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::rc::Rc;

const MOST_ROUNDS: usize = 200;
/// Every round costs a dozen requests to the server, so a failing function gets fewer retries.
const MOST_REMOTE_ROUNDS: usize = 25;

type Handler = Rc<dyn Fn(&Aws, &Value) -> Result>;

#[derive(Default)]
pub(crate) struct Functions {
    by_name: BTreeMap<String, Handler>,
    mappings: Vec<Rc<Mapping>>,
    paused: Vec<String>,
}

impl Functions {
    fn active_mappings(&self) -> impl Iterator<Item = &Rc<Mapping>> {
        let all = self.mappings.iter();
        all.filter(|mapping| mapping.enabled && !self.paused.contains(&mapping.function))
    }
}

#[derive(Clone)]
struct Mapping {
    uuid: String,
    source: String,
    function: String,
    batch: usize,
    window: u64,
    reports: bool,
    enabled: bool,
    /// For a stream, the number of records already processed.
    position: Option<Cell<usize>>,
}

impl Mapping {
    /// Returns whether each record failed. Reporting an identifier that is not in the batch fails
    /// the whole batch.
    fn failed(&self, ids: &[&Value], result: &Result) -> Vec<bool> {
        let named: Vec<_> = match result {
            Err(_) => ids.to_vec(),
            Ok(_) if !self.reports => Vec::new(),
            Ok(answer) => list(&answer["batchItemFailures"])
                .iter()
                .map(|each| &each["itemIdentifier"])
                .collect(),
        };
        let unknown = named.iter().any(|id| !ids.contains(id));
        ids.iter().map(|id| unknown || named.contains(id)).collect()
    }
}

impl Aws {
    /// Deploys a function, replacing any existing function with this name.
    pub fn function(&self, name: &str, handler: impl Fn(&Aws, &Value) -> Result + 'static) {
        self.functions
            .borrow_mut()
            .by_name
            .insert(name.into(), Rc::new(handler));
    }

    fn handler(&self, name: &str) -> Result<Handler> {
        let found = self.functions.borrow().by_name.get(name).cloned();
        found.ok_or_else(|| {
            Error::new(
                "ResourceNotFoundException",
                format!("function {name} does not exist"),
            )
        })
    }

    /// Invokes a function once. If the handler panics, the panic propagates so that the test
    /// reports it.
    pub fn invoke(&self, name: &str, event: &Value) -> Result {
        let name = function_name(name)?;
        let handler = self.handler(name)?;
        self.faults.running.borrow_mut().push((name.into(), 0));
        let result = catch_unwind(AssertUnwindSafe(|| handler(self, event)));
        self.faults.running.borrow_mut().pop();
        match result {
            Ok(result) => result,
            Err(panic) if panic.is::<Killed>() => Err(Error::new("Runtime.ExitError", "killed")),
            Err(panic) => resume_unwind(panic),
        }
    }

    /// Stops or resumes the delivery of events to a function. They wait in their sources meanwhile.
    pub fn set_paused(&self, function: &str, paused: bool) {
        let names = &mut self.functions.borrow_mut().paused;
        names.retain(|name| name != function);
        names.extend(paused.then(|| function.into()));
    }

    /// Returns a stream's records, except for the first `skip`.
    fn stream_records(&self, source: &str, skip: usize) -> Result<Vec<Value>> {
        let after = |records: &[Value]| records.iter().skip(skip).cloned().collect();
        match &self.remote {
            Some(remote) => Ok(after(&remote.stream(source)?)),
            None => (self.tables.borrow().stream(source).map(after))
                .ok_or_else(|| Error::new("ResourceNotFoundException", "no such stream")),
        }
    }

    fn queue_url(&self, source: &str) -> Result {
        let input = json!({"QueueName": source.rsplit(':').next()});
        Ok(self.dispatch(Service::Sqs, "GetQueueUrl", &input)?["QueueUrl"].take())
    }

    /// Delivers every event that can be delivered now. Returns `false` if delivery never finishes.
    ///
    /// # Panics
    /// Panics if the server of [`Aws::connect`] doesn't let an event source be read.
    pub fn work(&self) -> bool {
        let mappings = Vec::from_iter(self.functions.borrow().active_mappings().cloned());
        let rounds = match self.remote {
            Some(_) => MOST_REMOTE_ROUNDS,
            None => MOST_ROUNDS,
        };
        (0..rounds).any(|_| {
            let mut busy = false;
            for mapping in &mappings {
                let polled = match &mapping.position {
                    Some(position) => self.poll_stream(mapping, position),
                    None => self.poll_queue(mapping),
                };
                busy |= polled
                    .unwrap_or_else(|error| panic!("failed to poll {}: {error}", mapping.source));
            }
            !busy
        })
    }

    /// Delivers events and advances the clock until every event source is empty. Returns `false` if
    /// that never happens.
    pub fn settle(&self) -> bool {
        for _ in 0..MOST_ROUNDS {
            if !self.work() {
                break;
            }
            let (functions, mut queues) = (self.functions.borrow(), self.queues.borrow_mut());
            match functions
                .active_mappings()
                .filter_map(|each| queues.get(&each.source).ok()?.next_visible())
                .min()
            {
                Some(next) => self.now.set(next.max(self.now.get())),
                None => return true,
            }
        }
        false
    }

    /// Delivers the next batch of a stream, resuming at the first failed record.
    fn poll_stream(&self, mapping: &Mapping, position: &Cell<usize>) -> Result<bool> {
        let from = position.get();
        let mut records = self.stream_records(&mapping.source, from)?;
        records.truncate(mapping.batch);
        if records.is_empty() {
            return Ok(false);
        }
        let event = Value::from_iter([("Records", records)]);
        let ids: Vec<_> = list(&event["Records"])
            .iter()
            .map(|each| &each["dynamodb"]["SequenceNumber"])
            .collect();
        let failed = mapping.failed(&ids, &self.invoke(&mapping.function, &event));
        let done = failed.iter().take_while(|failed| !**failed).count();
        position.set(position.get().max(from + done));
        Ok(true)
    }

    fn poll_queue(&self, mapping: &Mapping) -> Result<bool> {
        let (source, is_local) = (&mapping.source, self.remote.is_none());
        // Most polls find nothing, and this check is much cheaper than a request.
        if is_local {
            let next = self.queues.borrow_mut().get(source)?.next_visible();
            if next.is_none_or(|at| at > self.now.get()) {
                return Ok(false);
            }
        }
        let url = self.queue_url(source)?;
        let messages = self.receive_batch(&url, mapping.batch)?;
        if messages.is_empty() {
            // A local receive has moved the visible messages to a dead-letter queue.
            return Ok(is_local);
        }
        let records: Value = messages
            .iter()
            .map(|message| record(message, source))
            .collect();
        let result = self.invoke(&mapping.function, &Value::from_iter([("Records", records)]));
        let ids: Vec<_> = messages
            .iter()
            .map(|message| &message["MessageId"])
            .collect();
        for (message, failed) in messages.iter().zip(mapping.failed(&ids, &result)) {
            if !failed {
                let input = json!({"QueueUrl": url, "ReceiptHandle": message["ReceiptHandle"]});
                self.dispatch(Service::Sqs, "DeleteMessage", &input)?;
            }
        }
        Ok(true)
    }

    /// Receives up to `size` messages, at most 10 per request.
    fn receive_batch(&self, url: &Value, size: usize) -> Result<Vec<Value>> {
        let mut batch = Vec::new();
        loop {
            let input = json!({
                "QueueUrl": url, "MaxNumberOfMessages": (size - batch.len()).min(10),
                "WaitTimeSeconds": 0, "AttributeNames": ["All"], "MessageAttributeNames": ["All"],
            });
            let response = self.dispatch(Service::Sqs, "ReceiveMessage", &input)?;
            let messages = list(&response["Messages"]);
            batch.extend_from_slice(messages);
            if messages.len() < 10 || batch.len() >= size {
                return Ok(batch);
            }
        }
    }
}

/// Extracts the name from a function's name, ARN or partial ARN.
fn function_name(reference: &str) -> Result<&str> {
    if reference.starts_with("arn:") && !reference.contains(":function:") {
        let example = arn("lambda", "function:NAME");
        return Err(invalid(format!(
            "expected a function name or an ARN like {example}, got {reference}"
        )));
    }
    let prefixes = [arn("lambda", "function:"), format!("{ACCOUNT}:function:")];
    let name = prefixes.iter().find_map(|it| reference.strip_prefix(it));
    let name = name.unwrap_or(reference).trim_end_matches(":$LATEST");
    if name.contains(':') {
        Err(not_emulated(
            "function versions, aliases, or other accounts and regions",
        ))
    } else {
        Ok(name)
    }
}

fn record(message: &Value, source: &str) -> Value {
    let attribute = |a: &Value| json!({"dataType": a["DataType"], "stringValue": a["StringValue"]});
    let attributes: Value = entries(&message["MessageAttributes"])
        .map(|(name, a)| (name, attribute(a)))
        .collect();
    json!({
        "messageId": message["MessageId"], "receiptHandle": message["ReceiptHandle"],
        "body": message["Body"], "md5OfBody": message["MD5OfBody"],
        "attributes": message["Attributes"], "messageAttributes": attributes,
        "eventSource": "aws:sqs", "eventSourceARN": source, "awsRegion": REGION,
    })
}
