//! # Kafka group coordinator: join, sync and rebalance
//!
//! Consumers join, crash, pause and come back. Write a group coordinator that gives every partition
//! a single owner despite these failures. The group leader is the member whose name sorts first.
//! Time never goes backward, and only `tick` enforces timeouts.
//!
//! 1. `join` adds a member or replaces its subscribed topics. If the group isn't `Preparing`, this
//!    starts a rebalance: the state becomes `Preparing`, and so far only this member has joined. As
//!    an exception, an existing follower whose topics are unchanged doesn't start a rebalance.
//! 2. `Preparing` ends as soon as every member has joined since it began. The generation is then
//!    incremented, and the state becomes `Completing`.
//! 3. `heartbeat`, `sync` and `commit` first reject an unknown member, and then any generation
//!    other than the current one. After those checks, `heartbeat` and `sync` return
//!    `RebalanceInProgress` during `Preparing`, and `commit` returns it during `Completing`. Any
//!    other commit overwrites the stored offset.
//! 4. During `Completing`, a follower's `sync` returns `None`, which means "try again." The
//!    leader's `sync` replaces the old assignment plan with its own and makes the group `Stable`.
//!    All other plans are ignored. Once the group is `Stable`, `sync` returns the caller's
//!    assignment, which is empty if the plan omits the caller.
//! 5. `leave` removes a member or returns `UnknownMember`. If a removal leaves no members, the
//!    group becomes `Empty` and keeps its generation and offsets. After any other removal, a
//!    rebalance starts, or continues if the group is already `Preparing`.
//! 6. `tick` removes, in a single step, all members that were last seen at least `session` ago. If
//!    the current state has lasted at least `rebalance`, it also removes the members that are
//!    blocking it: those that haven't joined during `Preparing`, or the leader during `Completing`.
//!    During `Preparing`, it never removes a member that has joined.
//!
//! Last seen: a member counts as seen when it joins and when it passes the first two checks in
//! rule 3. All members count as seen when `Preparing` ends.
//!
//! Example: member a joins (generation 1) and syncs. Then b joins, so a's next heartbeat returns
//! `RebalanceInProgress`. Member a commits and rejoins (generation 2). From then on, commits for
//! generation 1 are rejected.
//!
//! Finally, write `range_assign`, which the leader uses to compute its plan. See its doc comment.
//!
//! How it's tested: the tests run fixed scenarios and compare random schedules with a reference
//! model.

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
    joined: bool,
}

/// The tests read the public fields. The private ones are a suggestion.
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
        todo!("step 1: record the member, then start or advance a rebalance")
    }

    pub fn heartbeat(&mut self, name: &str, generation: u64, now: u64) -> Result<(), Refusal> {
        todo!("step 2: perform the three checks")
    }

    pub fn sync(
        &mut self,
        name: &str,
        generation: u64,
        plan: Plan,
        now: u64,
    ) -> Result<Option<Share>, Refusal> {
        todo!("step 3: store the leader's plan and return each member's assignment")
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
        todo!("step 4: check, then store the offset")
    }

    pub fn leave(&mut self, name: &str, now: u64) -> Result<(), Refusal> {
        todo!("step 5: remove the member")
    }

    pub fn tick(&mut self, now: u64) {
        todo!("step 6: remove the members that have timed out")
    }
}

/// Assigns each topic in `partitions` separately among the members that subscribe to it. Every
/// member appears in the plan, even if its assignment is empty. You can use `range::shares`, the
/// solution to `share_of_partitions`.
pub fn range_assign(
    members: &BTreeMap<String, Topics>,
    partitions: &BTreeMap<String, u32>,
) -> Plan {
    todo!("step 7: assign the partitions one topic at a time")
}

#[cfg(test)]
mod tests;
