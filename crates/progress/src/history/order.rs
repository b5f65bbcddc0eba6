//! The order in which the history is replayed: each line comes after those that it builds on, and
//! otherwise the earlier one comes first.
//!
//! After a merge, the order of the lines in the file depends on which computer merged. This order doesn't,
//! so both computers derive the same ratings and due dates. A first pass over the file reads only the
//! links between the lines, and a second pass holds back only the lines that come too early. A history
//! that was never merged is already in this order, so it takes a single pass.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, HashMap, HashSet};
use std::io::{self, Read};
use std::ops::Range;
use std::path::Path;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::id::id_of;
use super::lines::Lines;
use super::{Line, has_details, length, parse, read_distinct};
use crate::file_io::disk::Disk;

/// A line without an ID is shorter than this.
const MAX_UNLINKED_BYTES: u64 = 1024;

/// The keys that decide a line's place. See [`super::record::Details`].
#[derive(Deserialize)]
struct Links<'a> {
    at: &'a str,
    id: Option<String>,
    after: Option<String>,
    follows: Option<String>,
    #[serde(default)]
    merges: Vec<String>,
}

struct Node {
    /// Where the line starts in the file.
    offset: u64,
    at: Timestamp,
    /// The record's ID, or else the hash of the line.
    name: String,
    has_id: bool,
    parents: Vec<String>,
    /// Whether a release up to 0.14 wrote the line. Those lines have no links, and keep their order.
    is_legacy: bool,
}

impl Node {
    fn parse(text: &str, offset: u64) -> Option<Self> {
        let links: Links<'_> = serde_json::from_str(text).ok()?;
        Some(Self {
            offset,
            at: links.at.parse().unwrap_or_default(),
            has_id: links.id.is_some(),
            name: links.id.unwrap_or_else(|| id_of(text.as_bytes())),
            is_legacy: links.after.is_none(),
            parents: links
                .after
                .into_iter()
                .chain(links.follows)
                .chain(links.merges)
                .collect(),
        })
    }

    /// Avoids parsing a line again if it has no ID. Its name is then empty, which only matters for sorting.
    fn of(line: &Line<'_>) -> Option<Self> {
        let parents = match line.sole_link() {
            Some(id) => vec![id.to_string()],
            None if has_details(line.text) => return Self::parse(line.text, line.offset),
            None => Vec::new(),
        };

        Some(Self {
            offset: line.offset,
            at: line.entry.time().unwrap_or_default(),
            name: String::new(),
            has_id: false,
            is_legacy: parents.is_empty(),
            parents,
        })
    }
}

/// A line without an ID, such as a failed attempt. No record builds on it, so only its time keeps it
/// before the next line, unless that line names it in `follows`.
pub(crate) struct Unlinked {
    pub(crate) at: Timestamp,
    pub(crate) hash: String,
}

impl Unlinked {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let node = Node::parse(text, 0)?;
        (!node.has_id).then_some(Self {
            at: node.at,
            hash: node.name,
        })
    }

    /// Returns the line that ends at the offset `end`, unless it has an ID.
    pub(crate) fn before(disk: &dyn Disk, path: &Path, end: u64) -> io::Result<Option<Self>> {
        let bytes = super::bytes_before(disk, path, end, MAX_UNLINKED_BYTES)?;
        let text = String::from_utf8_lossy(&bytes);
        Ok(text.lines().next_back().and_then(Self::parse))
    }
}

/// Where a replay has ended. It tells whether newer lines come after all that were replayed.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Frontier {
    /// The ID of the last record that has one.
    head: String,
    /// The latest time of the lines after that record.
    latest_since_head: Option<Timestamp>,
    /// The latest time of any line.
    latest: Option<Timestamp>,
}

impl Frontier {
    fn precedes(&self, node: &Node) -> bool {
        if node.parents.contains(&self.head) {
            self.latest_since_head < Some(node.at)
        } else {
            self.latest < Some(node.at)
        }
    }

    fn advance(&mut self, node: &Node) {
        self.latest = self.latest.max(Some(node.at));
        if node.has_id && node.name != self.head {
            self.head.clone_from(&node.name);
            self.latest_since_head = None;
        } else {
            self.latest_since_head = self.latest_since_head.max(Some(node.at));
        }
    }
}

/// Calls `each` for every line, in replay order.
pub(crate) fn replay(disk: &dyn Disk, path: &Path, each: impl FnMut(&Line<'_>)) -> io::Result<()> {
    let bytes = 0..length(disk, path)?;
    resume(disk, path, bytes, &mut Frontier::default(), each).map(drop)
}

/// Calls `each` for the lines before the offset `end`, for as long as the file has them in replay order.
/// If the result is `None`, it doesn't, and the caller has to start over with [`resume`].
pub(crate) fn replay_if_ordered(
    disk: &dyn Disk,
    path: &Path,
    end: u64,
    mut each: impl FnMut(&Line<'_>),
) -> io::Result<Option<Frontier>> {
    let mut frontier = Frontier::default();
    let mut is_all_legacy = true;
    // A record with one of these IDs is repeated, or comes after a line that builds on it.
    let mut mentioned_ids = HashSet::new();

    let mut lines = Lines::new(disk.reader(path, 0)?.take(end), 0);
    while let Some((offset, text)) = lines.next_text()? {
        let Some(line) = parse(text, offset) else {
            continue;
        };
        let Some(node) = Node::of(&line) else {
            continue;
        };

        is_all_legacy &= node.is_legacy;
        let is_next = is_all_legacy || frontier.precedes(&node);
        let was_mentioned = node.has_id && !mentioned_ids.insert(node.name.clone());
        if !is_next || was_mentioned {
            return Ok(None);
        }

        for parent in &node.parents {
            if *parent != frontier.head {
                mentioned_ids.insert(parent.clone());
            }
        }
        frontier.advance(&node);
        each(&line);
    }
    Ok(Some(frontier))
}

/// Continues a replay with the lines in the range `bytes`. If any of them belongs before the `frontier`,
/// it returns `false` without calling `each`.
pub(crate) fn resume(
    disk: &dyn Disk,
    path: &Path,
    bytes: Range<u64>,
    frontier: &mut Frontier,
    each: impl FnMut(&Line<'_>),
) -> io::Result<bool> {
    if bytes.is_empty() {
        return Ok(true);
    }
    let open = || {
        io::Result::Ok(
            disk.reader(path, bytes.start)?
                .take(bytes.end - bytes.start),
        )
    };

    let mut nodes = Vec::new();
    read_distinct(open()?, bytes.start, |offset, text| {
        nodes.extend(Node::parse(text, offset));
    })?;

    let edges = Edges::between(&nodes);
    if !edges.roots().all(|root| frontier.precedes(&nodes[root])) {
        return Ok(false);
    }

    let mut offsets = Vec::new();
    for index in edges.sort(&nodes) {
        frontier.advance(&nodes[index]);
        offsets.push(nodes[index].offset);
    }
    read_in_order(Lines::new(open()?, bytes.start), offsets, each)?;
    Ok(true)
}

/// The links between the nodes, by index. A parent that isn't among them is left out.
struct Edges {
    children: Vec<Vec<usize>>,
    parent_counts: Vec<usize>,
}

impl Edges {
    fn between(nodes: &[Node]) -> Self {
        // Two computers that catch up with the same work write the same ID. The earlier record counts.
        let mut indices: HashMap<&str, usize> = HashMap::new();
        for (index, node) in nodes.iter().enumerate() {
            let known = indices.entry(&node.name).or_insert(index);
            if node.at < nodes[*known].at {
                *known = index;
            }
        }

        let mut edges = Self {
            children: vec![Vec::new(); nodes.len()],
            parent_counts: vec![0; nodes.len()],
        };
        let mut last_legacy = None;
        for (index, node) in nodes.iter().enumerate() {
            let previous = if node.is_legacy {
                last_legacy.replace(index)
            } else {
                None
            };
            let linked = node
                .parents
                .iter()
                .filter_map(|name| indices.get(name.as_str()));

            for parent in linked.copied().chain(previous) {
                edges.children[parent].push(index);
                edges.parent_counts[index] += 1;
            }
        }
        edges
    }

    fn roots(&self) -> impl Iterator<Item = usize> {
        (0..self.parent_counts.len()).filter(|&index| self.parent_counts[index] == 0)
    }

    /// Sorts the nodes topologically, with Kahn's algorithm.
    fn sort(mut self, nodes: &[Node]) -> Vec<usize> {
        let priority = |index: usize| {
            let node = &nodes[index];
            Reverse((node.at, node.has_id, &node.name, index))
        };

        let mut order = Vec::new();
        let mut ready: BinaryHeap<_> = self.roots().map(priority).collect();
        while let Some(Reverse((.., index))) = ready.pop() {
            order.push(index);
            for &child in &self.children[index] {
                self.parent_counts[child] -= 1;
                if self.parent_counts[child] == 0 {
                    ready.push(priority(child));
                }
            }
        }

        // An edited history may have a cycle, whose lines still count.
        order.extend((0..nodes.len()).filter(|&index| self.parent_counts[index] > 0));
        order
    }
}

/// Calls `each` for the lines at these offsets.
fn read_in_order(
    mut lines: Lines<impl Read>,
    offsets: Vec<u64>,
    mut each: impl FnMut(&Line<'_>),
) -> io::Result<()> {
    let mut emit = |offset, text: &str| parse(text, offset).iter().for_each(&mut each);
    let mut wanted = offsets.into_iter().peekable();
    let mut held_back: BTreeMap<u64, String> = BTreeMap::new();

    while let Some((offset, text)) = lines.next_text()? {
        if wanted.next_if_eq(&offset).is_some() {
            emit(offset, text);
        } else {
            held_back.insert(offset, text.into());
        }

        while let Some((offset, text)) = wanted.peek().and_then(|next| held_back.remove_entry(next))
        {
            wanted.next();
            emit(offset, &text);
        }
    }
    Ok(())
}
