//! SNS: topics that deliver to queues.

mod filter;

use crate::input::{check_name, document, entries, invalid, not_emulated, only, text};
use crate::sqs::Queues;
use crate::{Error, Result, arn};
use serde_json::{Value, json};
use std::collections::BTreeMap;

const LONGEST_MESSAGE: usize = 256 << 10;

#[derive(Default)]
pub(crate) struct Topics {
    /// Each topic's subscriptions, keyed by queue.
    by_arn: BTreeMap<String, BTreeMap<String, Subscription>>,
    serial: u64,
}

#[derive(Clone, Default, PartialEq)]
struct Subscription {
    arn: String,
    filter: Value,
    filters_body: bool,
    raw: bool,
}

impl Subscription {
    /// Returns this subscription with `attributes` applied.
    fn with(&self, attributes: &Value) -> Result<Self> {
        only(
            attributes,
            "FilterPolicy FilterPolicyScope RawMessageDelivery",
        )?;
        let mut new = self.clone();
        for (name, value) in entries(attributes) {
            match (name.as_str(), value.as_str()) {
                ("FilterPolicy", Some("")) => new.filter = Value::Null,
                ("FilterPolicy", _) => new.filter = document(attributes, name)?,
                ("FilterPolicyScope", Some("MessageBody")) => new.filters_body = true,
                ("FilterPolicyScope", Some("MessageAttributes")) => new.filters_body = false,
                ("RawMessageDelivery", Some(flag)) => {
                    new.raw = (flag.to_lowercase().parse())
                        .map_err(|_| invalid(format!("{name} must be true or false")))?;
                }
                _ => return Err(invalid(format!("{name} can't be {value}"))),
            }
        }
        if !new.filter.is_null() {
            filter::validate(&new.filter, new.filters_body)?;
        }
        Ok(new)
    }

    fn wants(&self, message: &str, attributes: &Value) -> bool {
        let document = if self.filters_body {
            message.parse().unwrap_or_default()
        } else {
            filter::attributes_document(attributes)
        };
        filter::matches(&self.filter, &document)
    }
}

impl Topics {
    pub(crate) fn call(
        &mut self,
        operation: &str,
        input: &Value,
        queues: &mut Queues,
        now: u64,
    ) -> Result {
        self.serial += 1;
        let id = format!("00000000-0000-4000-9000-{:012}", self.serial);
        match operation {
            "CreateTopic" => {
                only(input, "Name")?;
                let name = text(input, "Name")?;
                check_name(name, 256)?;
                let topic = arn("sns", name);
                self.by_arn.entry(topic.clone()).or_default();
                Ok(json!({"TopicArn": topic}))
            }
            "ListTopics" => {
                let topics = self.by_arn.keys().map(|topic| json!({"TopicArn": topic}));
                Ok(json!({"Topics": Value::from_iter(topics)}))
            }
            "ListSubscriptionsByTopic" => {
                let all = self.get(input)?.iter().map(|(queue, subscription)| {
                    json!({
                        "SubscriptionArn": subscription.arn, "TopicArn": input["TopicArn"],
                        "Protocol": "sqs", "Endpoint": queue,
                    })
                });
                Ok(json!({"Subscriptions": Value::from_iter(all)}))
            }
            "Subscribe" => self.subscribe(input, &id),
            "SetSubscriptionAttributes" => self.configure(input),
            "Publish" => self.publish(input, &id, queues, now),
            _ => Err(not_emulated(operation)),
        }
    }

    fn get(&mut self, input: &Value) -> Result<&mut BTreeMap<String, Subscription>> {
        let topic = text(input, "TopicArn")?;
        self.by_arn
            .get_mut(topic)
            .ok_or_else(|| Error::new("NotFound", format!("topic {topic} does not exist")))
    }

    fn subscribe(&mut self, input: &Value, id: &str) -> Result {
        only(
            input,
            "TopicArn Protocol Endpoint Attributes ReturnSubscriptionArn",
        )?;
        let (endpoint, attributes) = (text(input, "Endpoint")?, &input["Attributes"]);
        if text(input, "Protocol")? != "sqs" {
            return Err(not_emulated("protocols other than sqs"));
        }
        if !endpoint.starts_with("arn:aws:sqs:") {
            return Err(invalid(format!("{endpoint} is not a queue ARN")));
        }
        let new = Subscription {
            arn: format!("{}:{id}", text(input, "TopicArn")?),
            ..Subscription::default().with(attributes)?
        };
        let subscription = self.get(input)?.entry(endpoint.into()).or_insert(new);
        if subscription.with(attributes)? != *subscription {
            return Err(invalid(
                "the subscription already exists with different attributes",
            ));
        }
        Ok(json!({"SubscriptionArn": subscription.arn}))
    }

    fn configure(&mut self, input: &Value) -> Result {
        only(input, "SubscriptionArn AttributeName AttributeValue")?;
        let arn = text(input, "SubscriptionArn")?;
        let mut all = self.by_arn.values_mut().flat_map(BTreeMap::values_mut);
        let subscription = all
            .find(|each| each.arn == arn)
            .ok_or_else(|| Error::new("NotFound", format!("subscription {arn} does not exist")))?;
        let change = json!({text(input, "AttributeName")?: input["AttributeValue"]});
        *subscription = subscription.with(&change)?;
        Ok(json!({}))
    }

    fn publish(&mut self, input: &Value, id: &str, queues: &mut Queues, now: u64) -> Result {
        only(input, "TopicArn Message MessageAttributes Subject")?;
        let (message, attributes) = (text(input, "Message")?, &input["MessageAttributes"]);
        if message.len() > LONGEST_MESSAGE {
            return Err(invalid(format!(
                "the message is longer than {LONGEST_MESSAGE} bytes"
            )));
        }
        if !input["Subject"].is_null() {
            let subject = text(input, "Subject")?;
            if subject.chars().count() > 100 || subject.contains(char::is_control) {
                return Err(invalid("Subject is too long or has control characters"));
            }
        }
        for (_, attribute) in entries(attributes) {
            if text(attribute, "DataType")?.starts_with("Binary") {
                return Err(not_emulated("binary message attributes"));
            }
            text(attribute, "StringValue")?;
        }
        let subscriptions = self.get(input)?.iter();
        for (queue, subscription) in subscriptions.filter(|(_, it)| it.wants(message, attributes)) {
            // The publisher gets no error if a subscribed queue does not exist.
            let _ = if subscription.raw {
                queues.send(queue, message, attributes, now, None)
            } else {
                let body = envelope(id, input).to_string();
                queues.send(queue, &body, &Value::Null, now, None)
            };
        }
        Ok(json!({"MessageId": id}))
    }
}

fn envelope(id: &str, input: &Value) -> Value {
    let mut envelope = json!({
        "Type": "Notification", "MessageId": id, "TopicArn": input["TopicArn"], "Message": input["Message"],
    });
    if let Some(subject) = input["Subject"].as_str() {
        envelope["Subject"] = subject.into();
    }
    for (name, each) in entries(&input["MessageAttributes"]) {
        envelope["MessageAttributes"][name] =
            json!({"Type": each["DataType"], "Value": each["StringValue"]});
    }
    envelope
}
