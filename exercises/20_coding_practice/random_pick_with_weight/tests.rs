use super::WeightedPicker;
use counted::allocations;
use counted::problem::{expect, large, run};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

fn picker(weights: &[u32]) -> WeightedPicker {
    let picker = run(format_args!("new({weights:?})"), || {
        WeightedPicker::new(weights)
    });
    let picker = picker.unwrap_or_else(|| panic!("new({weights:?}): expected a picker, got None"));
    let total = weights.iter().copied().map(u64::from).sum();
    expect(format_args!("the total of {weights:?}"), total, || {
        picker.total()
    });
    picker
}

fn check(weights: &[u32]) {
    let picker = picker(weights);
    let owners: Vec<usize> = (0..weights.len())
        .flat_map(|i| vec![i; weights[i] as usize])
        .collect();
    expect(
        format_args!("picking every ticket for {weights:?}"),
        owners,
        || {
            (0..picker.total())
                .map(|ticket| picker.pick(ticket))
                .collect()
        },
    );
}

#[test]
fn needs_a_positive_weight() {
    for weights in [&[][..], &[0], &[0, 0]] {
        let got = run(format_args!("new({weights:?})"), || {
            WeightedPicker::new(weights)
        });
        assert!(
            got.is_none(),
            "new({weights:?}): expected None, got a picker"
        );
    }
}

#[test]
fn single_index_owns_every_ticket() {
    check(&[1]);
    check(&[3]);
}

#[test]
fn each_index_owns_its_weight_in_tickets() {
    check(&[1, 1]);
    check(&[2, 1, 3]);
}

#[test]
fn never_picks_zero_weight() {
    check(&[0, 0, 2]);
    check(&[2, 0, 3]);
    check(&[1, 0, 0, 0, 1, 0]);
}

#[test]
fn handles_large_total() {
    let picker = picker(&[u32::MAX; 4]);
    let weight = u64::from(u32::MAX);
    for ticket in [
        0,
        weight - 1,
        weight,
        3 * weight - 1,
        3 * weight,
        4 * weight - 1,
    ] {
        expect(
            format_args!("pick({ticket}) for four weights of u32::MAX"),
            (ticket / weight) as usize,
            || picker.pick(ticket),
        );
    }
}

#[test]
fn random_weights_match_model() {
    cases(500, |rng| {
        let mut weights = rng.vec(1 + rng.size() / 10, |rng| rng.range(0..4));
        let positive = rng.below(weights.len());
        weights[positive] += 1;
        check(&weights);
    });
}

#[test]
fn picks_quickly_with_little_memory() {
    large("50,000 weights of 100, and 100,000 picks", || {
        let weights = vec![100; 50_000];
        let (picker, did) = allocations(|| WeightedPicker::new(&weights));
        assert!(
            did.left <= 800_000,
            "expected the picker to keep at most 800000 bytes, got {}",
            did.left
        );
        let picker = picker.expect("new returned None");
        for i in 0..100_000 {
            let ticket = i as u64 * 50;
            expect(format_args!("pick({ticket})"), i / 2, || {
                picker.pick(ticket)
            });
        }
    });
}

#[test]
fn picks_quickly_among_many_zero_weights() {
    large(
        "50,000 weights, all 0 except for three 1s, and 100,000 picks",
        || {
            let owners = [10_000, 25_000, 40_000];
            let mut weights = vec![0; 50_000];
            for owner in owners {
                weights[owner] = 1;
            }
            let picker = WeightedPicker::new(&weights).expect("new returned None");
            for i in 0..100_000 {
                let ticket = i % 3;
                expect(format_args!("pick({ticket})"), owners[ticket], || {
                    picker.pick(ticket as u64)
                });
            }
        },
    );
}
