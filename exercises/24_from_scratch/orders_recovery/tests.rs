//! After every call, `orders-tests` also compares the orders with the stock, the charges and the receipts.

use orders_tests::Function::{self, Announce, Charge, PlaceOrder, ReserveStock, Ship};
use orders_tests::{Fault, Shop, Stage, arn};
use serde_json::json;

const STAGE: Stage = Stage::Recovery;

fn ship_one(shop: &Shop) {
    shop.place("a", "visa", &[("book", 2), ("pen", 1)]);
    shop.settle();
    shop.expect_state("a", "shipped");
}

/// Returns how many times `function` has received a message whose body `matches`.
fn deliveries(shop: &Shop, function: Function, matches: impl Fn(&str) -> bool) -> usize {
    let invocations = shop.invocations(function);
    let records = invocations.iter().flat_map(|it| it.records());
    records
        .filter(|it| it["body"].as_str().is_some_and(&matches))
        .count()
}

#[track_caller]
fn expect_undisturbed(shop: &Shop, function: Function, id: &str) {
    let count = deliveries(shop, function, |body| body.contains(id));
    assert!(
        count == 1,
        "{function} got the valid message for order {id} {count} times instead of once"
    );
    shop.expect_state(id, "shipped");
}

fn expect_poison_is_isolated(shop: &Shop, function: Function, queue: &str) {
    shop.queue_attributes("dead");
    let unknown = json!({"id": "ghost", "state": queue}).to_string();
    let poison = ["not JSON", "null", "{}", r#"{"id":7}"#, &unknown];
    shop.pause(function);
    shop.place("before", "visa", &[("book", 1)]);
    shop.deliver();
    for body in poison {
        shop.narrate(&format!("! the test sends `{body}` to the queue `{queue}`"));
        shop.aws
            .sqs(
                "SendMessage",
                json!({"QueueUrl": queue, "MessageBody": body}),
            )
            .unwrap();
    }
    shop.place("after", "visa", &[("pen", 1)]);
    shop.deliver();
    shop.resume(function);
    shop.deliver();

    let dead = shop.drain("dead");
    for body in poison {
        assert!(
            dead.iter().any(|it| it["Body"] == body),
            "`{body}` from `{queue}` never reached the queue `dead`"
        );
        let count = deliveries(shop, function, |it| it == body);
        assert!(
            count == 5,
            "{function} got `{body}` {count} times instead of 5"
        );
    }
    expect_undisturbed(shop, function, "before");
    expect_undisturbed(shop, function, "after");
}

#[test]
fn receipts_are_stored_for_paid_orders_only() {
    let shop = STAGE.shop();
    shop.restock("piano", 100, 99_999_999);
    shop.place("b", "stolen", &[("book", 1)]);
    shop.place("c", "visa", &[("book", 11)]);
    shop.place("A", "visa", &[("piano", 99)]);
    ship_one(&shop);
    shop.expect_state("A", "shipped");
}

#[test]
fn receipts_survive_a_fault_at_any_call() {
    STAGE.with_each_fault(Ship, ship_one);
    STAGE.with_each_outage(Ship, ship_one);
}

#[test]
fn receipts_are_not_changed_by_late_duplicates() {
    let shop = STAGE.shop();
    ship_one(&shop);
    shop.restock("book", 1, 999);
    shop.wait_a_day();
    shop.replay_stream();
    ship_one(&shop);
}

#[test]
fn dead_letters_are_kept_for_14_days() {
    let expect_14_days = |shop: &Shop, scenario: &str| {
        let seconds = &shop.queue_attributes("dead")["MessageRetentionPeriod"];
        assert!(
            seconds == "1209600",
            "after setup succeeded {scenario}, the queue `dead` should keep messages for 14 days \
             (1209600 seconds), but its MessageRetentionPeriod is {seconds}"
        );
    };
    expect_14_days(&STAGE.shop(), "in a new account");

    let shop = STAGE.shop_before_setup();
    shop.narrate("! the queue `dead` exists with the default settings");
    shop.aws
        .sqs("CreateQueue", json!({"QueueName": "dead"}))
        .unwrap();
    if shop.try_setup() {
        expect_14_days(&shop, "with an existing dead-letter queue");
    }
}

#[test]
fn poison_messages_fail_alone_and_become_dead_letters() {
    for (function, queue) in Function::CONSUMERS {
        expect_poison_is_isolated(&STAGE.shop(), function, queue);
    }
}

#[test]
fn a_redrive_finishes_an_order_after_a_long_outage() {
    for (function, state, fault) in [
        (ReserveStock, "placed", Fault::Unavailable),
        (Charge, "reserved", Fault::Unavailable),
        (Charge, "reserved", Fault::LostResponse),
        (Ship, "paid", Fault::Unavailable),
    ] {
        let shop = STAGE.shop();
        shop.queue_attributes("dead");
        shop.intercept(move |_, call| {
            let is_write = call.invocation.function == function && !call.is_read();
            let is_target = is_write && (function != Charge || call.operation == "POST /charges");
            (is_target && call.input.to_string().contains("unlucky")).then_some(fault)
        });
        for (id, sku) in [("before", "book"), ("unlucky", "lamp"), ("after", "pen")] {
            shop.place(id, "visa", &[(sku, 1)]);
        }
        shop.deliver();
        shop.expect_state("unlucky", state);
        expect_undisturbed(&shop, function, "before");
        expect_undisturbed(&shop, function, "after");
        shop.heal();
        shop.redrive();
        shop.settle();
        shop.expect_state("unlucky", "shipped");
    }
}

#[test]
fn setup_upgrades_the_previous_deployment() {
    for (function, queue) in Function::CONSUMERS {
        let shop = STAGE.shop_before_setup();
        shop.narrate(&format!(
            "! the queue `{queue}` and its mapping exist with the default settings"
        ));
        shop.aws
            .sqs("CreateQueue", json!({"QueueName": queue}))
            .unwrap();
        let mapping =
            json!({"EventSourceArn": arn("sqs", queue), "FunctionName": function.to_string()});
        shop.aws
            .lambda("CreateEventSourceMapping", mapping)
            .unwrap();
        shop.run_setup();
        expect_poison_is_isolated(&shop, function, queue);
    }
}

#[test]
fn a_stalled_function_cannot_undo_a_shipment() {
    for function in [ReserveStock, Charge, Ship] {
        STAGE.with_each_race(
            function,
            ship_one,
            |shop, _| shop.deliver(),
            |shop, (), ()| shop.settle(),
        );
    }
}

#[test]
fn a_killed_process_loses_nothing() {
    STAGE.with_sampled_kills(
        &[PlaceOrder, Announce, ReserveStock, Charge, Ship],
        |shop| {
            shop.place("b", "stolen", &[("book", 1)]);
            ship_one(shop);
        },
    );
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
