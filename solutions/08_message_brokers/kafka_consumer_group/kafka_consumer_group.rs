pub mod range;

use std::collections::{BTreeMap, BTreeSet};

pub type Topics = BTreeSet<String>;

/// One member's assignment, as (topic, partition) pairs.
pub type Share = BTreeSet<(String, u32)>;

/// Maps each member to its assignment.
pub type Plan = BTreeMap<String, Share>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Empty,
    Preparing,
    Completing,
    Stable,
}

/// The discriminants are Kafka's error codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    IllegalGeneration = 22,
    UnknownMember = 25,
    RebalanceInProgress = 27,
}

struct Member {
    topics: Topics,
    last_seen: u64,
    /// Whether the member has joined since the current rebalance began.
    joined: bool,
}

/// The group coordinator for one consumer group.
#[derive(Default)]
pub struct Coordinator {
    pub state: State,
    pub generation: u64,
    /// The committed offsets, by topic and partition.
    pub offsets: BTreeMap<(String, u32), u64>,
    members: BTreeMap<String, Member>,
    plan: Plan,
    /// When `Preparing` or `Completing` began.
    state_since: u64,
    /// The session timeout: how long a member may stay silent.
    session: u64,
    /// The rebalance timeout: how long a member may hold up a rebalance.
    rebalance: u64,
}

impl Coordinator {
    /// Given. Creates an empty group with its session and rebalance timeouts.
    pub fn new(session: u64, rebalance: u64) -> Self {
        Self {
            session,
            rebalance,
            ..Self::default()
        }
    }

    /// Given. Returns the members and their subscribed topics.
    pub fn members(&self) -> BTreeMap<String, Topics> {
        self.members
            .iter()
            .map(|(name, member)| (name.clone(), member.topics.clone()))
            .collect()
    }

    /// Given. Returns the group leader, which computes the assignment plan.
    pub fn leader(&self) -> Option<&str> {
        self.members.keys().next().map(String::as_str)
    }

    pub fn join(&mut self, name: &str, topics: Topics, now: u64) {
        // A follower that rejoins with the same topics can keep its assignment. The leader may be
        // rejoining to change the plan, for example because a topic has new partitions.
        let old_topics = self.members.get(name).map(|member| &member.topics);
        let topics_changed = old_topics != Some(&topics);
        if topics_changed || self.leader() == Some(name) {
            self.start_rebalance(now);
        }

        let member = Member {
            topics,
            last_seen: now,
            joined: true,
        };
        self.members.insert(name.into(), member);
        self.try_complete_join(now);
    }

    pub fn heartbeat(&mut self, name: &str, generation: u64, now: u64) -> Result<(), Refusal> {
        self.validate(name, generation, State::Preparing, now)
    }

    pub fn sync(
        &mut self,
        name: &str,
        generation: u64,
        plan: Plan,
        now: u64,
    ) -> Result<Option<Share>, Refusal> {
        self.validate(name, generation, State::Preparing, now)?;

        // The leader computes the assignment, so followers have to wait for its plan.
        if self.state == State::Completing {
            if self.leader() != Some(name) {
                return Ok(None);
            }
            self.plan = plan;
            self.state = State::Stable;
        }
        Ok(Some(self.plan.get(name).cloned().unwrap_or_default()))
    }

    /// Doesn't check that the member owns the partition.
    pub fn commit(
        &mut self,
        name: &str,
        generation: u64,
        partition: (String, u32),
        offset: u64,
        now: u64,
    ) -> Result<(), Refusal> {
        // Commits are allowed during `Preparing`, so that a member can save its progress before it
        // gives up its partitions.
        self.validate(name, generation, State::Completing, now)?;
        self.offsets.insert(partition, offset);
        Ok(())
    }

    pub fn leave(&mut self, name: &str, now: u64) -> Result<(), Refusal> {
        self.members.remove(name).ok_or(Refusal::UnknownMember)?;
        self.start_rebalance(now);
        self.try_complete_join(now);
        Ok(())
    }

    pub fn tick(&mut self, now: u64) {
        let overdue = now - self.state_since >= self.rebalance;
        let size_before = self.members.len();

        if overdue && self.state == State::Completing {
            // The leader, which sorts first, hasn't delivered its plan in time.
            self.members.pop_first();
        }
        self.members.retain(|_, member| {
            let alive = now - member.last_seen < self.session;
            match self.state {
                // A member that has joined is waiting for the others, so its silence is expected.
                State::Preparing => member.joined || (alive && !overdue),
                _ => alive,
            }
        });

        if self.members.len() < size_before {
            self.start_rebalance(now);
            self.try_complete_join(now);
        }
    }

    /// Validates a member's request, and records that the member is alive. `rejected_in` is the
    /// state in which this kind of request is rejected.
    fn validate(
        &mut self,
        name: &str,
        generation: u64,
        rejected_in: State,
        now: u64,
    ) -> Result<(), Refusal> {
        let member = self.members.get_mut(name).ok_or(Refusal::UnknownMember)?;
        // The generation is a fencing token. It stops a zombie that missed a rebalance from
        // committing offsets for partitions that now belong to another member.
        if generation != self.generation {
            return Err(Refusal::IllegalGeneration);
        }

        member.last_seen = now;
        if self.state == rejected_in {
            return Err(Refusal::RebalanceInProgress);
        }
        Ok(())
    }

    /// Starts a rebalance unless the group is already `Preparing`.
    fn start_rebalance(&mut self, now: u64) {
        if self.state != State::Preparing {
            self.state = State::Preparing;
            self.state_since = now;
            for member in self.members.values_mut() {
                member.joined = false;
            }
        }
    }

    /// Ends `Preparing` once every member has joined.
    fn try_complete_join(&mut self, now: u64) {
        let all_joined = self.members.values().all(|member| member.joined);
        if self.members.is_empty() {
            self.state = State::Empty;
        } else if self.state == State::Preparing && all_joined {
            self.state = State::Completing;
            self.state_since = now;
            self.generation += 1;
            // Time spent waiting for other members doesn't count toward the session timeout.
            for member in self.members.values_mut() {
                member.last_seen = now;
            }
        }
    }
}

/// Assigns each topic in `partitions` separately among the members that subscribe to it. Every
/// member appears in the plan, even if its assignment is empty.
pub fn range_assign(
    members: &BTreeMap<String, Topics>,
    partitions: &BTreeMap<String, u32>,
) -> Plan {
    let mut plan = Plan::new();
    for name in members.keys() {
        plan.insert(name.clone(), Share::new());
    }

    for (topic, &count) in partitions {
        let subscribers: Vec<_> = members
            .iter()
            .filter(|(_, topics)| topics.contains(topic))
            .map(|(name, _)| name.as_str())
            .collect();

        for (name, assigned) in range::shares(&subscribers, count) {
            let share = plan.entry(name).or_default();
            share.extend(assigned.into_iter().map(|index| (topic.clone(), index)));
        }
    }
    plan
}

#[cfg(test)]
mod tests;
