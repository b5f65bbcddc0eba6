//! Label selectors.

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
use serde::Deserialize;

use crate::field::Field;

/// The labels of an object.
pub type Labels = BTreeMap<String, String>;

/// Returns whether `labels` satisfy every requirement of `selector`. An empty selector matches
/// everything.
pub fn selects(selector: &LabelSelector, labels: &Labels) -> bool {
    let mut expressions = selector.match_expressions.iter().flatten();
    selector
        .match_labels
        .iter()
        .all(|wanted| has_all(labels, wanted))
        && expressions.all(|expression| {
            let value = labels.get(&expression.key);
            let listed = expression
                .values
                .iter()
                .flatten()
                .any(|each| Some(each) == value);
            match expression.operator.as_str() {
                "In" => listed,
                "NotIn" => !listed,
                "Exists" => value.is_some(),
                "DoesNotExist" => value.is_none(),
                _ => false,
            }
        })
}

/// Like [`selects`], but a missing selector matches nothing.
pub(crate) fn matches(selector: &Field, labels: &Labels) -> bool {
    LabelSelector::deserialize(selector.value).is_ok_and(|selector| selects(&selector, labels))
}

pub(crate) fn has_all(labels: &Labels, wanted: &Labels) -> bool {
    wanted
        .iter()
        .all(|(key, value)| labels.get(key) == Some(value))
}
