use super::WeightedPicker;
use counted::allocations;
use counted::growth::{LOG_N_PER_CALL, grows};
use counted::problem::{expect, large, run, same_items};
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
    grows(LOG_N_PER_CALL, 500, 64_000, "weights", |trial| {
        let weights = vec![100; trial.size];
        let picks = trial.time("equal weights, and one pick for each", || {
            let picker = WeightedPicker::new(&weights).expect("new returned None");
            Vec::from_iter((0..trial.size as u64).map(|i| picker.pick(100 * i + 50 * (i % 2))))
        });
        same_items(&picks, &Vec::from_iter(0..trial.size));
    });

    large("50,000 weights of 100", || {
        let weights = vec![100; 50_000];
        let (_picker, did) = allocations(|| WeightedPicker::new(&weights));
        assert!(
            did.left <= 800_000,
            "expected the picker to keep at most 800000 bytes, got {}",
            did.left
        );
    });
}

#[test]
fn picks_quickly_among_many_zero_weights() {
    grows(LOG_N_PER_CALL, 500, 64_000, "weights", |trial| {
        let owners = [trial.size / 5, trial.size / 2, trial.size * 4 / 5];
        let mut weights = vec![0; trial.size];
        for owner in owners {
            weights[owner] = 1;
        }

        let picks = trial.time(
            "all weights are 0 except for three, and as many picks",
            || {
                let picker = WeightedPicker::new(&weights).expect("new returned None");
                Vec::from_iter((0..trial.size as u64).map(|i| picker.pick(i % 3)))
            },
        );
        same_items(&picks, &owners.repeat(trial.size)[..trial.size]);
    });
}
