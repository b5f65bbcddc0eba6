//! Finds the keys of a TOML, JSON or YAML document that nothing reads.

use crate::note;

/// The kinds of tables in a document, each with its keys, separated by spaces.
///
/// `key:kind` says that the value is a table of that kind, or a list of them. Other values aren't
/// inspected. A final `*` in a key matches any ending.
///
/// ```
/// use learner_files::Layout;
///
/// const LAYOUT: Layout = Layout(&[("file", "title author:person x-*"), ("person", "name email")]);
/// ```
pub struct Layout<'a>(pub &'a [(&'a str, &'a str)]);

impl Layout<'_> {
    /// Adds a [`note`] for each unknown key in `document`, which is a table of this `kind`. The last
    /// two arguments are the parser's accessors, such as `Value::as_array` and `Value::as_table`.
    pub fn note_unknown_keys<'v, V, T>(
        &self,
        file: &str,
        kind: &str,
        document: &'v V,
        as_list: fn(&'v V) -> Option<&'v Vec<V>>,
        as_table: fn(&'v V) -> Option<T>,
    ) where
        T: IntoIterator<Item = (&'v String, &'v V)>,
    {
        let mut pending = vec![(String::new(), kind, document)];
        while let Some((path, kind, value)) = pending.pop() {
            let items = as_list(value).into_iter().flatten();
            pending.extend(items.map(|item| (path.clone(), kind, item)));

            for (key, value) in as_table(value).into_iter().flatten() {
                match self.kind_of_value(kind, key) {
                    Some("") => {}
                    Some(inner) => pending.push((format!("{path}{key}."), inner, value)),
                    None => note(&format!(
                        "{file}: The tests ignore the unknown key `{path}{key}`. Is it misspelled, or in the wrong place?"
                    )),
                }
            }
        }
    }

    fn kind_of_value(&self, table: &str, key: &str) -> Option<&str> {
        let (_, keys) = self.0.iter().find(|(kind, _)| *kind == table)?;
        keys.split_whitespace().find_map(|entry| {
            let (name, kind) = entry.split_once(':').unwrap_or((entry, ""));
            let is_match = match name.strip_suffix('*') {
                Some(prefix) => key.starts_with(prefix),
                None => name == key,
            };
            is_match.then_some(kind)
        })
    }
}
