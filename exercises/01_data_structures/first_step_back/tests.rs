use super::first_step_back;
use counted::{Probe, at_most, counts, expect, expect_at_most};

/// Returns your result and the number of comparisons it took. Stops an infinite loop with an error
/// message.
#[track_caller]
fn ask(times: &[i32]) -> (Option<usize>, u64) {
    let probes: Vec<Probe<i32>> = times.iter().copied().map(Probe::new).collect();
    let (answer, did) = counts(|| at_most(1_000_000, || first_step_back(&probes)));
    (answer, did.comparisons)
}

#[track_caller]
fn check(times: &[i32], expected: Option<usize>) {
    expect!(ask(times).0, expected, "first_step_back({times:?})");
}

#[test]
fn finds_timestamp_less_than_previous() {
    check(&[5, 3], Some(1));
    check(&[1, 5, 3], Some(2));
    check(&[1, 5, 3, 4], Some(2));
}

#[test]
fn returns_none_for_sorted_input() {
    check(&[3, 5], None);
    check(&[1, 2, 3, 4], None);
    check(&[7], None);
    check(&[], None);
}

#[test]
fn equal_timestamps_are_in_order() {
    check(&[4, 4], None);
    check(&[4, 4, 3], Some(2));
}

#[test]
fn returns_first_out_of_order_index() {
    check(&[10, 12, 12, 11, 15, 14], Some(3));
    check(&[9, 8, 7], Some(1));
    let times: Vec<i32> = (0..300).chain([0]).collect();
    expect!(
        ask(&times).0,
        Some(300),
        "timestamps 0 to 299 followed by 0"
    );
}

#[test]
fn matches_reference_on_all_short_lists() {
    for len in 0..=6_u32 {
        for number in 0..4_usize.pow(len) {
            let times: Vec<i32> = (0..len)
                .map(|place| (number / 4_usize.pow(place) % 4) as i32)
                .collect();
            let mut expected = None;
            for i in (1..times.len()).rev() {
                if times[i] < times[i - 1] {
                    expected = Some(i);
                }
            }
            check(&times, expected);
        }
    }
}

#[test]
fn compares_each_adjacent_pair_at_most_once() {
    for n in [0, 1, 2, 3, 10, 100] {
        let times: Vec<i32> = (0..n).collect();
        let allowed = times.len().saturating_sub(1) as u64;
        expect_at_most!(
            ask(&times).1,
            allowed,
            "comparisons",
            "{n} sorted timestamps"
        );
    }
    expect_at_most!(ask(&[4; 10]).1, 9, "comparisons", "10 equal timestamps");
}

#[test]
fn stops_comparing_once_answer_is_found() {
    for at in [1, 2, 10, 50, 99] {
        let times: Vec<i32> = (0..100).map(|i| if i < at { i } else { i - 100 }).collect();
        expect_at_most!(
            ask(&times).1,
            at as u64,
            "comparisons",
            "100 timestamps, out of order at index {at}"
        );
    }
    let times: Vec<i32> = (0..70_000).chain([0]).collect();
    expect!(
        ask(&times).0,
        Some(70_000),
        "timestamps 0 to 69,999 followed by 0"
    );
}
