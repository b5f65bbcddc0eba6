use super::{Guard, Resolver};
use counted::{expect, no_panic};
use seeded::Rng;
use std::collections::BTreeMap;

#[test]
fn accepts_only_newer_non_empty_lists() {
    let mut c = Client::new("");
    assert!(
        c.resolver.pick(0, &mut c.rng).is_none(),
        "without a list: expected None, got a pick"
    );
    c.update(0, "a").uses("a");
    c.update(5, "b c").uses("b c");
    c.update(4, "a").update(5, "a").update(9, "").uses("b c");
    c.update(6, "d c").uses("c d");
    c.update(8, "d c").update(7, "a").uses("c d");
    c.update(1 << 32, "C cc").update(9, "a").uses("C cc");
}

#[test]
fn idle_instances_share_the_calls() {
    let got = Client::new("a b c d").uses("a b c d");
    assert!(
        got.iter().all(|n| (105..=195).contains(n)),
        "4 idle instances: expected about 150 picks each, got {got:?}"
    );
}

#[test]
fn the_busiest_is_avoided_until_its_call_ends() {
    for (busy, others) in [("a", "b c"), ("c", "a b")] {
        let mut c = Client::new("a b c");
        let guard = c.hold(busy);
        c.uses(others);
        c.update(1, "c a b").uses(others);
        drop(guard);
        c.done += ", the guard is dropped";
        c.uses("a b c");
    }
}

#[test]
fn calls_are_counted() {
    let mut c = Client::new("a");
    let _a = [c.hold("a"), c.hold("a")];
    let _b = c.update(1, "a b").hold("b");
    c.uses("b");
    let mut c = Client::new("a");
    let _held = c.hold("a");
    c.report("a", true, 1)
        .fail("a", 5)
        .at(30)
        .update(1, "a b")
        .uses("b");
    let mut c = Client::new("a");
    let _many: Vec<_> = (0..256).map(|_| c.pick()).collect();
    c.done += ", 256 calls to a begin";
    c.update(1, "a b").uses("b");
}

#[test]
fn only_two_are_compared() {
    let mut c = Client::new("a b c d");
    let _held = [c.hold("a"), c.hold("c")];
    c.uses("a b c d");
}

#[test]
fn five_consecutive_failures_eject_an_instance() {
    let mut c = Client::new("a b");
    c.fail("a", 4).report("a", true, 1).fail("a", 4).uses("a b");
    c.report("b", true, 1)
        .update(1, "b a")
        .fail("a", 1)
        .uses("b");
    c.update(2, "a b c").uses("b c");
}

#[test]
fn ejections_expire_and_get_longer() {
    let mut c = Client::new("a b");
    for end in [30, 90, 180, 300] {
        c.fail("a", 5).at(end - 1).uses("b");
        c.at(end).uses("a b");
        if end == 90 {
            c.report("a", true, 1).update(1, "b a");
        }
    }
    for n in 5..=12 {
        let start = n << 32;
        c.at(start).fail("a", 5).at(start + 30 * n - 1).uses("b");
    }
}

#[test]
fn all_are_used_when_more_than_half_are_ejected() {
    let mut c = Client::new("a b c d");
    c.fail("a", 5).at(1).fail("b", 5).uses("c d");
    c.fail("c", 5).uses("a b c d");
    c.at(30).uses("a d");
    c.update(1, "a b c").uses("a b c");
    let _held = c.hold("c");
    c.uses("a b");
    Client::new("a b c d e")
        .fail("a", 5)
        .fail("b", 5)
        .fail("c", 5)
        .uses("a b c d e");
}

#[test]
fn reports_during_an_ejection_are_ignored() {
    let mut c = Client::new("a");
    c.fail("a", 5)
        .at(9)
        .report("a", true, 1)
        .fail("a", 8)
        .update(1, "a b")
        .uses("b");
    c.at(30).fail("a", 4).uses("a b");
}

#[test]
fn report_takes_effect_when_it_arrives() {
    let mut c = Client::new("a");
    let before = c.hold("a");
    c.fail("a", 5);
    let during = [(); 4].map(|()| c.hold("a"));
    c.resolver.report(before, false, 30);
    for guard in during {
        c.resolver.report(guard, false, 9000);
    }
    c.done += ", the first fails at 30 and the others at 9000";
    c.update(1, "a b").at(9059).uses("b");
    c.at(9060).uses("a b");
}

#[test]
fn removed_address_is_forgotten() {
    let mut c = Client::new("a");
    let (first, second) = (c.hold("a"), c.hold("a"));
    c.fail("a", 5)
        .update(1, "b")
        .resolver
        .report(first, false, 0);
    c.update(2, "a b")
        .fail("a", 4)
        .resolver
        .report(second, false, 0);
    c.done += ", the old calls have failed";
    c.uses("a b");
    c.fail("a", 1).at(30).uses("a b");
    let mut c = Client::new("a");
    let old = c.hold("a");
    let _new = c.update(1, "b").update(2, "a b").hold("a");
    drop(old);
    c.done += ", the old call is dropped";
    c.uses("b");
    Client::new("a b").update(1, "A b").uses("A b");
}

struct Client {
    resolver: Resolver,
    rng: Rng,
    now: u64,
    done: String,
}

impl Client {
    fn new(list: &str) -> Self {
        let mut client = Self {
            resolver: Resolver::default(),
            rng: Rng::new(1),
            now: 0,
            done: "a new resolver".into(),
        };
        client.update(0, list);
        client
    }

    fn update(&mut self, index: u64, list: &str) -> &mut Self {
        self.done += &format!("\non_update(index: {index}, [{list}])");
        self.resolver
            .on_update(index, &list.split_whitespace().collect::<Vec<_>>());
        self
    }

    fn at(&mut self, now: u64) -> &mut Self {
        self.done += &format!("\nthe clock advances to second {now}");
        self.now = now;
        self
    }

    fn pick(&mut self) -> Guard {
        no_panic!(
            self.resolver.pick(self.now, &mut self.rng),
            "{}\npick()",
            self.done
        )
        .unwrap_or_else(|| panic!("{}\nexpected a pick, got None", self.done))
    }

    fn call(&mut self, address: &str) -> Guard {
        (0..600)
            .map(|_| self.pick())
            .find(|guard| guard.address() == address)
            .unwrap_or_else(|| panic!("{}\n{address} is never picked", self.done))
    }

    fn hold(&mut self, address: &str) -> Guard {
        let guard = self.call(address);
        self.done += &format!("\na call to {address} begins");
        guard
    }

    fn report(&mut self, address: &str, success: bool, times: u32) -> &mut Self {
        for _ in 0..times {
            let guard = self.call(address);
            no_panic!(
                self.resolver.report(guard, success, self.now),
                "{}\nreport({address}, success: {success})",
                self.done
            );
        }
        let verb = if success { "succeeds" } else { "fails" };
        self.done += &format!("\na call to {address} {verb} ({times}x)");
        self
    }

    fn fail(&mut self, address: &str, times: u32) -> &mut Self {
        self.report(address, false, times)
    }

    #[track_caller]
    fn uses(&mut self, expected: &str) -> Vec<usize> {
        let mut counts = BTreeMap::new();
        for _ in 0..600 {
            *counts.entry(self.pick().address().to_string()).or_insert(0) += 1;
        }
        let got = counts.keys().cloned().collect::<Vec<_>>().join(" ");
        expect!(
            &got,
            expected,
            "{}\nthe instances chosen by 600 picks, each of whose guards is dropped at once",
            self.done
        );
        counts.into_values().collect()
    }
}
