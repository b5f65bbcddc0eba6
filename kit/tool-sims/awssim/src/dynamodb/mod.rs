//! DynamoDB: key lookups, conditional writes, transactions and streams.

mod attribute;
mod condition;
mod expression;
mod number;
mod path;
mod query;
mod reserved_words;
mod transaction;
mod update;
mod write;

use crate::input::{invalid, list, not_emulated, only, text};
use crate::{Error, Result, arn};
use expression::Expressions;
use path::Path;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use write::Action;

pub(crate) use transaction::cancel_first_action;

#[derive(Default)]
pub(crate) struct Tables {
    by_name: BTreeMap<String, Table>,
    tokens: BTreeMap<String, (u64, Value)>,
    pub(crate) lagging: bool,
    /// The number of upcoming transactions to cancel with `TransactionConflict`.
    pub(crate) conflicts: usize,
    /// See [`crate::Aws::condition_failure_items`].
    pub(crate) condition_failure_items: Vec<Value>,
}

#[derive(Default)]
struct Table {
    /// The name and type of each key attribute.
    schema: Vec<(String, String)>,
    description: Value,
    items: BTreeMap<String, Versions>,
    stream_arn: Option<String>,
    stream: Vec<Value>,
}

/// The current and previous versions of an item. JSON null means that the item does not exist.
#[derive(Default)]
struct Versions {
    current: Value,
    previous: Value,
    written_at: u64,
}

impl Table {
    fn key_of(&self, item: &Value) -> Result {
        let parts = self
            .schema
            .iter()
            .map(|(name, kind)| match text(&item[name], kind) {
                Ok(_) => Ok((name, item[name].clone())),
                Err(_) => Err(invalid(format!(
                    "the key requires a non-empty attribute {name} of type {kind}"
                ))),
            });
        parts.collect()
    }

    fn key(&self, input: &Value) -> Result {
        let key = self.key_of(&input["Key"])?;
        (key == input["Key"])
            .then_some(key)
            .ok_or_else(|| invalid("Key contains attributes that are not in the key schema"))
    }
}

/// Builds a response with a single field, which is omitted if it is null.
fn output(field: &str, value: &Value) -> Value {
    if value.is_null() {
        json!({})
    } else {
        json!({field: value})
    }
}

fn projected(item: &Value, projection: Option<&[Path]>) -> Value {
    match projection {
        Some(paths) if !item.is_null() => path::project(item, paths),
        _ => item.clone(),
    }
}

/// Returns the name in `TableName`, which can also be an ARN.
fn table_name(input: &Value) -> Result<&str> {
    let name = text(input, "TableName")?;
    Ok(name
        .strip_prefix(&arn("dynamodb", "table/"))
        .unwrap_or(name))
}

impl Tables {
    pub(crate) fn stream(&self, arn: &str) -> Option<&[Value]> {
        let table = self
            .by_name
            .values()
            .find(|table| table.stream_arn.as_deref() == Some(arn))?;
        Some(&table.stream)
    }

    pub(crate) fn key_of(&self, table: &str, item: &Value) -> Result {
        self.get(&json!({"TableName": table}))?.key_of(item)
    }

    fn get(&self, input: &Value) -> Result<&Table> {
        let name = table_name(input)?;
        self.by_name.get(name).ok_or_else(|| {
            Error::new(
                "ResourceNotFoundException",
                format!("table {name} does not exist"),
            )
        })
    }

    pub(crate) fn call(&mut self, operation: &str, input: &Value, now: u64) -> Result {
        self.condition_failure_items.clear();
        match operation {
            "CreateTable" => self.create(input),
            "GetItem" => self.get_item(input, now),
            "DescribeTable" => Ok(json!({"Table": self.get(input)?.description})),
            "ListTables" => {
                only(input, "")?;
                Ok(json!({"TableNames": Vec::from_iter(self.by_name.keys())}))
            }
            "TransactGetItems" => self.get_atomically(input, now),
            "Query" => self.query(input, now),
            "Scan" => self.scan(input),
            "PutItem" => self.write_item(Action::Put, input, now),
            "UpdateItem" => self.write_item(Action::Update, input, now),
            "DeleteItem" => self.write_item(Action::Delete, input, now),
            "TransactWriteItems" => self.transact(input, now).map(|()| json!({})),
            _ => Err(not_emulated(operation)),
        }
    }

    /// Returns the version of an item that the read request `input` sees.
    fn visible<'a>(&self, item: &'a Versions, input: &Value, now: u64) -> &'a Value {
        if self.lagging && input["ConsistentRead"] != true && item.written_at == now {
            &item.previous
        } else {
            &item.current
        }
    }

    fn get_item(&self, input: &Value, now: u64) -> Result {
        only(
            input,
            "TableName Key ConsistentRead ProjectionExpression ExpressionAttributeNames \
             ReturnConsumedCapacity",
        )?;
        let mut expressions = Expressions::new(input)?;
        let projection = expressions.projection()?;
        expressions.check_all_used()?;
        let table = self.get(input)?;
        let versions = table.items.get(&table.key(input)?.to_string());
        let item = versions.map_or(&Value::Null, |item| self.visible(item, input, now));
        Ok(output("Item", &projected(item, projection.as_deref())))
    }

    fn scan(&self, input: &Value) -> Result {
        only(
            input,
            "TableName ConsistentRead FilterExpression ProjectionExpression \
             ExpressionAttributeNames ExpressionAttributeValues",
        )?;
        let mut expressions = Expressions::new(input)?;
        let projection = expressions.projection()?;
        // An invalid filter is an error even if the table is empty.
        expressions.condition("FilterExpression", &Value::Null)?;
        expressions.check_all_used()?;
        let items = self.get(input)?.items.values().map(|item| &item.current);
        let (mut scanned, mut matches) = (0, Vec::new());
        for item in items.filter(|item| !item.is_null()) {
            scanned += 1;
            if expressions.condition("FilterExpression", item)? {
                matches.push(projected(item, projection.as_deref()));
            }
        }
        Ok(json!({"Count": matches.len(), "ScannedCount": scanned, "Items": matches}))
    }

    fn create(&mut self, input: &Value) -> Result {
        only(
            input,
            "TableName KeySchema AttributeDefinitions BillingMode StreamSpecification",
        )?;
        let name = text(input, "TableName")?;
        if self.by_name.contains_key(name) {
            return Err(Error::new(
                "ResourceInUseException",
                format!("table {name} already exists"),
            ));
        }
        let mut table = Table::default();
        for part in list(&input["KeySchema"]) {
            let attribute = text(part, "AttributeName")?;
            let defined = list(&input["AttributeDefinitions"])
                .iter()
                .find(|each| each["AttributeName"] == attribute);
            let defined = defined.ok_or_else(|| invalid(format!("{attribute} is not defined")))?;
            table
                .schema
                .push((attribute.into(), text(defined, "AttributeType")?.into()));
        }
        if !(1..=2).contains(&table.schema.len()) {
            return Err(invalid("KeySchema: expected one or two attributes"));
        }
        let mut description = json!({
            "TableName": name, "TableStatus": "ACTIVE",
            "TableArn": arn("dynamodb", &format!("table/{name}")),
            "KeySchema": input["KeySchema"], "AttributeDefinitions": input["AttributeDefinitions"],
        });
        if input["StreamSpecification"]["StreamEnabled"] == true {
            if input["StreamSpecification"]["StreamViewType"] != "NEW_AND_OLD_IMAGES" {
                return Err(not_emulated(
                    "stream view types other than NEW_AND_OLD_IMAGES",
                ));
            }
            table.stream_arn = Some(arn(
                "dynamodb",
                &format!("table/{name}/stream/1970-01-01T00:00:00.000"),
            ));
            description["LatestStreamArn"] = json!(table.stream_arn);
            description["StreamSpecification"] = input["StreamSpecification"].clone();
        }
        table.description = description.clone();
        self.by_name.insert(name.into(), table);
        Ok(json!({"TableDescription": description}))
    }
}
