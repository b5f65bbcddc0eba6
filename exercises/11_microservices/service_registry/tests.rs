use super::{Change, Registry, Watch};
use Step::{Deregister, Heartbeat, Lookup, Register, Since, Wait};
use counted::{Scenario, expect, fail, no_panic};

const A: Step = Register("pay", "a", 10);
const B: Step = Register("pay", "b", 10);
const LIST: Step = Lookup("pay");

#[test]
fn each_service_has_a_sorted_list() {
    check(
        9,
        &[
            B,
            A,
            Register("mail", "a", 5),
            LIST,
            Lookup("mail"),
            Lookup("p"),
        ],
    );
    let (upper, longer) = (Register("pay", "A", 9), Register("pay", "ab", 9));
    check(
        9,
        &[
            longer,
            A,
            upper,
            Register("Pay", "a", 9),
            LIST,
            Since("pay", 0),
            Since("p", 0),
            Since("pays", 0),
            Lookup("pays"),
        ],
    );
    for (service, address) in [("ab", "bc"), ("a:b", "b:c"), ("a/b", "b/c")] {
        check(
            9,
            &[
                Register(service, "c", 9),
                Register("a", address, 9),
                Lookup("a"),
                Lookup(service),
            ],
        );
    }
    check(
        9,
        &[
            Register("pay", "h:1", 9),
            Register("pay", "h:2", 9),
            B,
            longer,
            LIST,
        ],
    );
}

#[test]
fn lease_expires_on_time_in_every_method() {
    for step in [LIST, Heartbeat(0), Deregister(0), A, Since("pay", 1)] {
        for seconds in [9, 10] {
            check(9, &[A, Wait(seconds), step, LIST]);
        }
    }
}

#[test]
fn heartbeat_resets_the_ttl() {
    check(9, &[A, Wait(8), Heartbeat(0), Wait(9), LIST, Wait(1), LIST]);
    check(
        9,
        &[
            Register("pay", "a", 1 << 32),
            Wait(1),
            Heartbeat(0),
            Wait(1),
            LIST,
        ],
    );
}

#[test]
fn old_lease_does_not_affect_a_restarted_instance() {
    check(
        9,
        &[A, Wait(1), A, Heartbeat(0), Deregister(0), Wait(9), LIST],
    );
}

#[test]
fn leases_expire_in_order() {
    check(
        9,
        &[B, A, Register("pay", "c", 3), Wait(20), Since("pay", 3)],
    );
    check(9, &[A, B, A, Heartbeat(1), Wait(10), Since("pay", 2)]);
}

#[test]
fn many_leases_expire_at_once_and_in_order() {
    let mut registry = Registry::new(300);
    for n in 0..300 {
        registry.register("pay", &n.to_string(), 1 + n % 2, 0);
    }
    let done = "300 leases with a ttl of 1, 2, 1, 2 and so on have expired";
    let Watch::Changes(changes, index) = registry.changes_since("pay", 300, 2) else {
        panic!("{done}, history 300: expected the changes since 300, got Reset");
    };
    expect!(
        changes.len(),
        300,
        "{done}\nthe number of changes since index 300"
    );
    expect!(index, 600, "{done}\nthe current index");
    for (n, got) in (0..300).step_by(2).chain((1..300).step_by(2)).zip(changes) {
        expect!(
            got,
            Change::Down(n.to_string()),
            "{done}\nthe next change, by expiration time and then in the order of issue"
        );
    }
}

#[test]
fn watcher_outside_the_history_gets_reset() {
    for index in (0..5).chain([1_000, (1 << 32) + 2]) {
        check(2, &[A, B, Deregister(0), Since("pay", index)]);
    }
}

#[test]
fn random_scripts_agree_with_the_model() {
    seeded::cases(500, |rng| {
        let steps = rng.vec(20, |rng| {
            let service = *rng.pick(&["pay", "mail"]);
            match rng.below(8) {
                0 | 1 => Register(service, ["a", "b"][rng.below(2)], rng.range(1..6)),
                2 => Heartbeat(rng.below(4)),
                3 => Deregister(rng.below(4)),
                4 => Lookup(service),
                5 => Since(service, rng.range(0..6)),
                _ => Wait(rng.range(1..3)),
            }
        });
        check(rng.below(6), &steps);
    });
}

/// A script refers to its leases as 0, 1, 2, in the order in which they were issued.
#[derive(Clone, Copy, Debug)]
enum Step {
    Register(&'static str, &'static str, u64),
    Heartbeat(usize),
    Deregister(usize),
    Lookup(&'static str),
    Since(&'static str, u64),
    Wait(u64),
}

struct Held {
    id: u64,
    service: &'static str,
    address: &'static str,
    ttl: u64,
    left: u64,
}

fn describe(step: Step, issued: usize) -> String {
    let lease = |n| {
        if n < issued {
            format!("lease {n}")
        } else {
            "an unknown lease".into()
        }
    };
    match step {
        Register(service, address, ttl) => {
            format!("register({service:?}, {address:?}, ttl: {ttl}) -> lease {issued}")
        }
        Heartbeat(n) => format!("heartbeat({})", lease(n)),
        Deregister(n) => format!("deregister({})", lease(n)),
        Lookup(service) => format!("lookup({service:?})"),
        Since(service, index) => format!("changes_since({service:?}, index: {index})"),
        Wait(seconds) => format!("the clock advances by {seconds} s"),
    }
}

fn check(history: usize, steps: &[Step]) {
    let mut registry = Registry::new(history);
    let (mut held, mut log, mut now) = (Vec::<Held>::new(), Vec::new(), 1 << 32);
    let mut done = Scenario::new(format!("Registry::new(history: {history})"));
    for &step in steps {
        done.step(describe(step, held.len()));
        match step {
            Wait(seconds) => {
                for _ in 0..seconds {
                    now += 1;
                    for h in held.iter_mut().filter(|h| h.left > 0) {
                        h.left -= 1;
                        if h.left == 0 {
                            log.push((h.service, Change::Down(h.address.into())));
                        }
                    }
                }
            }
            Register(service, address, ttl) => {
                let id = no_panic!(registry.register(service, address, ttl, now), "{done}");
                if held.iter().any(|h| h.id == id) {
                    fail(&done, "a new lease ID", format_args!("{id} again"));
                }
                match held
                    .iter_mut()
                    .find(|h| h.left > 0 && (h.service, h.address) == (service, address))
                {
                    Some(old) => old.left = 0,
                    None => log.push((service, Change::Up(address.into()))),
                }
                held.push(Held {
                    id,
                    service,
                    address,
                    ttl,
                    left: ttl,
                });
            }
            Heartbeat(n) if n >= held.len() => {
                expect!(registry.heartbeat(987_654, now), false, "{done}")
            }
            Deregister(n) if n >= held.len() => {
                expect!(registry.deregister(987_654, now), false, "{done}")
            }
            Heartbeat(n) => {
                let h = &mut held[n];
                expect!(
                    registry.heartbeat(h.id, now),
                    h.left > 0,
                    "{done}\nthe result, which is true only for an active lease (rules 1 to 3)"
                );
                if h.left > 0 {
                    h.left = h.ttl;
                }
            }
            Deregister(n) => {
                let h = &mut held[n];
                expect!(
                    registry.deregister(h.id, now),
                    h.left > 0,
                    "{done}\nthe result, which is true only for an active lease (rules 1 to 3)"
                );
                if std::mem::take(&mut h.left) > 0 {
                    log.push((h.service, Change::Down(h.address.into())));
                }
            }
            Lookup(service) => {
                let mut list: Vec<_> = held
                    .iter()
                    .filter(|h| h.left > 0 && h.service == service)
                    .map(|h| h.address.to_string())
                    .collect();
                list.sort();
                let (addresses, index) = no_panic!(registry.lookup(service, now), "{done}");
                expect!(
                    addresses,
                    list,
                    "{done}\nthe sorted addresses with an active lease (rules 1 and 5)"
                );
                expect!(
                    index,
                    log.len() as u64,
                    "{done}\nthe index, which counts every Up and Down so far (rule 4)"
                );
            }
            Since(service, index) => {
                let expected = match log.get(index as usize..) {
                    Some(rest) if rest.len() <= history => Watch::Changes(
                        rest.iter()
                            .filter(|c| c.0 == service)
                            .map(|c| c.1.clone())
                            .collect(),
                        log.len() as u64,
                    ),
                    _ => Watch::Reset,
                };
                expect!(
                    registry.changes_since(service, index, now),
                    expected,
                    "{done}\nthe result, when the current index is {} (rules 4 to 6)",
                    log.len()
                );
            }
        }
    }
}
