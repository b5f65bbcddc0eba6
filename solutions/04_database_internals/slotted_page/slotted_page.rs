use std::ops::Range;

/// The size of a page.
pub const PAGE: usize = 4096;
/// The bytes in front of the slots.
pub const HEADER: usize = 4;
/// The size of a slot.
pub const SLOT: usize = 4;

/// A slot, by number.
pub type SlotId = usize;

/// These bytes are no slotted page.
#[derive(Debug, PartialEq, Eq)]
pub struct Corrupt;

/// A page of records.
pub struct SlottedPage {
    bytes: [u8; PAGE],
}

impl SlottedPage {
    /// Given: a page without records.
    pub fn new() -> Self {
        let bytes = [0; PAGE];
        let mut page = SlottedPage { bytes };
        page.set_start(PAGE);
        page
    }

    /// Takes bytes from a disk for a page, if they are one.
    pub fn open(bytes: &[u8]) -> Result<Self, Corrupt> {
        let bytes = bytes.try_into().map_err(|_| Corrupt)?;
        let page = SlottedPage { bytes };
        if page.end_of_slots() > page.start() || page.start() > PAGE {
            return Err(Corrupt);
        }
        let mut records: Vec<Range<usize>> = page.records().map(|(_, record)| record).collect();
        records.sort_by_key(|record| (record.start, record.end));
        let mut end = page.start();
        for record in records {
            if record.start < end || record.end > PAGE {
                return Err(Corrupt);
            }
            end = record.end;
        }
        Ok(page)
    }

    /// The record of a slot. `None` if it was deleted, or never was.
    pub fn get(&self, id: SlotId) -> Option<&[u8]> {
        self.record(id).map(|record| &self.bytes[record])
    }

    /// Forgets the record of a slot, and says whether there was one.
    pub fn delete(&mut self, id: SlotId) -> bool {
        let is_there = self.record(id).is_some();
        if is_there {
            self.set_slot(id, 0, 0);
        }
        is_there
    }

    /// Stores a record, and returns its slot. `None` if it does not fit.
    pub fn insert(&mut self, record: &[u8]) -> Option<SlotId> {
        let slots = self.slots();
        let id = (0..slots).find(|id| self.record(*id).is_none());
        let id = id.unwrap_or(slots);
        let new_slot = if id == slots { SLOT } else { 0 };
        if self.free() < new_slot + record.len() {
            return None;
        }
        if self.start() - self.end_of_slots() < new_slot + record.len() {
            self.compact();
        }
        self.set_slots(slots.max(id + 1));
        self.place(id, record);
        Some(id)
    }

    /// Replaces the record of a slot. `false` if there is none, or the new one does not fit.
    pub fn update(&mut self, id: SlotId, record: &[u8]) -> bool {
        let Some(old) = self.record(id) else {
            return false;
        };
        if self.free() + old.len() < record.len() {
            return false;
        }
        self.set_slot(id, 0, 0);
        if self.start() - self.end_of_slots() < record.len() {
            self.compact();
        }
        self.place(id, record);
        true
    }

    /// Moves all records to the end of the page, so that what is free is in one piece.
    fn compact(&mut self) {
        let old = SlottedPage { bytes: self.bytes };
        self.set_start(PAGE);
        for (id, record) in old.records() {
            self.place(id, &old.bytes[record]);
        }
    }

    /// Copies a record in front of all others, and lets the slot lead to it.
    fn place(&mut self, id: SlotId, record: &[u8]) {
        let start = self.start() - record.len();
        self.bytes[start..][..record.len()].copy_from_slice(record);
        self.set_start(start);
        self.set_slot(id, start, record.len());
    }

    /// The bytes that are neither header nor slot nor record.
    fn free(&self) -> usize {
        let records = self.records().map(|(_, record)| record.len());
        PAGE - self.end_of_slots() - records.sum::<usize>()
    }

    /// The slots that have a record, with the place of each.
    fn records(&self) -> impl Iterator<Item = (SlotId, Range<usize>)> {
        (0..self.slots()).filter_map(|id| Some((id, self.record(id)?)))
    }

    /// The place of a slot's record. `None` if there is no such slot, or its record was deleted.
    fn record(&self, id: SlotId) -> Option<Range<usize>> {
        let (offset, len) = (id < self.slots()).then(|| self.slot(id))?;
        (offset > 0).then_some(offset..offset + len)
    }

    fn end_of_slots(&self) -> usize {
        HEADER + SLOT * self.slots()
    }

    /// Given: the page as it is stored.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Given: the number of slots, those of deleted records included.
    pub fn slots(&self) -> usize {
        self.number(0)
    }

    /// Given: sets the number of slots.
    fn set_slots(&mut self, slots: usize) {
        self.set_number(0, slots);
    }

    /// Given: where the records start.
    fn start(&self) -> usize {
        self.number(2)
    }

    /// Given: sets where the records start.
    fn set_start(&mut self, start: usize) {
        self.set_number(2, start);
    }

    /// Given: offset and length in a slot. It must be within the page, used or not.
    fn slot(&self, id: SlotId) -> (usize, usize) {
        let at = HEADER + SLOT * id;
        (self.number(at), self.number(at + 2))
    }

    /// Given: sets offset and length in a slot. It must be within the page.
    fn set_slot(&mut self, id: SlotId, offset: usize, len: usize) {
        let at = HEADER + SLOT * id;
        self.set_number(at, offset);
        self.set_number(at + 2, len);
    }

    fn number(&self, at: usize) -> usize {
        usize::from(u16::from_le_bytes([self.bytes[at], self.bytes[at + 1]]))
    }

    fn set_number(&mut self, at: usize, number: usize) {
        self.bytes[at..at + 2].copy_from_slice(&(number as u16).to_le_bytes());
    }
}

impl Default for SlottedPage {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;
