use orders_tests::{Function, Reply, Request, Shop, Stage, order_request};
use serde_json::json;

const STAGE: Stage = Stage::Api;
const ITEMS: &[(&str, i64)] = &[("book", 2), ("pen", 1)];

fn get(shop: &Shop, id: &str) -> Reply {
    shop.send_with_retries(&Request::new("GET", &format!("/orders/{id}"), ""))
}

fn with_body(body: &str) -> Request {
    Request {
        body: body.into(),
        ..order_request("a", "visa", ITEMS)
    }
}

#[track_caller]
fn expect_rejected(shop: &Shop, request: &Request, case: &str) {
    shop.send(request).expect(400, case);
    assert!(shop.orders().is_empty(), "an order was stored for {case}");
}

fn invalid_names() -> [String; 7] {
    ["", "a b", "a/b", "a.", "é", "٣", &"k".repeat(65)].map(String::from)
}

/// Quotes a key or a SKU, or gives its length if that is what makes it invalid.
fn describe(name: &str) -> String {
    match name.len() {
        0..=64 => format!("{name:?}"),
        length => format!("of {length} characters"),
    }
}

#[test]
fn an_order_is_stored_and_accepted() {
    let shop = STAGE.shop();
    for id in ["a", "A", "a1", "007"] {
        shop.place(id, "visa", ITEMS)
            .with_fields(json!({"id": id, "state": "placed"}));
        shop.expect_state(id, "placed");
    }
    let ids = Vec::from_iter(shop.orders().into_keys());
    assert!(
        ids.len() == 4,
        "after four orders, the table should have one item for each, but it has {ids:?}"
    );
}

#[test]
fn get_returns_the_current_order() {
    let shop = STAGE.shop();
    shop.place("a", "visa", ITEMS);
    for state in ["placed", "reserved", "cancelled"] {
        shop.set_attribute("a", "state", state);
        let expected = json!({"id": "a", "state": state, "items": {"book": 2, "pen": 1}});
        get(&shop, "a")
            .expect(200, "an order that was just written")
            .with_fields(expected);
    }
}

#[test]
fn get_of_an_unknown_order_is_404() {
    let shop = STAGE.shop();
    shop.place("ab", "visa", ITEMS);
    for id in ["a", "abc", "AB"] {
        get(&shop, id).expect(404, &format!("the unknown order {id:?}"));
    }
}

#[test]
fn values_at_the_limits_are_accepted() {
    let (shop, longest) = (STAGE.shop(), "Az9_-xyz".repeat(8));
    shop.place(&longest, "carte \"bleue\" é", &[(&longest, 100), ("x", 1)]);
    let skus = Vec::from_iter((0..10).map(|n| format!("sku-{n}")));
    shop.place(
        "b",
        "v",
        &Vec::from_iter(skus.iter().map(|sku| (sku.as_str(), 1))),
    );
}

#[test]
fn an_invalid_key_is_400() {
    let shop = STAGE.shop();
    let mut request = order_request("a", "visa", ITEMS);
    request
        .headers
        .retain(|(name, _)| name != "Idempotency-Key");
    expect_rejected(&shop, &request, "a missing key");
    for key in invalid_names() {
        let case = format!("the invalid key {}", describe(&key));
        expect_rejected(&shop, &order_request(&key, "visa", ITEMS), &case);
    }
}

#[test]
fn an_invalid_body_is_400() {
    let shop = STAGE.shop();
    for body in [
        "",
        "{",
        "null",
        "[]",
        "7",
        r#"{"card":"visa"}"#,
        r#"{"items":{"book":1}}"#,
        r#"{"card":"visa","items":{"book":1}} x"#,
    ] {
        expect_rejected(
            &shop,
            &with_body(body),
            &format!("the invalid body '{body}'"),
        );
    }
    let reject = |card, items, case: &str| {
        expect_rejected(
            &shop,
            &with_body(&json!({"card": card, "items": items}).to_string()),
            case,
        );
    };
    for card in [json!(""), json!(7), json!(null), json!(["visa"])] {
        let case = format!("the invalid card {card}");
        reject(card, json!({"book": 1}), &case);
    }
    for items in [json!({}), json!([1]), json!("book"), json!(null)] {
        let case = format!("the invalid items {items}");
        reject(json!("visa"), items, &case);
    }
    let eleven = (0..11).map(|n| (format!("sku-{n}"), 1)).collect();
    reject(json!("visa"), eleven, "a request with 11 SKUs");
    for sku in invalid_names().into_iter().chain(["pen\n".into()]) {
        let case = format!("the invalid SKU {}", describe(&sku));
        reject(json!("visa"), json!({"book": 1, sku: 1}), &case);
    }
    for quantity in json!([0, -1, 101, 4_294_967_297_u64, 1.5, "2", true, null])
        .as_array()
        .unwrap()
    {
        reject(
            json!("visa"),
            json!({"book": 1, "lamp": quantity, "pen": 1}),
            &format!("the invalid quantity {quantity}"),
        );
    }
    shop.place("a", "visa", ITEMS);
}

#[test]
fn other_fields_are_ignored() {
    let shop = STAGE.shop();
    let body = r#"{"card":"visa","items":{"book":2},"id":"b","state":"paid","total":1}"#;
    shop.send(&with_body(body))
        .expect(202, "an order with other fields");
    shop.expect_state("a", "placed");
    assert!(
        shop.order("a").total != Some(1),
        "a request's other fields should be ignored, but its `total` of 1 was stored"
    );
}

#[test]
fn retry_returns_the_current_state_and_changes_nothing() {
    let shop = STAGE.shop();
    shop.place("a", "visa", ITEMS);
    for state in ["placed", "paid", "cancelled"] {
        shop.set_attribute("a", "state", state);
        let reply = shop.send(&order_request("a", "visa", ITEMS));
        shop.expect_state("a", state);
        reply
            .expect(202, "a retry")
            .with_fields(json!({"id": "a", "state": state}));
        shop.wait_a_day();
    }
}

#[test]
fn retry_may_format_its_json_differently() {
    let shop = STAGE.shop();
    shop.place("a", "visa", ITEMS);
    let body = r#"{ "items": {"pen": 1, "book": 2}, "card": "vis\u0061", "attempt": 2 }"#;
    shop.send(&with_body(body))
        .expect(202, "the same order in different JSON");
}

#[test]
fn reused_key_is_422() {
    let shop = STAGE.shop();
    shop.place("a", "visa", ITEMS);
    let original = shop.order("a");
    for (card, items) in [
        ("Visa", ITEMS),
        ("visa", &[("book", 2)]),
        ("visa", &[("book", 1), ("pen", 2)]),
        ("visa", &[("book", 2), ("lamp", 1)]),
        ("visa", &[("book", 2), ("pen", 1), ("lamp", 1)]),
    ] {
        shop.send(&order_request("a", card, items))
            .expect(422, "a different order with the same key");
        assert!(
            shop.order("a") == original,
            "a request that got 422 should change nothing, but it changed the order\nexpected: {original:?}\n     got: {:?}",
            shop.order("a")
        );
    }
}

#[test]
fn racing_orders_with_one_key_have_one_winner() {
    STAGE.with_each_race(
        Function::PlaceOrder,
        |shop| shop.send(&order_request("a", "visa", ITEMS)).status,
        |shop, _| shop.send(&order_request("a", "amex", ITEMS)).status,
        |shop, first, second| {
            let winner = match (first, second) {
                (202, 422) => "visa",
                (422, 202) => "amex",
                _ => panic!("two different orders raced with one key, so one should get 202 and the other 422, but they got {first} and {second}"),
            };
            assert!(
                shop.order("a").card == winner,
                "the order with the card {winner:?} won a race for its key, but the table has the one that got 422"
            );
        },
    );
}

#[test]
fn racing_retries_do_not_reset_the_order() {
    STAGE.with_each_race(
        Function::PlaceOrder,
        |shop| shop.place("a", "visa", ITEMS),
        |shop, _| {
            shop.place("a", "visa", ITEMS);
            shop.set_attribute("a", "state", "paid");
        },
        |shop, _, ()| shop.expect_state("a", "paid"),
    );
}

#[test]
fn faults_never_cause_a_false_response() {
    let scenario = |shop: &Shop| {
        shop.place("a", "visa", ITEMS);
        shop.set_attribute("a", "state", "paid");
        shop.place("a", "visa", ITEMS)
            .with_fields(json!({"state": "paid"}));
        let other = order_request("a", "amex", ITEMS);
        shop.send_with_retries(&other)
            .expect(422, "a different order with the same key");
        get(shop, "a")
            .expect(200, "an order that exists")
            .with_fields(json!({"state": "paid"}));
    };
    for function in [Function::PlaceOrder, Function::GetOrder] {
        STAGE.with_each_fault(function, scenario);
        STAGE.with_each_outage(function, scenario);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    STAGE.serve();
}
