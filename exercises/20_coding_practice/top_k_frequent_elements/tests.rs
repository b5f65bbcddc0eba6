use super::top_k_frequent;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, same_items};
use counted::{big_stack, ends};
use seeded::cases;

/// Runs a test with a CPU time limit and a large stack, and reports `what` if it fails.
fn limited(what: &str, test: impl FnOnce() + Send + 'static) {
    let what = what.to_string();
    ends(move |doing| {
        doing.note(|| what.clone());
        big_stack(test);
    });
}

fn sorted(mut values: Vec<i32>) -> Vec<i32> {
    values.sort();
    values
}

fn check(values: &[i32], k: usize, expected: &[i32]) {
    let (values, expected) = (values.to_vec(), sorted(expected.to_vec()));
    limited(&format!("top_k_frequent({values:?}, {k})"), move || {
        equal(sorted(top_k_frequent(&values, k)), expected)
    });
}

#[test]
fn finds_the_most_frequent_value() {
    check(&[5], 1, &[5]);
    check(&[9, 4, 1, 4], 1, &[4]);
}

#[test]
fn returns_k_values() {
    check(&[7, 9, 7, 3, 3, 7], 2, &[3, 7]);
    check(&[7, 9, 7, 3, 3, 7], 3, &[3, 7, 9]);
}

#[test]
fn keeps_values_with_equal_counts() {
    check(&[1, 2, 3, 2, 1], 2, &[1, 2]);
}

#[test]
fn accepts_any_values() {
    check(
        &[i32::MIN, 0, i32::MAX, i32::MAX, i32::MIN],
        2,
        &[i32::MIN, i32::MAX],
    );
}

#[test]
fn handles_random_lists() {
    cases(200, |rng| {
        let mut distinct = Vec::from_iter(-5..5);
        rng.shuffle(&mut distinct);
        distinct.truncate(1 + rng.size() / 15);
        let (k, cutoff) = (rng.range(1..=distinct.len()), rng.range(1..=3));
        let mut values = Vec::new();
        for (i, &value) in distinct.iter().enumerate() {
            let counts = if i < k {
                cutoff + 1..=cutoff + 3
            } else {
                1..=cutoff
            };
            values.extend(vec![value; rng.range(counts)]);
        }
        rng.shuffle(&mut values);
        check(&values, k, &distinct[..k]);
    });
}

#[test]
fn handles_many_distinct_values() {
    grows(N_LOG_N, 256, 64_000, "values", |trial| {
        for (input, k) in [("k = 3", 3), ("k = n / 3", trial.size / 3)] {
            let values = Vec::from_iter((0..trial.size - k).chain(0..k).map(|value| value as i32));
            let input = format!("the k smallest values occur twice, and {input}");
            let got = trial.time(&input, || top_k_frequent(&values, k));
            same_items(&sorted(got), &Vec::from_iter(0..k as i32));
        }
    });
}
