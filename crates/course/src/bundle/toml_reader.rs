//! Deserializes a course's TOML files, reporting all errors at once with their locations and
//! suggested fixes. Control characters in strings are escaped.
//!
//! serde stops at the first error, so this deserializer records each error, substitutes a
//! placeholder value and continues.

use std::cell::RefCell;
use std::fmt::Display;

use serde::de::value::{MapDeserializer, SeqDeserializer};
use serde::de::{DeserializeOwned, Deserializer, IntoDeserializer, Visitor};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::{CourseError, escape_controls, names};

/// Returns the deserialized value, with placeholders for invalid fields, and the errors in source
/// order. The value is `None` if the file can't be parsed at all.
pub(crate) fn read<T: DeserializeOwned>(file: &str, text: &str) -> (Option<T>, Vec<CourseError>) {
    let (table, syntax_errors) = DeTable::parse_recoverable(text);
    let root = Spanned::new(table.span(), DeValue::Table(table.into_inner()));
    let diagnostics = Diagnostics::default();

    let mut lines_with_errors = std::collections::BTreeSet::new();
    for error in &syntax_errors {
        let offset = error.span().map_or(0, |span| span.start);
        let (line, _) = position(text, offset);
        let is_first_on_line = lines_with_errors.insert(line);
        if is_first_on_line {
            diagnostics.report(offset, error.message().trim().into());
        }
    }

    let value = if syntax_errors.is_empty() {
        diagnostics.read(&root)
    } else {
        None
    };

    let mut errors = diagnostics.errors.into_inner();
    errors.sort();
    let errors = errors.into_iter().map(|(offset, what)| {
        let (line, column) = position(text, offset);
        let place = format!("{file}:{line}:{column}");
        let what = escape_controls(&what).into_owned();
        CourseError::Content { place, what }
    });
    (value, errors.collect())
}

/// Converts a byte offset to a line and column.
fn position(text: &str, at: usize) -> (usize, usize) {
    let before = text.get(..at).unwrap_or(text);
    let last = before.rsplit('\n').next().unwrap_or_default();
    (before.matches('\n').count() + 1, last.chars().count() + 1)
}

#[derive(Default)]
struct Diagnostics {
    errors: RefCell<Vec<(usize, String)>>,
    /// The required `(struct, field)` pairs found so far. serde only reveals that a field is
    /// required when it is missing.
    required: RefCell<Vec<(&'static str, &'static str)>>,
}

impl Diagnostics {
    fn report(&self, at: usize, what: String) {
        self.errors.borrow_mut().push((at, what));
    }

    fn read<T: DeserializeOwned>(&self, root: &Spanned<DeValue<'_>>) -> Option<T> {
        let node = Node {
            key: "",
            value: Some(root),
            diagnostics: self,
        };
        loop {
            match T::deserialize(node) {
                Ok(read) => return Some(read),
                Err(Stop::Retry) => self.errors.borrow_mut().clear(),
                Err(stop) => {
                    self.report(0, stop.to_string());
                    return None;
                }
            }
        }
    }
}

#[derive(Debug, thiserror::Error)]
enum Stop {
    #[error("missing field `{0}`")]
    Missing(&'static str),
    #[error("found another required field")]
    Retry,
    #[error("{0}")]
    Other(String),
}

impl serde::de::Error for Stop {
    fn custom<T: Display>(what: T) -> Self {
        Self::Other(what.to_string())
    }

    fn missing_field(field: &'static str) -> Self {
        Self::Missing(field)
    }
}

/// A value in the file, or a placeholder if `value` is `None`.
#[derive(Clone, Copy)]
struct Node<'a> {
    key: &'a str,
    value: Option<&'a Spanned<DeValue<'a>>>,
    diagnostics: &'a Diagnostics,
}

impl<'a> Node<'a> {
    /// Records an error, unless this is a placeholder, whose cause has already been reported.
    fn report(self, what: String) {
        if let Some(value) = self.value {
            self.diagnostics.report(value.span().start, what);
        }
    }

    fn expect<T>(self, wanted: &str, take: fn(&'a DeValue<'a>) -> Option<T>) -> Option<T> {
        let value = self.value?.get_ref();
        take(value).or_else(|| {
            let key = self.key;
            let found = value.type_str();
            self.report(format!(
                "`{key}` has an invalid {found} value: expected {wanted}"
            ));
            None
        })
    }

    fn text(self) -> Option<&'a str> {
        self.expect("a quoted string", DeValue::as_str)
    }

    fn number<T: TryFrom<i64> + Default>(self) -> T {
        let number = self.expect("a non-negative integer that is not too large", |value| {
            let digits = value.as_integer()?;
            let number = i64::from_str_radix(digits.as_str(), digits.radix()).ok()?;
            number.try_into().ok()
        });
        number.unwrap_or_default()
    }

    fn items(self) -> std::vec::IntoIter<Self> {
        let wanted = "an array such as [\"a\", \"b\"], or a table header in [[double brackets]]";
        let mut items = Vec::new();
        for item in self.expect(wanted, DeValue::as_array).into_iter().flatten() {
            let value = Some(item);
            items.push(Self { value, ..self });
        }
        items.into_iter()
    }

    /// Returns a table's entries. For a struct, it reports unknown fields and adds placeholders for
    /// missing ones.
    fn entries(
        self,
        struct_name: &str,
        fields: Option<&[&str]>,
    ) -> std::vec::IntoIter<(&'a str, Self)> {
        let table = self.expect("a table such as { key = value }", DeValue::as_table);
        let mut entries = Vec::new();
        for (key, value) in table.into_iter().flatten() {
            let at = key.span().start;
            let key = key.get_ref().as_ref();
            if let Some(fields) = fields
                && !fields.contains(&key)
            {
                self.diagnostics.report(at, unknown("field", key, fields));
            } else {
                entries.push((
                    key,
                    Self {
                        key,
                        value: Some(value),
                        ..self
                    },
                ));
            }
        }

        for &(owner, key) in self.diagnostics.required.borrow().iter() {
            let is_missing =
                owner == struct_name && entries.iter().all(|(present, _)| *present != key);
            if is_missing {
                // A value that isn't a table has already been reported.
                if table.is_some() {
                    self.report(format!("missing field `{key}`: add it"));
                }
                let value = None;
                entries.push((key, Self { key, value, ..self }));
            }
        }
        entries.into_iter()
    }
}

fn unknown(what: &str, word: &str, known: &[&str]) -> String {
    let hint = names::hint(word, known.iter().copied());
    format!(
        "unknown {what} `{word}`, expected one of `{}`{hint}",
        known.join("`, `")
    )
}

impl IntoDeserializer<'_, Stop> for Node<'_> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for Node<'_> {
    type Error = Stop;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        match self.value.map(Spanned::get_ref) {
            Some(DeValue::Table(_)) => self.deserialize_map(visitor),
            Some(DeValue::Array(_)) => self.deserialize_seq(visitor),
            Some(DeValue::Boolean(_)) => self.deserialize_bool(visitor),
            Some(DeValue::Integer(_)) | None => self.deserialize_i64(visitor),
            Some(_) => self.deserialize_string(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_bool(self.expect("true or false", DeValue::as_bool) == Some(true))
    }

    fn deserialize_i64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_i64(self.number())
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_u32(self.number())
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_u64(self.number())
    }

    fn deserialize_f64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        let number = self.expect("a number", |value| match value {
            DeValue::Float(number) => number.as_str().parse().ok(),
            other => other.as_integer()?.as_str().parse().ok(),
        });
        visitor.visit_f64(number.unwrap_or_default())
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_str(&escape_controls(self.text().unwrap_or_default()))
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_some(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_seq(SeqDeserializer::new(self.items()))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_map(MapDeserializer::new(self.entries("", None)))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        match visitor.visit_map(MapDeserializer::new(self.entries(name, Some(fields)))) {
            Err(Stop::Missing(field)) => {
                self.diagnostics.required.borrow_mut().push((name, field));
                Err(Stop::Retry)
            }
            read => read,
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        let mut word = self.text().unwrap_or(variants[0]);
        if !variants.contains(&word) {
            self.report(unknown("variant", word, variants));
            word = variants[0];
        }
        visitor.visit_enum(word.into_deserializer())
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 u8 u16 f32 char str bytes byte_buf unit unit_struct newtype_struct tuple tuple_struct identifier ignored_any
    }
}
