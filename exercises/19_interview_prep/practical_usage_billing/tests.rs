use std::collections::BTreeMap;
use std::fmt::Debug;

use super::Billing;

const NONE: Option<()> = None;
const EMPTY: [(); 0] = [];

#[track_caller]
fn same(calls: &[String], expected: &dyn Debug, actual: &dyn Debug) {
    let (expected, actual) = (format!("{expected:?}"), format!("{actual:?}"));
    if let [earlier @ .., last] = calls
        && expected != actual
    {
        let earlier = if earlier.is_empty() {
            "none".to_string()
        } else {
            earlier.join(", ")
        };
        let actual = format_args!("{actual}\nearlier calls: {earlier}");
        counted::fail(last, expected, actual);
    }
}

/// Makes the calls on a new `Billing`, and checks the results that follow a `=>`.
macro_rules! check {
    ($($method:ident $args:tt $(=> $expected:expr)?;)*) => {
        let (mut subject, mut calls) = (Billing::new(), Vec::new());
        $(
            calls.push(format!("{}{}", stringify!($method), stringify!($args)));
            let _actual = subject.$method $args;
            $(same(&calls, &$expected, &_actual);)?
        )*
    };
}

/// Calls a part's first method, so that its tests stop here until you start it.
fn require_part(part: usize) {
    let mut subject = Billing::new();
    match part {
        2 => _ = subject.add_tier("basic", 1, 1),
        3 => _ = subject.change_plan("acme", "basic", 1),
        4 => _ = subject.invoice("acme"),
        _ => {}
    }
}

#[test]
fn part_1_example() {
    check! {
        add_plan("basic", 500, 10) => true;
        subscribe("acme", "basic") => true;
        record("acme", "a", 3, 20) => true;
        record("acme", "a", 3, 20) => false;
        record("acme", "b", 30, 1) => true;
        amount("acme", 0) => Some(700);
        amount("acme", 1) => Some(510);
    }
}

#[test]
fn part_1_charges_the_fee_without_usage() {
    check! {
        add_plan("basic", 500, 10) => true;
        amount("acme", 0) => NONE;
        subscribe("acme", "basic") => true;
        amount("acme", 0) => Some(500);
        amount("acme", 700) => Some(500);
    }
}

#[test]
fn part_1_rejects_duplicate_and_unknown_names() {
    check! {
        subscribe("acme", "basic") => false;
        record("acme", "a", 0, 1) => false;
        add_plan("basic", 0, 10);
        add_plan("basic", 9, 9) => false;
        add_plan("pro", 900, 1);
        subscribe("acme", "basic") => true;
        record("acme", "a", 0, 1) => true;
        subscribe("acme", "pro") => false;
        amount("acme", 0) => Some(10);
        amount("acme", 1) => Some(0);
    }
}

#[test]
fn part_1_adds_up_the_usage_of_each_period() {
    check! {
        add_plan("basic", 0, 1);
        subscribe("acme", "basic");
        record("acme", "a", 60, 1000);
        record("acme", "b", 30, 1);
        record("acme", "c", 29, 100);
        record("acme", "d", 59, 10);
        record("acme", "e", 30, 1);
        amount("acme", 0) => Some(100);
        amount("acme", 1) => Some(12);
        amount("acme", 2) => Some(1000);
    }
}

#[test]
fn part_1_counts_an_event_once() {
    check! {
        add_plan("basic", 0, 1);
        subscribe("acme", "basic");
        record("acme", "a", 0, 5) => true;
        record("acme", "b", 0, 0) => true;
        record("acme", "a", 40, 7) => false;
        record("acme", "b", 0, 9) => false;
        amount("acme", 0) => Some(5);
        amount("acme", 1) => Some(0);
    }
}

#[test]
fn part_1_keeps_customers_separate() {
    check! {
        add_plan("basic", 0, 3);
        subscribe("acme", "basic");
        subscribe("zeta", "basic");
        record("acme", "a", 0, 5_000_000_000);
        record("zeta", "a", 0, 1) => true;
        amount("acme", 0) => Some(15_000_000_000_u64);
        amount("zeta", 0) => Some(3);
    }
}

#[test]
fn part_1_customer_name_can_start_with_another() {
    check! {
        add_plan("basic", 0, 1);
        subscribe("acme", "basic");
        subscribe("acmeco", "basic");
        record("acme", "copy", 0, 5);
        record("acmeco", "py", 0, 2) => true;
        amount("acme", 0) => Some(5);
        amount("acmeco", 0) => Some(2);
    }
}

#[test]
fn part_1_matches_the_model_on_random_calls() {
    compare_with_model(1);
}

#[test]
fn part_2_example() {
    require_part(2);
    check! {
        add_plan("basic", 500, 0);
        subscribe("acme", "basic");
        record("acme", "a", 3, 350);
        add_tier("basic", 300, 4) => true;
        add_tier("basic", 100, 10) => true;
        breakdown("acme", 0) => [(0, 100), (4, 50), (10, 200)];
        amount("acme", 0) => Some(2700);
    }
}

#[test]
fn part_2_tier_starts_after_its_threshold() {
    require_part(2);
    check! {
        add_plan("basic", 0, 10);
        subscribe("acme", "basic");
        add_tier("basic", 100, 1) => true;
        record("acme", "a", 0, 60);
        record("acme", "b", 29, 40);
        breakdown("acme", 0) => [(10, 100)];
        record("acme", "c", 5, 1);
        amount("acme", 0) => Some(1001);
    }
}

#[test]
fn part_2_rejects_an_unknown_plan_or_a_repeated_threshold() {
    require_part(2);
    check! {
        add_tier("basic", 5, 9) => false;
        add_plan("basic", 0, 10);
        add_plan("pro", 0, 10);
        add_tier("pro", 5, 2) => true;
        add_tier("pro", 6, 2);
        add_tier("basic", 5, 1) => true;
        add_tier("basic", 5, 3) => false;
        subscribe("acme", "basic");
        record("acme", "a", 0, 7);
        amount("acme", 0) => Some(52);
    }
}

#[test]
fn part_2_tiers_can_be_added_in_any_order() {
    require_part(2);
    check! {
        add_plan("basic", 0, 4);
        add_tier("basic", 20, 2);
        add_tier("basic", 30, 1);
        add_tier("basic", 10, 3);
        subscribe("acme", "basic");
        record("acme", "a", 0, 5_000_000_030);
        breakdown("acme", 0) => [(1, 5_000_000_000_u64), (2, 10), (3, 10), (4, 10)];
    }
}

#[test]
fn part_2_tier_belongs_to_one_plan() {
    require_part(2);
    check! {
        add_plan("basic", 0, 10);
        add_plan("pro", 0, 9);
        add_tier("basic", 5, 1);
        add_tier("pro", 5, 2) => true;
        add_tier("basic", 2, 3);
        subscribe("acme", "pro");
        record("acme", "a", 0, 6);
        breakdown("acme", 0) => [(2, 1), (9, 5)];
    }
}

#[test]
fn part_2_counts_each_period_and_customer_from_one() {
    require_part(2);
    check! {
        add_plan("basic", 0, 10);
        add_tier("basic", 5, 1);
        subscribe("acme", "basic");
        subscribe("zeta", "basic");
        record("acme", "a", 29, 6);
        record("acme", "b", 30, 4);
        record("zeta", "a", 0, 4);
        amount("acme", 1) => Some(40);
        amount("zeta", 0) => Some(40);
    }
}

#[test]
fn part_2_breakdown_merges_equal_prices() {
    require_part(2);
    check! {
        breakdown("acme", 0) => EMPTY;
        add_plan("basic", 0, 7);
        subscribe("acme", "basic");
        add_tier("basic", 2, 0);
        add_tier("basic", 5, 7);
        breakdown("acme", 0) => EMPTY;
        record("acme", "a", 0, 9);
        breakdown("acme", 0) => [(0, 3), (7, 6)];
    }
}

#[test]
fn part_2_matches_the_model_on_random_calls() {
    compare_with_model(2);
}

#[test]
fn part_3_example() {
    require_part(3);
    check! {
        add_plan("basic", 500, 10);
        add_plan("pro", 3000, 0);
        add_tier("pro", 300, 2);
        subscribe("acme", "basic");
        record("acme", "a", 19, 5);
        record("acme", "b", 20, 150);
        change_plan("acme", "pro", 20) => true;
        breakdown("acme", 0) => [(0, 100), (2, 50), (10, 5)];
        amount("acme", 0) => Some(1483);
    }
}

#[test]
fn part_3_rejects_an_unknown_customer_or_plan() {
    require_part(3);
    check! {
        add_plan("basic", 0, 1);
        change_plan("acme", "basic", 5) => false;
        plan_on("acme", 5) => NONE;
        subscribe("acme", "basic");
        change_plan("acme", "pro", 5) => false;
        plan_on("acme", 5) => Some("basic");
    }
}

#[test]
fn part_3_changes_can_arrive_in_any_order() {
    require_part(3);
    check! {
        add_plan("basic", 0, 1);
        add_plan("pro", 0, 1);
        add_plan("team", 0, 1);
        subscribe("acme", "basic");
        change_plan("acme", "team", 50) => true;
        change_plan("acme", "pro", 10) => true;
        plan_on("acme", 9) => Some("basic");
        plan_on("acme", 10) => Some("pro");
        plan_on("acme", 49) => Some("pro");
        plan_on("acme", 20000) => Some("team");
    }
}

#[test]
fn part_3_change_replaces_one_for_the_same_day() {
    require_part(3);
    check! {
        add_plan("basic", 30, 1);
        add_plan("pro", 300, 1);
        subscribe("acme", "pro");
        change_plan("acme", "basic", 0) => true;
        change_plan("acme", "basic", 40);
        change_plan("acme", "pro", 40) => true;
        amount("acme", 0) => Some(30);
        amount("acme", 1) => Some(210);
        amount("acme", 2) => Some(300);
    }
}

#[test]
fn part_3_prices_usage_by_the_plan_of_its_day() {
    require_part(3);
    check! {
        add_plan("basic", 0, 100);
        add_plan("pro", 0, 1);
        subscribe("acme", "basic");
        record("acme", "a", 10, 3);
        change_plan("acme", "pro", 10);
        record("acme", "b", 9, 2);
        amount("acme", 0) => Some(203);
    }
}

#[test]
fn part_3_rounds_each_fee_down_once() {
    require_part(3);
    check! {
        add_plan("basic", 100, 0);
        add_plan("pro", 100, 0);
        subscribe("acme", "basic");
        change_plan("acme", "pro", 2);
        change_plan("acme", "basic", 28);
        amount("acme", 0) => Some(99);
    }
}

#[test]
fn part_3_combines_separate_days_on_the_same_plan() {
    require_part(3);
    check! {
        add_plan("basic", 0, 10);
        add_tier("basic", 30, 1);
        add_plan("pro", 0, 10);
        subscribe("acme", "basic");
        change_plan("acme", "pro", 10);
        change_plan("acme", "basic", 20);
        record("acme", "a", 0, 25);
        record("acme", "b", 15, 7);
        record("acme", "c", 29, 1);
        breakdown("acme", 0) => [(1, 6), (10, 27)];
    }
}

#[test]
fn part_3_higher_tier_wins_when_thresholds_become_equal() {
    require_part(3);
    check! {
        add_plan("basic", 0, 0);
        add_plan("pro", 0, 9);
        add_tier("pro", 29, 7);
        add_tier("pro", 10, 8);
        add_tier("pro", 60, 5);
        add_tier("pro", 89, 6);
        subscribe("acme", "basic");
        change_plan("acme", "pro", 29);
        record("acme", "a", 29, 3);
        breakdown("acme", 0) => [(6, 1), (7, 2)];
    }
}

#[test]
fn part_3_prorates_without_floating_point_errors() {
    require_part(3);
    check! {
        add_plan("basic", 490, 2);
        add_tier("basic", 490, 1);
        add_plan("pro", 300, 4);
        add_tier("pro", 300, 3);
        add_plan("free", 0, 0);
        subscribe("acme", "basic");
        change_plan("acme", "pro", 15);
        change_plan("acme", "free", 26);
        amount("acme", 0) => Some(355);
        record("acme", "a", 0, 246);
        record("acme", "b", 15, 111);
        breakdown("acme", 0) => [(1, 1), (2, 245), (3, 1), (4, 110)];
    }
}

#[test]
fn part_3_matches_the_model_on_random_calls() {
    compare_with_model(3);
}

#[test]
fn part_4_example() {
    require_part(4);
    check! {
        add_plan("basic", 100, 10);
        subscribe("acme", "basic");
        record("acme", "a", 3, 20);
        invoice("acme") => Some((0, 300));
        add_tier("basic", 5, 1);
        record("acme", "b", 29, 4);
        amount("acme", 0) => Some(340);
        invoice("acme") => Some((1, 140));
    }
}

#[test]
fn part_4_invoices_each_period_in_turn() {
    require_part(4);
    check! {
        invoice("acme") => NONE;
        add_plan("basic", 100, 1);
        subscribe("acme", "basic");
        subscribe("zeta", "basic");
        record("acme", "a", 30, 5);
        invoice("acme") => Some((0, 100));
        invoice("acme") => Some((1, 105));
        invoice("zeta") => Some((0, 100));
        invoice("acme") => Some((2, 100));
    }
}

#[test]
fn part_4_bills_late_usage_once_at_the_price_of_its_period() {
    require_part(4);
    check! {
        add_plan("basic", 0, 10);
        add_tier("basic", 5, 1);
        subscribe("acme", "basic");
        record("acme", "a", 0, 4);
        invoice("acme") => Some((0, 40));
        invoice("acme") => Some((1, 0));
        record("acme", "b", 0, 3);
        invoice("acme") => Some((2, 12));
        invoice("acme") => Some((3, 0));
    }
}

#[test]
fn part_4_voids_an_event_once_and_keeps_its_id() {
    require_part(4);
    check! {
        void_event("acme", "a") => false;
        add_plan("basic", 0, 1);
        subscribe("acme", "basic");
        void_event("acme", "a") => false;
        record("acme", "a", 0, 5) => true;
        record("acme", "b", 0, 2);
        record("acme", "c", 0, 0);
        void_event("acme", "a") => true;
        void_event("acme", "a") => false;
        void_event("acme", "c") => true;
        record("acme", "a", 0, 5) => false;
        amount("acme", 0) => Some(2);
    }
}

#[test]
fn part_4_carries_credit_forward() {
    require_part(4);
    check! {
        add_plan("basic", 100, 1);
        subscribe("acme", "basic");
        record("acme", "a", 0, 250);
        invoice("acme") => Some((0, 350));
        void_event("acme", "a");
        invoice("acme") => Some((1, 0));
        invoice("acme") => Some((2, 0));
        invoice("acme") => Some((3, 50));
        invoice("acme") => Some((4, 100));
    }
}

#[test]
fn part_4_new_tier_skips_only_invoiced_periods() {
    require_part(4);
    check! {
        add_plan("basic", 0, 10);
        subscribe("acme", "basic");
        subscribe("zeta", "basic");
        record("acme", "a", 0, 8);
        record("acme", "b", 30, 8);
        record("zeta", "a", 0, 8);
        invoice("acme");
        add_tier("basic", 5, 1);
        breakdown("acme", 0) => [(10, 8)];
        amount("zeta", 0) => Some(53);
        invoice("acme") => Some((1, 53));
        add_tier("basic", 2, 0);
        invoice("acme") => Some((2, 0));
    }
}

#[test]
fn part_4_backdated_change_uses_the_tiers_from_the_invoice() {
    require_part(4);
    check! {
        add_plan("basic", 0, 10);
        add_plan("pro", 0, 5);
        add_tier("pro", 2, 3);
        subscribe("acme", "basic");
        record("acme", "a", 0, 8);
        invoice("acme");
        add_tier("pro", 4, 1);
        change_plan("acme", "pro", 0);
        amount("acme", 0) => Some(28);
    }
}

#[test]
fn part_4_backdated_change_can_use_a_newer_plan() {
    require_part(4);
    check! {
        add_plan("basic", 0, 10);
        subscribe("acme", "basic");
        record("acme", "a", 0, 8);
        invoice("acme") => Some((0, 80));
        add_plan("pro", 30, 20);
        add_tier("pro", 1, 0);
        change_plan("acme", "pro", 0);
        invoice("acme") => Some((1, 140));
    }
}

#[test]
fn part_4_matches_the_model_on_random_calls() {
    compare_with_model(4);
}

fn compare_with_model(part: usize) {
    require_part(part);
    seeded::cases(400, |rng| {
        let (mut subject, mut model) = (Billing::new(), Model::default());
        let mut calls = Vec::new();
        macro_rules! both {
            ($method:ident($($arg:expr),*)) => {{
                let args: &[String] = &[$(format!("{:?}", $arg)),*];
                calls.push(format!("{}({})", stringify!($method), args.join(", ")));
                same(&calls, &model.$method($($arg),*), &subject.$method($($arg),*));
            }};
        }
        both!(add_plan("basic", 100, 7));
        both!(add_plan("pro", 250, 3));
        both!(subscribe("acme", "basic"));
        for _ in 0..=rng.size() / 2 {
            let customer = *rng.pick(&["acme", "acme", "zeta"]);
            let plan = *rng.pick(&["basic", "pro", "team"]);
            let event = *rng.pick(&["a", "b", "c", "d", "e", "f"]);
            let (day, period) = (rng.range(0..60), rng.range(0..2));
            let (n, price) = (rng.range(0..12), rng.range(0..8));
            match rng.below([7, 10, 13, 16][part - 1]) {
                0 => both!(add_plan(plan, 10 * n, price)),
                1 => both!(subscribe(customer, plan)),
                2..=4 => both!(record(customer, event, day, n)),
                5..=6 => both!(amount(customer, period)),
                7..=8 => both!(add_tier(plan, n + 1, price)),
                9 => both!(breakdown(customer, period)),
                10..=11 => both!(change_plan(customer, plan, day)),
                12 => both!(plan_on(customer, day)),
                13..=14 => both!(invoice(customer)),
                _ => both!(void_event(customer, event)),
            }
        }
    });
}

// The model solves all four parts, so don't read it until you have finished.

type Name = &'static str;
type Tiers = BTreeMap<(Name, u64), u64>;

/// Prices one unit at a time, and copies all the tiers for each invoice.
#[derive(Default)]
struct Model {
    plans: BTreeMap<Name, (u64, u64)>,
    tiers: Tiers,
    changes: BTreeMap<(Name, u64), Name>,
    events: BTreeMap<(Name, Name), Option<(u64, u64)>>,
    copies: BTreeMap<(Name, u64), Tiers>,
    billed: BTreeMap<Name, u64>,
}

fn insert_new<K: Ord, V>(map: &mut BTreeMap<K, V>, key: K, value: V) -> bool {
    !map.contains_key(&key) && map.insert(key, value).is_none()
}

impl Model {
    fn add_plan(&mut self, plan: Name, fee: u64, unit_price: u64) -> bool {
        insert_new(&mut self.plans, plan, (fee, unit_price))
    }

    fn subscribe(&mut self, customer: Name, plan: Name) -> bool {
        self.plans.contains_key(plan) && insert_new(&mut self.changes, (customer, 0), plan)
    }

    fn record(&mut self, customer: Name, event: Name, day: u64, units: u64) -> bool {
        self.plan_on(customer, 0).is_some()
            && insert_new(&mut self.events, (customer, event), Some((day, units)))
    }

    fn add_tier(&mut self, plan: Name, above: u64, unit_price: u64) -> bool {
        self.plans.contains_key(plan) && insert_new(&mut self.tiers, (plan, above), unit_price)
    }

    fn change_plan(&mut self, customer: Name, plan: Name, day: u64) -> bool {
        let valid = self.plan_on(customer, 0).is_some() && self.plans.contains_key(plan);
        if valid {
            self.changes.insert((customer, day), plan);
        }
        valid
    }

    fn plan_on(&self, customer: Name, day: u64) -> Option<Name> {
        let changes = self.changes.range((customer, 0)..=(customer, day));
        changes.map(|(_, plan)| *plan).next_back()
    }

    /// Returns the amount and the units by price.
    fn price(&self, customer: Name, period: u64) -> Option<(u64, BTreeMap<u64, u64>)> {
        let tiers = self.copies.get(&(customer, period)).unwrap_or(&self.tiers);
        let mut used: BTreeMap<Name, (u64, u64)> = BTreeMap::new();
        for day in 30 * period..30 * period + 30 {
            used.entry(self.plan_on(customer, day)?).or_default().0 += 1;
        }
        for (key, event) in &self.events {
            if let Some((day, units)) = *event
                && (key.0, day / 30) == (customer, period)
            {
                used.get_mut(self.plan_on(customer, day)?)?.1 += units;
            }
        }
        let (mut amount, mut prices) = (0, BTreeMap::new());
        for (plan, (days, units)) in used {
            amount += self.plans[plan].0 * days / 30;
            for number in 1..=units {
                let mut tiers = tiers.iter();
                let tier = tiers.rfind(|(key, _)| key.0 == plan && key.1 * days / 30 < number);
                let price = tier.map_or(self.plans[plan].1, |(_, price)| *price);
                amount += price;
                *prices.entry(price).or_default() += 1;
            }
        }
        Some((amount, prices))
    }

    fn amount(&self, customer: Name, period: u64) -> Option<u64> {
        Some(self.price(customer, period)?.0)
    }

    fn breakdown(&self, customer: Name, period: u64) -> Vec<(u64, u64)> {
        Vec::from_iter(self.price(customer, period).unwrap_or_default().1)
    }

    fn invoice(&mut self, customer: Name) -> Option<(u64, u64)> {
        self.plan_on(customer, 0)?;
        let period = self.copies.keys().filter(|key| key.0 == customer).count() as u64;
        self.copies.insert((customer, period), self.tiers.clone());
        let total: u64 = (0..=period).flat_map(|it| self.amount(customer, it)).sum();
        let before = self.billed.remove(customer).unwrap_or(0);
        self.billed.insert(customer, total.max(before));
        Some((period, total.max(before) - before))
    }

    fn void_event(&mut self, customer: Name, event: Name) -> bool {
        let event = self.events.get_mut(&(customer, event));
        event.and_then(Option::take).is_some()
    }
}

/// Lets the tests compile before you have written the later parts. A type's own methods take
/// priority over a trait's.
#[allow(dead_code)]
trait LaterParts {
    fn add_tier(&mut self, _: &str, _: u64, _: u64) -> bool {
        todo!("step 2: add the method `add_tier`")
    }

    fn breakdown(&mut self, _: &str, _: u64) -> Vec<(u64, u64)> {
        todo!("step 2: add the method `breakdown`")
    }

    fn change_plan(&mut self, _: &str, _: &str, _: u64) -> bool {
        todo!("step 3: add the method `change_plan`")
    }

    fn plan_on(&mut self, _: &str, _: u64) -> Option<String> {
        todo!("step 3: add the method `plan_on`")
    }

    fn invoice(&mut self, _: &str) -> Option<(u64, u64)> {
        todo!("step 4: add the method `invoice`")
    }

    fn void_event(&mut self, _: &str, _: &str) -> bool {
        todo!("step 4: add the method `void_event`")
    }
}

impl LaterParts for Billing {}
