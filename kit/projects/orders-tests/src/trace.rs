//! The record of a scenario that a failure shows.

use std::cell::{Cell, RefCell};
use std::fs;

use serde_json::Value;
use subprocess::{replay, report};
use test_events::{Section, SectionKind};

use crate::model::list;

const LONGEST_LINE: usize = 200;
const LAST_LINES: usize = 24;
const LINES_AROUND_FAULT: usize = 6;
const LOG_LINES: usize = 10;

struct Entry {
    line: String,
    /// The whole request and response, which only the file has.
    details: String,
}

#[derive(Default)]
pub(crate) struct Trace {
    entries: RefCell<Vec<Entry>>,
    log: RefCell<Vec<String>>,
    /// The error of the latest invocation, if it failed.
    pub(crate) last_error: RefCell<Option<String>>,
    /// The number of invocations that are being held back.
    pub(crate) depth: Cell<usize>,
    /// Whether lines are printed right away instead of being kept.
    pub(crate) is_live: Cell<bool>,
}

impl Trace {
    /// Adds a line. One that starts with `!` describes an injected fault.
    pub(crate) fn add(&self, line: &str) {
        self.add_detailed(line, String::new());
    }

    pub(crate) fn add_detailed(&self, line: &str, details: String) {
        let line = "  | ".repeat(self.depth.get()) + &shorten(line);
        if self.is_live.get() {
            println!("{line}");
        } else {
            self.entries.borrow_mut().push(Entry { line, details });
        }
    }

    pub(crate) fn add_output(&self, lines: Vec<String>) {
        if self.is_live.get() {
            lines.iter().for_each(|line| println!("{line}"));
        } else {
            self.log.borrow_mut().extend(lines);
        }
    }

    /// Prints the calls around the first fault and before the failure, and saves all of them.
    pub(crate) fn report(&self) {
        let (entries, log) = (self.entries.borrow(), self.log.borrow());
        let (period, repeats) = final_retries(&entries).unwrap_or_default();
        let entries = &entries[..entries.len() - period * repeats];
        let fault = entries.iter().position(|entry| entry.line.starts_with('!'));
        let is_shown = |index: usize| {
            index + LAST_LINES >= entries.len()
                || fault.is_some_and(|at| at.abs_diff(index) <= LINES_AROUND_FAULT)
        };
        let legend = fault.map_or("", |_| " (! marks what the test injected)");
        let mut lines = vec![format!("  transcript for this scenario{legend}:")];
        let mut latest_fault = None;
        for (index, entry) in entries.iter().enumerate() {
            if is_shown(index) {
                if entry.line.starts_with('!') {
                    latest_fault = Some(lines.len());
                }
                lines.push(format!("  {}", entry.line));
            } else if is_shown(index + 1) {
                lines.push("  …".into());
            }
        }
        if repeats > 0 {
            lines.push(format!(
                "  (the last {period} lines repeat {repeats} more times)"
            ));
        }
        if let Some(error) = &*self.last_error.borrow() {
            lines.push(format!("  (at the end, {})", shorten(error)));
        }
        let transcript = Section::new(SectionKind::Events, "").key_line(latest_fault);
        report::print("got this far", &transcript.write(&lines));

        if fault.is_none() || self.last_error.borrow().is_some() {
            print!("{}", report::log_section("Log:", &log));
        } else {
            // A correct program also logs an injected fault, so backlings must not take it for the cause.
            let tail = &log[log.len().saturating_sub(LOG_LINES)..];
            print!("{}", report::section("Output:", tail));
        }
        let Some(test) = replay::test_name() else {
            return;
        };
        if let Some(path) = self.save(&test) {
            let record = format!("Every request and response: {path}");
            print!("{}", SectionKind::Pointer.of(&record));
        }
        let command = format!("backlings run {} --test {test}", replay::stage());
        print!(
            "{}",
            SectionKind::Pointer.of(&format!("Replay it with `{command}`."))
        );
    }

    fn save(&self, test: &str) -> Option<String> {
        let mut text = String::new();
        for entry in self.entries.borrow().iter() {
            text += &format!("{}\n", entry.line);
            text.extend(
                entry
                    .details
                    .lines()
                    .map(|line| format!("        {line}\n")),
            );
        }
        text += &format!(
            "\nYour program's output:\n{}\n",
            self.log.borrow().join("\n")
        );
        let dir = replay::dir()?;
        let path = dir.join(replay::file_stem(test) + ".txt");
        fs::create_dir_all(dir)
            .and_then(|()| fs::write(&path, text))
            .ok()?;
        Some(replay::shell_path(&path))
    }
}

/// Finds identical retries at the end of a trace, which would push their cause out of view. Returns
/// the number of lines in one attempt, and the number of attempts after the first.
fn final_retries(entries: &[Entry]) -> Option<(usize, usize)> {
    let lines = Vec::from_iter(entries.iter().map(|entry| &entry.line));
    (2..=LAST_LINES).find_map(|period| {
        let mut attempts = lines.rchunks_exact(period);
        let last = attempts.next()?;
        let repeats = attempts.take_while(|attempt| *attempt == last).count();
        (repeats > 1).then_some((period, repeats))
    })
}

fn shorten(line: &str) -> String {
    let line = line.replace('\n', " ");
    match line.char_indices().nth(LONGEST_LINE) {
        Some((end, _)) => format!("{}...", &line[..end]),
        None => line,
    }
}

/// Returns a string's or a typed attribute's contents without the JSON syntax.
fn plain(value: &Value) -> String {
    match value.get("S").or(value.get("N")).unwrap_or(value) {
        Value::String(text) => text.clone(),
        Value::Null => "none".into(),
        other => other.to_string(),
    }
}

/// Summarizes an event's records.
pub(crate) fn describe_event(event: &Value) -> String {
    let records = list(&event["Records"])
        .iter()
        .map(|record| match record.get("dynamodb") {
            Some(change) => {
                let [old, new] =
                    ["OldImage", "NewImage"].map(|image| plain(&change[image]["state"]));
                format!(" [{}: {old} -> {new}]", plain(&change["Keys"]["id"]))
            }
            None => format!(" [{}]", plain(&record["body"])),
        });
    records.collect()
}

/// Summarizes a call's input, with a leading space.
pub(crate) fn describe_input(input: &Value) -> String {
    const NAMES: [&str; 9] = [
        "Bucket",
        "Key",
        "Message",
        "Name",
        "QueueName",
        "QueueUrl",
        "Endpoint",
        "FunctionName",
        "EventSourceArn",
    ];
    if let Some(actions) = input["TransactItems"].as_array() {
        let actions = actions.iter().filter_map(Value::as_object).flatten();
        return actions
            .map(|(_, input)| format!(" [{}]", describe_input(input).trim()))
            .collect();
    }
    let Some(table) = input["TableName"].as_str() else {
        let values = NAMES.iter().filter_map(|name| input.get(name));
        return values.map(|value| format!(" {}", plain(value))).collect();
    };
    let mut text = format!(" {table}");
    let item = input.get("Key").unwrap_or(&input["Item"]);
    text.extend(
        item.get("id")
            .or(item.get("sku"))
            .map(|key| format!("/{}", plain(key))),
    );
    if let Some(condition) = input["ConditionExpression"].as_str() {
        text += &format!(" if {}", fill_in(condition, input));
    }
    if input["ConsistentRead"] == true {
        text += " (consistent)";
    }
    text
}

/// Replaces the placeholders in an expression.
fn fill_in(expression: &str, input: &Value) -> String {
    let maps = ["ExpressionAttributeNames", "ExpressionAttributeValues"];
    let placeholders = maps
        .iter()
        .filter_map(|map| input[map].as_object())
        .flatten();
    let mut placeholders = Vec::from_iter(placeholders);
    placeholders.sort_by_key(|(name, _)| name.len());
    placeholders
        .iter()
        .rfold(expression.into(), |text, (name, value)| {
            text.replace(*name, &plain(value))
        })
}

/// Summarizes the item that a read returned.
pub(crate) fn describe_item(item: &Value) -> String {
    match (item.get("state"), item.get("available")) {
        (Some(state), _) => plain(state),
        (_, Some(count)) => format!("{} available", plain(count)),
        _ if item.is_null() => "no item".into(),
        _ => "ok".into(),
    }
}
