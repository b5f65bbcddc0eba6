//! Validates a Deployment and its pod template.

use super::{Checked, container, names, placement, rules, volume};
use crate::field::Field;
use crate::quantity::Share;
use crate::selector::matches;

pub(super) fn check(spec: &Field) -> Checked {
    for key in ["replicas", "minReadySeconds", "revisionHistoryLimit"] {
        spec.at(key).at_least(0)?;
    }
    let (selector, labels) = (spec.at("selector"), spec.at("template.metadata.labels"));
    selector.required()?;
    names::selector(&selector)?;
    let conditions =
        selector.at("matchLabels").entries().len() + selector.at("matchExpressions").items().len();
    selector.must(conditions > 0, "empty selector is invalid for deployment")?;
    names::metadata(&spec.at("template.metadata"))?;
    labels.must(
        matches(&selector, &labels.labels()),
        "`selector` does not match template `labels`",
    )?;
    spec.at("template.spec.restartPolicy")
        .absent_or_one_of(&["Always"])?;
    spec.at("template.spec.activeDeadlineSeconds")
        .forbidden_if(true, "activeDeadlineSeconds in ReplicaSet is not Supported")?;
    pod(&spec.at("template.spec"))?;
    strategy(&spec.at("strategy"))?;
    let deadline = spec.at("progressDeadlineSeconds");
    deadline.must(
        deadline.int() > spec.at("minReadySeconds").int(),
        "must be greater than minReadySeconds",
    )
}

fn strategy(strategy: &Field) -> Checked {
    let (kind, rolling) = (strategy.at("type"), strategy.at("rollingUpdate"));
    kind.one_of(&["Recreate", "RollingUpdate"])?;
    rolling.forbidden_if(
        kind.text() == "Recreate",
        "may not be specified when strategy `type` is 'Recreate'",
    )?;
    let (surge, unavailable) = (rolling.at("maxSurge"), rolling.at("maxUnavailable"));
    surge.share()?;
    unavailable.share_of_a_whole()?;
    let zero = |field| matches!(Share::read(field), Some(Share::Pods(0) | Share::Percent(0)));
    unavailable.must(
        !(zero(&surge) && zero(&unavailable)),
        "may not be 0 when `maxSurge` is 0",
    )
}

pub(super) fn pod(pod: &Field) -> Checked {
    pod.at("dnsPolicy").absent_or_one_of(&[
        "ClusterFirstWithHostNet",
        "ClusterFirst",
        "Default",
        "None",
    ])?;
    if pod.at("dnsPolicy").text() == "None" {
        pod.at("dnsConfig").required()?;
    }
    for name in ["hostname", "subdomain"].map(|key| pod.at(key)) {
        if !name.text().is_empty() {
            names::dns_label(&name)?;
        }
    }
    for name in ["serviceAccountName", "priorityClassName"].map(|key| pod.at(key)) {
        if !name.text().is_empty() {
            names::subdomain(&name)?;
        }
    }
    names::labels(&pod.at("nodeSelector"))?;
    container::security(&pod.at("securityContext"))?;
    pod.at("volumes").unique_names()?;
    pod.at("volumes")
        .items()
        .iter()
        .try_for_each(volume::check)?;
    let containers = pod.at("containers");
    containers.required()?;
    let all = [containers.items(), pod.at("initContainers").items()].concat();
    rules::unique_names(&all)?;
    for each in &all {
        container::check(each, pod)?;
    }
    for each in pod.at("initContainers").items() {
        for key in [
            "lifecycle",
            "livenessProbe",
            "readinessProbe",
            "startupProbe",
        ] {
            each.at(key).forbidden_if(
                each.at("restartPolicy").text() != "Always",
                "may not be set for init containers without restartPolicy=Always",
            )?;
        }
    }
    placement::check(pod)?;
    let constraints = pod.at("topologySpreadConstraints").items();
    constraints.iter().try_for_each(spread)?;
    rules::unique_by(&constraints, ["topologyKey", "whenUnsatisfiable"])
}

fn spread(rule: &Field) -> Checked {
    rule.at("maxSkew").positive()?;
    rule.at("topologyKey").required()?;
    let when = rule.at("whenUnsatisfiable");
    when.one_of(&["DoNotSchedule", "ScheduleAnyway"])?;
    if let Some(domains) = rule.get("minDomains") {
        domains.positive()?;
        domains.must(
            when.text() == "DoNotSchedule",
            "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway",
        )?;
    }
    for key in ["nodeAffinityPolicy", "nodeTaintsPolicy"] {
        rule.at(key).absent_or_one_of(&["Honor", "Ignore"])?;
    }
    rule.at("matchLabelKeys").forbidden_if(
        !rule.has("labelSelector"),
        "must not be specified when labelSelector is not set",
    )?;
    names::selector(&rule.at("labelSelector"))
}
