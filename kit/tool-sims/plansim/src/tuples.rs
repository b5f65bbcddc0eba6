//! Detects comparisons between a list and a tuple. Terraform's `==` requires equal types, so
//! `var.names == []` is false even if the list is empty. [`crate::Value`] has one variant for both
//! types, so only the cases that are evident from the syntax are detected.

use crate::expr::Scope;
use hcl_edit::expr::{Expression, TraversalOperator};

/// Functions that always return a list.
const LIST_FUNCTIONS: [&str; 6] = ["compact", "distinct", "range", "sort", "split", "tolist"];

/// Returns whether one operand is certainly a list and the other is certainly a tuple.
pub(crate) fn types_differ(scope: &Scope, a: &Expression, b: &Expression) -> bool {
    is_list(scope, a) && is_tuple(b) || is_tuple(a) && is_list(scope, b)
}

fn is_tuple(expr: &Expression) -> bool {
    match expr {
        Expression::Array(_) => true,
        Expression::ForExpr(each) => each.key_expr.is_none(),
        _ => false,
    }
}

fn is_list(scope: &Scope, expr: &Expression) -> bool {
    match expr {
        Expression::FuncCall(call) => LIST_FUNCTIONS.contains(&call.name.name.as_str()),
        Expression::Traversal(path) => match (&path.expr, &path.operators[..], &scope.instance) {
            (Expression::Variable(root), [step], Some(instance)) if root.as_str() == "var" => {
                matches!(step.value(), TraversalOperator::GetAttr(name) if instance.declares_list(name.as_str()))
            }
            _ => false,
        },
        _ => false,
    }
}
