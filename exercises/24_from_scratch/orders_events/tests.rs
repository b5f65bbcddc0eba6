use std::cell::Cell;
use std::rc::Rc;

use orders_tests::{Fault, Function, Shop, Stage, arn};
use serde_json::{Value, json};

const STAGE: Stage = Stage::Events;
const STATES: [&str; 5] = ["placed", "reserved", "paid", "shipped", "cancelled"];

fn place(shop: &Shop, id: &str) {
    shop.place(id, "visa", &[("book", 1)]);
}

/// Returns a message's body, or null if it isn't JSON.
fn body(message: &Value) -> Value {
    let text = message["Body"].as_str().unwrap();
    text.parse().unwrap_or_default()
}

/// Publishes a message for each state, and checks where it arrives.
fn expect_routing(shop: &Shop) {
    for state in STATES.into_iter().chain(["paid_out"]) {
        shop.narrate(&format!(
            "the test publishes a message whose attribute `state` is {state}"
        ));
        let message = json!({"id": "a", "state": state}).to_string();
        let input = json!({
            "TopicArn": arn("sns", "orders"), "Message": message,
            "MessageAttributes": {"state": {"DataType": "String", "StringValue": state}},
        });
        assert!(
            shop.aws.sns("Publish", input).is_ok(),
            "setup didn't create the topic `orders`"
        );
        for (_, queue) in Function::CONSUMERS {
            shop.queue_attributes(queue);
            match (&shop.drain(queue)[..], queue == state) {
                ([], false) => {}
                ([], true) => panic!("the queue `{queue}` didn't get the message for its state"),
                (_, false) => panic!("the queue `{queue}` got a message for the state {state}"),
                ([got, ..], true) => assert!(
                    got["Body"] == message,
                    "the queue `{queue}` got an SNS envelope instead of the raw message"
                ),
            }
        }
    }
}

/// Delivers the stream, and returns what was published as sorted `ID STATE` strings.
fn announcements(shop: &Shop) -> Vec<String> {
    shop.aws
        .sqs("CreateQueue", json!({"QueueName": "audit"}))
        .unwrap();
    let subscription = json!({
        "TopicArn": arn("sns", "orders"), "Protocol": "sqs", "Endpoint": arn("sqs", "audit"),
        "Attributes": {"RawMessageDelivery": "true"},
    });
    assert!(
        shop.aws.sns("Subscribe", subscription).is_ok(),
        "setup didn't create the topic `orders`"
    );
    shop.deliver();
    let mut all = Vec::new();
    for message in shop.drain("audit") {
        let body = body(&message);
        let (Some(id), Some(state)) = (body["id"].as_str(), body["state"].as_str()) else {
            panic!("a message must be a JSON object with the strings `id` and `state`");
        };
        assert!(
            message["MessageAttributes"]["state"]
                == json!({"DataType": "String", "StringValue": state}),
            "a message must have its state in the String attribute `state`"
        );
        all.push(format!("{id} {state}"));
    }
    all.sort();
    all
}

#[track_caller]
fn expect_same(got: &[String], expected: &[&str]) {
    assert!(
        got == expected,
        "wrong messages on the topic\nexpected: {expected:?}\n     got: {got:?}"
    );
}

#[test]
fn setup_routes_each_state_to_its_queue() {
    let shop = STAGE.shop_before_setup();
    shop.run_setup();
    expect_routing(&shop);
}

#[test]
fn setup_can_run_again_without_losing_messages() {
    let shop = STAGE.shop();
    expect_routing(&shop);
    let message = json!({"QueueUrl": "placed", "MessageBody": "waiting"});
    shop.aws.sqs("SendMessage", message).unwrap();
    assert!(shop.try_setup(), "setup failed when it ran a second time");
    assert!(
        shop.drain("placed").len() == 1,
        "the second setup lost a message"
    );
    expect_routing(&shop);
}

#[test]
fn setup_finishes_what_a_failed_run_began() {
    for index in 0.. {
        let (shop, was_reached) = (STAGE.shop_before_setup(), Rc::new(Cell::new(false)));
        let flag = was_reached.clone();
        shop.at_call(Function::Setup, index, move |_, _| {
            flag.set(true);
            Some(Fault::Throttled)
        });
        if !shop.try_setup() {
            shop.heal();
            shop.run_setup();
        }
        expect_routing(&shop);
        shop.expect_mappings();
        if !was_reached.get() {
            break;
        }
    }
}

#[test]
fn a_new_order_reaches_the_placed_queue() {
    let shop = STAGE.shop();
    place(&shop, "a");
    assert!(
        shop.drain("placed").is_empty(),
        "place_order sent a message itself"
    );
    expect_same(&announcements(&shop), &["a placed"]);
    assert!(
        shop.drain("placed").len() == 1,
        "the queue `placed` should have one message"
    );
}

#[test]
fn every_change_of_state_is_announced() {
    let shop = STAGE.shop();
    place(&shop, "a");
    place(&shop, "b");
    for (id, state) in [
        ("a", "reserved"),
        ("b", "cancelled"),
        ("a", "paid"),
        ("a", "shipped"),
    ] {
        shop.set_attribute(id, "state", state);
    }
    let expected = [
        "a paid",
        "a placed",
        "a reserved",
        "a shipped",
        "b cancelled",
        "b placed",
    ];
    expect_same(&announcements(&shop), &expected);
}

#[test]
fn other_changes_are_not_announced() {
    let shop = STAGE.shop();
    place(&shop, "a");
    shop.set_attribute("a", "note", "gift");
    place(&shop, "b");
    shop.narrate("the test deletes order a");
    let key = json!({"TableName": "orders", "Key": {"id": {"S": "a"}}});
    shop.aws.dynamodb("DeleteItem", key).unwrap();
    place(&shop, "c");
    expect_same(&announcements(&shop), &["a placed", "b placed", "c placed"]);
    shop.set_attribute("b", "note", "gift");
    expect_same(&announcements(&shop), &[]);
}

#[test]
fn a_backlog_from_before_setup_is_announced() {
    let shop = STAGE.shop_before_setup();
    let ids = Vec::from_iter((10..41).map(|n| n.to_string()));
    ids.iter().for_each(|id| place(&shop, id));
    shop.run_setup();
    let got = announcements(&shop);
    for id in &ids {
        let count = got
            .iter()
            .filter(|it| **it == format!("{id} placed"))
            .count();
        assert!(
            count == 1,
            "order {id}, which was placed before setup, was announced {count} times"
        );
    }
    drop(shop);

    // A mapping doesn't wait for the rest of `setup`.
    let shop = STAGE.shop_before_setup();
    place(&shop, "a");
    shop.set_attribute("a", "state", "reserved");
    shop.set_attribute("a", "state", "paid");
    shop.intercept(|shop, call| {
        // Until the topic exists, `announce` can only fail, which loses nothing.
        let topics = shop.aws.sns("ListTopics", json!({})).unwrap();
        if call.invocation.function == Function::Setup && topics["Topics"][0].is_object() {
            shop.aws.work();
        }
        None
    });
    shop.run_setup();
    shop.deliver();
    for (_, queue) in Function::CONSUMERS {
        let states = Vec::from_iter(shop.drain(queue).iter().map(|it| body(it)["state"].clone()));
        assert!(
            states == [queue],
            "the queue `{queue}` should have one raw message for its state, but has the states {}. \
             Was its subscription ready when announce ran?",
            json!(states)
        );
    }
}

#[test]
fn faults_lose_no_change() {
    let scenario = |shop: &Shop| {
        place(shop, "a");
        place(shop, "b");
        shop.set_attribute("a", "state", "reserved");
        let mut got = announcements(shop);
        got.dedup();
        expect_same(&got, &["a placed", "a reserved", "b placed"]);
    };
    STAGE.with_each_fault(Function::Announce, scenario);
    STAGE.with_each_outage(Function::Announce, scenario);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    STAGE.serve();
}
