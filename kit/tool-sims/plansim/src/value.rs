//! HCL values and their implicit type conversions.

use crate::error::{Result, fail};
use serde_json::Value as Json;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::{fmt, ops};

pub(crate) type Map = BTreeMap<String, Value>;

/// The value of an expression. Indexing returns `Null` for a missing element.
#[derive(Clone, Debug, Default, PartialEq, PartialOrd)]
pub enum Value {
    /// Not set.
    #[default]
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number.
    Number(f64),
    /// A string.
    String(String),
    /// A list, a tuple, or all nested blocks with the same name.
    List(Vec<Value>),
    /// A set, in sorted order.
    Set(Vec<Value>),
    /// A map or an object.
    Map(BTreeMap<String, Value>),
    /// A value that is only known after apply.
    Unknown,
}

impl Value {
    /// Returns the contents of a string, or an empty string for any other type.
    pub fn str(&self) -> &str {
        match self {
            Self::String(text) => text,
            _ => "",
        }
    }

    /// Returns the value as a number, if it is one.
    pub fn number(&self) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            _ => None,
        }
    }

    /// Returns the elements of a list or set, or an empty slice for any other type.
    pub fn items(&self) -> &[Value] {
        match self {
            Self::List(items) | Self::Set(items) => items,
            _ => &[],
        }
    }

    /// Returns whether the value is `true`.
    pub fn is_true(&self) -> bool {
        *self == Self::Bool(true)
    }

    /// Returns whether the value is `null`.
    pub fn is_null(&self) -> bool {
        *self == Self::Null
    }

    /// Returns this value, or `other` if this value is `null`.
    pub fn or<'a>(&'a self, other: &'a Value) -> &'a Value {
        if self.is_null() { other } else { self }
    }

    /// Converts the value to JSON, like `jsonencode`.
    pub fn json(&self) -> Json {
        match self {
            Self::Null => Json::Null,
            Self::Bool(truth) => (*truth).into(),
            Self::Number(n) if n.fract() == 0.0 && n.abs() < 1e18 => (*n as i64).into(),
            Self::Number(n) => (*n).into(),
            Self::String(text) => text.as_str().into(),
            Self::List(items) | Self::Set(items) => items.iter().map(Self::json).collect(),
            Self::Map(map) => map
                .iter()
                .map(|(key, value)| (key.clone(), value.json()))
                .collect(),
            Self::Unknown => "(known after apply)".into(),
        }
    }

    pub(crate) fn set(mut items: Vec<Value>) -> Self {
        if !items.iter().all(Self::is_known) {
            return Self::Unknown;
        }
        items.sort_by(|a, b| a.partial_cmp(b).unwrap_or(Ordering::Equal));
        items.dedup();
        Self::Set(items)
    }

    pub(crate) fn object(members: &[(&str, Value)]) -> Self {
        Self::Map(
            members
                .iter()
                .map(|(name, value)| (name.to_string(), value.clone()))
                .collect(),
        )
    }

    pub(crate) fn is_known(&self) -> bool {
        match self {
            Self::Unknown => false,
            Self::Map(map) => map.values().all(Self::is_known),
            _ => self.items().iter().all(Self::is_known),
        }
    }

    pub(crate) fn mismatch<T>(&self, expected: &str) -> Result<T> {
        match self {
            Self::List(_) => fail!(Value, "expected {expected}, got a list"),
            Self::Set(_) => fail!(Value, "expected {expected}, got a set"),
            Self::Map(_) => fail!(Value, "expected {expected}, got a map or an object"),
            _ => fail!(Value, "expected {expected}, got {self}"),
        }
    }

    pub(crate) fn to_text(&self) -> Result<String> {
        match self {
            Self::String(text) => Ok(text.clone()),
            Self::Bool(_) | Self::Number(_) => Ok(self.to_string()),
            _ => self.mismatch("a string"),
        }
    }

    pub(crate) fn to_number(&self) -> Result<f64> {
        match self.number().or_else(|| self.str().parse().ok()) {
            Some(number) if number.is_finite() => Ok(number),
            _ => self.mismatch("a number"),
        }
    }

    pub(crate) fn to_count(&self) -> Result<usize> {
        match self.to_number()? {
            n if n >= 0.0 && n.fract() == 0.0 => Ok(n as usize),
            _ => self.mismatch("a non-negative integer"),
        }
    }

    pub(crate) fn to_bool(&self) -> Result<bool> {
        match (self, self.str()) {
            (Self::Bool(true), _) | (_, "true" | "1") => Ok(true),
            (Self::Bool(false), _) | (_, "false" | "0") => Ok(false),
            _ => self.mismatch("true or false"),
        }
    }

    pub(crate) fn to_items(&self) -> Result<&[Value]> {
        match self {
            Self::List(items) | Self::Set(items) => Ok(items),
            _ => self.mismatch("a list or a set"),
        }
    }

    pub(crate) fn to_list(&self) -> Result<&[Value]> {
        match self {
            Self::List(items) => Ok(items),
            _ => self.mismatch("a list"),
        }
    }

    pub(crate) fn to_map(&self) -> Result<&Map> {
        match self {
            Self::Map(map) => Ok(map),
            _ => self.mismatch("a map or an object"),
        }
    }

    /// Returns the key-value pairs that a `for` expression iterates over.
    pub(crate) fn pairs(&self) -> Result<Vec<(Value, Value)>> {
        Ok(match self {
            Self::List(items) => (0_usize..)
                .map(Self::from)
                .zip(items.iter().cloned())
                .collect(),
            Self::Set(items) => items
                .iter()
                .map(|item| (item.clone(), item.clone()))
                .collect(),
            Self::Map(map) => map
                .iter()
                .map(|(key, value)| (key.as_str().into(), value.clone()))
                .collect(),
            _ => return self.mismatch("a list, a set or a map"),
        })
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::String(text.into())
    }
}

impl From<usize> for Value {
    fn from(number: usize) -> Self {
        Self::Number(number as f64)
    }
}

impl From<&Json> for Value {
    fn from(json: &Json) -> Self {
        match json {
            Json::Null => Self::Null,
            Json::Bool(truth) => Self::Bool(*truth),
            Json::Number(number) => number.as_f64().map_or(Self::Null, Self::Number),
            Json::String(text) => Self::String(text.clone()),
            Json::Array(items) => Self::List(items.iter().map(Self::from).collect()),
            Json::Object(map) => Self::Map(
                map.iter()
                    .map(|(key, value)| (key.clone(), value.into()))
                    .collect(),
            ),
        }
    }
}

impl ops::Index<&str> for Value {
    type Output = Value;
    fn index(&self, name: &str) -> &Value {
        match self {
            Self::Map(map) => map.get(name).unwrap_or(&Self::Null),
            _ => &Self::Null,
        }
    }
}

impl ops::Index<usize> for Value {
    type Output = Value;
    fn index(&self, index: usize) -> &Value {
        self.items().get(index).unwrap_or(&Self::Null)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.json())
    }
}
