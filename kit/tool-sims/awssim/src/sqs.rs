//! SQS: standard queues with visibility timeouts and dead-letter queues.

mod message;
mod settings;

use crate::input::{check_name, invalid, list, md5_hex, not_emulated, number, only, text};
use crate::{ACCOUNT, Error, Result, arn};
use message::{Message, Selection, check_receipt};
use serde_json::{Value, json};
use settings::{LONGEST_TIMEOUT, Settings};
use std::collections::BTreeMap;

#[derive(Default)]
pub(crate) struct Queues {
    by_name: BTreeMap<String, Queue>,
    serial: u64,
    pub(crate) twice: bool,
}

#[derive(Default)]
pub(crate) struct Queue {
    settings: Settings,
    messages: Vec<Message>,
}

impl Queue {
    pub(crate) fn next_visible(&self) -> Option<u64> {
        self.messages.iter().map(|message| message.visible_at).min()
    }

    fn drop_expired(&mut self, now: u64) {
        if !self.messages.is_empty() {
            let retention = self.settings.get("MessageRetentionPeriod");
            self.messages.retain(|m| now - m.sent_at < retention);
        }
    }
}

/// Extracts the queue name from a URL or an ARN.
fn name_in(address: &str) -> &str {
    address.rsplit(['/', ':']).next().unwrap_or(address)
}

fn url(name: &str) -> Value {
    json!({"QueueUrl": format!("http://127.0.0.1/{ACCOUNT}/{name}")})
}

impl Queues {
    pub(crate) fn get(&mut self, address: &str) -> Result<&mut Queue> {
        self.by_name
            .get_mut(name_in(address))
            .ok_or_else(|| Error::new("QueueDoesNotExist", address))
    }

    pub(crate) fn call(&mut self, operation: &str, input: &Value, now: u64) -> Result {
        for queue in self.by_name.values_mut() {
            queue.drop_expired(now);
        }
        match operation {
            "CreateQueue" => self.create(input),
            "GetQueueUrl" => {
                let name = text(input, "QueueName")?;
                self.get(name).map(|_| url(name))
            }
            "ListQueues" => {
                only(input, "QueueNamePrefix")?;
                let prefix = input["QueueNamePrefix"].as_str().unwrap_or_default();
                let names = self.by_name.keys().filter(|name| name.starts_with(prefix));
                let urls: Vec<_> = names.map(|name| url(name)["QueueUrl"].take()).collect();
                Ok(Value::from_iter(
                    (!urls.is_empty()).then_some(("QueueUrls", urls)),
                ))
            }
            "GetQueueAttributes" => self.attributes(input, now),
            "SetQueueAttributes" => {
                only(input, "QueueUrl Attributes")?;
                let address = text(input, "QueueUrl")?;
                let settings = self.get(address)?.settings.with(&input["Attributes"])?;
                self.check_dead_letter_queue(&settings)?;
                self.get(address)?.settings = settings;
                Ok(json!({}))
            }
            "SendMessage" => {
                only(input, "QueueUrl MessageBody MessageAttributes DelaySeconds")?;
                let (address, body) = (text(input, "QueueUrl")?, text(input, "MessageBody")?);
                let delay = (!input["DelaySeconds"].is_null())
                    .then(|| number(input, "DelaySeconds", 0, 0..=900))
                    .transpose()?;
                let id = self.send(address, body, &input["MessageAttributes"], now, delay)?;
                Ok(json!({"MessageId": id, "MD5OfMessageBody": md5_hex(body)}))
            }
            "ReceiveMessage" => self.receive(input, now),
            "DeleteMessage" => self.delete(input),
            "ChangeMessageVisibility" => self.change_visibility(input, now),
            "StartMessageMoveTask" => self.redrive(input, now),
            _ => Err(not_emulated(operation)),
        }
    }

    fn create(&mut self, input: &Value) -> Result {
        only(input, "QueueName Attributes tags")?;
        let (name, attributes) = (text(input, "QueueName")?, &input["Attributes"]);
        let settings = Settings::default().with(attributes)?;
        check_name(name, 80)?;
        self.check_dead_letter_queue(&settings)?;
        let queue = self.by_name.entry(name.into()).or_insert(Queue {
            settings,
            messages: Vec::new(),
        });
        if queue.settings.with(attributes)? != queue.settings {
            return Err(Error::new(
                "QueueNameExists",
                format!("{name} already exists with different attributes"),
            ));
        }
        Ok(url(name))
    }

    fn check_dead_letter_queue(&mut self, settings: &Settings) -> Result<()> {
        match &settings.redrive {
            Some((target, _)) if self.get(target).is_err() => {
                Err(invalid("the dead-letter queue does not exist"))
            }
            _ => Ok(()),
        }
    }

    fn attributes(&mut self, input: &Value, now: u64) -> Result {
        only(input, "QueueUrl AttributeNames")?;
        let address = text(input, "QueueUrl")?;
        let queue = self.get(address)?;
        let count = |visible: bool, received: Option<bool>| {
            let matches = |message: &&Message| {
                (message.visible_at <= now) == visible
                    && received.is_none_or(|received| message.receipt.is_empty() != received)
            };
            queue.messages.iter().filter(matches).count().to_string()
        };
        let mut all = queue.settings.attributes.clone();
        all["QueueArn"] = arn("sqs", name_in(address)).into();
        all["ApproximateNumberOfMessages"] = count(true, None).into();
        all["ApproximateNumberOfMessagesNotVisible"] = count(false, Some(true)).into();
        all["ApproximateNumberOfMessagesDelayed"] = count(false, Some(false)).into();
        let mut output = json!({});
        for name in list(&input["AttributeNames"]) {
            let name = name.as_str().unwrap_or_default();
            match all.get(name) {
                _ if name == "All" => output["Attributes"] = all.clone(),
                Some(value) => output["Attributes"][name] = value.clone(),
                None => settings::check_name(name)?,
            }
        }
        Ok(output)
    }

    /// Adds a message to a queue. Without a `delay`, the queue's own delay applies.
    pub(crate) fn send(
        &mut self,
        to: &str,
        body: &str,
        attributes: &Value,
        now: u64,
        delay: Option<u64>,
    ) -> Result<String> {
        self.serial += 1;
        let id = message::id(self.serial);
        let queue = self.get(to)?;
        let limit = queue.settings.get("MaximumMessageSize");
        if body.len() as u64 > limit {
            return Err(invalid(format!("the message is longer than {limit} bytes")));
        }
        queue.messages.push(Message {
            id: id.clone(),
            body: body.into(),
            attributes: attributes.clone(),
            source: to.into(),
            sent_at: now,
            visible_at: now + delay.unwrap_or_else(|| queue.settings.get("DelaySeconds")),
            ..Message::default()
        });
        Ok(id)
    }

    /// Receives messages. Long polling returns at once, because the clock stands still.
    fn receive(&mut self, input: &Value, now: u64) -> Result {
        only(
            input,
            "QueueUrl MaxNumberOfMessages VisibilityTimeout WaitTimeSeconds AttributeNames \
             MessageSystemAttributeNames MessageAttributeNames",
        )?;
        number(input, "WaitTimeSeconds", 0, 0..=20)?;
        let most = number(input, "MaxNumberOfMessages", 1, 1..=10)? as usize;
        let selection = Selection::parse(input)?;
        let Queue { settings, messages } = self.get(text(input, "QueueUrl")?)?;
        let timeout = settings.get("VisibilityTimeout");
        let timeout = number(input, "VisibilityTimeout", timeout, 0..=LONGEST_TIMEOUT)?;
        let (target, limit) = (settings.redrive.clone()).unwrap_or((String::new(), u64::MAX));
        let dead: Vec<_> = messages
            .extract_if(.., |m| m.visible_at <= now && m.receives >= limit)
            .collect();
        let visible = messages.iter_mut().filter(|m| m.visible_at <= now);
        let received: Vec<_> = (visible.take(most))
            .map(|message| message.receive(now, timeout, &selection))
            .collect();
        for message in dead {
            self.get(&target)?.messages.push(message);
        }
        Ok(if received.is_empty() {
            json!({})
        } else {
            json!({"Messages": received})
        })
    }

    /// Deletes a message. With a stale receipt handle, the call succeeds but the message is not
    /// deleted.
    fn delete(&mut self, input: &Value) -> Result {
        let (twice, receipt) = (self.twice, text(input, "ReceiptHandle")?);
        let queue = self.get(text(input, "QueueUrl")?)?;
        check_receipt(receipt)?;
        queue.messages.retain_mut(|message| {
            if message.receipt != receipt {
                return true;
            }
            // A redelivered message simulates a replica that missed the first delivery, so its
            // receive count is reset.
            message.receives = 0;
            twice && !std::mem::replace(&mut message.deleted_once, true)
        });
        Ok(json!({}))
    }

    fn change_visibility(&mut self, input: &Value, now: u64) -> Result {
        let receipt = text(input, "ReceiptHandle")?;
        let timeout = number(input, "VisibilityTimeout", u64::MAX, 0..=LONGEST_TIMEOUT)?;
        let mut messages = self.get(text(input, "QueueUrl")?)?.messages.iter_mut();
        check_receipt(receipt)?;
        let message = messages.find(|message| message.receipt == receipt);
        let message = message.ok_or_else(|| Error::new("MessageNotInflight", receipt))?;
        message.visible_at = now + timeout;
        Ok(json!({}))
    }

    /// Moves the messages in a dead-letter queue back to the queues that they came from.
    fn redrive(&mut self, input: &Value, now: u64) -> Result {
        only(input, "SourceArn")?;
        let source = text(input, "SourceArn")?;
        self.get(source)?;
        let mut policies = (self.by_name.values()).flat_map(|queue| &queue.settings.redrive);
        if !policies.any(|(target, _)| name_in(target) == name_in(source)) {
            return Err(invalid(format!("{source} is not a dead-letter queue")));
        }
        for message in std::mem::take(&mut self.get(source)?.messages) {
            self.send(
                &message.source,
                &message.body,
                &message.attributes,
                now,
                None,
            )?;
        }
        Ok(json!({"TaskHandle": format!("task-{}", self.serial)}))
    }
}
