//! Finds the line of a path such as `spec.ports[0].name`.
//!
//! The parser only reveals a position in an error, so a [`Probe`] follows the path and fails at its end.

use std::cell::Cell;
use std::fmt;

use serde::de::{self, DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

/// One of the documents in a file that has no syntax error.
#[derive(Clone, Copy)]
pub(crate) struct Document<'t> {
    source: &'t str,
    index: usize,
}

/// Where a path leads in a document.
#[derive(Clone, Copy)]
pub(crate) struct Match {
    pub line: usize,
    /// How many bytes of the path exist, and whether the quoted term is there.
    pub evidence: (usize, bool),
}

impl<'t> Document<'t> {
    pub(crate) fn all(source: &'t str) -> impl Iterator<Item = Self> {
        let source = source.trim_start_matches('\u{feff}');
        // After a syntax error, the parser returns documents forever.
        yaml_serde::Deserializer::from_str(source)
            .map_while(|document| document.deserialize_ignored_any(IgnoredAny).ok())
            .enumerate()
            .map(move |(index, _)| Self { source, index })
    }

    pub(crate) fn parser(self) -> Option<yaml_serde::Deserializer<'t>> {
        yaml_serde::Deserializer::from_str(self.source).nth(self.index)
    }

    /// Follows a path as far as it exists. At its end, looks for the first term that `complaint` quotes.
    pub(crate) fn follow(self, path: &str, complaint: &str) -> Option<Match> {
        let start = self.line_of(path);
        let term_line = quoted_term(complaint).and_then(|term| {
            let child = format!("{path}{}{term}", if path.is_empty() { "" } else { "." });
            let child_line = self.line_of(&child);
            child_line.or_else(|| self.line_with(term, start?))
        });
        if let Some(line) = term_line.or(start) {
            let evidence = (path.len(), term_line.is_some());
            return Some(Match { line, evidence });
        }

        path.rmatch_indices(['.', '[']).find_map(|(length, _)| {
            Some(Match {
                line: self.line_of(&path[..length])?,
                evidence: (length, false),
            })
        })
    }

    /// Returns the line of a path's last key, or else the line on which its last item starts.
    pub(crate) fn line_of(self, path: &str) -> Option<usize> {
        let has_arrived = Cell::new(false);
        let probe = Probe {
            path: &format!(".{path}"),
            has_arrived: &has_arrived,
        };

        let error = probe.deserialize(self.parser()?).err()?;
        let location = error.location().filter(|_| has_arrived.get())?;
        Some(location.line())
    }

    /// Searches the entry or the item that starts on line `start`.
    fn line_with(self, term: &str, start: usize) -> Option<usize> {
        let lines = self.source.lines().zip(1..).skip(start - 1);
        let mut code = lines.filter(|(line, _)| {
            let line = line.trim();
            !line.is_empty() && !line.starts_with('#')
        });

        // A list's dashes may be in the same column as its key, so they count as indentation.
        let indentation = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
        let first = code.next()?;
        let inner = code.take_while(|(line, _)| indentation(line) > indentation(first.0));

        let mut entry = [first].into_iter().chain(inner);
        let (_, number) = entry.find(|(line, _)| has_term(line, term))?;
        Some(number)
    }
}

/// Returns the line of the best candidate, unless there is a tie. No line is better than a wrong one.
pub(crate) fn best_line<E: Ord>(candidates: impl Iterator<Item = (E, usize)>) -> Option<usize> {
    let mut candidates = Vec::from_iter(candidates);
    candidates.sort();

    let (evidence, line) = candidates.pop()?;
    let is_tied = candidates.pop().is_some_and(|(other, _)| other == evidence);
    (!is_tied).then_some(line)
}

/// Returns whether `term` appears in `text`, and not just as a part of a longer name.
pub(crate) fn has_term(text: &str, term: &str) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-');
    text.match_indices(term).any(|(start, _)| {
        !text[..start].ends_with(is_in_name) && !text[start + term.len()..].starts_with(is_in_name)
    })
}

fn quoted_term(complaint: &str) -> Option<&str> {
    let start = complaint.find(['`', '"'])?;
    let (term, _) = complaint[start + 1..].split_once(&complaint[start..=start])?;
    term.contains(char::is_alphanumeric).then_some(term)
}

/// Reads a value, and fails where the path ends.
#[derive(Clone, Copy)]
struct Probe<'p> {
    /// The remaining steps, each of which is `.key` or `[key]`.
    path: &'p str,
    has_arrived: &'p Cell<bool>,
}

/// Reads a key, and returns the probe for its value if the path continues there.
struct KeyProbe<'p>(Probe<'p>);

impl Probe<'_> {
    /// A key can contain dots, so the path is compared with each key instead of being split.
    fn enter(self, key: &str) -> Option<Self> {
        let path = match self.path.strip_prefix('.') {
            Some(rest) => rest.strip_prefix(key)?,
            None => self.path.strip_prefix(&format!("[{key}]"))?,
        };
        if path.is_empty() {
            self.has_arrived.set(true);
        } else if !path.starts_with(['.', '[']) {
            return None;
        }
        Some(Self { path, ..self })
    }

    fn stop_at_end<E: de::Error>(self) -> Result<Self, E> {
        if self.path.is_empty() {
            return Err(E::custom("the path ends here"));
        }
        Ok(self)
    }
}

impl<'t> DeserializeSeed<'t> for Probe<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'t>>(self, from: D) -> Result<(), D::Error> {
        from.deserialize_any(self)
    }
}

/// A string is passed over, because the path may continue in a later key, such as `app.io` after `app`. No method
/// accepts any other scalar, so the search ends there.
impl<'t> Visitor<'t> for Probe<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a mapping, a list or a string")
    }

    fn visit_str<E: de::Error>(self, _: &str) -> Result<(), E> {
        self.stop_at_end().map(drop)
    }

    fn visit_seq<A: SeqAccess<'t>>(self, mut from: A) -> Result<(), A::Error> {
        self.stop_at_end::<A::Error>()?;
        for index in 0_usize.. {
            let item = match self.enter(&index.to_string()) {
                Some(probe) => from.next_element_seed(probe)?,
                None => from.next_element::<IgnoredAny>()?.map(drop),
            };
            if item.is_none() {
                break;
            }
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'t>>(self, mut from: A) -> Result<(), A::Error> {
        self.stop_at_end::<A::Error>()?;
        while let Some(inner) = from.next_key_seed(KeyProbe(self))? {
            match inner {
                Some(probe) => from.next_value_seed(probe)?,
                None => _ = from.next_value::<IgnoredAny>()?,
            }
        }
        Ok(())
    }
}

impl<'t, 'p> DeserializeSeed<'t> for KeyProbe<'p> {
    type Value = Option<Probe<'p>>;

    fn deserialize<D: Deserializer<'t>>(self, from: D) -> Result<Self::Value, D::Error> {
        from.deserialize_str(self)
    }
}

impl<'p> Visitor<'_> for KeyProbe<'p> {
    type Value = Option<Probe<'p>>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a key")
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<Self::Value, E> {
        self.0.enter(key).map(Probe::stop_at_end).transpose()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_followed_as_far_as_it_exists() {
        let source = "\
notes: |
  web:
    image: a
web: {
  image: b,
  ports: [
    80,
    eighty ] }
job:
  labels:
    app: a
    app.io/name: b
  steps:
  - run: |
      # bad
      echo bad
  - name: worse
other: worst
";
        let from_windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
        for (path, complaint, expected) in [
            ("web.image", "", Some(5)),
            ("web.ports[0]", "", Some(7)),
            ("web.ports[2]", "", Some(6)),
            ("job.labels.app.io/name", "", Some(12)),
            ("job.labels[app]", "", Some(11)),
            ("job.steps[1].uses", "`worse`", Some(17)),
            ("job.steps[0].run", "no `bad`", Some(16)),
            ("job.steps", "no \"worse\"", Some(17)),
            ("job.steps", "no `worst`", Some(13)),
            ("", "has the key `other`", Some(18)),
            ("image", "", None),
        ] {
            for source in [source, &from_windows] {
                let document = Document::all(source).next().unwrap();
                let found = document.follow(path, complaint).map(|it| it.line);
                assert_eq!(found, expected, "{path}");
            }
        }
    }
}
