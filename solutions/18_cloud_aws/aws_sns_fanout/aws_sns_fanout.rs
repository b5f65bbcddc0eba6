use serde_json::{Map, Value, json};

/// Attributes are never empty strings or empty arrays.
pub type Attributes = Map<String, Value>;

const MAX_ATTEMPTS: u32 = 5;

pub struct Policy {
    /// Each attribute name and its conditions.
    names: Vec<(String, Vec<Condition>)>,
}

type Comparison = fn(&f64, &f64) -> bool;

enum Condition {
    Equal(Value),
    AnythingBut(Vec<Value>),
    Prefix(String),
    Suffix(String),
    Numeric(Vec<(Comparison, f64)>),
    Exists(bool),
}

/// A string, or a number as `f64`, so that 5 and 5.0 are equal.
fn scalar(value: &Value) -> Option<Value> {
    value
        .as_f64()
        .map(Value::from)
        .or(value.as_str().map(Value::from))
}

/// Returns an array's elements, or any other value as a list of one.
fn elements(value: &Value) -> &[Value] {
    value
        .as_array()
        .map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// Parses an operator and its operand, such as `[">", 0]`.
fn comparison(pair: &[Value]) -> Option<(Comparison, f64)> {
    let compare: Comparison = match pair[0].as_str()? {
        "=" => f64::eq,
        "<" => f64::lt,
        "<=" => f64::le,
        ">" => f64::gt,
        ">=" => f64::ge,
        _ => return None,
    };
    Some((compare, pair[1].as_f64()?))
}

impl Condition {
    fn parse(value: &Value) -> Option<Self> {
        let Some(object) = value.as_object() else {
            return scalar(value).map(Self::Equal);
        };

        // A condition has exactly one operator.
        if object.len() != 1 {
            return None;
        }
        let (name, argument) = object.iter().next()?;
        let list = elements(argument);
        Some(match (name.as_str(), list.len()) {
            ("prefix", _) => Self::Prefix(argument.as_str()?.into()),
            ("suffix", _) => Self::Suffix(argument.as_str()?.into()),
            ("exists", _) => Self::Exists(argument.as_bool()?),
            ("anything-but", 1..) => {
                Self::AnythingBut(list.iter().map(scalar).collect::<Option<_>>()?)
            }
            // One or two pairs of an operator and a number.
            ("numeric", 2 | 4) => {
                Self::Numeric(list.chunks(2).map(comparison).collect::<Option<_>>()?)
            }
            _ => return None,
        })
    }

    fn holds(&self, name: &str, attributes: &Attributes) -> bool {
        let Some(attribute) = attributes.get(name) else {
            // A missing attribute fails even `anything-but`. It satisfies only `exists: false`, and
            // as in SNS, only if the message has other attributes.
            return matches!(self, Self::Exists(false)) && !attributes.is_empty();
        };

        let mut values = elements(attribute).iter().filter_map(scalar);
        values.any(|value| match self {
            Self::Equal(wanted) => value == *wanted,
            Self::AnythingBut(unwanted) => !unwanted.contains(&value),
            Self::Prefix(start) => value.as_str().is_some_and(|text| text.starts_with(start)),
            Self::Suffix(end) => value.as_str().is_some_and(|text| text.ends_with(end)),
            Self::Numeric(bounds) => value
                .as_f64()
                .is_some_and(|n| bounds.iter().all(|(compare, bound)| compare(&n, bound))),
            Self::Exists(wanted) => *wanted,
        })
    }
}

impl Policy {
    pub fn parse(policy: &Value) -> Option<Self> {
        let mut names = Vec::new();
        for (name, list) in policy.as_object()? {
            let list = list.as_array().filter(|list| !list.is_empty())?;
            names.push((
                name.clone(),
                list.iter().map(Condition::parse).collect::<Option<_>>()?,
            ));
        }
        Some(Self { names })
    }

    pub fn matches(&self, attributes: &Attributes) -> bool {
        // The names are combined with AND, and each name's conditions with OR.
        self.names.iter().all(|(name, list)| {
            list.iter()
                .any(|condition| condition.holds(name, attributes))
        })
    }
}

struct Delivery {
    text: String,
    due: u64,
    failures: u32,
}

struct Subscription {
    policy: Policy,
    raw: bool,
    pending: Vec<Delivery>,
    dead_letters: Vec<String>,
}

/// The tests create it with `Topic::default()`. Times are in seconds, and `now` never decreases.
#[derive(Default)]
pub struct Topic {
    subscriptions: Vec<Subscription>,
}

impl Topic {
    /// Given. Subscriptions are numbered from 0.
    pub fn subscribe(&mut self, policy: Policy, raw: bool) {
        self.subscriptions.push(Subscription {
            policy,
            raw,
            pending: Vec::new(),
            dead_letters: Vec::new(),
        });
    }

    /// Given.
    pub fn dead_letters(&self, subscription: usize) -> &[String] {
        &self.subscriptions[subscription].dead_letters
    }

    pub fn publish(&mut self, id: &str, body: &str, attributes: &Attributes, now: u64) {
        let envelope = json!({"Type": "Notification", "MessageId": id, "Message": body});
        // Each subscription has its own queue, so a retry for one isn't a duplicate for the others.
        for subscription in &mut self.subscriptions {
            if subscription.policy.matches(attributes) {
                let text = if subscription.raw {
                    body.into()
                } else {
                    envelope.to_string()
                };
                subscription.pending.push(Delivery {
                    text,
                    due: now,
                    failures: 0,
                });
            }
        }
    }

    /// `deliver(subscription, text)` returns whether the subscriber accepted the message.
    pub fn tick(&mut self, now: u64, deliver: &mut dyn FnMut(usize, &str) -> bool) {
        for (number, subscription) in self.subscriptions.iter_mut().enumerate() {
            // The closure returns whether the delivery stays in the queue.
            subscription.pending.retain_mut(|delivery| {
                if delivery.due > now {
                    return true;
                }
                if deliver(number, &delivery.text) {
                    return false;
                }

                // Exponential backoff: 1, 2, 4 and then 8 seconds.
                delivery.due = now + (1 << delivery.failures);
                delivery.failures += 1;
                true
            });

            let dead = subscription
                .pending
                .extract_if(.., |delivery| delivery.failures == MAX_ATTEMPTS);
            subscription
                .dead_letters
                .extend(dead.map(|delivery| delivery.text));
        }
    }
}

#[cfg(test)]
mod tests;
