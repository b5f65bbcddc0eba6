//! A field in a decoded object. As in the API server, a missing field reads as empty or 0.

use serde_json::Value;

use crate::Labels;

#[derive(Clone)]
pub(crate) struct Field<'v> {
    pub value: &'v Value,
    /// The field's path, such as `spec.ports[0].name`.
    pub path: String,
}

impl<'v> Field<'v> {
    pub fn root(value: &'v Value) -> Self {
        Self {
            value,
            path: String::new(),
        }
    }

    /// Returns the nested field at the dot-separated path `keys`.
    pub fn at(&self, keys: &str) -> Self {
        let dot = if self.path.is_empty() { "" } else { "." };
        Self {
            value: keys.split('.').fold(self.value, |value, key| &value[key]),
            path: format!("{}{dot}{keys}", self.path),
        }
    }

    /// Like [`Self::at`], but returns `None` if the field is not set.
    pub fn get(&self, keys: &str) -> Option<Self> {
        Some(self.at(keys)).filter(|field| !field.value.is_null())
    }

    pub fn has(&self, keys: &str) -> bool {
        self.get(keys).is_some()
    }

    pub fn text(&self) -> &'v str {
        self.value.as_str().unwrap_or_default()
    }

    pub fn int(&self) -> i64 {
        self.value.as_i64().unwrap_or_default()
    }

    pub fn is_true(&self) -> bool {
        *self.value == true
    }

    pub fn items(&self) -> Vec<Self> {
        let items = self.value.as_array().into_iter().flatten().enumerate();
        items
            .map(|(index, value)| Self {
                value,
                path: format!("{}[{index}]", self.path),
            })
            .collect()
    }

    pub fn entries(&self) -> Vec<(&'v str, Self)> {
        let entries = self
            .value
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(_, value)| !value.is_null());
        entries
            .map(|(key, value)| {
                (
                    key.as_str(),
                    Self {
                        value,
                        path: format!("{}[{key}]", self.path),
                    },
                )
            })
            .collect()
    }

    pub fn labels(&self) -> Labels {
        self.entries()
            .into_iter()
            .map(|(key, value)| (key.into(), value.text().into()))
            .collect()
    }
}
