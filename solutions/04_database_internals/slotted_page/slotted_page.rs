use std::ops::Range;

/// The size of a page.
pub const PAGE: usize = 4096;
/// The size of the header, which precedes the slots.
pub const HEADER: usize = 4;
/// The size of a slot.
pub const SLOT: usize = 4;

/// Marks a deleted slot. No record can start at this offset, because the header is there. A length
/// of 0 wouldn't work as the marker, because a record may be empty.
const DELETED: usize = 0;

/// A slot number.
pub type SlotId = usize;

/// The error for bytes that aren't a valid slotted page.
#[derive(Debug, PartialEq, Eq)]
pub struct Corrupt;

/// A page of records.
pub struct SlottedPage {
    bytes: [u8; PAGE],
}

impl SlottedPage {
    /// Given: creates an empty page.
    pub fn new() -> Self {
        let bytes = [0; PAGE];
        let mut page = SlottedPage { bytes };
        page.set_start(PAGE);
        page
    }

    /// Validates bytes read from disk and opens them as a page.
    pub fn open(bytes: &[u8]) -> Result<Self, Corrupt> {
        let bytes = bytes.try_into().map_err(|_| Corrupt)?;
        let page = SlottedPage { bytes };

        // Check the header first, so that reading the slots can't go past the end of the page.
        if page.end_of_slots() > page.start() || page.start() > PAGE {
            return Err(Corrupt);
        }

        // Once the records are sorted, each must start at or after the end of the previous one.
        let mut records: Vec<Range<usize>> = page.records().map(|(_, record)| record).collect();
        records.sort_by_key(|record| (record.start, record.end));
        let mut previous_end = page.start();
        for record in records {
            if record.start < previous_end || record.end > PAGE {
                return Err(Corrupt);
            }
            previous_end = record.end;
        }
        Ok(page)
    }

    /// Returns the record in a slot, or `None` if it was deleted or never existed.
    pub fn get(&self, id: SlotId) -> Option<&[u8]> {
        self.record(id).map(|record| &self.bytes[record])
    }

    /// Deletes the record in a slot and returns whether there was one.
    pub fn delete(&mut self, id: SlotId) -> bool {
        let exists = self.record(id).is_some();
        if exists {
            // The record's bytes stay where they are until a compaction needs the space.
            self.set_slot(id, DELETED, 0);
        }
        exists
    }

    /// Stores a record and returns its slot, or `None` if it doesn't fit.
    pub fn insert(&mut self, record: &[u8]) -> Option<SlotId> {
        let slots = self.slots();
        let deleted_slot = (0..slots).find(|id| self.record(*id).is_none());
        let id = deleted_slot.unwrap_or(slots);

        let slot_bytes = if id == slots { SLOT } else { 0 };
        if self.free_bytes() < slot_bytes + record.len() {
            return None;
        }

        // There is enough space in total, but some of it may be in holes between records.
        if self.start() - self.end_of_slots() < slot_bytes + record.len() {
            self.compact();
        }

        self.set_slots(slots.max(id + 1));
        self.place(id, record);
        Some(id)
    }

    /// Replaces the record in a slot. Returns `false` if there is no such record or the new one
    /// doesn't fit.
    pub fn update(&mut self, id: SlotId, record: &[u8]) -> bool {
        let Some(old) = self.record(id) else {
            return false;
        };

        // Check before changing anything, so that a failed update keeps the old record.
        if self.free_bytes() + old.len() < record.len() {
            return false;
        }

        // Delete the old record first, so that a compaction can reclaim its space.
        self.set_slot(id, DELETED, 0);
        if self.start() - self.end_of_slots() < record.len() {
            self.compact();
        }
        self.place(id, record);
        true
    }

    /// Moves all records to the end of the page so that the free space is contiguous.
    fn compact(&mut self) {
        // Read from a copy, because moving one record could overwrite another. Only the offsets
        // change, so slot numbers stay valid.
        let old = SlottedPage { bytes: self.bytes };
        self.set_start(PAGE);
        for (id, record) in old.records() {
            self.place(id, &old.bytes[record]);
        }
    }

    /// Copies a record to the front of the record area and points the slot at it.
    fn place(&mut self, id: SlotId, record: &[u8]) {
        let start = self.start() - record.len();
        self.bytes[start..start + record.len()].copy_from_slice(record);
        self.set_start(start);
        self.set_slot(id, start, record.len());
    }

    /// Returns the number of bytes not used by the header, the slots or the records.
    fn free_bytes(&self) -> usize {
        let records = self.records().map(|(_, record)| record.len());
        PAGE - self.end_of_slots() - records.sum::<usize>()
    }

    /// Returns the live slots, each with the byte range of its record.
    fn records(&self) -> impl Iterator<Item = (SlotId, Range<usize>)> {
        (0..self.slots()).filter_map(|id| Some((id, self.record(id)?)))
    }

    /// Returns the byte range of a slot's record, or `None` if the slot doesn't exist or was
    /// deleted.
    fn record(&self, id: SlotId) -> Option<Range<usize>> {
        if id >= self.slots() {
            return None;
        }

        let (offset, len) = self.slot(id);
        (offset != DELETED).then_some(offset..offset + len)
    }

    fn end_of_slots(&self) -> usize {
        HEADER + SLOT * self.slots()
    }

    /// Given: returns the page in its on-disk format.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Given: returns the number of slots, including deleted ones.
    pub fn slots(&self) -> usize {
        self.number(0)
    }

    /// Given: sets the number of slots.
    fn set_slots(&mut self, slots: usize) {
        self.set_number(0, slots);
    }

    /// Given: returns the offset where the record area starts.
    fn start(&self) -> usize {
        self.number(2)
    }

    /// Given: sets the offset where the record area starts.
    fn set_start(&mut self, start: usize) {
        self.set_number(2, start);
    }

    /// Given: returns a slot's offset and length. The slot may be unused, but it must be within the
    /// page.
    fn slot(&self, id: SlotId) -> (usize, usize) {
        let at = HEADER + SLOT * id;
        (self.number(at), self.number(at + 2))
    }

    /// Given: sets a slot's offset and length. The slot must be within the page.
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
