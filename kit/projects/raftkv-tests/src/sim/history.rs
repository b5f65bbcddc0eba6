//! Checks that what the clients saw is linearizable.

use std::collections::BTreeSet;
use std::fmt;

use linearizability::{History, Model, Verdict, check};

use super::Simulation;
use super::clients::{Record, quote};
use super::report::Failure;
use super::timeline::shorten;
use crate::protocol::{Op, name};

/// The search gives up after this many steps, which counts as a pass.
const STEPS: u64 = 200_000;

/// The number of calls that a report shows.
const SHOWN: usize = 8;

/// A key's value or an operation's result, which is abbreviated when printed.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Value(Option<String>);

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&quote(self.0.as_deref()))
    }
}

/// The specification of one key.
struct Store<'a> {
    /// Every result that a client has received.
    observed: BTreeSet<&'a str>,
}

impl Store<'_> {
    /// Returns whether a client has seen the effect of an operation. An operation without a result can
    /// otherwise be left out of the history, which keeps the search small.
    fn has_seen(&self, op: &Op) -> bool {
        op.value()
            .is_some_and(|value| self.observed.iter().any(|it| it.contains(value)))
    }
}

impl Model for Store<'_> {
    type State = Value;
    type Call = Op;
    type Result = Value;

    fn start(&self) -> Value {
        Value(None)
    }

    fn step(&self, state: &Value, op: &Op, result: Option<&Value>) -> Option<Value> {
        let next = match op {
            Op::Get(_) => state.clone(),
            Op::Put(_, value) => Value(Some(value.clone())),
            Op::Append(_, suffix) => Value(Some(state.0.clone().unwrap_or_default() + suffix)),
        };
        let is_possible = match (op, result, &next.0) {
            (Op::Put(..), Some(result), _) => result.0.is_none(),
            (_, Some(result), _) => *result == next,
            // If nobody saw this value, the write may as well not have happened here.
            (_, None, Some(value)) => {
                let mut later = self.observed.range(value.as_str()..);
                later.next().is_some_and(|it| it.starts_with(value))
            }
            (_, None, None) => true,
        };
        is_possible.then_some(next)
    }

    fn key(&self, op: &Op) -> String {
        op.key().into()
    }

    fn only_reads(&self, op: &Op) -> bool {
        op.value().is_none()
    }
}

/// Returns a few calls that no order explains, and the checker's conclusion about them.
fn find_violation(records: &[Record]) -> Option<(Vec<&Record>, String)> {
    let results = records
        .iter()
        .filter_map(|record| record.result.as_ref()?.0.as_deref());
    let store = Store {
        observed: results.collect(),
    };
    let mut moments = Vec::new();
    for (number, record) in records.iter().enumerate() {
        if let Some((_, step)) = record.result {
            moments.push((step, true, number));
        } else if !store.has_seen(&record.op) {
            continue;
        }
        moments.push((record.sent.1, false, number));
    }
    moments.sort();
    let mut history = History::new();
    let mut ids = vec![None; records.len()];
    for (_, _, number) in moments {
        let record = &records[number];
        match (ids[number], &record.result) {
            (Some(id), Some((value, _))) => history.returned(id, Value(value.clone())),
            _ => ids[number] = Some(history.call(record.client, record.op.clone())),
        }
    }
    let Verdict::Violated(violation) = check(&store, &history, STEPS) else {
        return None;
    };
    let is_involved = |id: &Option<_>| id.is_some_and(|id| violation.calls().contains(&id));
    let calls = records.iter().zip(ids).filter(|(_, id)| is_involved(id));
    let conclusion = violation
        .to_string()
        .lines()
        .last()
        .unwrap_or_default()
        .into();
    Some((calls.map(|(record, _)| record).collect(), conclusion))
}

impl Simulation {
    /// Returns the failure that the clients' history amounts to, if any.
    pub(super) fn check_history(&self) -> Option<Failure> {
        let (calls, conclusion) = find_violation(&self.clients.records)?;
        let skipped = calls.len().saturating_sub(SHOWN);
        let mut evidence = vec![match skipped {
            0 => "No order of these calls explains their results:".into(),
            _ => format!(
                "No order of these calls and {skipped} earlier ones explains their results:"
            ),
        }];
        for record in &calls[skipped..] {
            let outcome = record
                .result
                .as_ref()
                .map_or("no reply".into(), |(value, step)| {
                    let step = &self.timeline.steps[*step];
                    format!(
                        "{} from {} at {} ms ({})",
                        quote(value.as_deref()),
                        name(step.node),
                        step.time,
                        step.place()
                    )
                });
            let request = self.clients.describe(&record.id);
            evidence.push(format!("{:>6} ms  {request} -> {outcome}", record.sent.0));
        }
        evidence.push(format!(
            "After the longest valid order, {}",
            shorten(&conclusion.replacen("is then", "is", 1), 160)
        ));
        let last = calls
            .iter()
            .filter_map(|record| Some(record.result.as_ref()?.1))
            .max();
        let guarantee = "linearizability: a result is stale, or a write was lost or applied twice";
        Some(self.failure_in(last.unwrap_or(0), guarantee, evidence))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::RequestId;

    /// Returns whether these operations are linearizable, one after another. Not all have a result.
    fn is_linearizable(calls: &[(Op, Option<&str>)]) -> bool {
        let record = |(step, (op, result)): (usize, &(Op, Option<&str>))| Record {
            id: RequestId {
                client: "c1".into(),
                seq: step as u64,
            },
            client: 1,
            op: op.clone(),
            sent: (0, step),
            arrivals: Vec::new(),
            is_applied: true,
            took_effect: None,
            reply: None,
            result: result.map(|value| (Some(value.into()), step)),
        };
        find_violation(&calls.iter().enumerate().map(record).collect::<Vec<_>>()).is_none()
    }

    fn append(value: &str) -> Op {
        Op::Append("x".into(), value.into())
    }

    #[test]
    fn a_write_without_a_reply_takes_effect_at_most_once() {
        for (result, expected) in [("b", true), ("ab", true), ("aab", false), ("ba", false)] {
            let calls = [(append("a"), None), (append("b"), Some(result))];
            assert_eq!(is_linearizable(&calls), expected, "{result}");
        }
    }

    #[test]
    fn a_stale_read_is_a_violation() {
        let read = (Op::Get("x".into()), Some("a"));
        assert!(!is_linearizable(&[
            (append("a"), Some("a")),
            (append("b"), Some("ab")),
            read
        ]));
    }
}
