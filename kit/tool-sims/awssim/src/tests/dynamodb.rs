use super::{account, code, signed};
use crate::http::Request;
use crate::{Aws, Fault, Result, arn};
use serde_json::{Value, json};

fn book() -> Value {
    json!({
        "id": {"S": "a"}, "title": {"S": "Dune"}, "price": {"N": "9.5"},
        "tags": {"SS": ["new", "paper"]}, "ratings": {"L": [{"N": "3"}, {"N": "4"}, {"N": "5"}]},
        "author": {"M": {"born": {"N": "1920"}}},
    })
}

fn library() -> Aws {
    let aws = account();
    let put = json!({"TableName": "books", "Item": book()});
    aws.dynamodb("PutItem", put).unwrap();
    aws
}

/// Returns a request for the book with additional parameters.
fn request(mut parameters: Value) -> Value {
    parameters["TableName"] = "books".into();
    parameters["Key"] = json!({"id": {"S": "a"}});
    parameters
}

fn update(expression: &str, value: &Value, returns: &str) -> Result {
    let mut input = request(json!({"UpdateExpression": expression, "ReturnValues": returns}));
    if !value.is_null() {
        input["ExpressionAttributeValues"][":v"] = value.clone();
    }
    Ok(library().dynamodb("UpdateItem", input)?["Attributes"].take())
}

#[test]
fn conditions_support_functions_and_nested_paths() {
    let (failed, invalid) = ("ConditionalCheckFailedException", "ValidationException");
    for (condition, value, expected) in [
        ("size(title) = :v", json!({"N": "4"}), ""),
        ("size(ratings) > :v", json!({"N": "3"}), failed),
        ("size(absent) >= :v", json!({"N": "0"}), failed),
        ("contains(title, :v)", json!({"S": "un"}), ""),
        ("contains(tags, :v)", json!({"S": "pape"}), failed),
        ("NOT contains(tags, :v)", json!({"S": "paper"}), failed),
        ("contains(ratings, :v)", json!({"N": "4.0"}), ""),
        ("author.born < :v", json!({"N": "1920.5"}), ""),
        ("ratings[1] = :v", json!({"N": "4"}), ""),
        ("title.born[7] = :v", json!({"N": "4"}), failed),
        ("tags = :v", json!({"SS": ["paper", "new"]}), ""),
        ("attribute_type(tags, :v)", json!({"S": "SS"}), ""),
        ("attribute_type(tags, :v)", json!({"S": "set"}), invalid),
        ("SIZE(title) = :v", json!({"N": "4"}), invalid),
        ("ttl = :v", json!({"N": "4"}), invalid),
        ("author.Left = :v", json!({"N": "4"}), invalid),
        ("tags = :v", json!({"SS": []}), invalid),
        ("price < :v", json!({"N": "1e50"}), "NotEmulated"),
    ] {
        let input = request(json!({
            "ConditionExpression": condition, "ExpressionAttributeValues": {":v": value},
        }));
        let result = library().dynamodb("DeleteItem", input);
        assert_eq!(code(result), expected, "{condition}");
    }
}

#[test]
fn updates_change_numbers_lists_maps_and_sets() {
    let n = |n: &str| json!({"N": n});
    let list = |all: &[&str]| json!({"L": Value::from_iter(all.iter().map(|each| n(each)))});
    let tags = |all: &[&str]| json!({"SS": all});
    let author = json!({"M": {"born": n("1920"), "died": n("1986")}});
    let append = "SET ratings = list_append(:v, ratings)";
    let start = "SET sold = list_append(if_not_exists(sold, :v), :v)";
    for (expression, value, attribute, expected) in [
        ("SET price = price - :v", n("9.75"), "price", n("-0.25")),
        ("ADD price :v", n("0.50"), "price", n("10")),
        (append, list(&["1"]), "ratings", list(&["1", "3", "4", "5"])),
        (start, list(&["1"]), "sold", list(&["1", "1"])),
        (
            "SET ratings[9] = :v",
            n("1"),
            "ratings",
            list(&["3", "4", "5", "1"]),
        ),
        (
            "REMOVE ratings[0], ratings[1]",
            Value::Null,
            "ratings",
            list(&["5"]),
        ),
        ("SET author.died = :v", n("1986"), "author", author),
        (
            "ADD tags :v",
            tags(&["new", "x"]),
            "tags",
            tags(&["new", "paper", "x"]),
        ),
        ("DELETE tags :v", tags(&["new"]), "tags", tags(&["paper"])),
        (
            "DELETE tags :v",
            tags(&["new", "paper"]),
            "tags",
            Value::Null,
        ),
    ] {
        let item = update(expression, &value, "ALL_NEW").unwrap();
        assert_eq!(item[attribute], expected, "{expression}");
    }
    for expression in [
        "SET editor.born = :v",
        "SET author = :v, author.born = :v",
        "SET ratings = list_append(ratings, :v)",
        "SET price = size(title) + :v",
        "SET id = :v",
        "DELETE tags :v",
    ] {
        let result = update(expression, &n("1"), "NONE");
        assert_eq!(code(result), "ValidationException", "{expression}");
    }
}

#[test]
fn responses_contain_only_the_requested_attributes() {
    let changed = |returns| update("SET price = :v, sold = :v", &json!({"N": "1"}), returns);
    let new = json!({"price": {"N": "1"}, "sold": {"N": "1"}});
    assert_eq!(changed("UPDATED_NEW"), Ok(new));
    assert_eq!(changed("UPDATED_OLD"), Ok(json!({"price": {"N": "9.5"}})));

    let aws = library();
    let mut get = request(json!({
        "ProjectionExpression": "#t, ratings[2], ratings[0], author.died",
        "ExpressionAttributeNames": {"#t": "title"},
    }));
    get["TableName"] = arn("dynamodb", "table/books").into();
    let item = json!({"title": {"S": "Dune"}, "ratings": {"L": [{"N": "3"}, {"N": "5"}]}});
    assert_eq!(aws.dynamodb("GetItem", get).unwrap()["Item"], item);

    for (function, items) in [
        ("attribute_exists", json!([{"id": {"S": "a"}}])),
        ("attribute_not_exists", json!([])),
    ] {
        let scan = json!({
            "TableName": "books", "ProjectionExpression": "id",
            "FilterExpression": format!("{function}(tags)"),
        });
        let page = aws.dynamodb("Scan", scan).unwrap();
        assert_eq!((&page["Items"], &page["ScannedCount"]), (&items, &json!(1)));
    }
}

#[test]
fn a_failed_condition_can_return_the_item() {
    let aws = library();
    let delete = request(json!({
        "ConditionExpression": "attribute_not_exists(id)",
        "ReturnValuesOnConditionCheckFailure": "ALL_OLD",
    }));
    let result = aws.dynamodb("DeleteItem", delete.clone());
    assert_eq!(code(result), "ConditionalCheckFailedException");
    assert_eq!(aws.condition_failure_items(), [book()]);

    let transaction = json!({"TransactItems": [{"Delete": delete}]});
    let call = Request::new("POST", "/", transaction.to_string())
        .with("X-Amz-Target", "DynamoDB_20120810.TransactWriteItems");
    let response: Value = signed(&aws, "dynamodb", call).parse().unwrap();
    assert_eq!(response["CancellationReasons"][0]["Item"], book());
}

#[test]
fn malformed_transactions_are_rejected() {
    let transact = |action: &str, parameters: Value, token_length: usize| {
        let input = json!({
            "TransactItems": [{action: request(parameters)}],
            "ClientRequestToken": "t".repeat(token_length),
        });
        library().dynamodb("TransactWriteItems", input)
    };
    transact("Delete", json!({}), 36).unwrap();
    for (action, parameters, token_length) in [
        ("Delete", json!({}), 37),
        ("Delete", json!({}), 0),
        ("Delete", json!({"ExpressionAttributeNames": {}}), 1),
        ("Delete", json!({"ReturnValues": "ALL_OLD"}), 1),
        ("ConditionCheck", json!({}), 1),
        ("Update", json!({}), 1),
    ] {
        let result = transact(action, parameters.clone(), token_length);
        assert_eq!(code(result), "ValidationException", "{action} {parameters}");
    }
    let missing_operand = json!({"UpdateExpression": "SET price = absent"});
    let error = transact("Update", missing_operand, 1).unwrap_err();
    assert_eq!(error.reasons, ["ValidationError"]);
}

#[test]
fn a_throttled_transaction_is_canceled() {
    let aws = library();
    aws.function("f", |aws, input| {
        aws.dynamodb("TransactWriteItems", input.clone())
    });
    aws.intercept(|_, _| Some(Fault::Throttled));
    let put = json!({"TableName": "books", "Item": {"id": {"S": "b"}}});
    let input = json!({"TransactItems": [{"Delete": request(json!({}))}, {"Put": put}]});
    let error = aws.invoke("f", &input).unwrap_err();
    assert_eq!(error.code, "TransactionCanceledException");
    assert_eq!(error.reasons, ["ThrottlingError", "None"]);
}
