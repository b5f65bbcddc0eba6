//! The operations that manage event source mappings.

use super::{Mapping, function_name};
use crate::input::{invalid, list, not_emulated, number, only, text};
use crate::{Aws, Error, Result, arn};
use serde_json::{Value, json};
use std::cell::Cell;
use std::rc::Rc;

const REPORTS: &str = "ReportBatchItemFailures";
const SETTINGS: &str = "FunctionName BatchSize MaximumBatchingWindowInSeconds Enabled \
    FunctionResponseTypes MaximumRetryAttempts BisectBatchOnFunctionError ScalingConfig";

impl Mapping {
    /// Returns this mapping with the settings in `input` applied.
    fn with(mut self, input: &Value) -> Result<Self> {
        self.batch = number(input, "BatchSize", self.batch as u64, 1..=10_000)? as usize;
        self.window = number(
            input,
            "MaximumBatchingWindowInSeconds",
            self.window,
            0..=300,
        )?;
        if self.position.is_none() && self.batch > 10 && self.window == 0 {
            return Err(invalid(
                "a BatchSize above 10 requires a MaximumBatchingWindowInSeconds of at least 1",
            ));
        }
        if input.get("MaximumRetryAttempts").is_some_and(|it| it != -1) {
            return Err(not_emulated("a limit in MaximumRetryAttempts"));
        }
        self.enabled = input["Enabled"].as_bool().unwrap_or(self.enabled);
        if let Some(types) = input.get("FunctionResponseTypes") {
            self.reports = list(types).contains(&json!(REPORTS));
        }
        Ok(self)
    }

    fn describe(&self) -> Value {
        json!({
            "UUID": self.uuid, "EventSourceArn": self.source, "BatchSize": self.batch,
            "FunctionArn": arn("lambda", &format!("function:{}", self.function)),
            "FunctionResponseTypes": Vec::from_iter(self.reports.then_some(REPORTS)),
            "State": if self.enabled { "Enabled" } else { "Disabled" },
        })
    }
}

impl Aws {
    /// Calls Lambda. Supports `CreateEventSourceMapping` for a queue or a table's stream,
    /// `GetEventSourceMapping`, `UpdateEventSourceMapping` and `ListEventSourceMappings`. A batch is
    /// delivered without waiting for its batching window, and is never bisected.
    pub fn lambda(&self, operation: &str, input: Value) -> Result {
        let result = match operation {
            "CreateEventSourceMapping" => self.create_mapping(&input),
            "GetEventSourceMapping" => self.update_mapping(&json!({"UUID": input["UUID"]})),
            "UpdateEventSourceMapping" => self.update_mapping(&input),
            "ListEventSourceMappings" => self.list_mappings(&input),
            _ => Err(not_emulated(operation)),
        };
        result.map_err(|error| error.with_invalid_input_code("InvalidParameterValueException"))
    }

    fn create_mapping(&self, input: &Value) -> Result {
        only(
            input,
            &format!("EventSourceArn StartingPosition {SETTINGS}"),
        )?;
        let source = text(input, "EventSourceArn")?;
        let function = function_name(text(input, "FunctionName")?)?;
        self.handler(function)?;
        let position = self.starting_position(source, input["StartingPosition"].as_str())?;
        let mappings = &mut self.functions.borrow_mut().mappings;
        let defaults = Mapping {
            uuid: format!("00000000-0000-4000-a000-{:012}", mappings.len()),
            source: source.into(),
            function: function.into(),
            batch: if position.is_some() { 100 } else { 10 },
            window: 0,
            reports: false,
            enabled: true,
            position: position.map(Cell::new),
        };
        let mapping = defaults.with(input)?;
        if mappings
            .iter()
            .any(|other| other.source == source && other.function == function)
        {
            return Err(Error::new(
                "ResourceConflictException",
                format!("{source} is already mapped to {function}"),
            ));
        }
        let description = mapping.describe();
        mappings.push(Rc::new(mapping));
        Ok(description)
    }

    fn update_mapping(&self, input: &Value) -> Result {
        only(input, &format!("UUID {SETTINGS}"))?;
        let (uuid, function) = (text(input, "UUID")?, optional_function(input)?);
        let mappings = &mut self.functions.borrow_mut().mappings;
        let mapping = mappings.iter_mut().find(|mapping| mapping.uuid == uuid);
        let mapping = mapping.ok_or_else(|| Error::new("ResourceNotFoundException", uuid))?;
        if function.is_some_and(|name| name != mapping.function) {
            return Err(not_emulated("changing a mapping's function"));
        }
        *mapping = Rc::new(Mapping::clone(mapping).with(input)?);
        Ok(mapping.describe())
    }

    fn list_mappings(&self, input: &Value) -> Result {
        only(input, "FunctionName EventSourceArn")?;
        let (source, function) = (input["EventSourceArn"].as_str(), optional_function(input)?);
        let functions = self.functions.borrow();
        let matches = (functions.mappings.iter())
            .filter(|mapping| source.is_none_or(|arn| arn == mapping.source))
            .filter(|mapping| function.is_none_or(|name| name == mapping.function))
            .map(|mapping| mapping.describe());
        Ok(json!({"EventSourceMappings": Value::from_iter(matches)}))
    }

    /// Checks that an event source exists. For a stream, returns the number of records to skip.
    fn starting_position(&self, source: &str, position: Option<&str>) -> Result<Option<usize>> {
        let unusable = |error: Error| invalid(format!("can't read {source}: {error}"));
        match (source.split(':').nth(2), position) {
            (Some("dynamodb"), Some(position @ ("TRIM_HORIZON" | "LATEST"))) => {
                let records = self.stream_records(source, 0).map_err(unusable)?;
                Ok(Some(if position == "LATEST" {
                    records.len()
                } else {
                    0
                }))
            }
            (Some("sqs"), None) => self.queue_url(source).map(|_| None).map_err(unusable),
            (Some(service @ ("kinesis" | "kafka" | "mq" | "rds")), _) => {
                Err(not_emulated(&format!("{service} event sources")))
            }
            _ => Err(invalid(
                "expected a queue ARN, or a stream ARN with StartingPosition",
            )),
        }
    }
}

fn optional_function(input: &Value) -> Result<Option<&str>> {
    input["FunctionName"]
        .as_str()
        .map(function_name)
        .transpose()
}
