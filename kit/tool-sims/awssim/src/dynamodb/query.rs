//! `Query` on a table's primary key.

use super::attribute::compare;
use super::expression::Expressions;
use super::{Tables, projected};
use crate::Result;
use crate::input::{invalid, number, only, text};
use serde_json::{Value, json};
use std::cmp::Ordering;

const KEY_CONDITION: &str = "KeyConditionExpression";

impl Tables {
    pub(super) fn query(&self, input: &Value, now: u64) -> Result {
        only(
            input,
            "TableName KeyConditionExpression FilterExpression ProjectionExpression Select Limit \
             ExpressionAttributeNames ExpressionAttributeValues ConsistentRead ScanIndexForward \
             ExclusiveStartKey ReturnConsumedCapacity",
        )?;
        let table = self.get(input)?;
        let mut expressions = Expressions::new(input)?;
        let projection = expressions.projection()?;
        expressions.condition(KEY_CONDITION, &Value::Null)?;
        expressions.condition("FilterExpression", &Value::Null)?;
        expressions.check_all_used()?;
        check_key_condition(input, &table.schema)?;
        let limit = number(input, "Limit", u32::MAX.into(), 1..=u32::MAX.into())? as usize;

        let (sort_key, _) = &table.schema[table.schema.len() - 1];
        let order = |a: &Value, b: &Value| {
            let (a, b) = if input["ScanIndexForward"] == false {
                (b, a)
            } else {
                (a, b)
            };
            let order = compare(&a[sort_key], &b[sort_key]);
            order.ok().flatten().unwrap_or(Ordering::Equal)
        };
        let start = input.get("ExclusiveStartKey");
        let mut page = Vec::new();
        for versions in table.items.values() {
            let item = self.visible(versions, input, now);
            if expressions.condition(KEY_CONDITION, item)?
                && start.is_none_or(|start| order(item, start).is_gt())
            {
                page.push(item);
            }
        }
        page.sort_by(|a, b| order(a, b));
        page.truncate(limit);

        let mut items = Vec::new();
        for item in &page {
            if expressions.condition("FilterExpression", item)? {
                items.push(projected(item, projection.as_deref()));
            }
        }
        let mut output = json!({"Count": items.len(), "ScannedCount": page.len()});
        if input["Select"] != "COUNT" {
            output["Items"] = items.into();
        }
        if let Some(last) = page.get(limit - 1) {
            output["LastEvaluatedKey"] = table.key_of(last)?;
        }
        Ok(output)
    }
}

/// Checks that a well-formed condition selects one partition and mentions only key attributes.
fn check_key_condition(input: &Value, schema: &[(String, String)]) -> Result<()> {
    const SYNTAX: [&str; 11] = [
        "(",
        ")",
        ",",
        "=",
        "<",
        "<=",
        ">",
        ">=",
        "AND",
        "BETWEEN",
        "BEGINS_WITH",
    ];
    text(input, KEY_CONDITION)?;
    let mut parser = Expressions::new(input)?;
    parser.start(KEY_CONDITION)?;
    let (partition_key, mut has_partition) = (&schema[0].0, false);
    while !parser.eat("") {
        let token = parser.token();
        let name = input["ExpressionAttributeNames"][token]
            .as_str()
            .unwrap_or(token);
        has_partition |= name == partition_key && parser.eat("=");
        let is_syntax = token.starts_with(':') || SYNTAX.contains(&&*token.to_uppercase());
        if !is_syntax && !schema.iter().any(|(key, _)| key == name) {
            return Err(invalid(format!("{KEY_CONDITION} can't contain {name}")));
        }
    }
    has_partition
        .then_some(())
        .ok_or_else(|| invalid(format!("{KEY_CONDITION} requires {partition_key} = :value")))
}
