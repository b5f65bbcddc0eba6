use super::percentile;
use counted::expect;

fn check(values: &[u64]) {
    let covered: Vec<_> = values
        .iter()
        .map(|v| (*v, values.iter().filter(|x| *x <= v).count()))
        .collect();
    for percent in 0..=100 {
        let expected = covered
            .iter()
            .filter(|c| c.1 * 100 >= percent * values.len())
            .map(|c| c.0)
            .min();
        expect!(
            percentile(values, percent as u32),
            expected,
            "p{percent} of {values:?}"
        );
    }
}

#[test]
fn handles_single_value_and_empty_list() {
    check(&[7]);
    check(&[]);
}

#[test]
fn rounds_rank_up() {
    check(&[10, 20, 30]);
    expect!(
        percentile(&Vec::from_iter(1..=1099), 99),
        Some(1089),
        "p99 of 1 to 1,099"
    );
}

#[test]
fn does_not_round_exact_rank() {
    check(&[10, 20]);
    check(&Vec::from_iter(1..=25));
    check(&Vec::from_iter(1..=100));
}

#[test]
fn handles_unsorted_and_duplicate_values() {
    check(&[1, 1, 1, 1, 1, 50, 40, 30, 20, 10]);
    check(&[u64::MAX - 1, 0, 1 << 40]);
}
