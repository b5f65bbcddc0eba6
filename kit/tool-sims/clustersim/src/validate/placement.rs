//! Validates a pod's affinity and tolerations.

use super::{Checked, names};
use crate::field::Field;

const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

pub(super) fn check(pod: &Field) -> Checked {
    for (kind, _) in pod.at("affinity").entries() {
        let rules = pod.at("affinity").at(kind);
        let mut terms = rules.at(REQUIRED).items();
        for preference in rules.at(PREFERRED).items() {
            let weight = preference.at("weight");
            weight.must(
                (1..=100).contains(&weight.int()),
                "must be in the range 1-100",
            )?;
            terms.extend(preference.get("podAffinityTerm"));
        }
        for term in rules.at(REQUIRED).at("nodeSelectorTerms").items() {
            for expression in term.at("matchExpressions").items() {
                expression.at("operator").one_of(&[
                    "DoesNotExist",
                    "Exists",
                    "Gt",
                    "In",
                    "Lt",
                    "NotIn",
                ])?;
                if !["DoesNotExist", "Exists"].contains(&expression.at("operator").text()) {
                    expression.at("values").required()?;
                }
            }
        }
        for term in terms {
            term.at("topologyKey").required()?;
            names::selector(&term.at("labelSelector"))?;
        }
    }
    pod.at("tolerations")
        .items()
        .iter()
        .try_for_each(toleration)
}

fn toleration(toleration: &Field) -> Checked {
    let (operator, effect) = (toleration.at("operator"), toleration.at("effect"));
    operator.absent_or_one_of(&["Equal", "Exists"])?;
    effect.absent_or_one_of(&["NoSchedule", "PreferNoSchedule", "NoExecute"])?;
    operator.must(
        operator.text() != "Exists" || toleration.at("value").text().is_empty(),
        "value must be empty when `operator` is 'Exists'",
    )?;
    operator.must(
        operator.text() == "Exists" || !toleration.at("key").text().is_empty(),
        "operator must be Exists when `key` is empty",
    )?;
    effect.must(
        effect.text() == "NoExecute" || !toleration.has("tolerationSeconds"),
        "effect must be 'NoExecute' when `tolerationSeconds` is set",
    )
}
