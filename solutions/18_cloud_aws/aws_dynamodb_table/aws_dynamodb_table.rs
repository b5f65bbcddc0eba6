mod model;

use model::{Item, ItemTooLarge, KB, Key, MB, Page, PartitionKey, Read, Source, Value};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Bound::{Excluded, Unbounded};

const MAX_ITEM_SIZE: usize = 400 * KB;
const MAX_PAGE_SIZE: usize = MB;
const READ_UNIT_SIZE: usize = 4 * KB;
const WRITE_UNIT_SIZE: usize = KB;

/// A key in a form that sorts correctly. As strings, the number 10 would come before 9.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum SortKey {
    Number(i128),
    Bytes(Vec<u8>),
}

fn sort_key(value: &Value) -> SortKey {
    match value {
        Value::N(number) => SortKey::Number(number.parse().expect("numbers are integers")),
        Value::S(string) => SortKey::Bytes(string.clone().into_bytes()),
        Value::B(bytes) => SortKey::Bytes(bytes.clone()),
    }
}

/// An item's position in its partition: the index sort key, if any, and then the primary key, which
/// tells apart the items that have the same index keys.
type Position = (Option<SortKey>, PartitionKey, SortKey);
type Partitions = BTreeMap<PartitionKey, BTreeMap<Position, Item>>;

fn position(key: &Key) -> Position {
    let due = key.index.as_ref().map(|(_, due)| sort_key(due));
    (due, key.customer.clone(), sort_key(&key.order))
}

/// Returns an item's key in the table, or in the index if the item has both index attributes.
fn key_of(item: &Item, source: Source) -> Key {
    let index = item.status.clone().zip(item.due.clone());
    Key {
        customer: item.customer.clone(),
        order: item.order.clone(),
        index: index.filter(|_| source == Source::Index),
    }
}

fn read_units(bytes: usize, consistent: bool) -> f64 {
    let units = bytes.div_ceil(READ_UNIT_SIZE).max(1) as f64;
    if consistent { units } else { units / 2.0 }
}

fn read_page<'a>(candidates: impl Iterator<Item = &'a Item>, source: Source, read: &Read) -> Page {
    let mut items = Vec::new();
    let mut last_key = None;
    let mut bytes = 0;
    for (item, count) in candidates.zip(1_usize..) {
        // The limits and the cost count what is read, not what passes the filter. A page can
        // therefore be empty and still have a `last_key`.
        bytes += item.size;
        if (read.filter)(item) {
            items.push(item.clone());
        }
        if count == read.limit || bytes >= MAX_PAGE_SIZE {
            last_key = Some(key_of(item, source));
            break;
        }
    }

    // The index lags behind the table, so reading it is always eventually consistent.
    let units = read_units(bytes, read.consistent && source == Source::Table);
    Page {
        items,
        last_key,
        units,
    }
}

#[derive(Default)]
pub struct Table {
    table: Partitions,
    index: Partitions,
    /// The old and the new item of each write that the index hasn't seen yet.
    pending: VecDeque<(Option<Item>, Item)>,
}

impl Table {
    /// Returns the item that was replaced, if any, and the write units consumed.
    pub fn put(&mut self, item: Item) -> Result<(Option<Item>, usize), ItemTooLarge> {
        if item.size > MAX_ITEM_SIZE {
            return Err(ItemTooLarge);
        }

        let partition = self.table.entry(item.customer.clone()).or_default();
        let old = partition.insert(position(&key_of(&item, Source::Table)), item.clone());
        let billed_size = item.size.max(old.as_ref().map_or(0, |old| old.size));

        // The index needs the old item too, in order to find the entry to remove.
        self.pending.push_back((old.clone(), item));
        Ok((old, billed_size.div_ceil(WRITE_UNIT_SIZE)))
    }

    /// Returns the item and the read units consumed.
    pub fn get(&self, key: &Key, consistent: bool) -> (Option<Item>, f64) {
        let partition = self.table.get(&key.customer);
        let item = partition.and_then(|items| items.get(&position(key)));

        // Looking for a missing item still costs a read.
        let bytes = item.map_or(0, |item| item.size);
        (item.cloned(), read_units(bytes, consistent))
    }

    pub fn query(
        &self,
        source: Source,
        partition: &PartitionKey,
        ascending: bool,
        read: &Read,
    ) -> Page {
        let partitions = match source {
            Source::Table => &self.table,
            Source::Index => &self.index,
        };
        let items = partitions.get(partition).into_iter();

        // Resume from a key rather than an offset, so that a write between pages can't shift the
        // start of the next page.
        let start = read.start.as_ref().map(position);
        let start = start.as_ref().map_or(Unbounded, Excluded);

        if ascending {
            let range = items.flat_map(|items| items.range((start, Unbounded)));
            read_page(range.map(|(_, item)| item), source, read)
        } else {
            let range = items.flat_map(|items| items.range((Unbounded, start)).rev());
            read_page(range.map(|(_, item)| item), source, read)
        }
    }

    pub fn scan(&self, read: &Read) -> Page {
        let start = read.start.as_ref().map(position);
        let partitions = match &read.start {
            Some(key) => self.table.range(&key.customer..),
            None => self.table.range::<PartitionKey, _>(..),
        };
        // A position includes the partition key, so this bound skips nothing in later partitions.
        let after = (start.as_ref().map_or(Unbounded, Excluded), Unbounded);
        let range = partitions.flat_map(|(_, items)| items.range(after));
        read_page(range.map(|(_, item)| item), Source::Table, read)
    }

    /// Returns false if no change was queued.
    pub fn replicate(&mut self) -> bool {
        let Some((old, new)) = self.pending.pop_front() else {
            return false;
        };

        // Remove the old entry first, because the item's index keys may have changed.
        if let Some(key) = old.map(|old| key_of(&old, Source::Index))
            && let Some((status, _)) = &key.index
        {
            let partition = self.index.entry(status.clone()).or_default();
            partition.remove(&position(&key));
        }

        // The index is sparse, so an item without its keys is left out.
        let key = key_of(&new, Source::Index);
        if let Some((status, _)) = &key.index {
            let partition = self.index.entry(status.clone()).or_default();
            partition.insert(position(&key), new);
        }
        true
    }
}

#[cfg(test)]
mod tests;
