//! Checks valid and invalid orders against the schema in `order.yaml`.

use learner_files::OPENAPI;
use serde_json::{Value, json};

fn schema() -> Value {
    let text = learner_files::read("order.yaml");
    let mut yaml: yaml_serde::Value = yaml_serde::from_str(text)
        .unwrap_or_else(|error| panic!("order.yaml is not valid YAML: {error}"));
    yaml.apply_merge()
        .expect("`<<` must be followed by a mapping");
    let schema = serde_json::to_value(yaml).expect("the keys in order.yaml must be strings");
    OPENAPI.note_unknown_keys(
        "order.yaml",
        "schema",
        &schema,
        Value::as_array,
        Value::as_object,
    );
    schema
}

#[track_caller]
fn judged(orders: &[Value], valid: bool) {
    let (mut schemas, mut compiler) = (boon::Schemas::new(), boon::Compiler::new());
    compiler.use_loader(Box::new(boon::SchemeUrlLoader::new()));
    compiler
        .add_resource("file:///order.yaml", schema())
        .unwrap();
    let index = compiler
        .compile("file:///order.yaml", &mut schemas)
        .unwrap_or_else(|error| panic!("{error:#}"));
    for order in orders {
        match schemas.validate(order, index) {
            Ok(()) => assert!(
                valid,
                "{order}: expected it to be rejected, but your schema accepts it"
            ),
            Err(error) => assert!(!valid, "{order}: expected it to be valid, got: {error}"),
        }
    }
}

/// Returns otherwise valid orders with the property `name` set to each of the given values.
fn with(name: &str, values: Value) -> Vec<Value> {
    let mut orders = Vec::new();
    for value in values.as_array().unwrap() {
        let mut order = json!({"id": 1, "amount": 500, "status": "open"});
        order[name] = value.clone();
        orders.push(order);
    }
    orders
}

#[test]
fn enforces_type_and_range_of_each_property() {
    judged(&with("id", json!(["1", 0, -1, 1.5, null, true])), false);
    judged(&with("amount", json!(["500", -1, 4.99, null, [5]])), false);
    judged(
        &with(
            "status",
            json!([
                "lost",
                "Open",
                "unpaid",
                "opened",
                "paid ",
                "openpaid",
                "shipped",
                "cancelled",
                "",
                1,
                null
            ]),
        ),
        false,
    );
    judged(&with("note", json!([7, null, ["a"], {}, true])), false);
    judged(&with("id", json!([1, 2, 1_u64 << 50, u64::MAX])), true);
    judged(&with("amount", json!([0, 1, 1_u64 << 50, u64::MAX])), true);
    judged(&with("status", json!(["open", "paid"])), true);
    judged(
        &with(
            "note",
            json!(["", "Ring twice!", "é\n ", "x".repeat(70_000)]),
        ),
        true,
    );
}

#[test]
fn requires_id_amount_and_status() {
    for name in ["id", "amount", "status"] {
        let mut orders = with("note", json!(["a"]));
        orders[0].as_object_mut().unwrap().remove(name);
        judged(&orders, false);
    }
    judged(
        &[
            json!([]),
            json!(null),
            json!("order"),
            json!({}),
            json!(1),
            json!(true),
        ],
        false,
    );
}

#[test]
fn rejects_additional_properties() {
    for name in ["cost", "Id", "notes", "order_id", "x-trace", "_links", ""] {
        judged(&with(name, json!([3, "a", null, true, [], {}])), false);
    }
}
