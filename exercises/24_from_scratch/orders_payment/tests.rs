//! After every call, `orders-tests` also compares the orders with the stock and the bank's charges.

use orders_tests::Function::Charge;
use orders_tests::{Shop, Stage};

const STAGE: Stage = Stage::Payment;
const OUTCOMES: [(&str, &str); 2] = [("visa", "paid"), ("stolen", "cancelled")];

#[track_caller]
fn order(shop: &Shop, id: &str, card: &str, expected: &str) {
    shop.place(id, card, &[("book", 2), ("pen", 1)]);
    shop.settle();
    shop.expect_state(id, expected);
}

#[test]
fn each_order_is_charged_and_paid() {
    let shop = STAGE.shop();
    for id in ["a", "A", &"k".repeat(63), &"k".repeat(64)] {
        order(&shop, id, "visa", "paid");
    }
    order(&shop, "b", "carte \"bleue\" é", "paid");
}

#[test]
fn the_amount_is_the_total_at_the_reservation() {
    let shop = STAGE.shop();
    shop.restock("piano", 100, 99_999_999);
    shop.pause(Charge);
    shop.place("a", "visa", &[("piano", 99)]);
    shop.deliver();
    shop.restock("piano", 0, 500);
    shop.resume(Charge);
    shop.settle();
    shop.expect_state("a", "paid");
}

#[test]
fn a_decline_releases_the_stock() {
    let (shop, id) = (STAGE.shop(), "k".repeat(64));
    let items = [("book", 10), ("lamp", 3), ("pen", 7)];
    shop.decline_only(&["amex"]);
    for (id, card, expected) in [(id.as_str(), "amex", "cancelled"), ("b", "visa", "paid")] {
        shop.place(id, card, &items);
        shop.settle();
        shop.expect_state(id, expected);
    }
}

#[test]
fn duplicates_in_one_batch_charge_or_release_once() {
    let shop = STAGE.shop();
    shop.pause(Charge);
    shop.place("a", "stolen", &[("book", 2)]);
    shop.place("b", "visa", &[("book", 3)]);
    shop.deliver();
    shop.replay_stream();
    shop.place("c", "visa", &[("book", 1)]);
    shop.deliver();
    shop.resume(Charge);
    shop.settle();
}

#[test]
fn duplicates_are_harmless_after_the_bank_forgets_its_keys() {
    let shop = STAGE.shop();
    order(&shop, "a", "visa", "paid");
    order(&shop, "b", "stolen", "cancelled");
    shop.wait_a_day();
    shop.decline_only(&[]);
    shop.replay_stream();
    shop.settle();
}

#[test]
fn racing_duplicates_charge_or_release_once() {
    for (card, expected) in OUTCOMES {
        STAGE.with_each_race(
            Charge,
            |shop| order(shop, "a", card, expected),
            |shop, call| shop.duplicate(call.invocation),
            |shop, (), ()| order(shop, "b", "visa", "paid"),
        );
    }
}

#[test]
fn racing_orders_keep_their_stock_during_a_release() {
    STAGE.with_each_race(
        Charge,
        |shop| order(shop, "a", "stolen", "cancelled"),
        |shop, _| {
            shop.restock("pen", 5, 175);
            shop.place("b", "visa", &[("book", 3)]);
            shop.aws.work();
        },
        |shop, (), ()| shop.expect_state("b", "paid"),
    );
    STAGE.with_each_product_change(Charge, |shop| order(shop, "a", "stolen", "cancelled"));
}

#[test]
fn faults_never_repeat_or_lose_a_charge() {
    STAGE.with_each_fault(Charge, |shop| order(shop, "a", "visa", "paid"));
}

#[test]
fn faults_never_repeat_or_lose_a_release() {
    STAGE.with_each_fault(Charge, |shop| order(shop, "a", "stolen", "cancelled"));
}

#[test]
fn faults_that_last_do_not_change_the_outcome() {
    for (card, expected) in OUTCOMES {
        STAGE.with_each_outage(Charge, |shop| order(shop, "a", card, expected));
    }
}

#[test]
fn faults_and_races_at_random() {
    STAGE.with_random_orders(4);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    STAGE.serve();
}
