//! Reads orders, products and receipts from the account.

use std::collections::BTreeMap;

use awssim::Aws;
use serde_json::{Value, json};

/// The attributes of an order that the statements define. One of the wrong type counts as missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Order {
    pub state: String,
    pub card: String,
    pub items: BTreeMap<String, i64>,
    pub total: Option<i64>,
    pub reason: Option<String>,
    pub charge_id: Option<String>,
}

impl Order {
    pub(crate) fn holds_stock(&self) -> bool {
        matches!(self.state.as_str(), "reserved" | "paid" | "shipped")
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Product {
    pub(crate) available: i64,
    pub(crate) price: i64,
}

pub(crate) fn orders(aws: &Aws) -> BTreeMap<String, Order> {
    scan(aws, "orders", "id", |item| {
        let items = item["items"]["M"].as_object().into_iter().flatten();
        Order {
            state: string(&item["state"]).unwrap_or_default(),
            card: string(&item["card"]).unwrap_or_default(),
            items: items
                .filter_map(|(sku, n)| Some((sku.clone(), number(n)?)))
                .collect(),
            total: number(&item["total"]),
            reason: string(&item["reason"]),
            charge_id: string(&item["charge_id"]),
        }
    })
}

pub(crate) fn stock(aws: &Aws) -> BTreeMap<String, Product> {
    scan(aws, "stock", "sku", |item| Product {
        available: number(&item["available"]).unwrap_or_default(),
        price: number(&item["price"]).unwrap_or_default(),
    })
}

/// Returns the body of each object in the bucket.
pub(crate) fn receipts(aws: &Aws) -> BTreeMap<String, String> {
    let call = |operation, input| aws.s3(operation, input).expect("the bucket exists");
    let page = call("ListObjectsV2", json!({"Bucket": "receipts"}));
    let objects = list(&page["Contents"]).iter().filter_map(|entry| {
        let object = call(
            "GetObject",
            json!({"Bucket": "receipts", "Key": entry["Key"]}),
        );
        Some((
            entry["Key"].as_str()?.into(),
            object["Body"].as_str()?.into(),
        ))
    });
    objects.collect()
}

fn scan<T>(aws: &Aws, table: &str, key: &str, parse: fn(&Value) -> T) -> BTreeMap<String, T> {
    let output = aws
        .dynamodb("Scan", json!({"TableName": table}))
        .expect("the table exists");
    let items = list(&output["Items"]).iter();
    items
        .map(|item| (string(&item[key]).unwrap_or_default(), parse(item)))
        .collect()
}

fn string(attribute: &Value) -> Option<String> {
    attribute["S"].as_str().map(String::from)
}

fn number(attribute: &Value) -> Option<i64> {
    attribute["N"].as_str()?.trim_end_matches(".0").parse().ok()
}

pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
