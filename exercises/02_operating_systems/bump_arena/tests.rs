use super::Arena;
use counted::{expect, lines_with};

fn check(len: usize, requests: &[(usize, usize)]) {
    let (mut arena, mut end) = (Arena::new(len), 0u128);
    for (i, &(size, align)) in requests.iter().enumerate() {
        let start = end.next_multiple_of(align as u128);
        let expected = (start + size as u128 <= len as u128).then_some(start as usize);
        if expected.is_some() {
            end = start + size as u128;
        }
        expect!(
            arena.alloc(size, align),
            expected,
            "Arena::new({len})\n{}",
            lines_with(&requests[..=i], |(size, align)| format!(
                "alloc(size: {size}, align: {align})"
            ))
        );
    }
}

#[test]
fn allocates_sequentially_until_full() {
    check(8, &[(3, 1), (5, 1), (1, 1)]);
    check(0, &[(0, 1), (1, 1)]);
}

#[test]
fn blocks_are_aligned() {
    check(5000, &[(3, 1), (4, 4), (1, 8), (1, 1), (1, 4096)]);
    for power in 0..usize::BITS {
        for len in [0, 16, usize::MAX] {
            check(len, &[0, 1, 1, 1].map(|size| (size, 1 << power)));
        }
    }
}

#[test]
fn failed_allocation_changes_nothing() {
    check(16, &[(3, 1), (9, 8), (1, 1)]);
}

#[test]
fn huge_numbers_do_not_overflow() {
    check(16, &[(3, 1), (usize::MAX, 1), (1, 1)]);
    check(
        usize::MAX,
        &[(usize::MAX - 2, 1), (0, 8), (3, 1), (1, 2), (0, 1)],
    );
    check(usize::MAX, &[(usize::MAX, 1), (1, 1), (0, 2), (0, 1)]);
}

#[test]
fn all_three_request_sequences_follow_the_rules() {
    for n in 0..25 * 25 * 25 {
        check(
            17,
            &[n, n / 25, n / 625].map(|k| ([0, 1, 3, 8, 9][k % 5], 1 << (k / 5 % 5))),
        );
    }
}
