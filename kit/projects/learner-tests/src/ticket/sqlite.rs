//! Reads the schema and the row counts from the service's SQLite file, to check what no response
//! shows. Linking SQLite instead would add a long C build to every learner's first ticket.
//!
//! The format is described at <https://www.sqlite.org/fileformat2.html>.

use std::collections::{BTreeMap, HashMap};
use std::fs;

use blackbox::Service;

const FILE_HEADER: usize = 100;
const WAL_HEADER: usize = 32;
const FRAME_HEADER: usize = 24;
const INDEX_INTERIOR: u8 = 2;
const TABLE_INTERIOR: u8 = 5;
const INDEX_LEAF: u8 = 10;
const TABLE_LEAF: u8 = 13;

/// A table, an index, a view or a trigger.
#[derive(Debug)]
pub struct SchemaObject {
    /// The statement that defines it. One of about 4,000 bytes or more is cut short.
    pub sql: String,
    /// The number of rows, if it is a table.
    pub rows: Option<usize>,
}

/// Returns the objects in the database of a service that has no request in flight, by name.
#[track_caller]
pub fn schema(service: &Service) -> BTreeMap<String, SchemaObject> {
    let read = |name| fs::read(service.data_dir().join(name)).unwrap_or_default();
    let (wal, file) = (read("conduit.db-wal"), read("conduit.db"));
    match Pages::new(&file, &wal).and_then(|pages| pages.schema()) {
        Some(schema) => schema,
        None => service.fail("expected the SQLite database to be in DATA_DIR/conduit.db"),
    }
}

/// The current version of each page, by its number.
struct Pages<'a>(HashMap<usize, &'a [u8]>);

impl<'a> Pages<'a> {
    fn new(file: &'a [u8], wal: &'a [u8]) -> Option<Self> {
        let size = match integer(file.get(16..18)?) {
            0 => return None,
            1 => 1 << 16,
            size => size,
        };
        let mut pages: HashMap<_, _> = (1..).zip(file.chunks_exact(size)).collect();
        let frames = wal.get(WAL_HEADER..).unwrap_or_default();
        let frames = frames.chunks_exact(FRAME_HEADER + size);
        let mut uncommitted = Vec::new();
        // Frames with another salt than the header's are left over from before a checkpoint.
        for frame in frames.take_while(|frame| frame[8..16] == wal[16..24]) {
            uncommitted.push((integer(&frame[..4]), &frame[FRAME_HEADER..]));
            if integer(&frame[4..8]) > 0 {
                pages.extend(uncommitted.drain(..));
            }
        }
        Some(Self(pages))
    }

    fn schema(&self) -> Option<BTreeMap<String, SchemaObject>> {
        let object = |row| {
            let [kind, name, _, root, sql] = columns(row)?[..] else {
                return None;
            };
            let rows = if kind == b"table" {
                self.rows(integer(root))
            } else {
                None
            };
            let object = SchemaObject {
                sql: String::from_utf8_lossy(sql).into(),
                rows: rows.map(|rows| rows.len()),
            };
            Some((String::from_utf8_lossy(name).into(), object))
        };
        self.rows(1)?.into_iter().map(object).collect()
    }

    /// Returns the cells with the rows of the table whose B-tree starts at this page. A `WITHOUT
    /// ROWID` table is stored like an index, which also has rows in its interior pages.
    fn rows(&self, number: usize) -> Option<Vec<&'a [u8]>> {
        let page = *self.0.get(&number)?;
        let header = &page[if number == 1 { FILE_HEADER } else { 0 }..];
        let cells = |header_size: usize| {
            let offsets = header[header_size..].chunks(2).take(integer(&header[3..5]));
            offsets.map(|offset| &page[integer(offset)..])
        };
        match header[0] {
            TABLE_LEAF | INDEX_LEAF => Some(cells(8).collect()),
            kind @ (TABLE_INTERIOR | INDEX_INTERIOR) => {
                let mut rows = Vec::new();
                for child in cells(12).chain([&header[8..]]) {
                    rows.extend(self.rows(integer(&child[..4]))?);
                }
                if kind == INDEX_INTERIOR {
                    rows.extend(cells(12));
                }
                Some(rows)
            }
            _ => None,
        }
    }
}

/// Returns the bytes of each column in a row of the schema table, as far as they are on its page.
fn columns(mut cell: &[u8]) -> Option<Vec<&[u8]>> {
    let _size_and_row_id = [varint(&mut cell)?, varint(&mut cell)?];
    let (mut types, mut values) = cell.split_at_checked(varint(&mut { cell })?)?;
    let _header_size = varint(&mut types)?;
    let mut columns = Vec::new();
    while let Some(serial_type) = varint(&mut types) {
        let size = match serial_type {
            0..=4 => serial_type,
            12.. => (serial_type - 12) / 2,
            _ => 0,
        };
        columns.push(values.split_off(..size.min(values.len()))?);
    }
    Some(columns)
}

fn integer(big_endian: &[u8]) -> usize {
    let bytes = big_endian.iter();
    bytes.fold(0, |sum, &byte| sum << 8 | usize::from(byte))
}

fn varint(bytes: &mut &[u8]) -> Option<usize> {
    let mut value = 0;
    loop {
        let byte = *bytes.split_off_first()?;
        value = value << 7 | usize::from(byte & 0x7f);
        if byte < 0x80 {
            return Some(value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_without_row_ids_also_has_rows_in_its_interior_pages() {
        for (interior, leaf, expected) in [
            (TABLE_INTERIOR, TABLE_LEAF, 4),
            (INDEX_INTERIOR, INDEX_LEAF, 5),
        ] {
            // The root's rightmost child is page 4, and its one cell, at offset 14, points to page 3.
            let root = [interior, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 4, 0, 14, 0, 0, 0, 3];
            let two_rows = [leaf, 0, 0, 0, 2, 0, 0, 0, 0, 12, 0, 13, 0, 0];
            let pages = Pages(HashMap::from([
                (2, &root[..]),
                (3, &two_rows),
                (4, &two_rows),
            ]));
            assert_eq!(pages.rows(2).map(|rows| rows.len()), Some(expected));
        }
    }
}
