//! Evaluates HCL expressions.

use crate::error::{Kind, Result, fail, unsupported};
use crate::instance::Instance;
use crate::value::{Map, Value};
use crate::{functions, opaque, template, tuples, types};
use hcl_edit::Decorated;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Conditional, Expression, ForExpr, FuncCall, ObjectKey,
    TraversalOperator, UnaryOperator,
};
use std::rc::Rc;

type Steps = [Decorated<TraversalOperator>];

/// Evaluates one expression. `names` provides the roots of its references, such as `var` with a map
/// of variables.
pub fn evaluate(expr: &Expression, names: &[(&str, Value)]) -> Result<Value> {
    names
        .iter()
        .fold(Scope::default(), |scope, (name, value)| {
            scope.with(name, value.clone())
        })
        .eval(expr)
}

/// The names that are in scope for an expression.
#[derive(Clone, Default)]
pub(crate) struct Scope<'a> {
    pub(crate) instance: Option<Rc<Instance<'a>>>,
    pub(crate) bound: Vec<(String, Rc<Value>)>,
}

/// Converts a catchable error into `None`.
pub(crate) fn caught(result: Result<Value>) -> Result<Option<Value>> {
    match result {
        Err(error) if error.kind == Kind::Value => Ok(None),
        other => other.map(Some),
    }
}

impl Scope<'_> {
    pub(crate) fn with(&self, name: &str, value: Value) -> Self {
        let mut scope = self.clone();
        scope.bound.push((name.into(), Rc::new(value)));
        scope
    }

    /// Returns whether computed values are still unknown. Constants are treated the same way.
    pub(crate) fn is_planning(&self) -> bool {
        self.instance
            .as_ref()
            .is_none_or(|instance| instance.is_planning())
    }

    pub(crate) fn eval(&self, expr: &Expression) -> Result<Value> {
        self.value_of(expr).map_err(|error| error.near(expr))
    }

    fn value_of(&self, expr: &Expression) -> Result<Value> {
        match expr {
            Expression::Null(_) => Ok(Value::Null),
            Expression::Bool(truth) => Ok(Value::Bool(*truth.value())),
            Expression::Number(number) => Ok(number.as_f64().map_or(Value::Null, Value::Number)),
            Expression::String(text) => Ok(text.as_str().into()),
            Expression::Array(items) => items
                .iter()
                .map(|item| self.eval(item))
                .collect::<Result<_>>()
                .map(Value::List),
            Expression::Object(members) => {
                let mut map = Map::new();
                for (key, value) in members {
                    match self.key(key)? {
                        Value::Unknown => return Ok(Value::Unknown),
                        key => map.insert(key.to_text()?, self.eval(value.expr())?),
                    };
                }
                Ok(Value::Map(map))
            }
            Expression::StringTemplate(text) => template::eval(self, text),
            Expression::HeredocTemplate(text) => template::eval(self, &text.template),
            Expression::Parenthesis(inner) => self.eval(inner.inner()),
            Expression::Variable(name) => self.reference(name.as_str(), &[]),
            Expression::Traversal(path) => match &path.expr {
                Expression::Variable(name) => self.reference(name.as_str(), &path.operators),
                other => self.follow(&self.eval(other)?, &path.operators),
            },
            Expression::Conditional(choice) => self.choose(choice),
            Expression::FuncCall(call) => self.call(call),
            Expression::UnaryOp(op) => Ok(match (op.operator.value(), self.eval(&op.expr)?) {
                (_, Value::Unknown) => Value::Unknown,
                (UnaryOperator::Neg, value) => Value::Number(-value.to_number()?),
                (UnaryOperator::Not, value) => Value::Bool(!value.to_bool()?),
            }),
            Expression::BinaryOp(op) => self.binary(op),
            Expression::ForExpr(each) => self.collect(each),
        }
    }

    pub(crate) fn key(&self, key: &ObjectKey) -> Result<Value> {
        match key {
            ObjectKey::Ident(name) => Ok(name.as_str().into()),
            ObjectKey::Expression(expr) => self.eval(expr),
        }
    }

    fn reference(&self, root: &str, steps: &Steps) -> Result<Value> {
        if let Some((_, value)) = self.bound.iter().rfind(|(name, _)| name == root) {
            return self.follow(value, steps);
        }
        let Some(instance) = &self.instance else {
            fail!(Invalid, "a reference to `{root}` is not allowed here");
        };
        let mut names = vec![root];
        names.extend(steps.iter().map_while(|step| match step.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            _ => None,
        }));
        let (value, used) = instance.resolve(&names)?;
        self.follow(&value, &steps[used - 1..])
    }

    fn follow(&self, value: &Value, steps: &Steps) -> Result<Value> {
        let Some((step, rest)) = steps.split_first() else {
            return Ok(value.clone());
        };
        let key = match step.value() {
            TraversalOperator::GetAttr(name) => name.as_str().into(),
            TraversalOperator::Index(expr) => self.eval(expr)?,
            TraversalOperator::LegacyIndex(index) => Value::Number(*index.value() as f64),
            TraversalOperator::FullSplat(_) => return self.splat(value, rest),
            TraversalOperator::AttrSplat(_) => {
                let names = rest
                    .iter()
                    .take_while(|step| matches!(step.value(), TraversalOperator::GetAttr(_)))
                    .count();
                return self.follow(&self.splat(value, &rest[..names])?, &rest[names..]);
            }
        };
        let found = match (value, &key) {
            (Value::Unknown, _) | (_, Value::Unknown) => return Ok(Value::Unknown),
            (Value::Map(map), _) => map.get(&key.to_text()?),
            (Value::List(items), _) => key.to_count().ok().and_then(|index| items.get(index)),
            _ => return value.mismatch(&format!("a list or map that contains the element {key}")),
        };
        if found.is_none()
            && let Some(placeholder) = opaque::missing_attribute(value, key.str())?
        {
            return self.follow(&placeholder, rest);
        }
        match (found, value) {
            (Some(found), _) => self.follow(found, rest),
            (_, Value::Map(map)) if map.len() < 9 => {
                fail!(Value, "{key} is not one of the keys {:?}", map.keys())
            }
            (_, Value::List(items)) => fail!(
                Value,
                "a list of length {} has no element {key}",
                items.len()
            ),
            _ => fail!(Value, "there is no attribute or key {key}"),
        }
    }

    fn splat(&self, value: &Value, steps: &Steps) -> Result<Value> {
        let items = match value {
            Value::Unknown => return Ok(Value::Unknown),
            Value::Null | Value::List(_) | Value::Set(_) => value.items(),
            one => std::slice::from_ref(one),
        };
        items
            .iter()
            .map(|item| self.follow(item, steps))
            .collect::<Result<_>>()
            .map(Value::List)
    }

    /// Evaluates a conditional. The branch that is not taken may fail, but its references and type
    /// are still checked.
    fn choose(&self, choice: &Conditional) -> Result<Value> {
        let (taken, other) = match self.eval(&choice.cond_expr)? {
            Value::Unknown => return Ok(Value::Unknown),
            condition if condition.to_bool()? => (&choice.true_expr, &choice.false_expr),
            _ => (&choice.false_expr, &choice.true_expr),
        };
        let (value, other) = (self.eval(taken)?, caught(self.eval(other))?);
        if let Some(other) = &other
            && let Some([first, second]) = types::inconsistency(&value, other)
        {
            fail!(
                Value,
                "the results of a conditional must have consistent types, but one has {first} \
                 where the other has {second}"
            );
        }
        Ok(match (value, other) {
            (value @ (Value::Number(_) | Value::Bool(_)), Some(Value::String(_))) => {
                Value::String(value.to_text()?)
            }
            (Value::List(items), Some(Value::Set(_))) => Value::set(items),
            (value, _) => value,
        })
    }

    fn call(&self, call: &FuncCall) -> Result<Value> {
        if !call.name.namespace.is_empty() {
            return unsupported(
                "provider-defined functions",
                "Use built-in functions, such as `split`.",
            );
        }
        let name = call.name.name.as_str();
        match (name, call.args.get(0)) {
            ("can", Some(arg)) => Ok(match caught(self.eval(arg))? {
                Some(Value::Unknown) => Value::Unknown,
                value => Value::Bool(value.is_some()),
            }),
            ("timestamp" | "plantimestamp", None) => match &self.instance {
                Some(instance) => Ok(instance.timestamp(name == "plantimestamp")),
                None => unsupported(
                    format!("`{name}` outside a module"),
                    "Write the time as a string.",
                ),
            },
            ("templatestring", Some(Expression::String(_) | Expression::StringTemplate(_))) => {
                fail!(
                    Invalid,
                    "templatestring(): the template must be a reference, such as a local value"
                )
            }
            ("try", _) => {
                for arg in call.args.iter() {
                    if let Some(value) = caught(self.eval(arg))? {
                        return Ok(value);
                    }
                }
                fail!(Value, "every argument of `try` failed")
            }
            _ => {
                let mut args = call
                    .args
                    .iter()
                    .map(|arg| self.eval(arg))
                    .collect::<Result<Vec<_>>>()?;
                if let Some(last) =
                    args.pop_if(|last| call.args.expand_final() && *last != Value::Unknown)
                {
                    args.extend_from_slice(last.to_items()?);
                }
                functions::call(name, &args)
            }
        }
    }

    fn binary(&self, op: &BinaryOp) -> Result<Value> {
        use BinaryOperator as Op;
        let (operator, left, right) = (
            *op.operator.value(),
            self.eval(&op.lhs_expr)?,
            self.eval(&op.rhs_expr),
        );
        if matches!(
            (operator, &left),
            (Op::And, Value::Bool(false)) | (Op::Or, Value::Bool(true))
        ) {
            return caught(right).map(|_| left);
        }
        let right = right?;
        if !left.is_known() || !right.is_known() {
            return Ok(Value::Unknown);
        }
        let (a, b) = (left.to_number(), right.to_number());
        let equal = || left == right && !tuples::types_differ(self, &op.lhs_expr, &op.rhs_expr);
        Ok(match operator {
            Op::Eq => Value::Bool(equal()),
            Op::NotEq => Value::Bool(!equal()),
            Op::And => Value::Bool(left.to_bool()? && right.to_bool()?),
            Op::Or => Value::Bool(left.to_bool()? || right.to_bool()?),
            Op::Less => Value::Bool(a? < b?),
            Op::LessEq => Value::Bool(a? <= b?),
            Op::Greater => Value::Bool(a? > b?),
            Op::GreaterEq => Value::Bool(a? >= b?),
            Op::Plus => Value::Number(a? + b?),
            Op::Minus => Value::Number(a? - b?),
            Op::Mul => Value::Number(a? * b?),
            Op::Div => Value::Number(a? / b?),
            Op::Mod => Value::Number(a? % b?),
        })
    }

    fn collect(&self, each: &ForExpr) -> Result<Value> {
        let source = self.eval(&each.intro.collection_expr)?;
        if source == Value::Unknown {
            return Ok(source);
        }
        let (mut list, mut map) = (Vec::new(), Map::new());
        let key_name = each.intro.key_var.as_ref().map_or("", |name| name.as_str());
        for (key, item) in source.pairs()? {
            let scope = self
                .with(key_name, key)
                .with(each.intro.value_var.as_str(), item);
            match each
                .cond
                .as_ref()
                .map(|cond| scope.eval(&cond.expr))
                .transpose()?
            {
                Some(Value::Unknown) => return Ok(Value::Unknown),
                Some(keep) if !keep.to_bool()? => continue,
                _ => {}
            }
            let value = scope.eval(&each.value_expr)?;
            match each
                .key_expr
                .as_ref()
                .map(|key| scope.eval(key))
                .transpose()?
            {
                None => list.push(value),
                Some(Value::Unknown) => return Ok(Value::Unknown),
                Some(key) if each.grouping => {
                    let group = map.entry(key.to_text()?).or_default();
                    *group = Value::List([group.items(), &[value]].concat());
                }
                Some(key) if map.contains_key(&key.to_text()?) => {
                    fail!(
                        Value,
                        "the `for` expression produces the duplicate key {key}"
                    )
                }
                Some(key) => {
                    map.insert(key.to_text()?, value);
                }
            }
        }
        Ok(if each.key_expr.is_some() {
            Value::Map(map)
        } else {
            Value::List(list)
        })
    }
}
