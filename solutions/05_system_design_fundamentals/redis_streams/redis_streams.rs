use redis::{
    Commands, ConnectionLike, RedisResult,
    streams::{
        StreamClaimReply, StreamId, StreamPendingCountReply, StreamReadOptions, StreamReadReply,
    },
};

pub const MIN_IDLE_MS: u64 = 60_000;
pub const MAX_DELIVERIES: usize = 3;

#[derive(Clone, Debug)]
pub struct Worker {
    pub stream: String,
    pub dead_letters: String,
    pub group: String,
    /// This worker's name within the group.
    pub consumer: String,
    /// The maximum number of entries per call, which is at least 1.
    pub batch: usize,
}

/// As a group's starting ID, this includes the existing entries, which `$` would skip.
const FROM_BEGINNING: &str = "0";
/// Asks `XREADGROUP` for entries that have never been delivered to the group.
const NEW_ENTRIES: &str = ">";

fn body(entry: &StreamId) -> String {
    entry.get("body").unwrap_or_default()
}

impl Worker {
    pub fn create_group(&self, redis: &mut impl ConnectionLike) -> RedisResult<()> {
        match redis.xgroup_create_mkstream(&self.stream, &self.group, FROM_BEGINNING) {
            // The group already exists.
            Err(error) if error.code() == Some("BUSYGROUP") => Ok(()),
            result => result,
        }
    }

    pub fn poll(
        &self,
        redis: &mut impl ConnectionLike,
        mut handle: impl FnMut(&str) -> bool,
    ) -> RedisResult<()> {
        let options = StreamReadOptions::default()
            .group(&self.group, &self.consumer)
            .count(self.batch);
        let reply: StreamReadReply =
            redis.xread_options(&[&self.stream], &[NEW_ENTRIES], &options)?;

        for entry in reply.keys.iter().flat_map(|key| &key.ids) {
            // Acknowledge only after handling, so that a crash leaves the entry pending.
            if handle(&body(entry)) {
                self.acknowledge(redis, entry)?;
            }
        }
        Ok(())
    }

    pub fn recover(
        &self,
        redis: &mut impl ConnectionLike,
        mut handle: impl FnMut(&str) -> bool,
    ) -> RedisResult<()> {
        // The range from `-` to `+` covers all IDs.
        let idle: StreamPendingCountReply = redis::cmd("XPENDING")
            .arg((
                &self.stream,
                &self.group,
                "IDLE",
                MIN_IDLE_MS,
                "-",
                "+",
                self.batch,
            ))
            .query(redis)?;

        for pending in idle.ids {
            // A claim resets the idle time. If another worker got there first, the entry no longer
            // meets `MIN_IDLE_MS`, and the reply is empty.
            let claimed: StreamClaimReply = redis.xclaim(
                &self.stream,
                &self.group,
                &self.consumer,
                MIN_IDLE_MS,
                &[&pending.id],
            )?;

            for entry in &claimed.ids {
                // This count is from before the claim, which is itself another delivery.
                if pending.times_delivered >= MAX_DELIVERIES {
                    // Add before acknowledging, so that a crash in between can't lose the entry.
                    // With `*`, Redis generates the ID.
                    let _: String =
                        redis.xadd(&self.dead_letters, "*", &[("body", body(entry))])?;
                    self.acknowledge(redis, entry)?;
                } else if handle(&body(entry)) {
                    self.acknowledge(redis, entry)?;
                }
            }
        }
        Ok(())
    }

    fn acknowledge(&self, redis: &mut impl ConnectionLike, entry: &StreamId) -> RedisResult<()> {
        redis.xack(&self.stream, &self.group, &[&entry.id])
    }
}

#[cfg(test)]
mod tests;
