use super::committed;
use counted::expect;

#[track_caller]
fn check(has: &[usize], terms: &[u64], term: u64, expected: usize) {
    expect!(
        committed(has, terms, term),
        expected,
        "committed(has: {has:?}, terms: {terms:?}, term: {term})"
    );
}

#[test]
fn a_majority_does_not_wait_for_the_slowest() {
    check(&[5, 5, 3], &[1, 1, 2, 3, 3], 3, 5);
    check(&[300, 0, 299], &[1; 300], 1, 299);
}

#[test]
fn half_is_not_a_majority() {
    check(&[2, 2, 1, 1], &[1, 1], 1, 1);
    check(&[2, 1, 2, 1, 2, 1], &[1, 1], 1, 1);
    check(&[9, 1, 8, 2, 7, 3, 6, 4, 5], &[1; 9], 1, 5);
}

#[test]
fn older_term_entries_are_not_committed_by_counting_replicas() {
    check(&[5, 3, 3], &[1, 1, 2, 3, 3], 3, 0);
    check(&[1, 1, 1], &[2], 3, 0);
    check(&[1], &[2], (1 << 32) + 2, 0);
    check(&[1], &[u64::MAX - 1], u64::MAX, 0);
    check(&[1], &[u64::MAX], u64::MAX, 1);
}

#[test]
fn matches_brute_force_for_all_small_clusters() {
    for nodes in 1..=5 {
        for code in 0..5_usize.pow(nodes) {
            let has: Vec<_> = (0..nodes).map(|i| code / 5_usize.pow(i) % 5).collect();
            let len = *has.iter().max().unwrap();
            let is_spread = |n| 2 * has.iter().filter(|&&h| h >= n).count() > has.len();
            for old in 0..=len {
                let terms = [vec![1; old], vec![3; len - old]].concat();
                check(
                    &has,
                    &terms,
                    3,
                    (old + 1..=len).rfind(|&n| is_spread(n)).unwrap_or(0),
                );
            }
        }
    }
}
