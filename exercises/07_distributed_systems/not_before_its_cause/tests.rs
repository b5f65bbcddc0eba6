use super::ready;
use counted::expect;

#[track_caller]
fn check(write: &[u64], from: usize, applied: &[u64], expected: bool) {
    expect!(
        ready(write, from, applied),
        expected,
        "the write {write:?} from replica {from}, with {applied:?} applied"
    );
}

#[test]
fn the_next_write_is_ready() {
    check(&[1, 0, 0], 0, &[0, 0, 0], true);
    check(&[1, 1, 0], 1, &[1, 0, 0], true);
    check(&[1 << 40], 0, &[(1 << 40) - 1], true);
}

#[test]
fn write_after_gap_is_not_ready() {
    check(&[2, 0], 0, &[0, 0], false);
    check(&[(1 << 32) + 1], 0, &[0], false);
}

#[test]
fn a_write_is_not_applied_twice() {
    check(&[1, 0], 0, &[1, 0], false);
    check(&[1, 0], 0, &[2, 0], false);
}

#[test]
fn the_comment_waits_for_the_photo() {
    check(&[1, 1, 0], 1, &[0, 0, 0], false);
    check(&[0, 1, 1], 1, &[0, 0, 0], false);
    check(&[1 << 32, 1], 1, &[7, 0], false);
}

#[test]
fn replica_may_be_ahead_of_writer() {
    check(&[1, 1, 0], 1, &[5, 0, 2], true);
}

#[test]
fn compares_many_large_counts_exactly() {
    let top = u64::MAX - 1;
    check(&[top, top], 0, &[top - 1, top], true);
    check(&[top, top], 0, &[top, top], false);
    check(&[1, top], 0, &[0, top - 1], false);
    check(&[1, top], 0, &[0, 0], false);
    check(&[1, 0], 0, &[0, top], true);
    let mut applied = [1; 70];
    applied[68] = 0;
    check(&[1; 70], 68, &applied, true);
    applied[69] = 0;
    check(&[1; 70], 68, &applied, false);
}

#[test]
fn all_small_vectors_follow_the_rules() {
    for replicas in 1..=4 {
        let digits = |n: u64| (0..replicas).map(|i| n / 3_u64.pow(i) % 3).collect();
        let all: Vec<Vec<u64>> = (0..3_u64.pow(replicas)).map(digits).collect();
        for write in &all {
            for applied in &all {
                // Of all the writes that this write has seen, only the write itself may be missing.
                let missing: u64 = write
                    .iter()
                    .zip(applied)
                    .map(|(w, a)| w.saturating_sub(*a))
                    .sum();
                for from in (0..write.len()).filter(|&from| write[from] > 0) {
                    check(
                        write,
                        from,
                        applied,
                        missing == 1 && write[from] > applied[from],
                    );
                }
            }
        }
    }
}
