use hcl_edit::expr::{Expression, ForExpr, Traversal, TraversalOperator};
use hcl_edit::structure::Body;
use hcl_edit::visit::{self, Visit};
use std::collections::{BTreeMap, BTreeSet};

const BUILT_IN: [&str; 6] = ["var", "each", "count", "self", "path", "terraform"];

/// Given: returns a traversal's leading names: `["a", "b"]` for `a.b[i].c`, and none for
/// `f(x).c`.
fn names(node: &Traversal) -> Vec<&str> {
    let Some(first) = node.expr.as_variable() else {
        return Vec::new();
    };
    let rest = node
        .operators
        .iter()
        .map_while(|operator| match operator.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            _ => None,
        });
    std::iter::once(first.as_str()).chain(rest).collect()
}

#[derive(Default)]
struct Finder {
    found: BTreeSet<String>,
    bound: Vec<String>,
}

impl Visit for Finder {
    /// A traversal is an expression followed by `.name`, `[index]` or `[*]`.
    fn visit_traversal(&mut self, node: &Traversal) {
        match names(node)[..] {
            [first, ..] if BUILT_IN.contains(&first) => {}
            // A variable of an enclosing `for` isn't a resource.
            [first, ..] if self.bound.iter().any(|name| name == first) => {}
            ["data", kind, name, ..] => {
                self.found.insert(format!("data.{kind}.{name}"));
            }
            [kind, name, ..] => {
                self.found.insert(format!("{kind}.{name}"));
            }
            _ => {}
        }

        // Keep going, because an index or a function's arguments can contain more references.
        visit::visit_traversal(self, node);
    }

    /// `node.intro` has `collection_expr`, `value_var` and an optional `key_var`; names have `as_str()`.
    /// `node` has `value_expr`, an optional `key_expr`, and an optional `cond` with the field `expr`.
    fn visit_for_expr(&mut self, node: &ForExpr) {
        // The collection comes first, because the loop's variables aren't in scope there.
        self.visit_expr(&node.intro.collection_expr);

        let outer_scope_len = self.bound.len();
        let names = node.intro.key_var.iter().chain([&node.intro.value_var]);
        self.bound
            .extend(names.map(|name| name.as_str().to_string()));

        let condition = node.cond.as_ref().map(|cond| &cond.expr);
        for part in node
            .key_expr
            .iter()
            .chain([&node.value_expr])
            .chain(condition)
        {
            self.visit_expr(part);
        }

        // The variables go out of scope with their `for`.
        self.bound.truncate(outer_scope_len);
    }
}

/// Provided.
pub fn references(expr: &Expression) -> BTreeSet<String> {
    let mut finder = Finder::default();
    finder.visit_expr(expr);
    finder.found
}

/// `body.blocks()` yields blocks with `ident`, `labels` and `body`. `body.attributes()` yields
/// attributes with `key` and `value`. Use `as_str()` to get an identifier, label or key as a
/// string.
pub fn graph(body: &Body) -> BTreeMap<String, BTreeSet<String>> {
    let locals: BTreeMap<_, _> = body
        .get_blocks("locals")
        .flat_map(|block| block.body.attributes())
        .map(|local| {
            (
                format!("local.{}", local.key.as_str()),
                references(&local.value),
            )
        })
        .collect();

    let mut graph = BTreeMap::new();
    for block in body.blocks() {
        let mut address: Vec<_> = block.labels.iter().map(|label| label.as_str()).collect();
        match block.ident.as_str() {
            "resource" => {}
            "data" => address.insert(0, "data"),
            _ => continue,
        }

        let mut finder = Finder::default();
        finder.visit_body(&block.body);

        // Follow local values to the resources behind them. Each name is expanded only once, so a
        // cycle ends.
        let mut dependencies = BTreeSet::new();
        let mut pending = Vec::from_iter(&finder.found);
        while let Some(next) = pending.pop() {
            if dependencies.insert(next.clone()) {
                pending.extend(locals.get(next).into_iter().flatten());
            }
        }

        // The result lists only resources and data sources, so drop the local values.
        dependencies.retain(|name| !locals.contains_key(name));
        graph.insert(address.join("."), dependencies);
    }
    graph
}

#[cfg(test)]
mod tests;
