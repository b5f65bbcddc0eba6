//! Generic checks that can apply to any field.

use super::Checked;
use crate::field::Field;
use crate::quantity::{Share, milli};

impl Field<'_> {
    pub(super) fn must(&self, holds: bool, why: &str) -> Checked {
        if holds {
            return Ok(());
        }
        Err(format!(
            "{}: Invalid value: {}: {why}",
            self.path, self.value
        ))
    }

    pub(super) fn required(&self) -> Checked {
        if self.value.is_null()
            || *self.value == ""
            || self.value.as_array().is_some_and(Vec::is_empty)
        {
            return Err(format!("{}: Required value", self.path));
        }
        Ok(())
    }

    pub(super) fn forbidden_if(&self, condition: bool, why: &str) -> Checked {
        if condition && self.required().is_ok() {
            return Err(format!("{}: Forbidden: {why}", self.path));
        }
        Ok(())
    }

    pub(super) fn one_of(&self, supported: &[&str]) -> Checked {
        if supported.contains(&self.text()) {
            return Ok(());
        }
        Err(format!(
            "{}: Unsupported value: {:?}: supported values: \"{}\"",
            self.path,
            self.text(),
            supported.join("\", \"")
        ))
    }

    pub(super) fn absent_or_one_of(&self, supported: &[&str]) -> Checked {
        if self.text().is_empty() {
            Ok(())
        } else {
            self.one_of(supported)
        }
    }

    pub(super) fn at_least(&self, least: i64) -> Checked {
        self.must(
            self.int() >= least,
            &format!("must be greater than or equal to {least}"),
        )
    }

    pub(super) fn at_most(&self, most: i64) -> Checked {
        self.must(
            self.int() <= most,
            &format!("must be less than or equal to {most}"),
        )
    }

    pub(super) fn positive(&self) -> Checked {
        self.must(self.int() > 0, "must be greater than zero")
    }

    pub(super) fn between(&self, least: i64, most: i64) -> Checked {
        self.must(
            (least..=most).contains(&self.int()),
            &format!("must be between {least} and {most}, inclusive"),
        )
    }

    /// Checks that the items in this list have unique names.
    pub(super) fn unique_names(&self) -> Checked {
        unique_names(&self.items())
    }

    pub(super) fn quantity(&self) -> Checked {
        let why = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
        self.must(self.value.is_null() || milli(self).is_some(), why)?;
        self.must(
            milli(self).unwrap_or(0) >= 0,
            "must be greater than or equal to 0",
        )
    }

    pub(super) fn share(&self) -> Checked {
        let why = "a valid percent string must be a numeric string followed by an ending '%'";
        self.must(self.value.is_null() || Share::read(self).is_some(), why)?;
        self.at_least(0)
    }

    pub(super) fn share_of_a_whole(&self) -> Checked {
        self.share()?;
        self.must(
            !matches!(Share::read(self), Some(Share::Percent(101..))),
            "must not be greater than 100%",
        )
    }
}

pub(super) fn unique_names(items: &[Field]) -> Checked {
    let mut seen = Vec::new();
    for name in items.iter().filter_map(|item| item.get("name")) {
        if seen.contains(&name.text()) {
            return Err(format!("{}: Duplicate value: {}", name.path, name.value));
        }
        seen.push(name.text());
    }
    Ok(())
}

/// Checks that no two items have the same values for all of these keys.
pub(super) fn unique_by(items: &[Field], keys: [&str; 2]) -> Checked {
    let mut seen = Vec::new();
    for item in items {
        let pair = keys.map(|key| item.at(key).value);
        if seen.contains(&pair) {
            let [first, second] = pair;
            return Err(format!(
                "{}: Duplicate value: [{first}, {second}]",
                item.path
            ));
        }
        seen.push(pair);
    }
    Ok(())
}
