//! Resources and data sources whose type isn't in the schema. Their expressions are evaluated, but
//! their arguments aren't validated, and only their identifiers are known.

use crate::error::{Result, fail, unsupported};
use crate::expr::Scope;
use crate::value::{Map, Value};
use crate::{Resource, Run, aws, schema};
use hcl_edit::structure::Body;
use sim_common::note;
use sim_common::yaml::among;

const PROVIDERS: &str = "archive aws cloudflare cloudinit datadog http local null random time tls";
/// Types without a schema that could change the routing, access or scaling that the tests check,
/// and what to write instead.
const RELEVANT: [(&str, &str); 6] = [
    (
        "aws_autoscaling_schedule",
        "Remove it, and set the size in the `aws_autoscaling_group`.",
    ),
    (
        "aws_default_subnet aws_default_vpc",
        "Use `aws_vpc` and `aws_subnet`.",
    ),
    (
        "aws_iam_policy_attachment aws_iam_role_policy_attachments_exclusive",
        "Use `aws_iam_role_policy_attachment`.",
    ),
    ("aws_launch_configuration", "Use `aws_launch_template`."),
    (
        "aws_vpc_ipv4_cidr_block_association",
        "Put all subnets in the VPC's own `cidr_block`.",
    ),
    (
        "aws_vpc_security_group_rules_exclusive",
        "Remove it, and keep the rules themselves.",
    ),
];
/// Name prefixes, each with the endings of all its other resource types that have no schema. Any
/// other name with that prefix is a typo.
const FAMILIES: [(&str, &str); 10] = [
    ("aws_autoscaling_", "group_tag lifecycle_hook notification"),
    ("aws_internet_", ""),
    ("aws_launch_", ""),
    (
        "aws_lb_",
        "cookie_stickiness_policy listener_certificate ssl_negotiation_policy \
         target_group_attachment trust_store trust_store_revocation",
    ),
    ("aws_nat", "_gateway_eip_association"),
    ("aws_route_", ""),
    ("aws_security_g", ""),
    ("aws_subnet", ""),
    ("aws_iam_role_", "policies_exclusive"),
    ("aws_vpc_security_group_", "vpc_association"),
];
/// An attribute is assumed to be a string if the last word of its name is one of these.
const STRINGS: &str = "address arn dec endpoint fqdn hex id json name openssh path pem rendered \
    result string url value version zone";
/// A key that no reference can name. It holds the resource's address, or is unknown before apply.
const ADDRESS: &str = "(address)";

/// Returns whether a resource, data source or provider is accepted without a schema.
pub(crate) fn accepts(path: &str) -> Result<bool> {
    if schema::fields(path).is_ok() {
        return Ok(false);
    }
    if let Some((_, rewrite)) = RELEVANT.iter().find(|(kinds, _)| among(path, kinds)) {
        return unsupported(format!("`{path}`"), rewrite);
    }
    for (prefix, endings) in FAMILIES {
        if path
            .strip_prefix(prefix)
            .is_some_and(|ending| !among(ending, endings))
        {
            fail!(Invalid, "the AWS provider has no resource type `{path}`");
        }
    }
    let kind = path.rsplit('.').next().unwrap_or_default();
    Ok(among(kind.split('_').next().unwrap_or_default(), PROVIDERS))
}

/// Evaluates a block's arguments, except for the meta-arguments in `meta`.
pub(crate) fn read(scope: &Scope, path: &str, body: &Body, meta: &[&str]) -> Result<Value> {
    note::ignored(format!(
        "`{path}`, so it checks neither that name nor the block's arguments"
    ));
    let mut arguments = Map::new();
    for line in body.attributes() {
        if !meta.contains(&line.key.as_str()) {
            arguments.insert(line.key.as_str().into(), scope.eval(&line.value)?);
        }
    }
    arguments.retain(|_, value| !value.is_null());
    Ok(Value::Map(arguments))
}

/// Returns a resource's arguments, its ID, and what [`missing_attribute`] needs.
pub(crate) fn attributes(resource: &Resource, run: &Run, applied: bool) -> Result<Value> {
    let known = applied || resource.kind.starts_with("data.") && resource.arguments.is_known();
    let address = if known {
        Value::String(resource.address.replace('"', ""))
    } else {
        Value::Unknown
    };
    let mut attributes = resource.arguments.to_map()?.clone();
    attributes
        .entry("id".into())
        .or_insert(placeholder(&address, "id"));
    match resource.kind.as_str() {
        "data.aws_availability_zones" => {
            let zones = aws::zones(run).into_iter().map(Value::String);
            attributes.insert("names".into(), Value::List(zones.collect()));
        }
        "data.aws_vpc" => {
            attributes
                .entry("cidr_block".into())
                .or_insert("10.0.0.0/16".into());
        }
        _ => {}
    }
    attributes.insert(ADDRESS.into(), address);
    Ok(Value::Map(attributes))
}

/// Returns a placeholder for a computed attribute, or `None` if `object` has a schema.
pub(crate) fn missing_attribute(object: &Value, name: &str) -> Result<Option<Value>> {
    let address = &object[ADDRESS];
    if address.is_null() {
        return Ok(None);
    }
    if name == "tags" {
        return Ok(Some(Value::object(&[])));
    }
    if !among(name.rsplit('_').next().unwrap_or_default(), STRINGS) {
        return unsupported(
            format!("the attribute `{name}` of this type"),
            "Use a variable or a literal value instead.",
        );
    }
    Ok(Some(placeholder(address, name)))
}

fn placeholder(address: &Value, name: &str) -> Value {
    match address {
        Value::String(address) => Value::String(format!("{address}.{name}")),
        _ => Value::Unknown,
    }
}
