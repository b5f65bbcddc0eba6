use std::collections::{HashMap, HashSet};

#[derive(Clone, Copy, Debug, Default)]
pub struct Config {
    pub fifo: bool,
    pub delay: u64,
    pub visibility: u64,
    /// At least 1.
    pub max_receives: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Receipt(pub u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SqsError {
    /// This is not the latest receipt handle of any message in the queue.
    StaleReceipt,
    /// The receipt handle is current, but the message is visible again.
    NotInFlight,
}

const DEDUP_SECONDS: u64 = 300;

#[derive(Default)]
struct Message {
    body: String,
    group: String,
    visible_at: u64,
    receives: u32,
    /// The receipt handle from the latest delivery.
    receipt: Option<Receipt>,
}

impl Message {
    fn is_visible(&self, now: u64) -> bool {
        self.visible_at <= now
    }

    fn is_in_flight(&self, now: u64) -> bool {
        // A delayed message is invisible too, but no consumer has it.
        self.receives > 0 && !self.is_visible(now)
    }
}

#[derive(Default)]
pub struct Queue {
    config: Config,
    dead_letters: Vec<String>,
    messages: Vec<Message>,
    /// When each deduplication ID was stored.
    seen: HashMap<String, u64>,
    deliveries: u64,
}

impl Queue {
    /// Given.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// Given: returns the bodies in the dead-letter queue.
    pub fn dead_letters(&self) -> &[String] {
        &self.dead_letters
    }

    pub fn send(&mut self, body: &str, group: &str, dedup_id: Option<&str>, now: u64) {
        if self.config.fifo {
            // The IDs are kept apart from the messages, because a retry can arrive after its
            // message has been deleted.
            let id = dedup_id.unwrap_or(body);
            self.seen.retain(|_, at| now - *at < DEDUP_SECONDS);
            if self.seen.contains_key(id) {
                return;
            }
            self.seen.insert(id.into(), now);
        }

        self.messages.push(Message {
            body: body.into(),
            group: group.into(),
            visible_at: now + self.config.delay,
            ..Message::default()
        });
    }

    /// Returns receipt handles and bodies. `max` ranges from 1 to 10.
    pub fn receive(&mut self, max: usize, now: u64) -> Vec<(Receipt, String)> {
        let config = self.config;

        // A worker that crashes reports nothing, so count receives rather than failures.
        let exhausted = self.messages.extract_if(.., |m| {
            m.is_visible(now) && m.receives >= config.max_receives
        });
        self.dead_letters.extend(exhausted.map(|m| m.body));

        // Holding back a group while one of its messages is in flight keeps the group in order.
        let in_flight = self
            .messages
            .iter()
            .filter(|m| config.fifo && m.is_in_flight(now));
        let blocked_groups: HashSet<_> = in_flight.map(|m| m.group.clone()).collect();

        let ready = self
            .messages
            .iter_mut()
            .filter(|m| m.is_visible(now) && !blocked_groups.contains(&m.group));

        let mut batch = Vec::new();
        for message in ready.take(max) {
            // A new receipt handle makes the previous one stale, so a worker that has timed out
            // can't delete the message.
            self.deliveries += 1;
            let receipt = Receipt(self.deliveries);
            message.receipt = Some(receipt);
            message.receives += 1;

            // Hide the message instead of removing it, so that it returns if the worker crashes.
            message.visible_at = now + config.visibility;
            batch.push((receipt, message.body.clone()));
        }
        batch
    }

    pub fn delete(&mut self, receipt: Receipt) -> Result<(), SqsError> {
        self.messages.remove(self.position(receipt)?);
        Ok(())
    }

    pub fn change_visibility(
        &mut self,
        receipt: Receipt,
        seconds: u64,
        now: u64,
    ) -> Result<(), SqsError> {
        let index = self.position(receipt)?;
        let message = &mut self.messages[index];
        if !message.is_in_flight(now) {
            return Err(SqsError::NotInFlight);
        }

        // The new timeout counts from now, so it can be shorter as well as longer.
        message.visible_at = now + seconds;
        Ok(())
    }

    /// Returns the index of the message whose latest receipt handle this is.
    fn position(&self, receipt: Receipt) -> Result<usize, SqsError> {
        self.messages
            .iter()
            .position(|m| m.receipt == Some(receipt))
            .ok_or(SqsError::StaleReceipt)
    }
}

#[cfg(test)]
mod tests;
