use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::visit::{self, Visit};
use plansim::{Value, evaluate};
use std::collections::{BTreeMap, BTreeSet};

pub type Values = BTreeMap<String, Value>;

#[derive(Clone, Copy, Debug)]
pub enum Type {
    String,
    Number,
    Bool,
}

pub struct Variable {
    pub name: String,
    pub kind: Type,
    pub default: Option<Value>,
    pub validation: Option<Expression>,
    pub sensitive: bool,
}

#[derive(Debug)]
pub enum Arg {
    /// `-var name=text`
    Var(String, String),
    /// `-var-file=...`, already parsed.
    VarFile(Values),
}

#[derive(Debug, Default)]
pub struct Sources {
    pub environment: BTreeMap<String, String>,
    /// The files in the directory and their names, in no particular order.
    pub files: Vec<(String, Values)>,
    pub args: Vec<Arg>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fault {
    Cycle,
    Invalid,
}

/// Given: converts "8080" to a number and "true" to a bool. Both also convert to strings.
fn convert(value: &Value, kind: Type) -> Option<Value> {
    match (value, kind) {
        (Value::String(_), Type::String)
        | (Value::Number(_), Type::Number)
        | (Value::Bool(_), Type::Bool) => Some(value.clone()),
        (Value::String(text), Type::Number) => text
            .parse()
            .ok()
            .filter(|n: &f64| n.is_finite())
            .map(Value::Number),
        (Value::String(text), Type::Bool) => text.parse().ok().map(Value::Bool),
        (Value::Number(_) | Value::Bool(_), Type::String) => Some(Value::String(value.to_string())),
        _ => None,
    }
}

/// Given: returns the names that follow `local.` in an expression. They may be undeclared.
fn mentions(expr: &Expression) -> BTreeSet<String> {
    struct Finder(BTreeSet<String>);
    impl Visit for Finder {
        fn visit_traversal(&mut self, node: &Traversal) {
            if node
                .expr
                .as_variable()
                .is_some_and(|root| root.as_str() == "local")
                && let TraversalOperator::GetAttr(name) = node.operators[0].value()
            {
                self.0.insert(name.as_str().into());
            }
            visit::visit_traversal(self, node);
        }
    }
    let mut finder = Finder(BTreeSet::new());
    finder.visit_expr(expr);
    finder.0
}

pub fn variables(
    declared: &[Variable],
    sources: &Sources,
) -> Result<Values, BTreeMap<String, String>> {
    let given = merge(sources);
    let (mut values, mut errors) = (Values::new(), BTreeMap::new());

    // Collect all errors, so that the user can fix them in one run.
    for variable in declared {
        let name = variable.name.clone();
        match check(variable, given.get(&name)) {
            Ok(value) => {
                values.insert(name, value);
            }
            Err(message) => {
                errors.insert(name, message);
            }
        }
    }

    // A misspelled `-var` is an error. Files and the environment may be shared with other
    // configurations, so their extra names are ignored.
    for arg in &sources.args {
        if let Arg::Var(name, _) = arg
            && !declared.iter().any(|variable| variable.name == *name)
        {
            errors.insert(name.clone(), "it is not declared".into());
        }
    }

    if errors.is_empty() {
        Ok(values)
    } else {
        Err(errors)
    }
}

/// Merges the sources from lowest to highest precedence, so that later ones override earlier ones.
fn merge(sources: &Sources) -> Values {
    let environment = sources.environment.iter().filter_map(|(name, text)| {
        Some((
            name.strip_prefix("TF_VAR_")?.to_string(),
            Value::String(text.clone()),
        ))
    });
    let mut given: Values = environment.collect();

    let mut files: Vec<_> = sources
        .files
        .iter()
        .filter(|(name, _)| name == "terraform.tfvars" || name.ends_with(".auto.tfvars"))
        .collect();
    // `false` sorts first, so `terraform.tfvars` comes before the other files.
    files.sort_by_key(|(name, _)| (name != "terraform.tfvars", name));
    for (_, values) in files {
        given.extend(values.clone());
    }

    for arg in sources.args.iter() {
        match arg {
            Arg::Var(name, text) => {
                given.insert(name.clone(), Value::String(text.clone()));
            }
            Arg::VarFile(values) => given.extend(values.clone()),
        }
    }
    given
}

fn check(variable: &Variable, given: Option<&Value>) -> Result<Value, String> {
    let raw = given
        .or(variable.default.as_ref())
        .ok_or("it has no value")?;

    // Error messages end up in logs, so they must not contain a sensitive value.
    let shown = if variable.sensitive {
        "a sensitive value".into()
    } else {
        raw.to_string()
    };

    let value = convert(raw, variable.kind)
        .ok_or_else(|| format!("expected a {:?}, got {shown}", variable.kind))?;
    if let Some(condition) = &variable.validation {
        let own = Values::from([(variable.name.clone(), value.clone())]);
        if evaluate(condition, &[("var", Value::Map(own))]) != Ok(Value::Bool(true)) {
            return Err(format!("validation failed for {shown}"));
        }
    }
    Ok(value)
}

pub fn locals(
    declared: &BTreeMap<String, Expression>,
    vars: &Values,
) -> Result<Values, BTreeMap<String, Fault>> {
    let mut waiting: BTreeMap<_, _> = declared
        .iter()
        .map(|(name, expr)| (name, mentions(expr)))
        .collect();
    let (mut known, mut faults) = (Values::new(), BTreeMap::new());

    // Evaluate in dependency order (a topological sort). An undeclared name doesn't block a value,
    // because `evaluate` will reject it.
    while let Some((&name, _)) = waiting.iter().find(|(_, needs)| {
        let is_resolved = |need| known.contains_key(need) || !declared.contains_key(need);
        needs.iter().all(is_resolved)
    }) {
        waiting.remove(name);
        let scope = [
            ("var", Value::Map(vars.clone())),
            ("local", Value::Map(known.clone())),
        ];
        if let Ok(value) = evaluate(&declared[name], &scope) {
            known.insert(name.clone(), value);
        } else {
            faults.insert(name.clone(), Fault::Invalid);
        }
    }

    // A value that is still waiting is on a cycle or depends on a faulty value.
    for &name in waiting.keys() {
        if reaches_itself(name, &waiting) {
            faults.insert(name.clone(), Fault::Cycle);
        }
    }

    if faults.is_empty() {
        Ok(known)
    } else {
        Err(faults)
    }
}

fn reaches_itself(name: &String, needs: &BTreeMap<&String, BTreeSet<String>>) -> bool {
    let (mut seen, mut pending) = (BTreeSet::new(), vec![name]);
    while let Some(next) = pending.pop() {
        for need in needs.get(next).into_iter().flatten() {
            if seen.insert(need) {
                pending.push(need);
            }
        }
    }
    seen.contains(name)
}

#[cfg(test)]
mod tests;
