//! `TransactWriteItems` and `TransactGetItems`.

use super::Tables;
use super::write::{Action, Rejection, Write};
use crate::input::{entries, invalid, list, only, text};
use crate::{Error, Result};
use serde_json::{Value, json};

const TOKEN_SECONDS: u64 = 600;
const LONGEST_TOKEN: usize = 36;

fn cancellation(reasons: Vec<&str>) -> Error {
    let error = Error::new(
        "TransactionCanceledException",
        format!("[{}]", reasons.join(", ")),
    );
    let reasons = reasons.into_iter().map(String::from).collect();
    Error { reasons, ..error }
}

/// Returns the error for a transaction that is canceled because of its first action.
pub(crate) fn cancel_first_action(input: &Value, reason: &str) -> Error {
    let mut reasons = vec![reason];
    reasons.resize(list(&input["TransactItems"]).len().max(1), "None");
    cancellation(reasons)
}

fn parse_action(element: &Value) -> Result<(Action, &Value)> {
    let [(name, input)] = entries(element).collect::<Vec<_>>()[..] else {
        return Err(invalid("TransactItems: each element must have one action"));
    };
    let (action, required) = match name.as_str() {
        "Put" => (Action::Put, "Item"),
        "Update" => (Action::Update, "UpdateExpression"),
        "Delete" => (Action::Delete, "Key"),
        "ConditionCheck" => (Action::ConditionCheck, "ConditionExpression"),
        _ => return Err(invalid(format!("{name} is not a valid action"))),
    };
    if input[required].is_null() {
        return Err(invalid(format!("{name} requires {required}")));
    }
    if !input["ReturnValues"].is_null() {
        return Err(invalid("ReturnValues is not allowed in a transaction"));
    }
    Ok((action, input))
}

impl Tables {
    pub(super) fn get_atomically(&self, input: &Value, now: u64) -> Result {
        only(input, "TransactItems ReturnConsumedCapacity")?;
        let responses = list(&input["TransactItems"]).iter().map(|action| {
            let mut get = action["Get"].clone();
            text(&get, "TableName")?;
            get["ConsistentRead"] = true.into();
            self.get_item(&get, now)
        });
        Ok(json!({"Responses": responses.collect::<Result<Vec<_>>>()?}))
    }

    pub(super) fn transact(&mut self, input: &Value, now: u64) -> Result<()> {
        only(
            input,
            "TransactItems ClientRequestToken ReturnConsumedCapacity",
        )?;
        let token = match input["ClientRequestToken"] {
            Value::Null => None,
            _ => Some(text(input, "ClientRequestToken")?),
        };
        if token.is_some_and(|token| token.chars().count() > LONGEST_TOKEN) {
            return Err(invalid(format!(
                "ClientRequestToken: expected at most {LONGEST_TOKEN} characters"
            )));
        }
        self.tokens.retain(|_, (at, _)| now - *at < TOKEN_SECONDS);
        match token.and_then(|token| self.tokens.get(token)) {
            Some((_, first)) if first == input => return Ok(()),
            Some(_) => {
                return Err(Error::new(
                    "IdempotentParameterMismatchException",
                    "the token was already used for a different request",
                ));
            }
            None => {}
        }
        let writes = self.prepare_all(list(&input["TransactItems"]))?;
        if self.conflicts > 0 {
            self.conflicts -= 1;
            return Err(cancel_first_action(input, "TransactionConflict"));
        }
        if writes.iter().any(|write| write.new.is_err()) {
            let outcomes = writes.into_iter().map(|write| match write.new {
                Ok(_) => ("None", Value::Null),
                Err(Rejection::ConditionFailed(item)) => ("ConditionalCheckFailed", item),
                Err(Rejection::InvalidUpdate(_)) => ("ValidationError", Value::Null),
            });
            let reasons;
            (reasons, self.condition_failure_items) = outcomes.unzip();
            return Err(cancellation(reasons));
        }
        for write in writes {
            self.apply(write, now);
        }
        self.tokens
            .extend(token.map(|token| (token.into(), (now, input.clone()))));
        Ok(())
    }

    fn prepare_all(&self, elements: &[Value]) -> Result<Vec<Write>> {
        if !(1..=100).contains(&elements.len()) {
            return Err(invalid("TransactItems: expected 1 to 100 actions"));
        }
        let mut writes = Vec::<Write>::new();
        for element in elements {
            let (action, input) = parse_action(element)?;
            let write = self.prepare(action, input)?;
            if writes
                .iter()
                .any(|other| other.table == write.table && other.key == write.key)
            {
                return Err(invalid("two actions target the same item"));
            }
            writes.push(write);
        }
        Ok(writes)
    }
}
