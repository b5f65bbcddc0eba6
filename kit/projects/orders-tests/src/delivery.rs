//! Delivers, duplicates and inspects messages.

use awssim::arn;
use serde_json::{Value, json};

use crate::model::list;
use crate::{Function, Invocation, Shop};

/// No scenario injects enough faults to explain this many deliveries of one record.
const MOST_DELIVERIES: usize = 16;
const MOST_INVOCATIONS: usize = 600;

impl Shop {
    /// Holds back a function's events.
    pub fn pause(&self, function: Function) {
        self.aws.set_paused(function.name(), true);
    }

    /// Ends [`Shop::pause`].
    pub fn resume(&self, function: Function) {
        self.aws.set_paused(function.name(), false);
    }

    /// Delivers events, and lets visibility timeouts expire, until no events are left.
    #[track_caller]
    pub fn deliver(&self) {
        self.expect_mappings();
        assert!(
            self.aws.settle(),
            "the functions never stop producing events"
        );
    }

    /// Like [`Shop::deliver`], after which every order must be finished and no message may be dead.
    #[track_caller]
    pub fn settle(&self) {
        self.deliver();
        assert!(
            self.drain("dead").is_empty(),
            "a valid message failed until it was moved to the dead-letter queue"
        );
        for (id, order) in self.orders() {
            assert!(
                [self.stage.final_state(), "cancelled"].contains(&order.state.as_str()),
                "order {id} is stuck: it is {:?}, and no message about it is left",
                order.state
            );
        }
    }

    /// Returns a function's invocations so far.
    pub fn invocations(&self, function: Function) -> Vec<Invocation> {
        let all = self.invocations.borrow();
        all.iter()
            .filter(|it| it.function == function)
            .cloned()
            .collect()
    }

    /// Repeats an invocation with new message IDs, as if its messages had been published twice.
    pub fn duplicate(&self, invocation: &Invocation) {
        let mut event = invocation.event.clone();
        let serial = self.invocations.borrow().len();
        let records = event
            .get_mut("Records")
            .and_then(Value::as_array_mut)
            .into_iter()
            .flatten();
        for (index, id) in records.filter_map(|it| it.get_mut("messageId")).enumerate() {
            *id = format!("{serial:08}-0000-4000-8000-{index:012}").into();
        }
        // The original is still in flight, so a failure of the duplicate loses nothing.
        self.aws.invoke(invocation.function.name(), &event).ok();
    }

    /// Invokes `announce` with the whole stream again, which duplicates every message so far.
    pub fn replay_stream(&self) {
        self.narrate("! the stream's records are delivered again");
        for invocation in self.invocations(Function::Announce) {
            self.duplicate(&invocation);
        }
    }

    /// Removes and returns a queue's visible messages. A queue that doesn't exist has none.
    pub fn drain(&self, queue: &str) -> Vec<Value> {
        let mut messages = Vec::new();
        let receive = json!({"QueueUrl": queue, "MessageAttributeNames": ["All"]});
        while let Ok(output) = self.aws.sqs("ReceiveMessage", receive.clone())
            && let [message] = list(&output["Messages"])
        {
            let delete = json!({"QueueUrl": queue, "ReceiptHandle": message["ReceiptHandle"]});
            self.aws
                .sqs("DeleteMessage", delete)
                .expect("the message was just received");
            messages.push(message.clone());
        }
        messages
    }

    /// Returns the attributes of a queue, which must exist.
    #[track_caller]
    pub fn queue_attributes(&self, queue: &str) -> Value {
        let input = json!({"QueueUrl": queue, "AttributeNames": ["All"]});
        let Ok(mut output) = self.aws.sqs("GetQueueAttributes", input) else {
            panic!("setup didn't create the queue `{queue}`");
        };
        output["Attributes"].take()
    }

    /// Moves any messages in the dead-letter queue back to their queues.
    pub fn redrive(&self) {
        let input = json!({"SourceArn": arn("sqs", "dead")});
        if self.aws.sqs("StartMessageMoveTask", input).is_ok() {
            self.narrate("the dead-letter queue is redriven");
        }
    }

    /// Ends a scenario that would go on forever.
    pub(crate) fn count_deliveries(&self, invocation: &Invocation) {
        assert!(
            self.invocations.borrow().len() < MOST_INVOCATIONS,
            "the functions never stop producing events"
        );
        if let Some(record) = invocation.records().first() {
            let id = record.get("messageId").unwrap_or(&record["eventID"]);
            let mut deliveries = self.deliveries.borrow_mut();
            let count = deliveries.entry(id.to_string()).or_default();
            *count += 1;
            assert!(
                *count <= MOST_DELIVERIES,
                "{} keeps failing on the same record",
                invocation.function
            );
        }
    }
}
