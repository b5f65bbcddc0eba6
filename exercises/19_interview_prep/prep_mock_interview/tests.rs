use counted::{Probe, allocations, at_most, expect, no_panic};

use super::{Online, brute, examples, optimal};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// A name, a list of shifts sorted by start time, and the expected result.
type Case = (&'static str, Vec<(u32, u32)>, (usize, u32));

#[test]
fn examples_are_correct_and_catch_six_bugs() {
    let examples = examples();
    assert!(
        examples.len() <= 8,
        "expected at most 8 examples, got {}",
        examples.len()
    );
    for (shifts, got) in &examples {
        assert!(
            shifts.iter().all(|shift| shift.0 <= shift.1),
            "your example {shifts:?}: a shift must not end before it starts"
        );
        expect!(*got, model(shifts, None), "your example {shifts:?}");
    }
    for bug in [
        Bug::CountsTheEnd,
        Bug::CountsEmptyShifts,
        Bug::TakesTheLatest,
        Bug::NeedsSortedShifts,
        Bug::DropsCopies,
        Bug::NeverGivesNone,
    ] {
        assert!(
            examples
                .iter()
                .any(|(shifts, answer)| model(shifts, Some(bug)) != *answer),
            "expected an example that catches the bug {bug:?}, got none"
        );
    }
}

#[test]
fn brute_force_is_correct() {
    for shifts in small() {
        expect!(brute(&shifts), model(&shifts, None), "brute({shifts:?})");
    }
    expect!(
        brute(&[(1u32, 2); 300]),
        Some((300, 1)),
        "brute on 300 copies of (1, 2)"
    );
}

#[test]
fn optimal_is_correct() {
    for shifts in small() {
        expect!(
            optimal(&shifts),
            model(&shifts, None),
            "optimal({shifts:?})"
        );
    }
}

#[test]
fn optimal_stays_within_comparison_limit() {
    for (name, shifts, (count, at)) in large() {
        let mut shifts: Vec<_> = shifts.into_iter().map(probe).collect();
        expect!(
            at_most(300_000, || optimal(&shifts)),
            Some((count, Probe::new(at))),
            "{name}"
        );
        seeded::Rng::new(1).shuffle(&mut shifts);
        expect!(
            at_most(300_000, || optimal(&shifts)),
            Some((count, Probe::new(at))),
            "{name}"
        );
    }
}

#[test]
fn stream_is_correct_after_each_shift() {
    for mut shifts in small() {
        shifts.sort_by_key(|shift| shift.0);
        let mut online = Online::empty();
        expect!(online.answer(), None, "before any push");
        for (i, &shift) in shifts.iter().enumerate() {
            no_panic!(online.push(shift), "pushing {:?}", &shifts[..=i]);
            expect!(
                online.answer(),
                model(&shifts[..=i], None),
                "after pushing {:?}",
                &shifts[..=i]
            );
        }
    }
}

#[test]
fn stream_stays_within_comparison_limit() {
    for (name, shifts, (count, at)) in large() {
        let mut online = Online::empty();
        at_most(300_000, || {
            for shift in shifts {
                online.push(probe(shift));
                online.answer();
            }
        });
        expect!(online.answer(), Some((count, Probe::new(at))), "{name}");
    }
}

#[test]
fn stream_discards_finished_shifts() {
    let (_, memory) = allocations(|| {
        let mut online = Online::empty();
        online.push((0u32, 9000));
        for i in 0..3000 {
            online.push((i, i + 3));
        }
        for _ in 0..3000 {
            online.push((3000, 3000));
        }
    });
    assert!(
        memory.peak <= 4000,
        "3,001 shifts and 3,000 empty ones, at most 4 at a time: expected at most 4,000 bytes, got {}",
        memory.peak
    );
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Bug {
    CountsTheEnd,
    CountsEmptyShifts,
    TakesTheLatest,
    NeedsSortedShifts,
    DropsCopies,
    NeverGivesNone,
}

fn model(shifts: &[(u32, u32)], bug: Option<Bug>) -> Option<(usize, u32)> {
    let has = |this| bug == Some(this);
    let mut shifts = shifts.to_vec();
    if has(Bug::NeedsSortedShifts) && !shifts.is_sorted_by_key(|shift| shift.0) {
        return None;
    }
    shifts.sort();
    if has(Bug::DropsCopies) {
        shifts.dedup();
    }
    let mut best = (0, 0);
    for &(at, _) in &shifts {
        let covers = |&&(start, end): &&(u32, u32)| {
            (start..end).contains(&at)
                || (at == end
                    && has(if start == end {
                        Bug::CountsEmptyShifts
                    } else {
                        Bug::CountsTheEnd
                    }))
        };
        let count = shifts.iter().filter(covers).count();
        if count > best.0 || (count == best.0 && has(Bug::TakesTheLatest)) {
            best = (count, at);
        }
    }
    (best.0 > 0 || has(Bug::NeverGivesNone)).then_some(best)
}

/// Returns all lists of up to three shifts between 0 and 3, plus some longer lists.
fn small() -> Vec<Vec<(u32, u32)>> {
    let all: Vec<_> = (0..4)
        .flat_map(|end| (0..=end).map(move |start| (start, end)))
        .collect();
    let mut lists = Vec::new();
    for len in 0..=3 {
        for n in 0..10usize.pow(len) {
            lists.push((0..len).map(|i| all[n / 10usize.pow(i) % 10]).collect());
        }
    }
    let mut rng = seeded::Rng::new(1);
    lists.extend(rng.vec(200, |rng| {
        rng.vec(8, |rng| {
            let start = rng.range(0..9u32);
            (start, start + rng.range(0..6u32))
        })
    }));
    lists
}

fn large() -> [Case; 4] {
    let list = |shift: fn(u32) -> (u32, u32)| (0..2000).map(shift).collect();
    [
        (
            "2,000 shifts with the same start",
            list(|i| (0, 1 + i * 771 % 2000)),
            (2000, 0),
        ),
        ("2,000 nested shifts", list(|i| (i, 5000 - i)), (2000, 1999)),
        ("2,000 consecutive shifts", list(|i| (i, i + 1)), (1, 0)),
        (
            "2,000 shifts of length 900",
            list(|i| (i, i + 900)),
            (900, 899),
        ),
    ]
}

fn probe((start, end): (u32, u32)) -> (Probe<u32>, Probe<u32>) {
    (Probe::new(start), Probe::new(end))
}
