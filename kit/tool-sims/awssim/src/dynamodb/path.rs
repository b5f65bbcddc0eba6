//! Document paths, such as `address.phones[0]`.

use super::attribute::split;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Segment {
    Key(String),
    Index(usize),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Path {
    /// The top-level attribute.
    pub(super) attribute: String,
    pub(super) nested: Vec<Segment>,
}

impl Segment {
    fn get<'a>(&self, parent: &'a Value) -> &'a Value {
        match self {
            Self::Key(key) => &parent["M"][key],
            Self::Index(index) => &parent["L"][index],
        }
    }

    fn get_mut<'a>(&self, parent: &'a mut Value) -> Option<&'a mut Value> {
        match self {
            Self::Key(key) => parent.get_mut("M")?.get_mut(key),
            Self::Index(index) => parent.get_mut("L")?.get_mut(index),
        }
    }
}

impl Path {
    /// Returns the value at this path, or null if there is none.
    pub(super) fn get<'a>(&self, item: &'a Value) -> &'a Value {
        self.nested
            .iter()
            .fold(&item[&self.attribute], |parent, next| next.get(parent))
    }

    /// Returns whether one path is a prefix of the other.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let mut pairs = self.nested.iter().zip(&other.nested);
        self.attribute == other.attribute && pairs.all(|(a, b)| a == b)
    }

    /// Stores a value, or removes it if `value` is `None`. Returns `None` if the path's parent
    /// doesn't exist.
    pub(super) fn write(&self, item: &mut Value, value: Option<Value>) -> Option<()> {
        let (map, key) = match self.nested.split_last() {
            None => (item, &self.attribute),
            Some((last, between)) => {
                let top = item.get_mut(&self.attribute)?;
                let parent = between
                    .iter()
                    .try_fold(top, |parent, next| next.get_mut(parent))?;
                match last {
                    Segment::Key(key) => (parent.get_mut("M")?, key),
                    Segment::Index(index) => {
                        let list = parent.get_mut("L")?.as_array_mut()?;
                        // An index past the end appends.
                        let range = list.len().min(*index)..list.len().min(index + 1);
                        list.splice(range, value);
                        return Some(());
                    }
                }
            }
        };
        let map = map.as_object_mut()?;
        match value {
            Some(value) => map.insert(key.clone(), value),
            None => map.remove(key),
        };
        Some(())
    }
}

/// Returns the parts of an item that `paths` select.
pub(super) fn project(item: &Value, paths: &[Path]) -> Value {
    let whole = |path: &Path| {
        [
            vec![Segment::Key(path.attribute.clone())],
            path.nested.clone(),
        ]
    };
    let paths: Vec<_> = paths.iter().map(|path| whole(path).concat()).collect();
    let paths: Vec<_> = paths.iter().map(Vec::as_slice).collect();
    select(&json!({"M": item}), &paths).map_or(json!({}), |mut map| map["M"].take())
}

fn select(value: &Value, paths: &[&[Segment]]) -> Option<Value> {
    let mut children = BTreeMap::<_, Vec<_>>::new();
    for path in paths {
        match path.split_first() {
            Some((first, rest)) => children.entry(first).or_default().push(rest),
            None => return (!split(value).0.is_empty()).then(|| value.clone()),
        }
    }
    let (mut map, mut list) = (serde_json::Map::new(), Vec::new());
    for (segment, paths) in children {
        match (segment, select(segment.get(value), &paths)) {
            (Segment::Key(key), Some(child)) => drop(map.insert(key.clone(), child)),
            (Segment::Index(_), Some(child)) => list.push(child),
            (_, None) => {}
        }
    }
    match (map.is_empty(), list.is_empty()) {
        (true, true) => None,
        (false, _) => Some(json!({"M": map})),
        (true, false) => Some(json!({"L": list})),
    }
}
