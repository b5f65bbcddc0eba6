//! Finds sensitive values where Terraform forbids them: in `for_each`, and in a root module's output
//! that isn't marked as sensitive.
//!
//! [`crate::Value`] carries no marks, so this follows the syntax within one module, and only reports
//! a value that is certainly sensitive.

use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::structure::Body;
use hcl_edit::template::{Element, Template};
use sim_common::yaml::among;

use crate::config::Module;
use crate::error::{Result, fail};

/// The functions whose result may not be sensitive although an argument is.
const SELECTIVE: &str = "can issensitive lookup nonsensitive try";

/// Checks a declaration. The module must have been evaluated, which rules out reference cycles.
pub(crate) fn check(module: &Module, name: &str, body: &Body, is_root: bool) -> Result<()> {
    if let Some(line) = body.get_attribute("for_each")
        && let Some(source) = source(module, &line.value)
    {
        fail!(
            Invalid,
            "`for_each` cannot use the sensitive value `{source}`, because its keys appear in \
             resource addresses"
        );
    }

    let is_shown = is_root && name.starts_with("output.") && !may_be_marked(body);
    if is_shown
        && let Some(line) = body.get_attribute("value")
        && let Some(source) = source_within(module, &line.value)
    {
        fail!(
            Invalid,
            "the output uses the sensitive value `{source}`, so it needs `sensitive = true`"
        );
    }
    Ok(())
}

fn may_be_marked(body: &Body) -> bool {
    let line = body.get_attribute("sensitive");
    line.is_some_and(|line| line.value.as_bool() != Some(false))
}

/// Like [`source`], but also looks at the elements of a list or an object.
fn source_within(module: &Module, expr: &Expression) -> Option<String> {
    match expr {
        Expression::Array(items) => items.iter().find_map(|item| source_within(module, item)),
        Expression::Object(members) => members
            .iter()
            .find_map(|(_, value)| source_within(module, value.expr())),
        _ => source(module, expr),
    }
}

/// Returns the reference that makes the whole value of an expression sensitive.
fn source(module: &Module, expr: &Expression) -> Option<String> {
    match expr {
        Expression::Traversal(path) => source_of_reference(module, path),
        Expression::Parenthesis(inner) => source(module, inner.inner()),
        Expression::StringTemplate(text) => source_of_template(module, text),
        Expression::HeredocTemplate(text) => source_of_template(module, &text.template),
        Expression::Conditional(choice) => source(module, &choice.cond_expr),
        Expression::ForExpr(each) => source(module, &each.intro.collection_expr),
        Expression::FuncCall(call) => match call.name.name.as_str() {
            "sensitive" => Some(expr.to_string().trim().into()),
            name if among(name, SELECTIVE) => None,
            _ => call.args.iter().find_map(|arg| source(module, arg)),
        },
        _ => None,
    }
}

fn source_of_template(module: &Module, template: &Template) -> Option<String> {
    template.iter().find_map(|element| match element {
        Element::Interpolation(inner) => source(module, &inner.expr),
        _ => None,
    })
}

fn source_of_reference(module: &Module, path: &Traversal) -> Option<String> {
    let mut names = vec![path.expr.as_variable()?.as_str()];
    for step in &path.operators {
        if let TraversalOperator::GetAttr(name) = step.value() {
            names.push(name.as_str());
        }
    }

    let address = names.get(..2)?.join(".");
    let body = module.get(&address)?;
    match names[..] {
        ["var", ..] if body.get_attribute("sensitive")?.value.as_bool()? => Some(address),
        ["local", ..] => source(module, &body.get_attribute("value")?.value),
        ["aws_db_instance", _, "password"] | ["random_password", _, "result"] => {
            Some(names.join("."))
        }
        _ => None,
    }
}
