use super::hours_down;
use counted::{fail, no_panic};

fn check(parts: &[(f64, u32)], expected: f64) {
    let call = format_args!("hours_down({parts:?}), where each pair is (availability, replicas)");
    let got = no_panic!(hours_down(parts), "{call}");
    let is_close = (got - expected).abs() < 1e-6;
    if !is_close {
        fail(
            call,
            format_args!("{expected:.6}"),
            format_args!("{got:.6}"),
        );
    }
}

#[test]
fn each_required_component_adds_downtime() {
    check(&[(0.999, 1)], 8.766);
    check(&[(0.999, 1); 3], 26.271_710_8);
    check(&[(0.999_999_99, 1)], 0.000_087_66);
    check(&[(0.9, 1); 70], 8766.0 * (1.0 - 0.9_f64.powi(70)));
}

#[test]
fn each_replica_reduces_downtime() {
    check(&[(0.999, 2)], 0.008_766);
    check(&[(0.5, 3)], 1095.75);
    check(&[(0.01, 300)], 8766.0 * 0.99_f64.powi(300));
    check(&[(0.5, 65_536)], 0.0);
}

#[test]
fn handles_zero_components_and_zero_replicas() {
    check(&[], 0.0);
    check(&[(1.0, 0)], 8766.0);
    check(&[(0.0, 0)], 8766.0);
    check(&[(0.9, 2), (0.5, 0), (0.9, 1)], 8766.0);
}

#[test]
fn random_systems_match_brute_force() {
    seeded::cases(100, |rng| {
        let parts = rng.vec(1 + rng.size() / 40, |rng| {
            (*rng.pick(&[0.0, 0.5, 0.9, 0.999, 1.0]), rng.range(1..=3u32))
        });
        let mut down = 0.0;
        for mut bits in 0..1u32 << parts.iter().map(|part| part.1).sum::<u32>() {
            let (mut chance, mut works) = (1.0, true);
            for &(up, copies) in &parts {
                works &= bits.trailing_zeros() < copies;
                for _ in 0..copies {
                    chance *= if bits & 1 == 1 { up } else { 1.0 - up };
                    bits >>= 1;
                }
            }
            if !works {
                down += chance;
            }
        }
        check(&parts, down * 8766.0);
    });
}
