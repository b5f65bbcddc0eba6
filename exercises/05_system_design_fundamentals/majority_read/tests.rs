use super::{Unavailable, Versioned, read};
use counted::{expect, lines};

const fn says(value: u32, counter: u64, writer: char) -> Option<Versioned> {
    Some(Versioned {
        value,
        counter,
        writer,
    })
}

const OLD: Option<Versioned> = says(10, 1, 'E');
const NEW: Option<Versioned> = says(7, 2, 'A');
const RIVAL: Option<Versioned> = says(5, 2, 'D');

#[track_caller]
fn check(answers: &[Option<Versioned>], expected: Option<Versioned>) {
    expect!(
        read(answers),
        expected.ok_or(Unavailable),
        "the responses of {} replicas:\n{}",
        answers.len(),
        lines(answers)
    );
}

#[test]
fn a_majority_is_enough() {
    check(&[OLD], OLD);
    check(&[OLD, None, OLD], OLD);
    check(&[says(3, 0, 'A')], says(3, 0, 'A'));
}

#[test]
fn unresponsive_replicas_count_toward_the_total() {
    check(&[NEW, None, None], None);
    check(&[None], None);
    check(&[], None);
}

#[test]
fn half_is_not_a_majority() {
    check(&[NEW, NEW, None, None], None);
}

#[test]
fn newest_version_wins_even_if_only_one_replica_has_it() {
    check(&[None, OLD, NEW, OLD, None], NEW);
    let huge = says(20, 1 << 63, 'A');
    check(&[OLD, OLD, huge], huge);
    let highest = says(0, u64::MAX, 'A');
    check(&[says(9, u64::MAX - 1, 'Z'), highest], highest);
    check(&[says(9, 9, 'Z'), says(1, 10, 'A')], says(1, 10, 'A'));
    // The same value was written again.
    check(&[OLD, says(10, 2, 'E'), OLD], says(10, 2, 'E'));
}

#[test]
fn writer_breaks_ties_between_equal_counters() {
    check(&[NEW, RIVAL], RIVAL);
    check(&[RIVAL, NEW], RIVAL);
    for value in [7, 9] {
        let later = says(value, 2, 'Z');
        check(&[NEW, later, NEW], later);
    }
    check(&[says(9, 1, 'Z'), NEW, says(9, 1, 'Z')], NEW);
}

#[test]
fn all_combinations_follow_the_rules() {
    let oldest_first = [None, OLD, NEW, RIVAL];
    for (copies, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4)] {
        for combination in 0..4usize.pow(copies) {
            let ranks = (0..copies).map(|copy| combination / 4usize.pow(copy) % 4);
            let answers: Vec<_> = ranks.clone().map(|rank| oldest_first[rank]).collect();
            let enough = ranks.clone().filter(|&rank| rank > 0).count() >= needed;
            check(
                &answers,
                oldest_first[ranks.max().unwrap()].filter(|_| enough),
            );
        }
    }
}
