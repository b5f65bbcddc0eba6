//! Shows messages in a notation that doesn't depend on the learner's language.

use subprocess::report::abbreviate;

const MAX_STRING_BYTES: usize = 60;

/// The value of a message's field.
pub(crate) trait Field {
    /// Returns `None` if the field wouldn't be sent.
    fn text(&self) -> Option<String>;
}

impl Field for String {
    fn text(&self) -> Option<String> {
        (!self.is_empty()).then(|| format!("{:?}", abbreviate(self, MAX_STRING_BYTES)))
    }
}

impl Field for u32 {
    fn text(&self) -> Option<String> {
        (*self != 0).then(|| self.to_string())
    }
}

impl<T: ToString> Field for Option<T> {
    fn text(&self) -> Option<String> {
        self.as_ref().map(T::to_string)
    }
}

impl<T: ToString> Field for Vec<T> {
    fn text(&self) -> Option<String> {
        let items: Vec<String> = self.iter().map(T::to_string).collect();
        (!items.is_empty()).then(|| format!("[{}]", items.join(", ")))
    }
}

/// Returns the name of an enum's value, or its number if it has none.
pub(crate) fn enum_name(number: i32, names: &[&str]) -> String {
    match usize::try_from(number)
        .ok()
        .and_then(|index| names.get(index))
    {
        Some(name) => name.to_string(),
        None => number.to_string(),
    }
}

pub(crate) fn message(fields: &[(&str, Option<String>)]) -> String {
    let present: Vec<String> = fields
        .iter()
        .filter_map(|(name, value)| Some(format!("{name}: {}", value.as_ref()?)))
        .collect();
    format!("{{{}}}", present.join(", "))
}

/// Implements `Display` for a message. An enum field is written as `field in NAMES`.
macro_rules! display {
    ($message:ty: $($field:ident $(in $names:ident)?),*) => {
        impl std::fmt::Display for $message {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str(&$crate::text_format::message(&[$({
                    let value = &self.$field;
                    $(let value = &Some($crate::text_format::enum_name(*value, &$names));)?
                    (stringify!($field), $crate::text_format::Field::text(value))
                }),*]))
            }
        }
    };
}

pub(crate) use display;
