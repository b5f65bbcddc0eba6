use super::compare;
use counted::{expect, no_panic};

#[track_caller]
fn check(mine: &[u64], yours: &[u64], send: &[u64], ask: &[u64]) {
    let call = format_args!("compare(mine: {mine:?}, yours: {yours:?})");
    let set = |ids: &[u64]| ids.iter().copied().collect();
    let got = no_panic!(compare(&set(mine), &set(yours)), "{call}");
    expect!(got.0, send, "{call}\nthe IDs to send");
    expect!(got.1, ask, "{call}\nthe IDs to request");
}

#[test]
fn sends_ids_missing_from_peer() {
    check(&[1], &[], &[1], &[]);
    check(&[1, 2, 3], &[2], &[1, 3], &[]);
}

#[test]
fn requests_ids_missing_locally() {
    check(&[], &[1], &[], &[1]);
    check(&[2], &[1, 2, 3], &[], &[1, 3]);
}

#[test]
fn equal_sets_transfer_nothing() {
    check(&[], &[], &[], &[]);
    check(&[4, 7], &[4, 7], &[], &[]);
}

#[test]
fn sets_of_the_same_size_can_differ() {
    check(&[1, 2, 5], &[2, 3, 5], &[1], &[3]);
    check(&[1, 3, 6, 9], &[1, 4, 5, 9], &[3, 6], &[4, 5]);
}

#[test]
fn long_lists_are_not_truncated() {
    let (send, ask) = compare(&(0..2_000).collect(), &(1_500..4_000).collect());
    let got = (send.len(), ask.len());
    assert!(
        got == (1_500, 2_000),
        "mine = 0..2000, yours = 1500..4000: expected lengths (1500, 2000), got {got:?}"
    );
}

#[test]
fn transfers_exactly_the_missing_ids_for_all_small_sets() {
    let news = [0, 2, 10, 1 << 32, u64::MAX];
    let set = |bits: u32| -> Vec<u64> {
        (0..5)
            .filter(|i| bits & (1 << i) != 0)
            .map(|i| news[i])
            .collect()
    };
    for mine in 0..32 {
        for yours in 0..32 {
            check(
                &set(mine),
                &set(yours),
                &set(mine & !yours),
                &set(yours & !mine),
            );
        }
    }
}
