//! The AWS provider's computed attributes and some of its validation.

use crate::error::{Result, fail};
use crate::types::Type;
use crate::{Plan, Resource, Run, Value, combinations, files, schema};

/// Returns a resource's arguments and computed attributes. Computed values are unknown before apply
/// and get placeholder values afterward.
pub(crate) fn attributes(resource: &Resource, run: &Run, applied: bool) -> Result<Value> {
    let attributes = schema::fields(&resource.kind)?.iter().map(|(name, field)| {
        let value = match &resource.arguments[*name] {
            Value::Null if field.is_block() => Value::List(Vec::new()),
            Value::Null if field.is_computed() => {
                let known =
                    applied || resource.kind.starts_with("data.") && resource.arguments.is_known();
                if known {
                    computed(resource, name, &field.value_type(), run)
                } else {
                    Value::Unknown
                }
            }
            value => value.clone(),
        };
        (name.to_string(), value)
    });
    Ok(Value::Map(attributes.collect()))
}

fn computed(resource: &Resource, name: &str, value_type: &Type, run: &Run) -> Value {
    let text = |name: &str| {
        resource.arguments[name]
            .or(&Value::String(
                format!("{resource}.{name}").replace('"', ""),
            ))
            .clone()
    };
    match (resource.kind.as_str(), name) {
        (
            "aws_lb"
            | "aws_lb_target_group"
            | "aws_lb_listener"
            | "aws_lb_listener_rule"
            | "aws_iam_policy",
            "id",
        ) => text("arn"),
        (
            "aws_autoscaling_group"
            | "aws_db_subnet_group"
            | "aws_iam_role"
            | "aws_iam_instance_profile",
            "id",
        ) => text("name"),
        ("aws_eip", "allocation_id") => text("id"),
        ("aws_vpc", "default_route_table_id") => text("main_route_table_id"),
        ("aws_vpc", "ipv6_cidr_block")
            if resource["assign_generated_ipv6_cidr_block"].is_true() =>
        {
            "2001:db8:0:100::/56".into()
        }
        ("aws_vpc", "ipv6_cidr_block") => "".into(),
        ("aws_default_network_acl", "id") => text("default_network_acl_id"),
        ("aws_default_security_group", "id") => {
            match resource["vpc_id"].str().strip_suffix(".id") {
                Some(vpc) => Value::String(format!("{vpc}.default_security_group_id")),
                None => text(name),
            }
        }
        ("aws_default_route_table", "id") => text("default_route_table_id"),
        (_, "default_version") if !resource["update_default_version"].is_true() => 1.into(),
        (_, "default_version" | "latest_version") => run.template_version.into(),
        ("aws_db_instance", "port") => if resource["engine"].str() == "postgres" {
            5432
        } else {
            3306
        }
        .into(),
        (_, "master_user_secret") => {
            let secret = Value::object(&[
                ("secret_arn", text("secret_arn")),
                ("kms_key_id", text("secret_key")),
            ]);
            Value::List(
                resource["manage_master_user_password"]
                    .is_true()
                    .then_some(secret)
                    .into_iter()
                    .collect(),
            )
        }
        ("terraform_data", "output") => resource["input"].clone(),
        ("data.aws_iam_policy_document", "json" | "minified_json") => policy_document(resource),
        ("data.aws_partition", "partition") => "aws".into(),
        ("data.aws_caller_identity", "account_id") => "123456789012".into(),
        (_, "region") | ("data.aws_region", "name" | "id") => {
            zones(run)[0].trim_end_matches('a').into()
        }
        _ => match value_type {
            Type::String => text(name),
            Type::Number => 0.into(),
            Type::Bool => Value::Bool(false),
            Type::Map(_) => Value::object(&[]),
            _ => Value::List(Vec::new()),
        },
    }
}

/// Returns the account's availability zones. They are in the same region as the zones in the input
/// variables, or else in eu-west-1.
pub(crate) fn zones(run: &Run) -> Vec<String> {
    let words = run.values.iter().flat_map(|text| text.split('"'));
    let given = words.filter_map(|word| {
        let (_, end) = word
            .rsplit_once('-')
            .filter(|_| word.matches('-').count() == 2)?;
        match *end.as_bytes() {
            [b'1'..=b'9', letter @ b'a'..=b'z'] => Some((letter, &word[..word.len() - 1])),
            _ => None,
        }
    });
    let (last, region) = given.max().unwrap_or((b'c', "eu-west-1"));
    let letters = (b'a'..=last.max(b'c')).map(char::from);
    letters.map(|letter| format!("{region}{letter}")).collect()
}

/// Builds a policy document. Principals and conditions keep the structure of their blocks.
fn policy_document(source: &Resource) -> Value {
    let statement = |block: &Value| {
        let names = [
            ("Action", "actions"),
            ("NotAction", "not_actions"),
            ("Resource", "resources"),
            ("NotResource", "not_resources"),
            ("Principal", "principals"),
            ("Condition", "condition"),
        ];
        let mut members = vec![
            ("Sid", block["sid"].clone()),
            ("Effect", block["effect"].or(&"Allow".into()).clone()),
        ];
        members.extend(names.map(|(member, argument)| (member, block[argument].clone())));
        members.retain(|(_, value)| !value.is_null());
        Value::object(&members)
    };
    let inherited = |argument: &str| -> Vec<Value> {
        let texts = source[argument].items().iter();
        let documents =
            texts.flat_map(|text| serde_json::from_str::<serde_json::Value>(text.str()));
        documents
            .flat_map(|json| Value::from(&json)["Statement"].items().to_vec())
            .collect()
    };
    let own = source["statement"].items().iter().map(statement).collect();
    let mut statements: Vec<Value> = Vec::new();
    for next in [
        inherited("source_policy_documents"),
        own,
        inherited("override_policy_documents"),
    ]
    .concat()
    {
        // A later statement replaces an earlier one with the same ID.
        statements.retain(|earlier| next["Sid"].str().is_empty() || earlier["Sid"] != next["Sid"]);
        statements.push(next);
    }
    let statements = Value::List(statements);
    Value::String(
        Value::object(&[("Version", "2012-10-17".into()), ("Statement", statements)]).to_string(),
    )
}

pub(crate) fn check(plan: &Plan) -> Result<()> {
    plan.resources.iter().try_for_each(combinations::check)?;

    for template in plan.all("aws_launch_template") {
        if is_plain_text(template.arguments["user_data"].str()) {
            fail!(
                Invalid,
                "{template}: `user_data` must be encoded in Base64; wrap it in `base64encode()`"
            );
        }
    }
    for rule in plan.all("aws_lb_listener_rule") {
        let rivals = plan.having(&rule.kind, "listener_arn", &rule["listener_arn"]);
        let is_rival = |other: &&Resource| *other != rule && other["priority"] == rule["priority"];
        if !rule["priority"].is_null() && rivals.iter().any(is_rival) {
            fail!(
                Invalid,
                "{rule}: another rule of the same listener already has the priority {}",
                rule["priority"]
            );
        }
    }
    for group in plan.all("aws_security_group") {
        if plan
            .having(&group.kind, "name", &group["name"])
            .iter()
            .any(|other| *other != group && other["vpc_id"] == group["vpc_id"])
        {
            fail!(
                Invalid,
                "{group}: another security group in the same VPC is already named {}",
                group["name"]
            );
        }
    }
    Ok(())
}

/// Returns whether the text is neither Base64 nor a placeholder that could stand for it.
fn is_plain_text(text: &str) -> bool {
    let is_plain = |c: char| !c.is_ascii_alphanumeric() && !"+/=\r\n._-[]".contains(c);
    text != files::ENCODED && text.contains(is_plain)
}
