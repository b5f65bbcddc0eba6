use super::two_sum_sorted;
use counted::{Budget, Case, allocations, expect, expect_at_most};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn two_amounts_that_add_up_are_found() {
    check(&[-2, 1, 4, 6, 9], 7);
    check(&[1, 2], 3);
    check(&[1, 5, 6, 10], 16);
    check(&[1, 5, 6, 10], 6);
    check(&[1, 5, 6, 10], 11);
}

#[test]
fn without_a_pair_the_answer_is_none() {
    check(&[1, 2, 4], 7);
    check(&[1, 2, 4], 1);
    check(&[1, 2, 4], 100);
    check(&[], 0);
}

#[test]
fn an_invoice_is_not_paired_with_itself() {
    check(&[3], 6);
    check(&[3, 5], 6);
    check(&[1, 3], 6);
    check(&[1, 3, 3, 9], 6);
}

#[test]
fn amounts_can_be_large() {
    check(&[-1_000_000_000, -7, 9, 1_000_000_000], 2);
    check(&[-1_000_000_000, 1_000_000_000], 0);
    check(&[1_000_000_000, 1_000_000_000], 0);
}

#[test]
fn random_lists_agree_with_nested_loops() {
    seeded::cases(3_000, |rng| {
        let spread = rng.range(1..=40);
        let len = rng.below(rng.size() / 3 + 2);
        let mut amounts = rng.vec(len, |rng| rng.range(-spread..=spread));
        amounts.sort();
        check(&amounts, rng.range(-2 * spread..=2 * spread));
    });
}

#[test]
fn amount_is_called_a_few_times_for_each_invoice() {
    for len in [1, 2, 3, 10, 100, 1_000] {
        // Targets: below every sum, at the low end, in the middle, at the high end, and above every
        // sum.
        let invoices: Vec<i64> = (0..len).map(|i| 2 * i).collect();
        for target in [-1, 1, 2, 2 * len - 1, 4 * len - 6, 4 * len] {
            expect_at_most!(
                search(&invoices, target).1,
                6 * len as u64,
                "calls to `amount`",
                "{len} amounts 0, 2, 4, ..., target {target}"
            );
        }
    }
    for amounts in [[3; 8], [1, 1, 2, 2, 4, 4, 8, 8]] {
        for target in [0, 6, 7, 20] {
            expect_at_most!(
                search(&amounts, target).1,
                48,
                "calls to `amount`",
                "amounts {amounts:?}, target {target}"
            );
        }
    }
    let invoices: Vec<i64> = (0..70_000).collect();
    for (target, pair) in [(1, (0, 1)), (139_997, (69_998, 69_999))] {
        let calls = Budget::new(420_000, "calls to `amount` for 70,000 invoices");
        let amount = |&amount: &i64| {
            calls.spend();
            amount
        };
        expect!(
            two_sum_sorted(&invoices, amount, target),
            Some(pair),
            "amounts 0 to 69,999, target {target}"
        );
    }
}

#[test]
fn nothing_is_allocated() {
    let invoices: Vec<i64> = (0..1_000).map(|i| 2 * i).collect();
    for target in [1, 2, 99, 100, 198, 394] {
        let calls = Budget::new(20_000, "calls to `amount`");
        let amount = |&amount: &i64| {
            calls.spend();
            amount
        };
        expect_at_most!(
            allocations(|| two_sum_sorted(&invoices, amount, target))
                .1
                .calls,
            0,
            "allocations",
            "1,000 amounts 0, 2, 4, ..., target {target}"
        );
    }
}

/// Returns your result and the number of calls to `amount`. Stops an infinite loop with an error
/// message.
fn search(amounts: &[i64], target: i64) -> (Option<(usize, usize)>, u64) {
    let calls = Budget::new(20_000, "calls to `amount`");
    let amount = |&amount: &i64| {
        calls.spend();
        amount
    };
    (two_sum_sorted(amounts, amount, target), calls.used())
}

/// Checks the result for a sorted list, accepting any valid pair.
#[track_caller]
fn check(amounts: &[i64], target: i64) {
    assert!(amounts.is_sorted(), "the test is wrong: {amounts:?}");
    let input = format_args!("amounts {amounts:?}, target {target}");
    let Some(pair) = a_pair(amounts, target) else {
        expect!(search(amounts, target).0, None, "{input}");
        return;
    };
    let case = Case {
        input,
        expected: format_args!("Some({pair:?}), or other indices i < j with the same sum"),
    };
    let is_valid = |(i, j): (usize, usize)| {
        i < j && j < amounts.len() && amounts[i].checked_add(amounts[j]) == Some(target)
    };
    let answer = case.run(|| search(amounts, target).0);
    if !answer.is_some_and(is_valid) {
        case.fail(format_args!("{answer:?}"));
    }
}

/// Finds a pair by brute force.
fn a_pair(amounts: &[i64], target: i64) -> Option<(usize, usize)> {
    for j in 0..amounts.len() {
        for i in 0..j {
            if amounts[i] + amounts[j] == target {
                return Some((i, j));
            }
        }
    }
    None
}
