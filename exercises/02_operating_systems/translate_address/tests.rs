use super::{Entry, Fault, translate};
use counted::expect;
use std::collections::HashMap;

const LAST: u64 = u64::MAX >> 12;

fn check(page: u64, write: bool, frame: Result<u64, Fault>) {
    let rows = [
        (0, LAST, true),
        (2, 3, true),
        (3, 0, true),
        (5, 3, false),
        (LAST, 7, true),
    ];
    let table: HashMap<_, _> = rows
        .map(|(page, frame, writable)| (page, Entry { frame, writable }))
        .into();
    for byte in [8, 0, 1, 2048, 4095] {
        let address = page << 12 | byte;
        let expected = frame.map(|f| f << 12 | byte);
        expect!(
            translate(&table, address, write),
            expected,
            "address {address}, write: {write}, page {page} has {:?}",
            table.get(&page)
        );
    }
}

#[test]
fn preserves_offset_within_page() {
    for write in [false, true] {
        check(2, write, Ok(3));
        check(3, write, Ok(0));
    }
}

#[test]
fn a_missing_page_is_not_mapped() {
    for page in [1, 4, 6, (1 << 32) + 2, LAST - 1] {
        for write in [false, true] {
            check(page, write, Err(Fault::NotMapped));
        }
    }
}

#[test]
fn read_only_page_rejects_writes() {
    check(5, false, Ok(3));
    check(5, true, Err(Fault::ReadOnly));
}

#[test]
fn translates_highest_addresses() {
    check(LAST, true, Ok(7));
    check(0, false, Ok(LAST));
}
