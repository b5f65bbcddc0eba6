//! Repeats a scenario with a fault or a race at each of a function's calls, whichever calls it makes.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use seeded::Rng;

use crate::{Call, Fault, Function, Shop, Stage};

/// A lasting fault ends after this many invocations, which is too few to cause a dead letter.
const OUTAGE_INVOCATIONS: usize = 3;
/// It also ends after this many calls, in case the function retries until it succeeds.
const OUTAGE_CALLS: usize = 12;
const RANDOM_FAULTS: usize = 8;

/// A call in a run without faults.
#[derive(Clone)]
struct Point {
    function: Function,
    /// The number of calls that the function made before this one.
    index: usize,
    operation: String,
    is_read: bool,
}

impl Stage {
    /// Runs `scenario` once for each fault at each call that `function` makes.
    pub fn with_each_fault(self, function: Function, scenario: impl Fn(&Shop)) {
        for point in self.points(function, &scenario) {
            // A read has no effect, so the other faults look the same as these.
            let faults: &[Fault] = if point.is_read {
                &[Fault::Throttled, Fault::LostResponse]
            } else {
                &Fault::SURVIVABLE
            };
            for &fault in faults
                .iter()
                .filter(|fault| fault.applies_to(&point.operation))
            {
                let shop = self.shop();
                shop.at_call(function, point.index, move |_, _| Some(fault));
                scenario(&shop);
            }
        }
    }

    /// Like [`Stage::with_each_fault`], but the operation keeps failing for several invocations,
    /// which exhausts any retries within the function.
    pub fn with_each_outage(self, function: Function, scenario: impl Fn(&Shop)) {
        for point in self.points(function, &scenario) {
            let faults: &[Fault] = if point.is_read {
                &[Fault::Throttled]
            } else {
                &[Fault::Throttled, Fault::Conflict, Fault::LostResponse]
            };
            for &fault in faults
                .iter()
                .filter(|fault| fault.applies_to(&point.operation))
            {
                let (shop, operation) = (self.shop(), point.operation.clone());
                let (mut calls, mut failures, mut first) = (0, 0, None);
                shop.intercept(move |shop, call| {
                    let is_target = call.invocation.function == function;
                    calls += usize::from(is_target);
                    if !is_target || calls <= point.index || call.operation != operation {
                        return None;
                    }
                    let invocation = shop.invocations(function).len();
                    failures += 1;
                    let lasts = invocation - *first.get_or_insert(invocation) < OUTAGE_INVOCATIONS;
                    (lasts && failures <= OUTAGE_CALLS).then_some(fault)
                });
                scenario(&shop);
            }
        }
    }

    /// Runs `scenario` once for each call that `function` makes, holding that call back while
    /// `meanwhile` runs. `check` then gets the results of both.
    pub fn with_each_race<A, B: 'static>(
        self,
        function: Function,
        scenario: impl Fn(&Shop) -> A,
        meanwhile: fn(&Shop, &Call) -> B,
        check: impl Fn(&Shop, A, B),
    ) {
        for point in self.points(function, &|shop| drop(scenario(shop))) {
            let (shop, rival) = (self.shop(), Rc::new(Cell::new(None)));
            let slot = rival.clone();
            shop.at_call(function, point.index, move |shop, call| {
                slot.set(Some(shop.while_delayed(call, meanwhile)));
                None
            });
            let result = scenario(&shop);
            if let Some(rival) = rival.take() {
                check(&shop, result, rival);
            }
        }
    }

    /// Like [`Stage::with_each_race`], while the staff change either the price or the units of `book`.
    /// If both changed, a condition on one attribute would happen to protect the other.
    pub fn with_each_product_change(self, function: Function, scenario: impl Fn(&Shop)) {
        let changes: [fn(&Shop, &Call); 2] = [
            |shop, _| shop.restock("book", 0, 999),
            |shop, _| shop.restock("book", 5, 1_200),
        ];
        for change in changes {
            self.with_each_race(function, &scenario, change, |_, (), ()| {});
        }
    }

    /// Runs `scenario` once for each of `functions`, killing its process after a write that the seed
    /// selects. Each kill costs a cold start, so [`Fault::Disconnected`] covers the other writes.
    pub fn with_sampled_kills(self, functions: &[Function], scenario: impl Fn(&Shop)) {
        let all = self.all_points(&scenario);
        seeded::cases(1, |rng| {
            for &function in functions {
                let mut writes = points_of(function, &all);
                writes.retain(|point| !point.is_read);
                let shop = self.shop();
                shop.at_call(function, rng.pick(&writes).index, |_, _| {
                    Some(Fault::Killed)
                });
                scenario(&shop);
            }
        });
    }

    /// Places random orders that compete for the stock, with random faults, duplicates and races.
    pub fn with_random_orders(self, cases: usize) {
        seeded::cases(cases, |rng| {
            let shop = self.shop();
            shop.inject_random_faults(rng.fork());
            for id in ["o1", "o10", "o2", "o3"] {
                let mut items = ["book", "pen", "lamp"].map(|sku| (sku, rng.range(1..=6)));
                rng.shuffle(&mut items);
                let card = if rng.chance(0.3) { "stolen" } else { "visa" };
                shop.place(id, card, &items[..rng.range(1..=3)]);
                if rng.chance(0.3) {
                    shop.aws.work();
                }
            }
            shop.deliver();
            shop.heal();
            shop.redrive();
            shop.settle();
        });
    }

    fn points(self, function: Function, scenario: &dyn Fn(&Shop)) -> Vec<Point> {
        points_of(function, &self.all_points(scenario))
    }

    fn all_points(self, scenario: &dyn Fn(&Shop)) -> Vec<Point> {
        let (shop, points) = (self.shop(), Rc::new(RefCell::new(Vec::<Point>::new())));
        let seen = points.clone();
        shop.intercept(move |_, call| {
            let (mut seen, function) = (seen.borrow_mut(), call.invocation.function);
            let index = seen.iter().filter(|it| it.function == function).count();
            seen.push(Point {
                function,
                index,
                operation: call.operation.clone(),
                is_read: call.is_read(),
            });
            None
        });
        scenario(&shop);
        points.take()
    }
}

fn points_of(function: Function, all: &[Point]) -> Vec<Point> {
    let points = Vec::from_iter(all.iter().filter(|it| it.function == function).cloned());
    assert!(!points.is_empty(), "{function} made no calls");
    points
}

impl Shop {
    /// Like [`Shop::intercept`], for only one of a function's calls, counting from 0.
    pub fn at_call(
        &self,
        function: Function,
        index: usize,
        decide: impl Fn(&Shop, &Call) -> Option<Fault> + 'static,
    ) {
        let mut calls = 0..;
        self.intercept(move |shop, call| {
            let is_target = call.invocation.function == function && calls.next() == Some(index);
            is_target.then(|| decide(shop, call))?
        });
    }

    pub(crate) fn inject_random_faults(&self, mut rng: Rng) {
        let mut left = RANDOM_FAULTS;
        self.intercept(move |shop, call| {
            if left == 0 || !rng.chance(0.15) {
                return None;
            }
            left -= 1;
            if rng.chance(0.4) {
                shop.while_delayed(call, |shop, call| {
                    shop.duplicate(call.invocation);
                    shop.aws.work();
                });
            }
            rng.chance(0.8).then(|| *rng.pick(&Fault::SURVIVABLE))
        });
    }

    fn while_delayed<T>(&self, call: &Call, meanwhile: fn(&Shop, &Call) -> T) -> T {
        let (function, operation) = (call.invocation.function, &call.operation);
        self.narrate(&format!(
            "! {function}'s next call, {operation}, is delayed. Meanwhile:"
        ));
        self.trace.depth.update(|depth| depth + 1);
        let result = meanwhile(self, call);
        self.trace.depth.update(|depth| depth - 1);
        result
    }
}
