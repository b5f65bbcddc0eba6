//! After every call, `orders-tests` also checks that the stock adds up and that each change is legal.

use orders_tests::Function::ReserveStock;
use orders_tests::{Shop, Stage};

const STAGE: Stage = Stage::Stock;

#[track_caller]
fn order(shop: &Shop, id: &str, items: &[(&str, i64)], expected: &str) {
    shop.place(id, "visa", items);
    shop.settle();
    shop.expect_state(id, expected);
}

#[track_caller]
fn expect_total(shop: &Shop, id: &str, expected: i64) {
    let total = shop.order(id).total.unwrap_or_default();
    assert!(
        total == expected,
        "the total of order {id} should be {expected}, but it is {total}"
    );
}

fn order_books(shop: &Shop, count: i64) {
    shop.place("a", "visa", &[("book", count), ("pen", 1)]);
    shop.settle();
}

#[test]
fn an_order_is_reserved_and_priced() {
    let shop = STAGE.shop();
    order(&shop, "a", &[("book", 2), ("pen", 1)], "reserved");
    expect_total(&shop, "a", 2_550);
    shop.restock("book", 0, 999);
    order(&shop, "b", &[("book", 3)], "reserved");
    expect_total(&shop, "b", 2_997);
}

#[test]
fn the_largest_order_is_reserved() {
    let (shop, id) = (STAGE.shop(), "k".repeat(64));
    let skus = Vec::from_iter((0..10).map(|n| format!("sku-{n}")));
    skus.iter()
        .for_each(|sku| shop.restock(sku, 100, 9_999_999));
    order(
        &shop,
        &id,
        &Vec::from_iter(skus.iter().map(|sku| (sku.as_str(), 100))),
        "reserved",
    );
    expect_total(&shop, &id, 9_999_999_000);
}

#[test]
fn the_last_unit_is_sold_once() {
    let shop = STAGE.shop();
    order(&shop, "a", &[("book", 9)], "reserved");
    order(&shop, "b", &[("book", 2)], "cancelled");
    order(&shop, "c", &[("book", 1)], "reserved");
    order(&shop, "d", &[("book", 1)], "cancelled");
    shop.restock("book", 1, 1_200);
    order(&shop, "e", &[("book", 1)], "reserved");
}

#[test]
fn one_missing_item_cancels_the_whole_order() {
    let shop = STAGE.shop();
    order(
        &shop,
        "a",
        &[("book", 11), ("lamp", 1), ("pen", 1)],
        "cancelled",
    );
    order(
        &shop,
        "b",
        &[("book", 1), ("lamp", 11), ("pen", 1)],
        "cancelled",
    );
    order(
        &shop,
        "c",
        &[("book", 1), ("lamp", 1), ("pen", 11)],
        "cancelled",
    );
    order(
        &shop,
        "d",
        &[("book", 1), ("kite", 1), ("pen", 1)],
        "cancelled",
    );
    order(&shop, "e", &[("kite", 1)], "cancelled");
}

#[test]
fn every_message_in_a_batch_is_handled() {
    let shop = STAGE.shop();
    for (id, sku) in [
        ("a", "book"),
        ("b", "kite"),
        ("c", "book"),
        ("d", "book"),
        ("e", "pen"),
    ] {
        shop.place(id, "visa", &[(sku, 4)]);
    }
    shop.settle();
}

#[test]
fn duplicates_in_one_batch_reserve_once() {
    let shop = STAGE.shop();
    shop.pause(ReserveStock);
    shop.place("a", "visa", &[("book", 2)]);
    shop.place("b", "visa", &[("pen", 10)]);
    shop.deliver();
    shop.replay_stream();
    shop.place("c", "visa", &[("lamp", 1)]);
    shop.deliver();
    shop.resume(ReserveStock);
    shop.settle();
}

#[test]
fn duplicates_change_nothing_a_day_later() {
    let shop = STAGE.shop();
    order(&shop, "a", &[("book", 2)], "reserved");
    order(&shop, "b", &[("pen", 10)], "reserved");
    order(&shop, "c", &[("book", 9)], "cancelled");
    shop.restock("book", 20, 999);
    shop.wait_a_day();
    shop.replay_stream();
    shop.settle();
}

#[test]
fn racing_orders_never_oversell() {
    STAGE.with_each_race(
        ReserveStock,
        |shop| order_books(shop, 6),
        |shop, _| {
            shop.place("b", "visa", &[("book", 5)]);
            shop.aws.work();
        },
        |shop, (), ()| shop.settle(),
    );
}

#[test]
fn racing_orders_both_succeed_if_there_is_enough() {
    STAGE.with_each_race(
        ReserveStock,
        |shop| order_books(shop, 6),
        |shop, _| {
            shop.restock("pen", 0, 175);
            shop.place("b", "visa", &[("book", 4)]);
            shop.aws.work();
        },
        |shop, (), ()| {
            ["a", "b"]
                .iter()
                .for_each(|id| shop.expect_state(id, "reserved"))
        },
    );
    STAGE.with_each_product_change(ReserveStock, |shop| {
        order(shop, "a", &[("book", 2)], "reserved");
    });
}

#[test]
fn racing_duplicates_reserve_once() {
    for (count, expected) in [(2, "reserved"), (10, "reserved"), (11, "cancelled")] {
        STAGE.with_each_race(
            ReserveStock,
            |shop| order_books(shop, count),
            |shop, call| shop.duplicate(call.invocation),
            |shop, (), ()| shop.expect_state("a", expected),
        );
    }
}

#[test]
fn racing_duplicates_agree_when_the_stock_changes() {
    fn restock(shop: &Shop) {
        shop.restock("book", 20, 999);
        shop.restock("kite", 20, 500);
    }
    for item in [("book", 2), ("book", 11), ("kite", 1)] {
        let scenario = |shop: &Shop| {
            shop.place("a", "visa", &[item]);
            shop.settle();
        };
        STAGE.with_each_race(
            ReserveStock,
            scenario,
            |shop, call| {
                restock(shop);
                shop.duplicate(call.invocation);
            },
            |shop, (), ()| shop.settle(),
        );
        STAGE.with_each_race(
            ReserveStock,
            scenario,
            |shop, call| {
                shop.duplicate(call.invocation);
                restock(shop);
            },
            |shop, (), ()| shop.settle(),
        );
    }
}

#[test]
fn faults_do_not_lose_or_cancel_an_order() {
    let scenario = |shop: &Shop| {
        order(shop, "a", &[("book", 6), ("pen", 1)], "reserved");
        expect_total(shop, "a", 7_350);
    };
    STAGE.with_each_fault(ReserveStock, scenario);
    STAGE.with_each_outage(ReserveStock, scenario);
}

#[test]
fn faults_do_not_lose_a_cancellation_or_the_rest_of_its_batch() {
    STAGE.with_each_fault(ReserveStock, |shop| {
        shop.place("a", "visa", &[("book", 11)]);
        shop.place("b", "visa", &[("kite", 1)]);
        order(shop, "c", &[("pen", 1)], "reserved");
    });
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
