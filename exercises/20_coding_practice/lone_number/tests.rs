use super::lone;
use counted::growth::{LINEAR, grows};
use counted::problem::equal;
use counted::{allocations, expect};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[track_caller]
fn check(xs: &[u64], expected: u64) {
    expect!(lone(xs), expected, "lone({xs:?})");
}

#[test]
fn the_only_number_is_the_lone_one() {
    check(&[5], 5);
}

#[test]
fn single_number_may_be_anywhere() {
    check(&[1, 2, 2], 1);
    check(&[2, 1, 2], 1);
    check(&[2, 2, 1], 1);
}

#[test]
fn pairs_need_not_be_adjacent() {
    check(&[7, 3, 9, 3, 7], 9);
    check(&[1, 2, 3, 4, 1, 2, 3], 4);
}

#[test]
fn handles_zero() {
    check(&[0], 0);
    check(&[4, 0, 4], 0);
    check(&[0, 4, 0], 4);
}

#[test]
fn the_largest_numbers_do_not_overflow() {
    check(&[u64::MAX], u64::MAX);
    check(&[u64::MAX, 1, u64::MAX - 1, 1, u64::MAX], u64::MAX - 1);
}

#[test]
fn finds_single_number_in_random_lists() {
    seeded::cases(2_000, |rng| {
        let pairs = rng.below(7);
        let largest = *rng.pick(&[20, u64::MAX]);
        let mut numbers: Vec<u64> = Vec::new();
        while numbers.len() <= pairs {
            let number = rng.range(0..=largest);
            if !numbers.contains(&number) {
                numbers.push(number);
            }
        }
        let expected = numbers[0];
        let mut xs = [&numbers[..], &numbers[1..]].concat();
        rng.shuffle(&mut xs);
        check(&xs, expected);
    });
}

#[test]
fn nothing_is_allocated() {
    let xs: Vec<u64> = (0..=500).chain(0..500).collect();
    let (answer, heap) = allocations(|| lone(&xs));
    expect!(answer, 500, "0 to 500, then 0 to 499");
    expect!(heap.calls, 0, "1,001 numbers: your allocations");
    for xs in [&[5][..], &[u64::MAX, 0, u64::MAX]] {
        let (_, heap) = allocations(|| lone(xs));
        expect!(heap.calls, 0, "lone({xs:?}): your allocations");
    }
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 1_000, 128_000, "numbers", |trial| {
        let single = trial.size as u64 / 2;
        let at_the_end = Vec::from_iter((0..single).chain(0..=single));
        let in_the_middle = Vec::from_iter((0..=single).chain(0..single));

        for (input, xs) in [
            ("the single number is last", at_the_end),
            ("the single number is in the middle", in_the_middle),
        ] {
            equal(trial.time(input, || lone(&xs)), single);
        }
    });
}
