//! Reads the schema and the rows in the service's SQLite file, to check what no response shows.
//! Linking SQLite instead would add a long C build to the tests.
//!
//! The format is described at <https://www.sqlite.org/fileformat2.html>.

use std::collections::BTreeMap;
use std::fs;

use http_tests::Service;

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
pub(crate) struct Pages<'a>(BTreeMap<usize, &'a [u8]>);

impl<'a> Pages<'a> {
    pub(crate) fn new(file: &'a [u8], wal: &'a [u8]) -> Option<Self> {
        let size = match integer(file.get(16..18)?) {
            0 => return None,
            1 => 1 << 16,
            size => size,
        };
        let mut pages: BTreeMap<_, _> = (1..).zip(file.chunks_exact(size)).collect();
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

    /// Returns a database file that needs no write-ahead log.
    pub(crate) fn checkpoint(&self) -> Vec<u8> {
        let mut file = Vec::new();
        for (number, page) in &self.0 {
            file.resize((number - 1) * page.len(), 0);
            file.extend_from_slice(page);
        }
        file
    }

    /// Returns the cells with the rows of all tables.
    pub(crate) fn all_rows(&self) -> Vec<&'a [u8]> {
        let root = |row| match columns(row)?[..] {
            [b"table", _, _, root, _] => Some(integer(root)),
            _ => None,
        };
        let roots = self.rows(1).into_iter().flatten().filter_map(root);
        roots.filter_map(|it| self.rows(it)).flatten().collect()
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

/// Splits a row into its header, which has its own size and each column's type, and the rest of the
/// page, which starts with the values.
pub(crate) fn header_and_values(mut cell: &[u8]) -> Option<(&[u8], &[u8])> {
    let _size_and_row_id = [varint(&mut cell)?, varint(&mut cell)?];
    cell.split_at_checked(varint(&mut { cell })?)
}

/// Returns the bytes of each column in a row, as far as they are on its page.
pub(crate) fn columns(cell: &[u8]) -> Option<Vec<&[u8]>> {
    let (mut types, mut values) = header_and_values(cell)?;
    let _header_size = varint(&mut types)?;
    let mut columns = Vec::new();
    while let Some(serial_type) = varint(&mut types) {
        let size = match serial_type {
            0..=4 => serial_type,
            5 => 6,
            6 | 7 => 8,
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
            let pages = Pages(BTreeMap::from([
                (2, &root[..]),
                (3, &two_rows),
                (4, &two_rows),
            ]));
            assert_eq!(pages.rows(2).map(|rows| rows.len()), Some(expected));
        }
    }
}
