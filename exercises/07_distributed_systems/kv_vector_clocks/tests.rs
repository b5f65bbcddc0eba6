use super::{Context, Entry, Replica};
use counted::expect;
use netsim::{Faults, Node, Sim};
use std::{collections::BTreeMap, time::Duration};

const NOTHING: &Context = &Context::new();

fn replica(id: usize) -> Replica {
    Replica {
        id,
        entries: BTreeMap::new(),
    }
}

fn entry(replica: &Replica, key: &str) -> Entry {
    replica.entries.get(key).cloned().unwrap_or_default()
}

#[track_caller]
fn holds(what: &str, replica: &Replica, expected: &str) {
    expect!(
        replica.get("k").0.join(" "),
        expected,
        "{what}\nthe siblings that `get` returns"
    );
}

#[test]
fn keeps_all_writes_with_empty_context() {
    let mut a = replica(4);
    expect!(a.get("k"), (vec![], Context::new()), "an unknown key");
    for value in ["tea", "milk", "milk"] {
        a.put("k", value, NOTHING);
    }
    holds("three writes with empty contexts", &a, "tea milk milk");
    expect!(
        a.get("k").1,
        Context::from([(4, 3)]),
        "the context after three writes at replica 4"
    );
}

#[test]
fn concurrent_writes_become_siblings() {
    let [mut a, mut b] = [0, 1].map(replica);
    a.put("k", "tea", NOTHING);
    b.put("k", "milk", NOTHING);
    let mut what = String::from("replica 0 puts tea, and replica 1 concurrently puts milk");
    for _ in 0..2 {
        what += "\nreplica 1 merges from replica 0";
        b.merge("k", &entry(&a, "k"));
        holds(&what, &b, "tea milk");
    }
}

#[test]
fn preserves_keys_values_and_counters_exactly() {
    const BIG: u64 = 1 << 60;
    let [mut a, mut b] = [0, 1].map(replica);
    for (key, value) in [("ké", " Café "), ("k", ""), ("K", "x"), ("k ", "y")] {
        a.put(key, value, &[(0, BIG)].into());
        b.put(key, value, &[(0, BIG)].into());
        b.merge(key, &entry(&a, key));
        expect!(
            b.get(key),
            (vec![value.to_string(); 2], [(0, BIG + 1), (1, 1)].into()),
            "0 and 1 put {key:?} = {value:?} with seen {{0: {BIG}}}, merged"
        );
    }
}

#[test]
fn keeps_any_number_of_siblings() {
    let [mut a, mut b] = [70_000, 1].map(replica);
    for n in 1..=130 {
        a.put("k", &n.to_string(), NOTHING);
    }
    b.merge("k", &entry(&a, "k"));
    let (values, context) = b.get("k");
    expect!(
        (values.len(), values.last().map(String::as_str), context),
        (130, Some("130"), [(70_000, 130)].into()),
        "replica 70000 puts 1 to 130 with empty contexts, merged; (count, last value, context)"
    );
}

#[test]
fn a_write_replaces_what_was_read_elsewhere() {
    let [mut a, mut b] = [0, 1].map(replica);
    a.put("k", "milk", NOTHING);
    b.put("k", "tea", &a.get("k").1);
    b.merge("k", &entry(&a, "k"));
    holds("tea replaced milk, then the milk arrives", &b, "tea");
    a.merge("k", &entry(&b, "k"));
    holds(
        "the tea arrives at the replica that has the milk",
        &a,
        "tea",
    );
}

#[test]
fn a_write_replaces_an_equal_value_too() {
    let [mut a, mut b] = [0, 1].map(replica);
    a.put("k", "milk", NOTHING);
    b.put("k", "milk", &a.get("k").1);
    let old = entry(&a, "k");
    a.merge("k", &entry(&b, "k"));
    holds("milk replaced milk, then the new one arrives", &a, "milk");
    b.merge("k", &old);
    holds("milk replaced milk, then the old one arrives", &b, "milk");
}

#[test]
fn a_deleted_value_does_not_come_back() {
    let mut a = replica(0);
    a.put("k", "milk", NOTHING);
    let old = entry(&a, "k");
    for mut r in [a, replica(1)] {
        r.delete("k", &old.context);
        r.merge("k", &old);
        holds("milk is deleted, then an old copy arrives", &r, "");
    }
}

#[test]
fn a_delete_touches_only_its_own_key() {
    let mut a = replica(0);
    a.put("k", "milk", NOTHING);
    for key in ["", "K", "k ", "kk"] {
        a.put(key, "tea", NOTHING);
        a.delete(key, &[(0, 1)].into());
        holds(&format!("the key k after a delete of {key:?}"), &a, "milk");
    }
}

#[test]
fn keeps_exactly_the_writes_that_were_not_superseded() {
    let mut case = 0;
    seeded::cases(200, |rng| {
        case += 1;
        let (mut replicas, mut done) = ([0, 1, 2].map(replica), String::new());
        // Sets of writes as bitmasks: those that a replica has seen, and those that it knows are
        // superseded.
        let mut model = [(0_u32, 0_u32); 3];
        let mut reads = vec![(Context::new(), 0)];
        let mut dots = BTreeMap::new();
        let mut counts = [0; 3];
        for n in 0..(3 + case / 5).min(16) {
            let (at, from) = (rng.below(3), rng.below(3));
            let (seen, bits) = rng.pick(&reads).clone();
            replicas[at].put("other", "x", NOTHING);
            let news = match rng.below(5) {
                0 | 1 => {
                    done += &format!("at {at}: put v{n}, seen {seen:?}\n");
                    replicas[at].put("k", &format!("v{n}"), &seen);
                    counts[at] += 1;
                    dots.insert((at, counts[at]), n);
                    (bits | (1 << n), bits)
                }
                2 => {
                    done += &format!("at {at}: delete, seen {seen:?}\n");
                    replicas[at].delete("k", &seen);
                    (bits, bits)
                }
                _ => {
                    done += &format!("at {at}: merge from {from}\n");
                    let other = entry(&replicas[from], "k");
                    replicas[at].merge("k", &other);
                    model[from]
                }
            };
            let (known, gone) = (model[at].0 | news.0, model[at].1 | news.1);
            model[at] = (known, gone);
            let (mut values, mut context) = (vec![], Context::new());
            for (&(id, number), &n) in &dots {
                if known & (1 << n) != 0 {
                    context.insert(id, number);
                    if gone & (1 << n) == 0 {
                        values.push(format!("v{n}"));
                    }
                }
            }
            reads.push((context.clone(), known));
            expect!(
                replicas[at].get("k"),
                (values, context),
                "{done}at {at}, with writes to another key in between: get"
            );
        }
    });
}

struct Host(Replica);

impl Node for Host {
    type Message = Entry;
    fn on_message(&mut self, _: usize, entry: Entry, _: &mut netsim::Context<Entry>) {
        self.0.merge("k", &entry);
    }
}

#[test]
fn replicas_converge_after_faults() {
    let faults = Faults {
        loss: 0.3,
        duplication: 0.2,
        delay: 0.4,
        partitions: 3,
        ..Faults::NONE
    };
    netsim::explore(15, &faults, |schedule| {
        let mut sim = Sim::new(schedule, 3, |id, _| Host(replica(id)));
        for n in 0..24 {
            sim.call(n % 3, |Host(r), context| {
                if n < 20 {
                    let seen = r.get("k").1;
                    r.put("k", &n.to_string(), &seen);
                }
                context.broadcast(entry(r, "k"));
            });
            sim.run_for(Duration::from_millis(100));
        }
        for Host(r) in sim.nodes() {
            expect!(
                r.get("k"),
                sim.node(0).0.get("k"),
                "a replica, compared with replica 0"
            );
        }
    });
}
