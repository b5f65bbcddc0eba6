use std::collections::BTreeMap;
use std::fmt::Debug;

use super::Inventory;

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

/// Makes the calls on a new `Inventory`, and checks the results that follow a `=>`.
macro_rules! check {
    ($($method:ident $args:tt $(=> $expected:expr)?;)*) => {
        let (mut subject, mut calls) = (Inventory::new(), Vec::new());
        $(
            calls.push(format!("{}{}", stringify!($method), stringify!($args)));
            let _actual = subject.$method $args;
            $(same(&calls, &$expected, &_actual);)?
        )*
    };
}

/// Calls a part's first method, so that its tests stop here until you start it.
fn require_part(part: usize) {
    let mut subject = Inventory::new();
    match part {
        2 => subject.add_stock_at("east", "mug", 1),
        3 => _ = subject.hold("a", &[("mug", 1)], 1),
        4 => _ = subject.recount("main", "mug", 1),
        _ => {}
    }
}

#[test]
fn part_1_example() {
    check! {
        add_stock("mug", 5);
        add_stock("pen", 1);
        reserve("a", &[("mug", 2), ("pen", 1)]) => true;
        reserve("b", &[("mug", 1), ("pen", 1)]) => false;
        available("mug") => 3;
        cancel("a") => true;
        available("mug") => 5;
    }
}

#[test]
fn part_1_adds_stock() {
    check! {
        available("mug") => 0;
        add_stock("mug", 5);
        add_stock("pen", 1);
        add_stock("mug", 5_000_000_000);
        available("mug") => 5_000_000_005_u64;
        available("pen") => 1;
    }
}

#[test]
fn part_1_reserves_up_to_the_last_unit() {
    check! {
        add_stock("mug", 5);
        reserve("a", &[("mug", 2)]) => true;
        reserve("b", &[("mug", 4)]) => false;
        reserve("b", &[("mug", 3)]) => true;
        available("mug") => 0;
        reserve("c", &[("mug", 1)]) => false;
    }
}

#[test]
fn part_1_reserves_all_items_or_none() {
    check! {
        add_stock("mug", 5);
        add_stock("pen", 5);
        reserve("a", &[("mug", 1), ("hat", 1), ("pen", 1)]) => false;
        reserve("a", &[("mug", 1), ("pen", 6)]) => false;
        available("mug") => 5;
        available("pen") => 5;
        cancel("a") => false;
    }
}

#[test]
fn part_1_adds_up_a_repeated_sku() {
    check! {
        add_stock("mug", 5);
        add_stock("pen", 1);
        reserve("a", &[("mug", 3), ("pen", 1), ("mug", 3)]) => false;
        reserve("a", &[("mug", 1), ("pen", 1), ("mug", 3)]) => true;
        available("mug") => 1;
        cancel("a");
        available("mug") => 5;
    }
}

#[test]
fn part_1_rejects_the_id_of_an_open_order() {
    check! {
        add_stock("mug", 5);
        reserve("a", &[("mug", 1)]);
        reserve("a", &[("mug", 2)]) => false;
        available("mug") => 4;
        cancel("a");
        reserve("a", &[("mug", 2)]) => true;
        ship("a");
        reserve("a", &[("mug", 3)]) => true;
    }
}

#[test]
fn part_1_closes_an_order_only_once() {
    check! {
        add_stock("mug", 5);
        ship("a") => false;
        reserve("a", &[("mug", 1)]);
        reserve("b", &[("mug", 2)]);
        cancel("a") => true;
        ship("b") => true;
        cancel("a") => false;
        ship("a") => false;
        cancel("b") => false;
        ship("b") => false;
        available("mug") => 3;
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
        add_stock_at("east", "mug", 2);
        add_stock_at("west", "mug", 5);
        reserve("a", &[("mug", 3)]) => true;
        allocation("a") => [("west", "mug", 3)];
        reserve("b", &[("mug", 3)]) => true;
        allocation("b") => [("east", "mug", 2), ("west", "mug", 1)];
        available("mug") => 1;
    }
}

#[test]
fn part_2_counts_stock_by_warehouse() {
    require_part(2);
    check! {
        add_stock_at("east", "mug", 2);
        add_stock("mug", 3);
        add_stock_at("main", "mug", 4);
        available_at("main", "mug") => 7;
        available_at("east", "mug") => 2;
        available_at("east", "pen") => 0;
        available_at("west", "mug") => 0;
        available("mug") => 9;
    }
}

#[test]
fn part_2_prefers_the_first_warehouse_that_has_everything() {
    require_part(2);
    check! {
        add_stock_at("west", "mug", 9);
        add_stock_at("west", "pen", 9);
        add_stock_at("east", "mug", 9);
        add_stock("pen", 1);
        add_stock("mug", 2);
        reserve("a", &[("pen", 1), ("mug", 2)]);
        allocation("a") => [("main", "mug", 2), ("main", "pen", 1)];
        reserve("b", &[("pen", 1), ("mug", 2)]);
        allocation("b") => [("west", "mug", 2), ("west", "pen", 1)];
    }
}

#[test]
fn part_2_splits_in_alphabetical_order() {
    require_part(2);
    check! {
        add_stock_at("west", "mug", 9);
        add_stock("mug", 1);
        add_stock_at("east", "mug", 2);
        add_stock_at("east", "pen", 1);
        reserve("a", &[("pen", 1), ("mug", 4)]) => true;
        allocation("a") => [("east", "mug", 2), ("east", "pen", 1), ("main", "mug", 1), ("west", "mug", 1)];
    }
}

#[test]
fn part_2_warehouse_name_can_start_with_another() {
    require_part(2);
    check! {
        add_stock_at("eastbay", "leaf", 1);
        add_stock_at("east", "pen", 1);
        available_at("east", "bayleaf") => 0;
        reserve("a", &[("leaf", 1), ("pen", 1)]) => true;
        allocation("a") => [("east", "pen", 1), ("eastbay", "leaf", 1)];
    }
}

#[test]
fn part_2_lists_only_the_units_of_an_open_order() {
    require_part(2);
    check! {
        add_stock_at("east", "mug", 1);
        add_stock("mug", 2);
        add_stock_at("west", "mug", 2);
        reserve("a", &[("mug", 1)]);
        reserve("b", &[("mug", 1), ("mug", 2)]);
        allocation("b") => [("main", "mug", 2), ("west", "mug", 1)];
        ship("b");
        allocation("b") => EMPTY;
        allocation("c") => EMPTY;
    }
}

#[test]
fn part_2_cancels_and_ships_in_the_right_warehouses() {
    require_part(2);
    check! {
        add_stock_at("east", "mug", 2);
        add_stock_at("west", "mug", 2);
        reserve("a", &[("mug", 5)]) => false;
        reserve("a", &[("mug", 3)]);
        cancel("a");
        available_at("east", "mug") => 2;
        available_at("west", "mug") => 2;
        reserve("a", &[("mug", 3)]);
        ship("a");
        available_at("east", "mug") => 0;
        available_at("west", "mug") => 1;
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
        add_stock("mug", 5);
        hold("a", &[("mug", 2)], 60) => true;
        hold("b", &[("mug", 3)], 60) => true;
        advance_to(59);
        confirm("a") => true;
        advance_to(60);
        confirm("b") => false;
        available("mug") => 3;
    }
}

#[test]
fn part_3_hold_works_like_reserve() {
    require_part(3);
    check! {
        add_stock("mug", 5);
        hold("a", &[("mug", 6)], 10) => false;
        hold("a", &[("mug", 2)], 10) => true;
        reserve("a", &[("mug", 1)]) => false;
        reserve("b", &[("mug", 1)]);
        hold("b", &[("mug", 1)], 10) => false;
        allocation("a") => [("main", "mug", 2)];
        advance_to(10);
        available("mug") => 4;
    }
}

#[test]
fn part_3_expires_exactly_at_the_deadline() {
    require_part(3);
    check! {
        add_stock_at("east", "mug", 5);
        advance_to(1_700_000_000);
        hold("a", &[("mug", 2)], 10);
        advance_to(1_700_000_009);
        available("mug") => 3;
        advance_to(1_700_000_010);
        available_at("east", "mug") => 5;
        allocation("a") => EMPTY;
        cancel("a") => false;
    }
}

#[test]
fn part_3_expires_every_hold_that_is_due() {
    require_part(3);
    check! {
        add_stock("mug", 7);
        hold("a", &[("mug", 1)], 30);
        hold("b", &[("mug", 2)], 10);
        hold("c", &[("mug", 4)], 10);
        advance_to(25);
        available("mug") => 6;
        extend("b", 10) => false;
        confirm("c") => false;
    }
}

#[test]
fn part_3_extends_from_now_and_never_shortens() {
    require_part(3);
    check! {
        add_stock("mug", 1);
        hold("a", &[("mug", 1)], 10);
        advance_to(5);
        extend("a", 10) => true;
        extend("a", 1) => true;
        advance_to(14);
        available("mug") => 0;
        advance_to(15);
        available("mug") => 1;
    }
}

#[test]
fn part_3_confirmed_order_never_expires() {
    require_part(3);
    check! {
        add_stock("mug", 5);
        hold("a", &[("mug", 2)], 10);
        ship("a") => false;
        confirm("a") => true;
        confirm("a") => false;
        extend("a", 5) => false;
        advance_to(1000);
        ship("a") => true;
        available("mug") => 3;
    }
}

#[test]
fn part_3_reused_id_does_not_inherit_a_deadline() {
    require_part(3);
    check! {
        add_stock("mug", 5);
        hold("a", &[("mug", 1)], 10);
        hold("b", &[("mug", 1)], 10);
        cancel("a") => true;
        cancel("b");
        reserve("a", &[("mug", 1)]);
        hold("b", &[("mug", 2)], 20);
        advance_to(10);
        available("mug") => 2;
        advance_to(20);
        available("mug") => 4;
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
        add_stock_at("east", "mug", 5);
        add_stock_at("west", "mug", 2);
        hold("a", &[("mug", 3)], 60);
        reserve("b", &[("mug", 2)]);
        recount("east", "mug", 4) => EMPTY;
        allocation("a") => [("east", "mug", 2), ("west", "mug", 1)];
        recount("east", "mug", 2) => ["a"];
        available("mug") => 2;
    }
}

#[test]
fn part_4_count_includes_reserved_but_not_shipped_units() {
    require_part(4);
    check! {
        add_stock("mug", 9);
        reserve("a", &[("mug", 2)]);
        reserve("b", &[("mug", 3)]);
        ship("b");
        recount("main", "mug", 5) => EMPTY;
        available("mug") => 3;
        recount("main", "mug", 2) => EMPTY;
        cancel("a");
        available("mug") => 2;
        recount("east", "pen", 4) => EMPTY;
        available("pen") => 4;
    }
}

#[test]
fn part_4_displaces_the_newest_orders_first() {
    require_part(4);
    check! {
        add_stock("mug", 3);
        reserve("b", &[("mug", 1)]);
        reserve("a", &[("mug", 1)]);
        reserve("c", &[("mug", 1)]);
        recount("main", "mug", 1) => ["a", "c"];
        cancel("c") => false;
        recount("main", "mug", 0) => ["b"];
    }
}

#[test]
fn part_4_returns_canceled_ids_in_alphabetical_order() {
    require_part(4);
    check! {
        add_stock("mug", 3);
        reserve("b", &[("mug", 1)]);
        reserve("c", &[("mug", 1)]);
        reserve("a", &[("mug", 1)]);
        recount("main", "mug", 0) => ["a", "b", "c"];
    }
}

#[test]
fn part_4_displaces_holds_before_confirmed_orders() {
    require_part(4);
    check! {
        add_stock("mug", 3);
        hold("a", &[("mug", 1)], 10);
        hold("b", &[("mug", 1)], 5);
        reserve("c", &[("mug", 1)]);
        extend("a", 20);
        recount("main", "mug", 2) => ["b"];
        recount("main", "mug", 1) => ["a"];
    }
}

#[test]
fn part_4_leaves_other_orders_alone() {
    require_part(4);
    check! {
        add_stock("mug", 2);
        add_stock("pen", 1);
        add_stock_at("west", "mug", 1);
        reserve("a", &[("mug", 1)]);
        reserve("b", &[("mug", 1)]);
        reserve("c", &[("mug", 1)]);
        reserve("d", &[("pen", 1)]);
        add_stock_at("east", "mug", 9);
        add_stock_at("east", "pen", 9);
        recount("main", "mug", 1) => EMPTY;
        allocation("a") => [("main", "mug", 1)];
        allocation("b") => [("east", "mug", 1)];
        allocation("c") => [("west", "mug", 1)];
        allocation("d") => [("main", "pen", 1)];
    }
}

#[test]
fn part_4_displaced_order_releases_everything() {
    require_part(4);
    check! {
        add_stock("mug", 1);
        add_stock("pen", 1);
        add_stock_at("west", "pen", 1);
        reserve("a", &[("mug", 1), ("pen", 2)]);
        add_stock_at("east", "mug", 1);
        add_stock_at("east", "pen", 2);
        recount("main", "mug", 0) => EMPTY;
        allocation("a") => [("east", "mug", 1), ("east", "pen", 2)];
        recount("east", "mug", 0) => ["a"];
        available("pen") => 4;
    }
}

#[test]
fn part_4_allocates_the_last_displaced_order_first() {
    require_part(4);
    check! {
        add_stock("mug", 6);
        hold("a", &[("mug", 1)], 10);
        reserve("b", &[("mug", 3)]);
        reserve("c", &[("mug", 2)]);
        add_stock_at("west", "mug", 2);
        recount("main", "mug", 2) => ["c"];
        allocation("b") => [("main", "mug", 2), ("west", "mug", 1)];
        allocation("a") => [("west", "mug", 1)];
    }
}

#[test]
fn part_4_moved_order_keeps_its_age() {
    require_part(4);
    check! {
        add_stock("mug", 1);
        add_stock_at("west", "mug", 2);
        reserve("a", &[("mug", 1)]);
        reserve("b", &[("mug", 1)]);
        recount("main", "mug", 0) => EMPTY;
        recount("west", "mug", 1) => ["b"];
    }
}

#[test]
fn part_4_moved_hold_keeps_its_deadline() {
    require_part(4);
    check! {
        add_stock("mug", 1);
        add_stock_at("west", "mug", 1);
        hold("a", &[("mug", 1)], 10);
        advance_to(9);
        recount("main", "mug", 0) => EMPTY;
        available("mug") => 0;
        advance_to(10);
        available_at("west", "mug") => 1;
        available_at("main", "mug") => 0;
    }
}

#[test]
fn part_4_age_comes_from_the_call_that_opened_the_order() {
    require_part(4);
    check! {
        add_stock("mug", 3);
        reserve("c", &[("mug", 1)]);
        hold("a", &[("mug", 1)], 10);
        reserve("b", &[("mug", 1)]);
        confirm("a");
        cancel("c");
        reserve("c", &[("mug", 1)]);
        recount("main", "mug", 2) => ["c"];
        recount("main", "mug", 1) => ["b"];
    }
}

#[test]
fn part_4_rejected_call_does_not_make_an_order_newer() {
    require_part(4);
    check! {
        add_stock("mug", 3);
        reserve("a", &[("mug", 1)]);
        reserve("b", &[("mug", 1)]);
        reserve("a", &[("mug", 1)]) => false;
        hold("a", &[("mug", 1)], 10) => false;
        recount("main", "mug", 1) => ["b"];
    }
}

#[test]
fn part_4_matches_the_model_on_random_calls() {
    compare_with_model(4);
}

fn compare_with_model(part: usize) {
    require_part(part);
    seeded::cases(400, |rng| {
        let (mut subject, mut model) = (Inventory::new(), Model::default());
        let mut calls = Vec::new();
        macro_rules! both {
            ($method:ident($($arg:expr),*)) => {{
                let args: &[String] = &[$(format!("{:?}", $arg)),*];
                calls.push(format!("{}({})", stringify!($method), args.join(", ")));
                same(&calls, &model.$method($($arg),*), &subject.$method($($arg),*));
            }};
        }
        both!(add_stock("mug", 6));
        both!(add_stock("pen", 4));
        let mut now = 0;
        for _ in 0..=rng.size() / 2 {
            now += rng.range(0..=1);
            let order = *rng.pick(&["a", "b", "c", "d"]);
            let warehouse = *rng.pick(&["east", "main", "west"]);
            let (sku, n) = (*rng.pick(&["mug", "pen"]), rng.range(1..=4));
            let mut items = vec![(sku, n), (*rng.pick(&["mug", "pen"]), 1)];
            items.truncate(rng.range(1..=2));
            let (seconds, count) = (rng.range(1..=15), rng.range(0..=4));
            match rng.below([6, 11, 16, 19][part - 1]) {
                0 => both!(add_stock(sku, n)),
                1 => both!(available(sku)),
                2..=3 => both!(reserve(order, &items)),
                4 => both!(cancel(order)),
                5 => both!(ship(order)),
                6..=7 => both!(add_stock_at(warehouse, sku, n)),
                8 => both!(available_at(warehouse, sku)),
                9..=10 => both!(allocation(order)),
                11..=12 => both!(hold(order, &items, seconds)),
                13 => both!(extend(order, seconds)),
                14 => both!(confirm(order)),
                15 => both!(advance_to(now)),
                _ => both!(recount(warehouse, sku, count)),
            }
        }
    });
}

// The model solves all four parts, so don't read it until you have finished.

type Name = &'static str;
type Unit = (Name, Name);

/// Keeps each available or reserved unit as a (warehouse, SKU) pair in a list.
#[derive(Default)]
struct Model {
    free: Vec<Unit>,
    orders: BTreeMap<Name, Vec<Unit>>,
    oldest_first: Vec<Name>,
    deadlines: BTreeMap<Name, u64>,
    now: u64,
}

impl Model {
    fn add_stock(&mut self, sku: Name, quantity: u64) {
        self.add_stock_at("main", sku, quantity);
    }

    fn add_stock_at(&mut self, warehouse: Name, sku: Name, quantity: u64) {
        self.free.extend((0..quantity).map(|_| (warehouse, sku)));
    }

    fn available(&self, sku: Name) -> usize {
        self.free.iter().filter(|unit| unit.1 == sku).count()
    }

    fn available_at(&self, warehouse: Name, sku: Name) -> usize {
        self.free
            .iter()
            .filter(|it| **it == (warehouse, sku))
            .count()
    }

    fn fill(&mut self, order: Name, skus: Vec<Name>) -> bool {
        self.free.sort();
        for warehouse in ["east", "main", "west", "any"] {
            let mut missing = skus.clone();
            let (taken, left) = self.free.iter().partition(|unit| {
                let at = missing.iter().position(|sku| *sku == unit.1);
                let at = at.filter(|_| [unit.0, "any"].contains(&warehouse));
                at.map(|at| missing.remove(at)).is_some()
            });
            if missing.is_empty() {
                self.free = left;
                self.orders.insert(order, taken);
                return true;
            }
        }
        false
    }

    fn reserve(&mut self, order: Name, items: &[(Name, u64)]) -> bool {
        let skus = items.iter().flat_map(|&(sku, n)| vec![sku; n as usize]);
        if self.orders.contains_key(order) || !self.fill(order, skus.collect()) {
            return false;
        }
        self.oldest_first.retain(|other| *other != order);
        self.oldest_first.push(order);
        true
    }

    fn cancel(&mut self, order: Name) -> bool {
        self.deadlines.remove(order);
        let units = self.orders.remove(order);
        self.free.extend(units.iter().flatten());
        units.is_some()
    }

    fn ship(&mut self, order: Name) -> bool {
        !self.deadlines.contains_key(order) && self.orders.remove(order).is_some()
    }

    fn allocation(&self, order: Name) -> Vec<(Name, Name, usize)> {
        let units = self.orders.get(order).cloned().unwrap_or_default();
        let runs = units.chunk_by(|a, b| a == b);
        runs.map(|run| (run[0].0, run[0].1, run.len())).collect()
    }

    fn hold(&mut self, order: Name, items: &[(Name, u64)], seconds: u64) -> bool {
        let reserved = self.reserve(order, items);
        if reserved {
            self.deadlines.insert(order, self.now + seconds);
        }
        reserved
    }

    fn extend(&mut self, order: Name, seconds: u64) -> bool {
        let deadline = self.deadlines.get_mut(order);
        deadline
            .map(|at| *at = (self.now + seconds).max(*at))
            .is_some()
    }

    fn confirm(&mut self, order: Name) -> bool {
        self.deadlines.remove(order).is_some()
    }

    fn advance_to(&mut self, now: u64) {
        self.now = now;
        for (order, at) in self.deadlines.clone() {
            if at <= now {
                self.cancel(order);
            }
        }
    }

    fn recount(&mut self, warehouse: Name, sku: Name, count: u64) -> Vec<Name> {
        let unit = (warehouse, sku);
        let reserved = |model: &Self| {
            let units = model.orders.values().flatten();
            units.filter(|it| **it == unit).count() as u64
        };
        let (mut orders, mut displaced, mut canceled) = (self.oldest_first.clone(), vec![], vec![]);
        orders.retain(|order| self.orders.get(order).is_some_and(|it| it.contains(&unit)));
        orders.sort_by_key(|order| self.deadlines.contains_key(order));
        while reserved(self) > count {
            let order = orders.pop().unwrap();
            let units = self.orders.remove(order).unwrap();
            displaced.push((order, units.iter().map(|unit| unit.1).collect()));
            self.free.extend(units);
        }
        self.free.retain(|other| *other != unit);
        self.add_stock_at(warehouse, sku, count - reserved(self));
        for (order, skus) in displaced.into_iter().rev() {
            if !self.fill(order, skus) {
                self.cancel(order);
                canceled.push(order);
            }
        }
        canceled.sort();
        canceled
    }
}

/// Lets the tests compile before you have written the later parts. A type's own methods take
/// priority over a trait's.
#[allow(dead_code)]
trait LaterParts {
    fn add_stock_at(&mut self, _: &str, _: &str, _: u64) {
        todo!("step 2: add the method `add_stock_at`")
    }

    fn available_at(&mut self, _: &str, _: &str) -> u64 {
        todo!("step 2: add the method `available_at`")
    }

    fn allocation(&mut self, _: &str) -> Vec<(String, String, u64)> {
        todo!("step 2: add the method `allocation`")
    }

    fn hold(&mut self, _: &str, _: &[(&str, u64)], _: u64) -> bool {
        todo!("step 3: add the method `hold`")
    }

    fn extend(&mut self, _: &str, _: u64) -> bool {
        todo!("step 3: add the method `extend`")
    }

    fn confirm(&mut self, _: &str) -> bool {
        todo!("step 3: add the method `confirm`")
    }

    fn advance_to(&mut self, _: u64) {
        todo!("step 3: add the method `advance_to`")
    }

    fn recount(&mut self, _: &str, _: &str, _: u64) -> Vec<String> {
        todo!("step 4: add the method `recount`")
    }
}

impl LaterParts for Inventory {}
