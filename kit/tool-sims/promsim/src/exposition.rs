//! A parser for the text exposition format, version 0.0.4.
//!
//! The prometheus-parse crate silently skips lines that it can't parse, including valid ones such
//! as those with `route="/orders/{id}"`. That is why this module has its own parser, and the tests
//! use that crate only as a cross-check.

use std::collections::BTreeMap;

use crate::cursor::{Cursor, PLAIN_NAMES};
use crate::error::{Result, invalid, unsupported};
use crate::labels::{self, NAME, Vector};

/// A target's response to a scrape.
#[derive(Clone, Debug, Default)]
pub struct Page {
    /// The samples, in input order. Empty labels are dropped, and `le` is kept as written.
    pub samples: Vector,
    /// The text of each metric's `HELP` line, still escaped.
    pub help: BTreeMap<String, String>,
    /// The type from each metric's `TYPE` line.
    pub types: BTreeMap<String, String>,
    /// The metrics in input order, and whether each one has a sample.
    groups: Vec<(String, bool)>,
}

impl Page {
    /// Parses a complete page strictly. The Prometheus server tolerates some errors that this
    /// rejects, such as out-of-order lines.
    pub fn parse(text: &str) -> Result<Self> {
        let mut page = Self::default();
        for (line, number) in text.split('\n').zip(1..) {
            page.line(&mut Cursor::of_line(line))
                .map_err(|error| error.within(&format!("line {number}, `{line}`")))?;
        }
        if !text.is_empty() && !text.ends_with('\n') {
            return invalid("the last line must end with a newline");
        }
        labels::distinct(page.samples.clone())?;
        Ok(page)
    }

    /// Returns the declared type of a metric, or of the histogram or summary that it belongs to.
    pub fn type_of(&self, name: &str) -> &str {
        let family = name.rsplit_once('_').map_or(name, |(family, _)| family);
        let declared = self.types.get(name).or(self.types.get(family));
        declared.map_or("untyped", String::as_str)
    }

    /// Returns the sum of the samples that have all of these labels, or `None` if there are none.
    /// `le` is compared numerically.
    #[track_caller]
    pub fn sum(&self, series: &str) -> Option<f64> {
        let wanted = labels::labels(series);
        let found = self.samples.iter().filter(|(labels, _)| {
            wanted.iter().all(|(name, wanted)| match labels.get(name) {
                Some(value) if name == "le" => value.parse::<f64>() == wanted.parse(),
                value => value == Some(wanted),
            })
        });
        found.map(|sample| sample.1).reduce(|a, b| a + b)
    }

    fn line(&mut self, cursor: &mut Cursor) -> Result<()> {
        if cursor.rest().is_empty() {
            return Ok(());
        }
        if cursor.eat("#") {
            return self.comment(cursor);
        }
        let labels = labels::read(cursor)?;
        let Some(name) = labels.get(NAME) else {
            return cursor.expected("a metric name");
        };
        let word = cursor.take(|c| c != ' ' && c != '\t');
        let Ok(value) = word.parse() else {
            return invalid(format!("expected a number, got {word:?}"));
        };
        match cursor.rest() {
            "" => {}
            rest if rest.trim_end().parse::<i64>().is_ok() => {
                return unsupported(
                    "timestamps in the exposition format",
                    "End each line after the value.",
                );
            }
            _ => return cursor.expected("the end of the line"),
        }
        *self.group(self.metric_of(name))? = true;
        self.samples.push((labels, value));
        Ok(())
    }

    fn comment(&mut self, cursor: &mut Cursor) -> Result<()> {
        const TYPES: [&str; 5] = ["counter", "gauge", "histogram", "summary", "untyped"];
        let kind @ ("HELP" | "TYPE") = cursor.word() else {
            return Ok(());
        };
        if cursor.at_quote() {
            return unsupported("quoted names", PLAIN_NAMES);
        }
        let name = cursor.word();
        if name.is_empty() {
            return cursor.expected("a metric name");
        }
        if *self.group(name)? {
            return invalid(format!("{kind} must come before the metric's samples"));
        }
        let text = cursor.rest().trim_end_matches([' ', '\t']);
        let known = match kind {
            "HELP" => &mut self.help,
            _ if TYPES.contains(&text) => &mut self.types,
            _ => return cursor.expected(&format!("one of {TYPES:?}")),
        };
        match known.insert(name.into(), text.into()) {
            Some(_) => invalid(format!("duplicate {kind} line for {name}")),
            None => Ok(()),
        }
    }

    fn metric_of<'a>(&self, name: &'a str) -> &'a str {
        let Some((base, suffix)) = name.rsplit_once('_') else {
            return name;
        };
        match (labels::value_of(&self.types, base), suffix) {
            ("histogram", "bucket") | ("histogram" | "summary", "sum" | "count") => base,
            _ => name,
        }
    }

    /// Continues or starts the group of lines for a metric.
    fn group(&mut self, name: &str) -> Result<&mut bool> {
        let at = self.groups.iter().position(|group| group.0 == name);
        let at = at.unwrap_or(self.groups.len());
        if at == self.groups.len() {
            self.groups.push((name.into(), false));
        }
        if at + 1 < self.groups.len() {
            return invalid(format!("all lines for {name} must be grouped together"));
        }
        Ok(&mut self.groups[at].1)
    }
}
