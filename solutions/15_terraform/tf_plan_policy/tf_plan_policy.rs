use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    Unencrypted,
    Public,
    Password,
    Open,
}

pub fn policy(plan: &Value) -> BTreeSet<(String, Violation)> {
    let mut found = BTreeSet::new();
    // Modules can be nested to any depth, so keep a stack of those that are still unchecked.
    let mut modules = vec![&plan["planned_values"]["root_module"]];
    while let Some(module) = modules.pop() {
        modules.extend(items(&module["child_modules"]));

        for resource in items(&module["resources"]).filter(|resource| resource["mode"] != "data") {
            let address = resource["address"].as_str().unwrap_or_default();
            for violation in violations(resource) {
                found.insert((address.to_string(), violation));
            }
        }
    }
    found
}

fn violations(resource: &Value) -> Vec<Violation> {
    let values = &resource["values"];
    let mut violations = Vec::new();

    if resource["type"] == "aws_db_instance" {
        // Encryption is off by default, so a missing value is a violation too.
        if values["storage_encrypted"] != true {
            violations.push(Violation::Unencrypted);
        }
        if values["publicly_accessible"] == true {
            violations.push(Violation::Public);
        }
        if values["password"].is_string() {
            violations.push(Violation::Password);
        }
    }

    // There are three ways to declare an ingress rule. A policy that misses one can be bypassed.
    let has_open_ingress = match resource["type"].as_str() {
        Some("aws_vpc_security_group_ingress_rule") => is_open(values),
        Some("aws_security_group_rule") => values["type"] == "ingress" && is_open(values),
        Some("aws_security_group") => items(&values["ingress"]).any(is_open),
        _ => false,
    };
    if has_open_ingress {
        violations.push(Violation::Open);
    }
    violations
}

/// Iterates over a JSON array. A missing or null list counts as empty.
fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Returns whether an ingress rule exposes anything but HTTP or HTTPS to the whole internet.
fn is_open(rule: &Value) -> bool {
    let mut sources = items(&rule["cidr_blocks"])
        .chain(items(&rule["ipv6_cidr_blocks"]))
        .chain([&rule["cidr_ipv4"], &rule["cidr_ipv6"]]);
    let from_anywhere = sources.any(|source| source == "0.0.0.0/0" || source == "::/0");

    // 6 is TCP's IP protocol number.
    let protocol = rule["protocol"].as_str().or(rule["ip_protocol"].as_str());
    let is_tcp = matches!(protocol, Some("tcp" | "6"));
    // The two ports are a range, so 80 to 443 would also open every port in between.
    let ports = (rule["from_port"].as_i64(), rule["to_port"].as_i64());
    let is_web_port = matches!(ports, (Some(80), Some(80)) | (Some(443), Some(443)));

    from_anywhere && !(is_tcp && is_web_port)
}

#[cfg(test)]
mod tests;
