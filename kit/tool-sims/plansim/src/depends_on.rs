//! The `depends_on` meta-argument, which is a static list of references to whole objects.

use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::structure::Body;

use crate::error::{Result, fail};

/// Returns the references in a block's `depends_on`.
pub(crate) fn references(body: &Body) -> Result<Vec<Expression>> {
    let Some(line) = body.get_attribute("depends_on") else {
        return Ok(Vec::new());
    };
    let Expression::Array(items) = &line.value else {
        fail!(
            Invalid,
            "`depends_on` must be a static list of references, such as `[aws_vpc.main]`"
        );
    };
    items.iter().map(reference).collect()
}

fn reference(item: &Expression) -> Result<Expression> {
    // Terraform 0.11 needed quotes, and they still work.
    let unquoted = item.as_str().and_then(|text| text.parse().ok());
    let item = unquoted.unwrap_or_else(|| item.clone());
    let written = item.to_string();
    let written = written.trim();

    let Some(names) = static_names(&item) else {
        fail!(
            Invalid,
            "`depends_on` needs a static reference, without a splat or a variable index, got \
             `{written}`"
        );
    };
    let length = match names[0] {
        // A module's reference may end with an output.
        "data" | "module" => 3,
        _ => 2,
    };
    if names.len() > length {
        fail!(
            Invalid,
            "`depends_on` must refer to a whole object, such as `{}`, and not to its attribute \
             `{}`",
            names[..length].join("."),
            names[length]
        );
    }
    Ok(item)
}

/// Returns the names in a reference, if all of its indexes are literals.
fn static_names(item: &Expression) -> Option<Vec<&str>> {
    let path = item.as_traversal()?;
    let mut names = vec![path.expr.as_variable()?.as_str()];
    for step in &path.operators {
        match step.value() {
            TraversalOperator::GetAttr(name) => names.push(name.as_str()),
            TraversalOperator::Index(Expression::Number(_) | Expression::String(_))
            | TraversalOperator::LegacyIndex(_) => {}
            _ => return None,
        }
    }
    Some(names)
}
