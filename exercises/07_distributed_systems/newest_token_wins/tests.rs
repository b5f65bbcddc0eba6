use super::Store;
use counted::{expect, lines_with};

#[track_caller]
fn check(writes: &[(&str, &str, u64)]) {
    let mut store = Store::default();
    for (i, &(key, value, token)) in writes.iter().enumerate() {
        let done = &writes[..=i];
        // When tokens are equal, `max_by_key` returns the last one.
        let steps = lines_with(done, |(key, value, token)| {
            format!("write({key:?}, {value:?}, token: {token})")
        });
        let newest = |key: &str| done.iter().filter(|w| w.0 == key).max_by_key(|w| w.2);
        let expected = newest(key).unwrap().2 == token;
        expect!(store.write(key, value, token), expected, "{steps}");
        for key in ["x", "y", key] {
            let expected = newest(key).map(|w| w.1);
            expect!(store.get(key), expected, "{steps}\nget({key:?})");
        }
    }
}

#[test]
fn accepts_newer_token() {
    check(&[
        ("x", "a", 0),
        ("x", "b", 8),
        ("x", "", 1 << 32),
        ("x", "d", u64::MAX),
        ("x", "e", u64::MAX - 1),
        ("x", "f", 0),
    ]);
}

#[test]
fn rejects_stale_token_without_changing_state() {
    check(&[("x", "new", 8), ("x", "late", 7), ("x", "new", 7)]);
}

#[test]
fn holder_can_write_again_with_same_token() {
    check(&[("x", "b", 8), ("x", "a", 8)]);
}

#[test]
fn writing_the_same_value_raises_the_token_too() {
    check(&[("x", "a", 7), ("x", "a", 8), ("x", "b", 7)]);
}

#[test]
fn each_key_has_its_own_highest_token() {
    check(&[("x", "a", 8), ("y", "b", 7)]);
    for key in ["X", "x ", "xé", ""] {
        check(&[("x", "a", 8), (key, " Zoë ", 7)]);
    }
}

#[test]
fn every_sequence_of_four_writes_follows_the_rules() {
    for code in 0..1_296_usize {
        check(
            &[(1, "a"), (6, "b"), (36, "c"), (216, "d")].map(|(digit, value)| {
                let pick = code / digit % 6;
                (["x", "y"][pick / 3], value, pick as u64 % 3 + 1)
            }),
        );
    }
}
