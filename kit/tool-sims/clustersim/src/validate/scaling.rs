//! Validates HorizontalPodAutoscalers and PodDisruptionBudgets.

use super::{Checked, names};
use crate::field::Field;

pub(super) fn autoscaler(spec: &Field) -> Checked {
    let (min, max) = (spec.at("minReplicas"), spec.at("maxReplicas"));
    min.at_least(1)?;
    max.must(max.int() > 0, "must be greater than 0")?;
    max.must(
        max.int() >= min.int(),
        "must be greater than or equal to `minReplicas`",
    )?;
    spec.at("scaleTargetRef.kind").required()?;
    spec.at("scaleTargetRef.name").required()?;
    let version = spec.at("scaleTargetRef.apiVersion");
    version.must(
        version.text().contains('/'),
        "apiVersion must specify API group",
    )?;
    spec.at("metrics").items().iter().try_for_each(metric)?;
    behavior(&spec.at("behavior.scaleUp"))?;
    behavior(&spec.at("behavior.scaleDown"))
}

fn metric(metric: &Field) -> Checked {
    let kind = metric.at("type");
    kind.required()?;
    kind.one_of(&[
        "ContainerResource",
        "External",
        "Object",
        "Pods",
        "Resource",
    ])?;
    let (initial, rest) = kind.text().split_at(1);
    let source = metric.at(&(initial.to_lowercase() + rest));
    source.required()?;
    let (target, value, utilization) = (
        source.at("target.type"),
        source.at("target.averageValue"),
        source.at("target.averageUtilization"),
    );
    target.required()?;
    target.must(
        ["Utilization", "Value", "AverageValue"].contains(&target.text()),
        "must be either Utilization, Value, or AverageValue",
    )?;
    value.quantity()?;
    if kind.text().ends_with("Resource") {
        source.at("name").required()?;
        value.forbidden_if(
            !utilization.value.is_null(),
            "may not set both a target raw value and a target utilization",
        )?;
        if value.value.is_null() {
            utilization.required()?;
            utilization.must(utilization.int() > 0, "must be greater than 0")?;
        }
    } else {
        source.at("metric.name").required()?;
        if kind.text() == "Pods" || !source.has("target.value") {
            value.required()?;
        }
    }
    Ok(())
}

fn behavior(rules: &Field) -> Checked {
    let window = rules.at("stabilizationWindowSeconds");
    window.at_least(0)?;
    window.at_most(3600)?;
    rules
        .at("selectPolicy")
        .absent_or_one_of(&["Disabled", "Max", "Min"])?;
    rules.at("policies").required()?;
    for policy in rules.at("policies").items() {
        policy.at("type").one_of(&["Percent", "Pods"])?;
        policy.at("value").positive()?;
        policy.at("periodSeconds").positive()?;
        policy.at("periodSeconds").at_most(1800)?;
    }
    Ok(())
}

pub(super) fn budget(spec: &Field) -> Checked {
    spec.must(
        !(spec.has("minAvailable") && spec.has("maxUnavailable")),
        "minAvailable and maxUnavailable cannot be both set",
    )?;
    spec.at("minAvailable").share_of_a_whole()?;
    spec.at("maxUnavailable").share_of_a_whole()?;
    spec.at("unhealthyPodEvictionPolicy")
        .absent_or_one_of(&["AlwaysAllow", "IfHealthyBudget"])?;
    names::selector(&spec.at("selector"))
}
