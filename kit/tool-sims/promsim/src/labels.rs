//! Label sets, which identify time series.

use std::collections::BTreeMap;

use crate::cursor::Cursor;
use crate::error::{Result, invalid};

/// The labels of a series, including the metric name under [`NAME`].
pub type Labels = BTreeMap<String, String>;
/// An instant vector: a set of series with one value each.
pub type Vector = Vec<(Labels, f64)>;
/// The label that holds the metric name.
pub const NAME: &str = "__name__";

/// Parses `up{job="shop"}`, `up` or `{job="shop"}` in a test. Panics on any other input.
#[track_caller]
pub fn labels(text: &str) -> Labels {
    let mut cursor = Cursor::of_query(text);
    let labels = read(&mut cursor).expect("expected labels such as up{job=\"shop\"}");
    assert!(
        cursor.rest().is_empty(),
        "unexpected text after the labels in {text}"
    );
    labels
}

/// Formats labels as `up{job="shop"}`.
pub fn show(labels: &Labels) -> String {
    let pairs = labels.iter().filter(|(name, _)| *name != NAME);
    let pairs: Vec<_> = pairs
        .map(|(name, value)| format!("{name}={value:?}"))
        .collect();
    format!("{}{{{}}}", value_of(labels, NAME), pairs.join(","))
}

/// Returns a label's value. A missing label is equivalent to an empty one.
pub(crate) fn value_of<'a>(labels: &'a Labels, name: &str) -> &'a str {
    labels.get(name).map_or("", String::as_str)
}

pub(crate) fn unnamed(mut labels: Labels) -> Labels {
    labels.remove(NAME);
    labels
}

pub(crate) fn read(cursor: &mut Cursor) -> Result<Labels> {
    let mut labels = Labels::from([(NAME.into(), cursor.word().into())]);
    if cursor.eat("{") {
        let pairs = cursor.list("}", |cursor| {
            let name = cursor.label_name()?;
            cursor.expect("=")?;
            Ok((name, cursor.string()?))
        })?;
        for (name, value) in pairs {
            if labels.contains_key(&name) {
                return invalid(format!("duplicate label {name}"));
            }
            labels.insert(name, value);
        }
    }
    labels.retain(|_, value| !value.is_empty());
    Ok(labels)
}

/// Sorts series by their labels and rejects duplicates.
pub(crate) fn distinct(mut vector: Vector) -> Result<Vector> {
    vector.sort_by(|a, b| a.0.cmp(&b.0));
    match vector.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        Some(pair) => invalid(format!(
            "two series have the same labels: {}",
            show(&pair[0].0)
        )),
        None => Ok(vector),
    }
}
