use super::Event::{End, Start};
use super::{Event, exclusive_times};
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

fn check(log: &[(usize, Event, u64)], expected: &[u64]) {
    let functions = expected.len();
    expect(
        format_args!("exclusive_times({functions}, {log:?})"),
        expected.to_vec(),
        || exclusive_times(functions, log),
    );
}

#[test]
fn unused_functions_take_no_time() {
    check(&[], &[]);
    check(&[], &[0, 0]);
    check(&[(1, Start, 3), (1, End, 5)], &[0, 2, 0]);
}

#[test]
fn excludes_time_in_nested_calls() {
    check(
        &[(0, Start, 0), (1, Start, 3), (1, End, 7), (0, End, 10)],
        &[6, 4],
    );
}

#[test]
fn ignores_time_between_calls() {
    check(
        &[(0, Start, 1), (0, End, 2), (0, Start, 7), (0, End, 9)],
        &[3],
    );
}

#[test]
fn handles_calls_that_take_no_time() {
    check(
        &[(0, Start, 4), (1, Start, 4), (1, End, 4), (0, End, 5)],
        &[1, 0],
    );
}

#[test]
fn handles_recursion() {
    check(
        &[(0, Start, 0), (0, Start, 2), (0, End, 5), (0, End, 9)],
        &[9],
    );
}

#[test]
fn handles_large_times() {
    let end = 1_000_000_000_000;
    check(&[(0, Start, 1), (0, End, end)], &[end - 1]);
    check(
        &[
            (0, Start, 0),
            (0, Start, 1),
            (0, End, end - 1),
            (0, End, end),
        ],
        &[end],
    );
}

#[test]
fn random_logs_match_simulation() {
    cases(1_000, |rng| {
        let (mut log, mut active, mut expected) = (Vec::new(), Vec::new(), [0; 3]);
        let (mut calls, mut time) = (1 + rng.size() / 9, 0);
        while calls > 0 || !active.is_empty() {
            if rng.chance(0.5) {
                time += 1;
                if let Some(&running) = active.last() {
                    expected[running] += 1;
                }
            } else if calls > 0 && rng.chance(0.6) {
                let function = rng.below(3);
                calls -= 1;
                active.push(function);
                log.push((function, Start, time));
            } else if let Some(function) = active.pop() {
                log.push((function, End, time));
            }
        }
        check(&log, &expected);
    });
}

#[test]
fn handles_deep_nesting() {
    grows(LINEAR, 500, 64_000, "nested calls", |trial| {
        let depth = trial.size;
        let inner = depth / 2;
        let events = [
            vec![(0, Start); depth],
            [(1, Start), (1, End)].repeat(inner),
            vec![(0, End); depth],
        ]
        .concat();
        let log: Vec<_> = events
            .into_iter()
            .zip(0..)
            .map(|((function, event), time)| (function, event, time))
            .collect();

        let input = "function 0 recurses, and then calls function 1 many times";
        let times = trial.time(input, || exclusive_times(2, &log));
        equal(times, vec![(log.len() - 1 - inner) as u64, inner as u64]);
    });
}
