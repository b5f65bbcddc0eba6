//! Parses YAML into JSON values.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt;

use learner_files::{Place, line_at};
use serde::de::{self, DeserializeSeed, Deserializer, EnumAccess, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::{Error, Result, TAG_ADVICE, entries, list, text};
use crate::note;

/// A tool's interpretation of YAML. All dialects support anchors and aliases.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// YAML 1.2, as in GitHub Actions. `<<` is an ordinary key, and a duplicate key is an error.
    Core,
    /// YAML 1.2 with `<<` merge keys, as in Compose and Prometheus.
    Merging,
    /// YAML 1.1, as in kubectl. An unquoted `yes` or `y` is true, `0644` is octal, and the last
    /// duplicate key wins, even if it comes from a merge.
    Kubectl,
    /// YAML 1.1, as in GitLab. Unlike in kubectl, `y` and `n` are strings.
    Ruby,
}

/// Parses a file that has one document. An empty file is null.
pub fn parse(source: &str, dialect: Dialect) -> Result<Value> {
    let mut documents = documents(source, dialect)?;
    if documents.len() > 1 {
        return Err(Error(
            "expected one YAML document, but `---` starts a second one".into(),
        ));
    }
    Ok(documents.pop().unwrap_or_default())
}

/// Returns the non-empty documents in a file.
///
/// Keys become strings, and a tagged value becomes a mapping whose only key is the tag:
/// `!reset []` is `{"!reset": []}`.
pub fn documents(source: &str, dialect: Dialect) -> Result<Vec<Value>> {
    let source = source.trim_start_matches('\u{feff}');
    let mut documents = Vec::new();
    for document in yaml_serde::Deserializer::from_str(source) {
        let offsets = Offsets::default();
        let reader = Reader {
            source,
            dialect,
            offsets: &offsets,
        };
        match reader.deserialize(document) {
            Ok(Value::Null) => {}
            Ok(value) => documents.push(value),
            Err(error) => return Err(reader.reject(&error)),
        }
    }
    Ok(documents)
}

/// Adds the offending line and the usual cause to a syntax error.
fn explain(error: &yaml_serde::Error, source: &str) -> Error {
    let message = error.to_string();
    let number = error.location().map_or(0, |location| location.line());
    let Some(line) = source.lines().nth(number.wrapping_sub(1)) else {
        return Error(message);
    };
    let advice = if line.trim_start_matches(' ').starts_with('\t') {
        "Indent with spaces, because YAML doesn't allow tabs."
    } else if message.contains("while scanning a tag") {
        TAG_ADVICE
    } else if message.contains("mapping values are not allowed") {
        "Check the indentation, and quote any value that contains `: `."
    } else if message.contains("did not find expected") {
        "Check the indentation, and quote any value that starts with a special character."
    } else {
        return Error(format!("{message}\n{number} | {line}"));
    };
    Error(format!("{message}\n{number} | {line}\n{advice}"))
}

/// Keeps the whole source in order to check whether a scalar was quoted.
#[derive(Clone, Copy)]
struct Reader<'t> {
    source: &'t str,
    dialect: Dialect,
    offsets: &'t Offsets,
}

/// The parser locates an error in a mapping at the start of that mapping, so the reader tracks its keys.
#[derive(Default)]
struct Offsets {
    last_string: Cell<Option<usize>>,
    duplicate_key: Cell<Option<usize>>,
}

impl Reader<'_> {
    /// Words a syntax error, and reports its line.
    fn reject(self, error: &yaml_serde::Error) -> Error {
        let explained = explain(error, self.source);

        let line = match self.offsets.duplicate_key.get() {
            Some(offset) => Some(line_at(self.source, offset)),
            None => error.location().map(|location| location.line()),
        };
        if let Some(place) = line.and_then(|line| Place::in_text(self.source, line)) {
            place.blame(&explained);
        }
        explained
    }

    fn is_yaml_1_1(self) -> bool {
        matches!(self.dialect, Dialect::Kubectl | Dialect::Ruby)
    }
}

impl<'t> DeserializeSeed<'t> for Reader<'t> {
    type Value = Value;

    fn deserialize<D: Deserializer<'t>>(self, from: D) -> Result<Value, D::Error> {
        from.deserialize_any(self)
    }
}

impl<'t> Visitor<'t> for Reader<'t> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a map, a list or a scalar")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_none<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u128<E>(self, value: u128) -> Result<Value, E> {
        Ok(value.to_string().into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(
            if value.fract() == 0.0 && self.dialect == Dialect::Kubectl {
                (value as i64).into()
            } else if !value.is_finite() {
                value.to_string().into()
            } else {
                value.into()
            },
        )
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_borrowed_str<E>(self, word: &'t str) -> Result<Value, E> {
        let offset = word
            .as_ptr()
            .addr()
            .wrapping_sub(self.source.as_ptr().addr());
        let before = self.source.get(..offset);
        self.offsets.last_string.set(before.map(str::len));

        let before = before.unwrap_or_default();
        Ok(match word {
            _ if !self.is_yaml_1_1() => word.into(),
            "y" | "Y" | "n" | "N" if self.dialect == Dialect::Ruby => word.into(),
            _ if before.ends_with(['"', '\'']) || before.ends_with("!!str ") => word.into(),
            "y" | "Y" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" => true.into(),
            "n" | "N" | "no" | "No" | "NO" | "off" | "Off" | "OFF" => false.into(),
            _ if word.starts_with('0') => {
                i64::from_str_radix(word, 8).map_or(word.into(), Value::from)
            }
            _ => word.into(),
        })
    }

    fn visit_seq<A: SeqAccess<'t>>(self, mut from: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = from.next_element_seed(self)? {
            items.push(item);
        }
        Ok(Value::Array(items))
    }

    fn visit_map<A: MapAccess<'t>>(self, mut from: A) -> Result<Value, A::Error> {
        let (mut map, mut inherited) = (Map::new(), Map::new());
        let mut written = BTreeSet::<String>::new();
        while let Some(key) = from.next_key_seed(self)? {
            let key_offset = self.offsets.last_string.take().filter(|_| key.is_string());
            let value = from.next_value_seed(self)?;
            self.offsets.last_string.set(None);

            let key = text(&key);
            if key == "<<" && self.dialect != Dialect::Core {
                let target = if self.is_yaml_1_1() {
                    &mut map
                } else {
                    &mut inherited
                };
                for parent in list(&value).into_iter().rev() {
                    if !parent.is_object() {
                        return Err(de::Error::custom("`<<` can only merge mappings"));
                    }
                    let mut replaced = written.iter().filter(|key| parent.get(key).is_some());
                    if let Some(key) = replaced.next().filter(|_| self.is_yaml_1_1()) {
                        note::ignored(format!(
                            "a value of `{key}` that the `<<` below it replaces"
                        ));
                    }
                    target.extend(entries(parent).map(|(key, item)| (key.clone(), item.clone())));
                }
                continue;
            }
            if !written.insert(key.clone()) {
                if !self.is_yaml_1_1() {
                    self.offsets.duplicate_key.set(key_offset);
                    return Err(de::Error::custom(format!("duplicate key `{key}`")));
                }
                note::ignored(format!(
                    "all but the last value of the duplicate key `{key}`"
                ));
            }
            map.insert(key, value);
        }
        inherited.extend(map);
        Ok(Value::Object(inherited))
    }

    fn visit_enum<A: EnumAccess<'t>>(self, from: A) -> Result<Value, A::Error> {
        let (tag, value): (String, _) = from.variant()?;
        let value = de::VariantAccess::newtype_variant_seed(value, self)?;
        Ok(Value::from_iter([(format!("!{tag}"), value)]))
    }
}
