//! Evaluates network ACLs. They are stateless, so a request and its response each need a rule.

use crate::{Plan, Resource, Value};

/// A port in the ephemeral ranges of both Linux and Windows.
const EPHEMERAL_PORT: f64 = 50_000.0;

/// Describes the ACL that stops a subnet from making HTTPS requests to the internet, if any does.
pub(crate) fn obstacle(plan: &Plan, subnet: &Resource) -> Option<String> {
    let acl = acl_of(plan, subnet)?;
    let blocked = if !allows(plan, acl, "egress", 443.0) {
        "outbound HTTPS"
    } else if !allows(plan, acl, "ingress", EPHEMERAL_PORT) {
        "responses on ephemeral ports"
    } else {
        return None;
    };
    Some(format!(
        "a route to the internet, but {acl} blocks {blocked}"
    ))
}

/// Returns whether any ACL blocks some TCP traffic.
pub(crate) fn any_filters(plan: &Plan) -> bool {
    all(plan).any(|acl| {
        ["ingress", "egress"].iter().any(|direction| {
            !rules(plan, acl, direction)
                .first()
                .is_some_and(|rule| covers(rule, 1.0) && covers(rule, 65_535.0) && is_allow(rule))
        })
    })
}

fn all(plan: &Plan) -> impl Iterator<Item = &Resource> {
    let resources = plan.resources.iter();
    resources.filter(|resource| resource.kind.ends_with("_network_acl"))
}

fn acl_of<'a>(plan: &'a Plan, subnet: &Resource) -> Option<&'a Resource> {
    let links = plan.having("aws_network_acl_association", "subnet_id", subnet.id());
    let associated = all(plan).find(|acl| {
        acl["subnet_ids"].items().contains(subnet.id())
            || links.iter().any(|link| link["network_acl_id"] == *acl.id())
    });
    associated.or_else(|| {
        let vpc = plan.by_id("aws_vpc", &subnet["vpc_id"])?;
        plan.by_id(
            "aws_default_network_acl",
            &vpc.attributes["default_network_acl_id"],
        )
    })
}

/// Returns an ACL's IPv4 rules for one direction, in the order of evaluation.
fn rules<'a>(plan: &'a Plan, acl: &'a Resource, direction: &str) -> Vec<&'a Value> {
    let separate = plan.having("aws_network_acl_rule", "network_acl_id", acl.id());
    let separate = separate
        .into_iter()
        .filter(|rule| rule["egress"].is_true() == (direction == "egress"))
        .map(|rule| &rule.arguments);
    let mut rules: Vec<_> = acl[direction].items().iter().chain(separate).collect();
    rules.retain(|rule| !rule["cidr_block"].str().is_empty());
    rules.sort_by_key(|rule| rule["rule_no"].or(&rule["rule_number"]).to_count().ok());
    rules
}

/// The first rule that matches decides, and the default is to deny.
fn allows(plan: &Plan, acl: &Resource, direction: &str, port: f64) -> bool {
    let mut rules = rules(plan, acl, direction).into_iter();
    rules.find(|rule| covers(rule, port)).is_some_and(is_allow)
}

/// Returns whether a rule matches a TCP port for every address.
fn covers(rule: &Value, port: f64) -> bool {
    let [from, to] =
        ["from_port", "to_port"].map(|name| rule[name].to_number().unwrap_or_default());
    rule["cidr_block"].str() == "0.0.0.0/0"
        && match rule["protocol"]
            .to_text()
            .unwrap_or_default()
            .to_lowercase()
            .as_str()
        {
            "-1" | "all" => true,
            "6" | "tcp" => (from..=to).contains(&port),
            _ => false,
        }
}

fn is_allow(rule: &Value) -> bool {
    let action = rule["action"].or(&rule["rule_action"]);
    action.str().eq_ignore_ascii_case("allow")
}
