//! Conditional writes to single items, and the stream records that they produce.

use super::expression::Expressions;
use super::path::{Path, project};
use super::{Tables, Versions, attribute, output, table_name};
use crate::input::{entries, invalid, only};
use crate::{Error, REGION, Result};
use serde_json::{Value, json};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    Put,
    Update,
    Delete,
    ConditionCheck,
}

/// Why a well-formed write can't be applied to the current item.
pub(super) enum Rejection {
    /// Holds the item if the request asked for it, and null otherwise.
    ConditionFailed(Value),
    InvalidUpdate(Error),
}

/// A write that has been prepared but not yet applied.
pub(super) struct Write {
    pub(super) table: String,
    pub(super) key: Value,
    old: Value,
    pub(super) new: std::result::Result<Value, Rejection>,
    updated: Vec<Path>,
}

impl Tables {
    pub(super) fn write_item(&mut self, action: Action, input: &Value, now: u64) -> Result {
        let write = self.prepare(action, input)?;
        let updated = |item| Some(project(item, &write.updated)).filter(|part| *part != json!({}));
        let new = write.new.as_ref().unwrap_or(&Value::Null);
        let attributes = match (input["ReturnValues"].as_str().unwrap_or("NONE"), action) {
            ("NONE", _) => None,
            ("ALL_OLD", _) => Some(write.old.clone()),
            ("ALL_NEW", Action::Update) => Some(new.clone()),
            ("UPDATED_OLD", Action::Update) => updated(&write.old),
            ("UPDATED_NEW", Action::Update) => updated(new),
            (other, _) => return Err(invalid(format!("ReturnValues can't be {other} here"))),
        };
        match write.new {
            Err(Rejection::InvalidUpdate(error)) => Err(error),
            Err(Rejection::ConditionFailed(item)) => {
                self.condition_failure_items = vec![item];
                Err(Error::new(
                    "ConditionalCheckFailedException",
                    "The conditional request failed",
                ))
            }
            Ok(_) => {
                self.apply(write, now);
                Ok(output("Attributes", &attributes.unwrap_or_default()))
            }
        }
    }

    pub(super) fn prepare(&self, action: Action, input: &Value) -> Result<Write> {
        const KNOWN: &str = "TableName Key Item ConditionExpression UpdateExpression \
            ExpressionAttributeNames ExpressionAttributeValues ReturnValues \
            ReturnValuesOnConditionCheckFailure ReturnConsumedCapacity";
        only(input, KNOWN)?;
        entries(&input["Item"]).try_for_each(|(_, value)| attribute::validate(value))?;
        let mut expressions = Expressions::new(input)?;
        let table = self.get(input)?;
        let key = match action {
            Action::Put => table.key_of(&input["Item"])?,
            _ => table.key(input)?,
        };
        let versions = table.items.get(&key.to_string());
        let old = versions.map_or(Value::Null, |item| item.current.clone());
        let returned = match input["ReturnValuesOnConditionCheckFailure"].as_str() {
            None | Some("NONE") => &Value::Null,
            Some("ALL_OLD") => &old,
            Some(other) => {
                return Err(invalid(format!(
                    "ReturnValuesOnConditionCheckFailure can't be {other}"
                )));
            }
        };
        let holds = expressions.condition("ConditionExpression", &old)?;
        let (new, updated) = match action {
            Action::Put => (Ok(input["Item"].clone()), Vec::new()),
            Action::Update => {
                let update = expressions.update(&old, &key)?;
                let base = if old.is_null() { &key } else { &old };
                (update.apply(base.clone()), update.paths)
            }
            Action::Delete => (Ok(Value::Null), Vec::new()),
            Action::ConditionCheck => (Ok(old.clone()), Vec::new()),
        };
        expressions.check_all_used()?;
        let new = if holds {
            new.map_err(Rejection::InvalidUpdate)
        } else {
            Err(Rejection::ConditionFailed(returned.clone()))
        };
        Ok(Write {
            table: table_name(input)?.into(),
            key,
            old,
            new,
            updated,
        })
    }

    /// Applies a write. A write that changes nothing adds no stream record.
    pub(super) fn apply(&mut self, write: Write, now: u64) {
        let Write {
            table,
            key,
            old,
            new,
            ..
        } = write;
        let Some(new) = new.ok().filter(|new| *new != old) else {
            return;
        };
        let table = self
            .by_name
            .get_mut(&table)
            .expect("the write was prepared");
        if let Some(arn) = &table.stream_arn {
            let name = match (&old, &new) {
                (Value::Null, _) => "INSERT",
                (_, Value::Null) => "REMOVE",
                _ => "MODIFY",
            };
            let number = format!("{:021}", table.stream.len() + 1);
            let mut record = json!({
                "eventID": number, "eventName": name, "eventSource": "aws:dynamodb", "eventSourceARN": arn,
                "eventVersion": "1.1", "awsRegion": REGION,
                "dynamodb": {
                    "Keys": key, "SequenceNumber": number, "StreamViewType": "NEW_AND_OLD_IMAGES",
                    "ApproximateCreationDateTime": now, "SizeBytes": new.to_string().len(),
                },
            });
            for (field, image) in [("OldImage", &old), ("NewImage", &new)] {
                if !image.is_null() {
                    record["dynamodb"][field] = image.clone();
                }
            }
            table.stream.push(record);
        }
        table.items.insert(
            key.to_string(),
            Versions {
                current: new,
                previous: old,
                written_at: now,
            },
        );
    }
}
