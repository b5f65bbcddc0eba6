use super::window_maximums;
use counted::Probe;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, large, same_items, within};
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(items: &[i32], k: usize) {
    let expected = match k {
        0 => Vec::new(),
        _ => items
            .windows(k)
            .filter_map(|window| window.iter().max())
            .collect(),
    };
    expect(
        format_args!("window_maximums({items:?}, {k})"),
        expected,
        || window_maximums(items, k),
    );
}

/// Checks 20,000 elements with k = 5,000. `maximum` receives the index at which a window starts.
fn check_large(shape: &str, value: fn(i32) -> i32, maximum: fn(i32) -> i32) {
    large(&format!("20,000 {shape} elements, k = 5,000"), move || {
        let items = probes((0..20_000).map(value));
        let got = within(60_000, || window_maximums(&items, 5_000));
        same_items(
            &Vec::from_iter(got.into_iter().copied()),
            &probes((0..=15_000).map(maximum)),
        );
    });
}

#[test]
fn finds_each_maximum() {
    check(&[6, 2, 4, 4, 1, 3, 9], 3);
    check(&[-5, -3, -1], 2);
}

#[test]
fn handles_smallest_and_largest_window() {
    check(&[2, 7, 1], 1);
    check(&[2, 7, 1], 3);
}

#[test]
fn invalid_window_size_produces_nothing() {
    check(&[], 1);
    for k in [0, 3, usize::MAX] {
        check(&[1, 2], k);
    }
}

#[test]
fn maximum_leaves_the_window() {
    check(&[9, 7, 5, 3], 2);
}

#[test]
fn handles_equal_maximums() {
    check(&[5, 5, 1, 0], 2);
    check(&[4, 4, 4], 2);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_500, |rng| {
        check(
            &rng.vec(2 + rng.size() / 10, |rng| rng.range(0..5)),
            rng.range(1..=5),
        )
    });
}

#[test]
fn makes_a_linear_number_of_comparisons() {
    check_large("rising", |i| i, |start| start + 4_999);
    check_large("falling", |i| -i, |start| -start);
    check_large("sawtooth", |i| i % 3_000, |_| 2_999);
    check_large("equal", |_| 7, |_| 7);
}

#[test]
fn does_not_shift_the_window() {
    grows(LINEAR, 1_000, 256_000, "elements", |trial| {
        let items: Vec<u32> = (0..trial.size as u32).rev().collect();
        let k = trial.size / 2;
        let got = trial.time("falling elements, with k = n / 2", || {
            window_maximums(&items, k)
        });
        same_items(&got, &Vec::from_iter(&items[..=trial.size - k]));
    });
}
