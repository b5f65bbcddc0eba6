use super::{
    Coordinator, Plan,
    Refusal::{IllegalGeneration, RebalanceInProgress, UnknownMember},
    Share,
    State::{self, Completing, Empty, Preparing, Stable},
    Topics, range_assign,
};
use Step::*;
use counted::{expect, lines_with, no_panic};
use std::collections::BTreeMap;

#[test]
fn new_generation_starts_when_all_members_have_joined() {
    check(&[]);
}

#[test]
fn assignments_come_from_the_leaders_first_plan() {
    check(&[
        Syncs('b', 2),
        Syncs('a', 2),
        Syncs('b', 2),
        Syncs('a', 2),
        Heartbeat('b', 2),
    ]);
    check(&[
        Join('A', "t"),
        Join('a', "t"),
        Join('b', "t"),
        Syncs('a', 3),
        Syncs('A', 3),
        Leave('B'),
    ]);
    let mut group = Coordinator::new(10, 15);
    let share = Share::from([("u".into(), 0), ("t".into(), 1)]);
    for (generation, plan, expected) in [
        (1, Plan::from([("a".into(), share.clone())]), share),
        (2, Plan::new(), Share::new()),
    ] {
        group.join("a", topics("t"), 0);
        expect!(
            group.sync("a", generation, plan.clone(), 0),
            Ok(Some(expected)),
            "a is the only member and syncs generation {generation} with {plan:?}"
        );
    }
}

#[test]
fn only_the_current_generation_can_commit() {
    check(&[
        Commit('a', 2),
        Syncs('a', 2),
        Commit('a', 1),
        Commit('a', 3),
        Commit('c', 1),
        Join('c', "t"),
        Commit('a', 2),
    ]);
    for claim in [0, (1 << 32) + 2, u64::MAX] {
        check(&[
            Syncs('a', 2),
            Heartbeat('a', claim),
            Syncs('a', claim),
            Commit('a', claim),
        ]);
    }
}

#[test]
fn unchanged_follower_does_not_trigger_a_rebalance() {
    check(&[
        Join('b', "t"),
        Syncs('a', 2),
        Join('b', "t"),
        Join('b', "u"),
    ]);
    check(&[Join('b', ""), Join('a', "t"), Join('b', ""), Join('c', "")]);
}

#[test]
fn leaving_starts_or_completes_a_rebalance() {
    check(&[
        Syncs('a', 2),
        Commit('a', 2),
        Leave('b'),
        Leave('b'),
        Leave('a'),
        Join('b', "t"),
    ]);
    check(&[Join('a', "t"), Leave('b')]);
}

#[test]
fn removes_members_that_leave_or_time_out() {
    check(&[
        Wait(9),
        Syncs('a', 2),
        Tick,
        Wait(1),
        Tick,
        Leave('b'),
        Leave('a'),
        Join('b', "t"),
    ]);
    check(&[Wait(1 << 32), Tick]);
    for (session, rebalance, now, left) in [
        (u64::MAX, u64::MAX, 1 << 40, 1),
        (9, 2, 6, 1),
        (9, 2, 7, 0),
        (0, 9, 5, 0),
        (9, 0, 5, 0),
    ] {
        let mut group = Coordinator::new(session, rebalance);
        group.join("a", topics("t"), 5);
        group.tick(now);
        expect!(
            group.members().len(),
            left,
            "session {session}, rebalance {rebalance}, a joins at 5: members after tick({now})"
        );
    }
}

#[test]
fn rebalance_timeout_removes_blocking_members() {
    for first in [Join('c', "t"), Tick] {
        check(&[
            first,
            Wait(9),
            Heartbeat('a', 2),
            Join('b', "t"),
            Wait(5),
            Tick,
            Wait(1),
            Tick,
            Tick,
        ]);
    }
    // The timeout runs from the start of the state, even if members join or leave.
    for change in [Leave('b'), Join('d', "t"), Tick] {
        check(&[
            Join('c', "t"),
            Wait(9),
            Heartbeat('a', 2),
            Wait(1),
            change,
            Wait(4),
            Tick,
            Wait(1),
            Tick,
        ]);
    }
    // A single tick removes a late leader and a timed-out follower, or just the timed-out leader.
    for heard in ['a', 'b'] {
        check(&[Wait(9), Heartbeat(heard, 2), Wait(6), Tick]);
    }
}

#[test]
fn random_schedules_match_the_model() {
    seeded::cases(200, |rng| {
        let (mut model, mut group) = (
            Model {
                now: (1 << 40) - 20,
                ..Model::default()
            },
            Coordinator::new(10, 15),
        );
        for _ in 0..rng.size() {
            let who = *rng.pick(&['a', 'b', 'c']);
            let claim = model.generation ^ u64::from(rng.chance(0.15));
            let steps = [
                Join(who, "t"),
                Join(who, "tu"),
                Heartbeat(who, claim),
                Syncs(who, claim),
                Commit(who, claim),
                Leave(who),
                Wait(rng.range(1..7)),
                Tick,
            ];
            model.step(&mut group, steps[rng.weighted(&[6, 1, 3, 7, 3, 1, 5, 5])]);
        }
    });
}

#[test]
fn each_topic_is_divided_among_its_subscribers() {
    let members = [("a", "tu"), ("b", "tuv"), ("c", "xz"), ("d", "")]
        .map(|(name, wants)| (name.to_string(), topics(wants)))
        .into();
    let partitions = [
        ("t", 3),
        ("u", 1),
        ("v", 2),
        ("w", 1),
        ("tu", 1),
        ("X", 1),
        ("z", 0),
    ]
    .map(|(topic, n)| (topic.to_string(), n))
    .into();
    let expected = [
        ("a", vec![("t", 0), ("t", 1), ("u", 0)]),
        ("b", vec![("t", 2), ("v", 0), ("v", 1)]),
        ("c", vec![]),
        ("d", vec![]),
    ]
    .map(|(name, share)| {
        (
            name.to_string(),
            share.into_iter().map(|(t, p)| (t.to_string(), p)).collect(),
        )
    });
    expect!(
        range_assign(&members, &partitions),
        Plan::from(expected),
        "range_assign({members:?}, {partitions:?})"
    );
    expect!(
        range_assign(&members, &BTreeMap::new()).len(),
        4,
        "members in a plan without topics"
    );
    expect!(
        range_assign(&BTreeMap::new(), &partitions),
        Plan::new(),
        "a plan without members"
    );
}

fn describe(step: &Step) -> String {
    match step {
        Join(who, wants) => format!("join({who}, topics: {:?})", topics(wants)),
        Heartbeat(who, generation) => format!("heartbeat({who}, generation: {generation})"),
        Syncs(who, generation) => format!("sync({who}, generation: {generation})"),
        Commit(who, generation) => format!("commit({who}, generation: {generation})"),
        Leave(who) => format!("leave({who})"),
        Wait(ms) => format!("the clock advances by {ms}"),
        Tick => "tick()".into(),
    }
}

/// The first field is the member's name. The second is its topics (one letter each) or the
/// generation it sends.
#[derive(Clone, Copy, Debug)]
enum Step {
    Join(char, &'static str),
    Heartbeat(char, u64),
    Syncs(char, u64),
    Commit(char, u64),
    Leave(char),
    Wait(u64),
    Tick,
}

fn topics(letters: &str) -> Topics {
    letters.chars().map(String::from).collect()
}

#[derive(Default)]
struct Model {
    state: State,
    generation: u64,
    now: u64,
    deadline: u64,
    /// Each member's topics and session expiration time.
    members: BTreeMap<char, (&'static str, u64)>,
    awaited: Vec<char>,
    plan: Plan,
    offsets: BTreeMap<(String, u32), u64>,
    steps: Vec<Step>,
}

impl Model {
    fn step(&mut self, group: &mut Coordinator, step: Step) {
        self.steps.push(step);
        let what = format_args!(
            "Coordinator::new(session: 10, rebalance: 15)\n{}",
            lines_with(&self.steps, describe)
        );
        let (now, number) = (self.now, self.steps.len() as u32);
        let (leader, before, mut changed) = (
            self.members.keys().next().copied(),
            self.members.len(),
            false,
        );
        match step {
            Wait(ms) => self.now += ms,
            Join(who, wants) => {
                no_panic!(group.join(&who.to_string(), topics(wants), now), "{what}");
                changed = self.members.insert(who, (wants, now + 10)).map(|m| m.0) != Some(wants)
                    || leader == Some(who);
            }
            Leave(who) => expect!(
                group.leave(&who.to_string(), now),
                self.members.remove(&who).map(drop).ok_or(UnknownMember),
                "{what}"
            ),
            Tick => {
                no_panic!(group.tick(now), "{what}");
                self.members.retain(|who, m| {
                    let awaited = self.awaited.contains(who)
                        || (self.state == Completing && leader == Some(*who));
                    if awaited {
                        now < m.1.min(self.deadline)
                    } else {
                        self.state == Preparing || now < m.1
                    }
                });
            }
            Heartbeat(who, claim) | Syncs(who, claim) | Commit(who, claim) => {
                let name = who.to_string();
                let verdict = match self.members.get_mut(&who) {
                    None => Err(UnknownMember),
                    Some(_) if claim != self.generation => Err(IllegalGeneration),
                    Some(member) => {
                        member.1 = now + 10;
                        match (step, self.state) {
                            (Commit(..), Completing) | (Heartbeat(..) | Syncs(..), Preparing) => {
                                Err(RebalanceInProgress)
                            }
                            _ => Ok(()),
                        }
                    }
                };
                match step {
                    Syncs(..) => {
                        // Every plan is different and omits a member.
                        let plan: Plan = (number..number + 2)
                            .map(|p| {
                                (
                                    ["a", "b", "c"][p as usize % 3].into(),
                                    Share::from([("t".into(), p)]),
                                )
                            })
                            .collect();
                        if verdict.is_ok() && self.state == Completing && leader == Some(who) {
                            (self.state, self.plan) = (Stable, plan.clone());
                        }
                        let share = (self.state == Stable)
                            .then(|| self.plan.get(&name).cloned().unwrap_or_default());
                        expect!(
                            group.sync(&name, claim, plan, now),
                            verdict.map(|()| share),
                            "{what}"
                        );
                    }
                    Commit(..) => {
                        let (partition, offset) = (
                            (
                                ["t", "t", "T"][number as usize % 3].to_string(),
                                (number % 2) << 16,
                            ),
                            [0, 1, 2, 3, 4, 5, u64::MAX - 1][number as usize % 7],
                        );
                        expect!(
                            group.commit(&name, claim, partition.clone(), offset, now),
                            verdict,
                            "{what}"
                        );
                        if verdict.is_ok() {
                            self.offsets.insert(partition, offset);
                        }
                    }
                    _ => expect!(group.heartbeat(&name, claim, now), verdict, "{what}"),
                }
            }
        }
        if (changed || self.members.len() < before) && self.state != Preparing {
            (self.state, self.deadline) = (Preparing, now + 15);
            self.awaited = self.members.keys().copied().collect();
        }
        self.awaited.retain(|who| {
            self.members.contains_key(who) && !matches!(step, Join(joiner, _) if joiner == *who)
        });
        if self.members.is_empty() {
            self.state = Empty;
        }
        if self.state == Preparing && self.awaited.is_empty() {
            (self.state, self.deadline) = (Completing, now + 15);
            self.generation += 1;
            self.members.values_mut().for_each(|m| m.1 = now + 10);
        }
        expect!(
            group.members(),
            self.members
                .iter()
                .map(|(who, m)| (who.to_string(), topics(m.0)))
                .collect::<BTreeMap<_, _>>(),
            "{what}\nthe members and their topics"
        );
        expect!(group.state, self.state, "{what}\nthe state");
        expect!(group.generation, self.generation, "{what}\nthe generation");
        expect!(
            &group.offsets,
            &self.offsets,
            "{what}\nthe committed offsets"
        );
    }
}

/// Starts with members a and b in `Completing`, at generation 2.
fn check(steps: &[Step]) {
    let (mut model, mut group) = (Model::default(), Coordinator::new(10, 15));
    for &step in [Join('a', "t"), Join('b', "t"), Join('a', "t")]
        .iter()
        .chain(steps)
    {
        model.step(&mut group, step);
    }
}
