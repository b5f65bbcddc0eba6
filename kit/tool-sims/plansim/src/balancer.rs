//! Finds out where a load balancer sends requests.

use sim_common::{limitation, note};

use crate::{Plan, Resource, Value};

/// Returns the action that a listener takes for a request with an arbitrary path. That is the action
/// of the first rule that matches every request, or else the default action.
pub fn action<'a>(plan: &'a Plan, listener: &'a Resource) -> &'a Value {
    let mut rules = plan.having("aws_lb_listener_rule", "listener_arn", listener.id());
    // A rule without a priority is added after the others.
    rules.sort_by_key(|rule| rule["priority"].to_count().unwrap_or(usize::MAX));

    for rule in rules {
        let conditions = rule["condition"].items();
        if conditions.iter().all(matches_everything) {
            return &rule["action"][0];
        }

        let what = format!("the requests that {rule} matches");
        if conditions.iter().any(matches_only_some_paths) {
            note::ignored(what);
        } else {
            limitation::unmodeled(
                &what,
                "Remove the rule, and forward or redirect in the listener's `default_action`.",
            );
        }
    }
    &listener["default_action"][0]
}

fn path_patterns(condition: &Value) -> &[Value] {
    condition["path_pattern"][0]["values"].items()
}

fn matches_everything(condition: &Value) -> bool {
    let mut patterns = path_patterns(condition).iter();
    patterns.any(|pattern| matches!(pattern.str(), "*" | "/*"))
}

fn matches_only_some_paths(condition: &Value) -> bool {
    !path_patterns(condition).is_empty() && !matches_everything(condition)
}

/// Returns the ARNs of the target groups that an Auto Scaling group registers its instances with.
pub fn target_groups<'a>(plan: &'a Plan, group: &'a Resource) -> Vec<&'a Value> {
    let attachments = |kind| plan.having(kind, "autoscaling_group_name", group.id());

    let mut arns = Vec::from_iter(group["target_group_arns"].items());
    for attachment in attachments("aws_autoscaling_attachment") {
        arns.push(&attachment["lb_target_group_arn"]);
    }

    let mut owners = attachments("aws_autoscaling_traffic_source_attachment");
    owners.push(group);
    let sources = owners.iter().flat_map(|it| it["traffic_source"].items());
    arns.extend(sources.map(|source| &source["identifier"]));

    arns.retain(|arn| !arn.is_null());
    arns
}
