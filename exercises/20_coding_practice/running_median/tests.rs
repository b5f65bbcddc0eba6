use super::Medians;
use counted::growth::{LOG_N_PER_CALL, grows};
use counted::problem::bounded::expect;
use counted::problem::equal;
use counted::{Probe, at_most, counts};
use seeded::cases;

#[test]
fn the_medians_follow_the_stream() {
    check(&[5, 1, 9, 2]);
}

#[test]
fn empty_stream_has_no_median() {
    equal(Medians::<u32>::default().medians(), None);
}

#[test]
fn handles_all_elements_on_one_side() {
    check(&[1, 2, 3, 4, 5]);
    check(&[5, 4, 3, 2, 1]);
}

#[test]
fn short_streams_match_sorting() {
    for items in lists(6, &[0, 1, 2]) {
        check(&items);
    }
    cases(60, |rng| check(&rng.vec(30, |rng| rng.range(0..20))));
}

#[test]
fn each_call_makes_few_comparisons() {
    for (how, step) in [("rising", 1), ("falling", -1), ("mixed", 777), ("equal", 0)] {
        let mut stream = Medians::default();
        for i in 0..2_000 {
            let pushing = counts(|| stream.push(Probe::new(i * step % 2_000)))
                .1
                .comparisons;
            assert!(
                pushing <= 120,
                "push after {i} {how} items: expected at most 120 comparisons, got {pushing}"
            );
            expect(
                format_args!("comparisons in medians after {} {how} items", i + 1),
                0,
                || counts(|| stream.medians()).1.comparisons,
            );
        }
    }
}

#[test]
fn a_push_moves_few_items() {
    grows(LOG_N_PER_CALL, 128, 40_000, "items", |trial| {
        let mut stream = Medians::default();
        trial.time(
            "items of 512 bytes, each of which belongs in the middle",
            || {
                for i in (1..=trial.size as i32 / 2).rev() {
                    for key in [-i, i] {
                        at_most(120, || stream.push((Probe::new(key), [0_u8; 508])));
                    }
                }
            },
        );

        let medians = stream
            .medians()
            .map(|(low, high)| (*low.0.inner(), *high.0.inner()));
        equal(medians, Some((-1, 1)));
    });
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn check(items: &[u32]) {
    let mut stream = Medians::default();
    for n in 1..=items.len() {
        let mut sorted = items[..n].to_vec();
        sorted.sort();
        expect(
            format_args!("the medians after {:?}", &items[..n]),
            Some((sorted[(n - 1) / 2], sorted[n / 2])),
            || {
                stream.push(items[n - 1]);
                stream.medians().map(|(low, high)| (*low, *high))
            },
        );
    }
}
