//! String templates with `${…}` interpolations and `%{…}` directives.

use crate::Value;
use crate::error::{Result, fail};
use crate::expr::Scope;
use hcl_edit::template::{Directive, Element, Strip, Template};

pub(crate) fn eval(scope: &Scope, template: &Template) -> Result<Value> {
    if let Some(Element::Interpolation(only)) = template.as_single_element() {
        return scope.eval(&only.expr);
    }
    let mut parts = Vec::new();
    render(scope, template, (Strip::None, Strip::None), &mut parts)?;
    if parts.contains(&Value::Unknown) {
        return Ok(Value::Unknown);
    }
    parts
        .iter()
        .map(Value::to_text)
        .collect::<Result<_>>()
        .map(Value::String)
}

/// Renders a template's source text with only these variables in scope.
pub(crate) fn eval_text(source: &str, variables: &Value) -> Result<Value> {
    let template: Template = match source.parse() {
        Ok(template) => template,
        Err(error) => fail!(Value, "invalid template: {error}"),
    };
    let variables = variables.to_map()?.iter();
    let scope = variables.fold(Scope::default(), |scope, (name, value)| {
        scope.with(name, value.clone())
    });
    eval(&scope, &template)?.to_text().map(Value::String)
}

/// Returns the `~` strip markers of an element's first and last tags.
fn marks(element: &Element) -> (Strip, Strip) {
    match element {
        Element::Literal(_) => (Strip::None, Strip::None),
        Element::Interpolation(inner) => (inner.strip, inner.strip),
        Element::Directive(directive) => match &**directive {
            Directive::If(choice) => (choice.if_expr.strip, choice.endif_expr.strip),
            Directive::For(each) => (each.for_expr.strip, each.endfor_expr.strip),
        },
    }
}

fn render(
    scope: &Scope,
    template: &Template,
    around: (Strip, Strip),
    parts: &mut Vec<Value>,
) -> Result<()> {
    let mut before = around.0;
    for (index, element) in template.iter().enumerate() {
        match element {
            Element::Literal(text) => {
                let after = template
                    .get(index + 1)
                    .map_or(around.1, |next| marks(next).0);
                let text = if before.strip_end() {
                    text.trim_start()
                } else {
                    text.as_str()
                };
                parts.push(
                    if after.strip_start() {
                        text.trim_end()
                    } else {
                        text
                    }
                    .into(),
                );
            }
            Element::Interpolation(inner) => parts.push(scope.eval(&inner.expr)?),
            Element::Directive(inner) => directive(scope, inner, marks(element), parts)?,
        }
        before = marks(element).1;
    }
    Ok(())
}

fn directive(
    scope: &Scope,
    directive: &Directive,
    (open, close): (Strip, Strip),
    parts: &mut Vec<Value>,
) -> Result<()> {
    match directive {
        Directive::If(choice) => match (
            scope.eval(&choice.if_expr.cond_expr)?,
            choice.else_expr.as_ref(),
        ) {
            (Value::Unknown, _) => parts.push(Value::Unknown),
            (condition, other) if condition.to_bool()? => render(
                scope,
                &choice.if_expr.template,
                (open, other.map_or(close, |other| other.strip)),
                parts,
            )?,
            (_, Some(other)) => render(scope, &other.template, (other.strip, close), parts)?,
            (_, None) => {}
        },
        Directive::For(each) => match scope.eval(&each.for_expr.collection_expr)? {
            Value::Unknown => parts.push(Value::Unknown),
            source => {
                let each = &each.for_expr;
                let key_name = each.key_var.as_ref().map_or("", |name| name.as_str());
                for (key, item) in source.pairs()? {
                    let scope = scope
                        .with(key_name, key)
                        .with(each.value_var.as_str(), item);
                    render(&scope, &each.template, (open, close), parts)?;
                }
            }
        },
    }
    Ok(())
}
