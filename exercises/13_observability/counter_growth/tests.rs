use super::growth;
use counted::expect;

#[track_caller]
fn check(samples: &[f64], expected: Option<f64>) {
    expect!(growth(samples), expected, "growth({samples:?})");
}

#[test]
fn sums_deltas_between_samples() {
    check(&[130.0, 160.0], Some(30.0));
    check(&[1e12, 1e12 + 0.5, 1e12 + 2.25], Some(2.25));
}

#[test]
fn unchanged_counter_has_zero_increase() {
    check(&[7.0, 7.0], Some(0.0));
    check(&[0.0, 0.0, 0.0], Some(0.0));
}

#[test]
fn treats_decrease_as_reset_to_zero() {
    check(&[130.0, 160.0, 10.0, 40.0], Some(70.0));
    check(&[9.0, 8.75, 3.0, 0.0], Some(11.75));
    check(&[5.0, 2.0, 50.0], Some(50.0));
    check(&[1e12, 1e12 - 0.5], Some(1e12 - 0.5));
    check(&[2e-20, 1e-20], Some(1e-20));
}

#[test]
fn requires_two_samples() {
    check(&[], None);
    check(&[130.0], None);
}

#[test]
fn handles_resets_at_any_position() {
    seeded::cases(200, |rng| {
        let mut value = rng.below(50) as f64;
        let (mut samples, mut grown) = (vec![value], 0.0);
        for _ in 0..10 {
            let step = rng.below(20) as f64;
            if step < value && rng.chance(0.3) {
                value = 0.0;
            }
            value += step;
            grown += step;
            samples.push(value);
            check(&samples, Some(grown));
        }
    });
}
