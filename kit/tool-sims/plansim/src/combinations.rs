//! The rules that involve several arguments of a block, which are listed in `combinations.hcl`.

use std::rc::Rc;
use std::sync::LazyLock;

use hcl_edit::structure::{Block, Body};

use crate::error::{Result, fail};
use crate::expr::{Scope, caught};
use crate::instance::required;
use crate::{Resource, Value, schema};

static RULES: LazyLock<Body> = LazyLock::new(|| {
    let rules = include_str!("combinations.hcl").parse();
    rules.expect("combinations.hcl should be valid HCL")
});

/// Checks a resource and its nested blocks.
pub(crate) fn check(resource: &Resource) -> Result<()> {
    check_block(&resource.kind, &resource.arguments).map_err(|error| error.at(resource.to_string()))
}

fn check_block(path: &str, block: &Value) -> Result<()> {
    let Ok(fields) = schema::fields(path) else {
        return Ok(());
    };

    if is_set(&block["name"]) && is_set(&block["name_prefix"]) {
        fail!(Invalid, "`name` conflicts with `name_prefix`");
    }
    for rule in RULES.blocks() {
        if rule.labels.iter().any(|label| label.as_str() == path) {
            apply(rule, path, block)?;
        }
    }

    for (name, _) in fields.iter().filter(|(_, field)| field.is_block()) {
        for nested in block[*name].items() {
            check_block(&format!("{path}.{name}"), nested)?;
        }
    }
    Ok(())
}

fn apply(rule: &Block, path: &str, block: &Value) -> Result<()> {
    match rule.ident.as_str() {
        "reject" => reject(&rule.body, path, block),
        "at_most_one" => exclusive(&rule.body, block, false),
        "exactly_one" => exclusive(&rule.body, block, true),
        other => unreachable!("combinations.hcl has the unknown rule {other}"),
    }
}

fn exclusive(rule: &Body, block: &Value, needs_one: bool) -> Result<()> {
    let names = required(&Scope::default(), rule, "of")?;
    let names = names.str().split(' ');

    let set = Vec::from_iter(names.clone().filter(|name| is_set(&block[*name])));
    match set[..] {
        [first, second, ..] => fail!(Invalid, "`{first}` conflicts with `{second}`"),
        [] if needs_one => {
            let choices = Vec::from_iter(names).join("`, `");
            fail!(Invalid, "expected one of `{choices}`, got none")
        }
        _ => Ok(()),
    }
}

fn reject(rule: &Body, path: &str, block: &Value) -> Result<()> {
    let names = schema::fields(path)?.keys();
    let bound = names.map(|name| (name.to_string(), Rc::new(block[*name].clone())));
    let scope = Scope {
        instance: None,
        bound: bound.collect(),
    };

    if caught(required(&scope, rule, "when"))? != Some(Value::Bool(true)) {
        return Ok(());
    }
    let reason = required(&scope, rule, "because")?;
    match path.rsplit_once('.') {
        Some((_, nested)) => fail!(Invalid, "in `{nested}`, {}", reason.str()),
        None => fail!(Invalid, "{}", reason.str()),
    }
}

/// The provider treats an empty string as unset.
fn is_set(value: &Value) -> bool {
    !value.is_null() && *value != Value::from("")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_name_only_blocks_and_fields_of_the_schema() {
        for rule in RULES.blocks() {
            let names = rule.body.get_attribute("of");
            let names = names.and_then(|line| line.value.as_str());
            for path in &rule.labels {
                let fields = schema::fields(path).unwrap();
                for name in names.unwrap_or_default().split_whitespace() {
                    assert!(fields.contains_key(name), "{}.{name}", path.as_str());
                }
            }
        }
    }
}
