//! Type constraints.

use crate::error::{Result, fail};
use crate::expr::Scope;
use crate::value::{Map, Value};
use hcl_edit::expr::Expression;

pub(crate) enum Type {
    Any,
    String,
    Number,
    Bool,
    List(Box<Type>),
    Set(Box<Type>),
    Map(Box<Type>),
    Tuple(Vec<Type>),
    Object(Vec<(String, Type)>),
    /// An optional object attribute and its default value.
    Optional(Box<Type>, Value),
}

impl Type {
    pub(crate) fn read(expr: &Expression) -> Result<Self> {
        let (name, args) = match expr {
            Expression::Variable(name) => (name.as_str(), Vec::new()),
            Expression::FuncCall(call) => (call.name.name.as_str(), call.args.iter().collect()),
            _ => fail!(Invalid, "expected an unquoted type, such as list(string)"),
        };
        let inner = || {
            args.first()
                .map_or(Ok(Self::Any), |arg| Self::read(arg))
                .map(Box::new)
        };
        Ok(match (name, args.as_slice()) {
            ("any", []) => Self::Any,
            ("string", []) => Self::String,
            ("number", []) => Self::Number,
            ("bool", []) => Self::Bool,
            ("list", [] | [_]) => Self::List(inner()?),
            ("set", [_]) => Self::Set(inner()?),
            ("map", [] | [_]) => Self::Map(inner()?),
            ("optional", [_]) => Self::Optional(inner()?, Value::Null),
            ("optional", [_, default]) => Self::Optional(inner()?, Scope::default().eval(default)?),
            ("tuple", [Expression::Array(types)]) => {
                Self::Tuple(types.iter().map(Self::read).collect::<Result<_>>()?)
            }
            ("object", [Expression::Object(members)]) => {
                let members = members.iter().map(|(key, value)| {
                    Ok((
                        Scope::default().key(key)?.to_text()?,
                        Self::read(value.expr())?,
                    ))
                });
                Self::Object(members.collect::<Result<_>>()?)
            }
            _ => fail!(Invalid, "`{}` is not a type", expr.to_string().trim()),
        })
    }

    pub(crate) fn convert(&self, value: &Value) -> Result<Value> {
        let all = |inner: &Self| -> Result<Vec<Value>> {
            let items = value.to_items()?;
            let has_text = items.iter().any(|item| matches!(item, Value::String(_)));
            let inner = if has_text && matches!(inner, Self::Any) {
                &Self::String
            } else {
                inner
            };
            items.iter().map(|item| inner.convert(item)).collect()
        };
        Ok(match self {
            Self::Optional(inner, default) => inner.convert(value.or(default))?,
            _ if matches!(value, Value::Null | Value::Unknown) => value.clone(),
            Self::Any => value.clone(),
            Self::String => Value::String(value.to_text()?),
            Self::Number => Value::Number(value.to_number()?),
            Self::Bool => Value::Bool(value.to_bool()?),
            Self::List(inner) => Value::List(all(inner)?),
            Self::Set(inner) => Value::set(all(inner)?),
            Self::Map(inner) => Value::Map(
                value
                    .to_map()?
                    .iter()
                    .map(|(key, item)| Ok((key.clone(), inner.convert(item)?)))
                    .collect::<Result<_>>()?,
            ),
            Self::Tuple(types) if types.len() != value.to_list()?.len() => {
                fail!(Value, "expected {} elements", types.len())
            }
            Self::Tuple(types) => Value::List(
                types
                    .iter()
                    .zip(value.items())
                    .map(|(inner, item)| inner.convert(item))
                    .collect::<Result<_>>()?,
            ),
            Self::Object(members) => {
                let mut object = Map::new();
                for (name, inner) in members {
                    if !value.to_map()?.contains_key(name) && !matches!(inner, Self::Optional(..)) {
                        fail!(Value, "the attribute `{name}` is required");
                    }
                    object.insert(name.clone(), inner.convert(&value[name.as_str()])?);
                }
                Value::Map(object)
            }
        })
    }
}

/// Describes the first place at which two values can't be converted to the same type.
pub(crate) fn inconsistency(a: &Value, b: &Value) -> Option<[&'static str; 2]> {
    match (a, b) {
        (Value::Number(_), Value::Bool(_)) => Some(["a number", "a bool"]),
        (Value::Bool(_), Value::Number(_)) => Some(["a bool", "a number"]),
        _ => different_shapes(a, b),
    }
}

fn different_shapes(a: &Value, b: &Value) -> Option<[&'static str; 2]> {
    let shapes = [shape(a)?, shape(b)?];
    if shapes[0] != shapes[1] {
        return Some(shapes);
    }

    match a {
        Value::Map(map) => map
            .iter()
            .find_map(|(key, value)| different_shapes(value, &b[key.as_str()])),
        _ => different_shapes(a.items().first()?, b.items().first()?),
    }
}

fn shape(value: &Value) -> Option<&'static str> {
    match value {
        Value::Null | Value::Unknown => None,
        Value::Bool(_) | Value::Number(_) | Value::String(_) => Some("a single value"),
        Value::List(_) | Value::Set(_) => Some("a list or a set"),
        Value::Map(_) => Some("a map or an object"),
    }
}
