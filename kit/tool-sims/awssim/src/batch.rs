//! Batch operations. Each entry is a call of its own, so an injected fault fails only part of a
//! batch while the request succeeds, as it can on AWS.

use crate::input::{entries, invalid, list, only, text};
use crate::service::Service;
use crate::{Aws, Error, Result};
use serde_json::{Value, json};

impl Aws {
    /// Returns `None` if the operation isn't a batch operation.
    pub(crate) fn batch(&self, service: Service, operation: &str, input: &Value) -> Option<Result> {
        let messages = |single, target, field| self.messages(service, single, input, target, field);
        Some(match (service, operation) {
            (Service::DynamoDb, "BatchGetItem") => self.get_items(input),
            (Service::DynamoDb, "BatchWriteItem") => self.write_items(input),
            (Service::Sqs, "SendMessageBatch") => messages("SendMessage", "QueueUrl", "Entries"),
            (Service::Sqs, "DeleteMessageBatch") => {
                messages("DeleteMessage", "QueueUrl", "Entries")
            }
            (Service::Sns, "PublishBatch") => {
                messages("Publish", "TopicArn", "PublishBatchRequestEntries")
            }
            _ => return None,
        })
    }

    fn get_items(&self, input: &Value) -> Result {
        only(input, "RequestItems ReturnConsumedCapacity")?;
        let tables = || entries(&input["RequestItems"]);
        let count = count_distinct(tables().map(|(_, request)| list(&request["Keys"])), 100)?;
        let mut output = json!({"Responses": {}, "UnprocessedKeys": {}});
        for (table, request) in tables() {
            let (mut items, mut unprocessed) = (Vec::new(), Vec::new());
            // DynamoDB doesn't return the items in the order of their keys.
            for key in list(&request["Keys"]).iter().rev() {
                let mut single = without(request, "Keys");
                single["TableName"] = json!(table);
                single["Key"] = key.clone();
                match self.dynamodb("GetItem", single) {
                    Ok(found) => items.extend(found.get("Item").cloned()),
                    Err(error) if count > 1 && is_throttled(&error) => unprocessed.push(key),
                    Err(error) => return Err(error),
                }
            }
            output["Responses"][table] = items.into();
            if !unprocessed.is_empty() {
                output["UnprocessedKeys"][table] = request.clone();
                output["UnprocessedKeys"][table]["Keys"] = json!(unprocessed);
            }
        }
        Ok(output)
    }

    fn write_items(&self, input: &Value) -> Result {
        only(input, "RequestItems ReturnConsumedCapacity")?;
        let tables = || entries(&input["RequestItems"]);
        let keys: Vec<_> = tables()
            .map(|(table, requests)| self.written_keys(table, list(requests)))
            .collect();
        let count = count_distinct(keys.iter().map(Vec::as_slice), 25)?;
        let mut output = json!({"UnprocessedItems": {}});
        for (table, requests) in tables() {
            let mut unprocessed = Vec::new();
            for request in list(requests) {
                let result = match request.get("PutRequest") {
                    Some(put) => {
                        self.dynamodb("PutItem", json!({"TableName": table, "Item": put["Item"]}))
                    }
                    None => {
                        let key = &request["DeleteRequest"]["Key"];
                        self.dynamodb("DeleteItem", json!({"TableName": table, "Key": key}))
                    }
                };
                match result {
                    Ok(_) => {}
                    Err(error) if count > 1 && is_throttled(&error) => unprocessed.push(request),
                    Err(error) => return Err(error),
                }
            }
            if !unprocessed.is_empty() {
                output["UnprocessedItems"][table] = json!(unprocessed);
            }
        }
        Ok(output)
    }

    /// Returns the key that each request writes. An invalid item stands in for its key, and fails later.
    fn written_keys(&self, table: &str, requests: &[Value]) -> Vec<Value> {
        let tables = self.tables.borrow();
        let key = |request: &Value| match request.pointer("/PutRequest/Item") {
            Some(item) => tables.key_of(table, item).unwrap_or_else(|_| item.clone()),
            None => request["DeleteRequest"]["Key"].clone(),
        };
        requests.iter().map(key).collect()
    }

    /// Calls `operation` for each entry in `field`. `target` is the field with the queue or topic.
    fn messages(
        &self,
        service: Service,
        operation: &str,
        input: &Value,
        target: &str,
        field: &str,
    ) -> Result {
        let all = list(&input[field]);
        let ids: Vec<_> = all
            .iter()
            .map(|entry| text(entry, "Id"))
            .collect::<Result<_>>()?;
        let problem = match ids.len() {
            0 => Some("EmptyBatchRequest"),
            11.. => Some("TooManyEntriesInBatchRequest"),
            _ => has_duplicates(&ids).then_some("BatchEntryIdsNotDistinct"),
        };
        if let Some(code) = problem {
            return Err(Error::new(
                code,
                "expected 1 to 10 entries with distinct IDs",
            ));
        }
        let (mut successful, mut failed) = (Vec::new(), Vec::new());
        for (entry, id) in all.iter().zip(ids) {
            let mut single = without(entry, "Id");
            single[target] = input[target].clone();
            match self.call_service(service, operation, &single) {
                Ok(mut output) => {
                    output["Id"] = id.into();
                    successful.push(output);
                }
                Err(error) if is_throttled(&error) || error.code.contains("Invalid") => {
                    failed.push(json!({
                        "Id": id, "Code": error.code, "Message": error.message,
                        "SenderFault": !is_throttled(&error),
                    }));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(json!({"Successful": successful, "Failed": failed}))
    }
}

/// Returns the number of entries for all tables, unless DynamoDB would reject them.
fn count_distinct<'a>(tables: impl Iterator<Item = &'a [Value]>, most: usize) -> Result<usize> {
    let tables: Vec<_> = tables.collect();
    let count = tables.iter().map(|all| all.len()).sum();
    if !(1..=most).contains(&count) || tables.into_iter().any(has_duplicates) {
        return Err(invalid(format!(
            "RequestItems: expected 1 to {most} distinct keys"
        )));
    }
    Ok(count)
}

fn has_duplicates<T: PartialEq>(all: &[T]) -> bool {
    (0..all.len()).any(|index| all[..index].contains(&all[index]))
}

fn is_throttled(error: &Error) -> bool {
    error.code.contains("Throttl")
}

fn without(object: &Value, field: &str) -> Value {
    let others = entries(object).filter(|(name, _)| *name != field);
    others.map(|(name, value)| (name, value.clone())).collect()
}
