use super::Part::{self, Bytes, Unsatisfiable, Whole};
use super::requested;
use counted::expect;

#[test]
fn handles_examples_from_rfc() {
    check("bytes=0-499", 10_000, Bytes(0, 499));
    check("bytes=500-999", 10_000, Bytes(500, 999));
    check("bytes=-500", 10_000, Bytes(9500, 9999));
    check("bytes=9500-", 10_000, Bytes(9500, 9999));
}

#[test]
fn unit_is_case_insensitive() {
    check("BYTES=2-5", 10, Bytes(2, 5));
    check("Bytes=2-5", 10, Bytes(2, 5));
    check("bYtEs=-3", 10, Bytes(7, 9));
}

#[test]
fn range_is_clamped_to_file_length() {
    check("bytes=8-99", 10, Bytes(8, 9));
    check("bytes=4294967296-", 10, Unsatisfiable);
    check("bytes=99999999999999999999-", 10, Unsatisfiable);
    check("bytes=-00", 10, Unsatisfiable);
    check("bytes=-2", u64::MAX, Bytes(u64::MAX - 2, u64::MAX - 1));
    check(
        "bytes=0-99999999999999999999",
        1 << 40,
        Bytes(0, (1 << 40) - 1),
    );
    check("bytes=-99999999999999999999", 2, Bytes(0, 1));
    check("bytes=002-05", 10, Bytes(2, 5));
}

#[test]
fn anything_else_returns_whole_file() {
    for range in [
        "",
        "2-5",
        "items=2-5",
        "bytesé",
        "byteé=2-5",
        "byteſ=2-5",
        "=2-5",
        "bytes=-+3",
        "bytes=+2-",
        "bytes=-3-",
        "bytes=2--",
        "bytes=-x",
        "bytes=2-5=7",
        "bytes=20-,0-1",
        "bytes=",
        "bytes=-",
        "bytes=2",
        "bytes=x-5",
        "bytes=2-x",
        "bytes=20-x",
        "bytes=+2-5",
        "bytes=2 - 5",
        "bytes=1-2-3",
        "bytes=0-0,-1",
        " bytes=2-5",
        "bytes =2-5",
        "bytes= 2-5",
        "bytes=2-5 ",
        "bytes=2- ",
        "bytes= -3",
        "bytes=2-5,",
        "bytes=2-+5",
        "bytes=--3",
        "bytes==2-5",
        "bytes=bytes=2-5",
        "bytes 2-5",
        "kbytes=2-5",
        "bytess=2-5",
    ] {
        check(range, 10, Whole);
    }
}

#[test]
fn all_small_ranges_select_correct_bytes() {
    for len in 1..=10 {
        let marked = |wanted: &dyn Fn(&u64) -> bool| {
            (0..len)
                .find(wanted)
                .zip((0..len).rfind(wanted))
                .map_or(Unsatisfiable, |(a, b)| Bytes(a, b))
        };
        for a in 0..=12 {
            check(&format!("bytes={a}-"), len, marked(&|&i| i >= a));
            check(&format!("bytes=-{a}"), len, marked(&|&i| i + a >= len));
            for b in 0..=12 {
                let expected = if b < a {
                    Whole
                } else {
                    marked(&|i| (a..=b).contains(i))
                };
                check(&format!("bytes={a}-{b}"), len, expected);
            }
        }
    }
}

#[track_caller]
fn check(range: &str, len: u64, expected: Part) {
    expect!(
        requested(range, len),
        expected,
        "{range:?} on a file of {len} bytes"
    );
}
