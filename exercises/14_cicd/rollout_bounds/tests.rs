use super::Amount::{self, Percent, Pods};
use super::bounds;
use counted::expect;

#[test]
fn absolute_counts_are_used_as_is() {
    check(4, Pods(1), Pods(1), (3, 5));
    check(4, Pods(9), Pods(0), (4, 13));
    check(4, Pods(0), Pods(2), (2, 4));
    check(10_000, Pods(10_000), Pods(9_999), (1, 20_000));
}

#[test]
fn the_surge_rounds_up_and_unavailable_down() {
    check(10, Percent(25), Percent(25), (8, 13));
    check(10_000, Percent(10_000), Percent(7), (9_300, 1_010_000));
    check(9_999, Percent(9_999), Pods(0), (9_999, 1_009_800));
}

#[test]
fn two_zeros_allow_one_unavailable_pod() {
    check(3, Pods(0), Pods(0), (2, 3));
    check(3, Pods(0), Percent(25), (2, 3));
    check(3, Percent(0), Pods(0), (2, 3));
    check(3, Percent(0), Percent(0), (2, 3));
    check(3, Percent(0), Percent(70), (1, 3));
    check(3, Pods(1), Percent(25), (3, 4));
}

#[test]
fn the_lower_bound_stops_at_zero() {
    check(2, Pods(1), Pods(5), (0, 3));
    check(2, Pods(1), Percent(300), (0, 3));
    check(0, Percent(25), Percent(25), (0, 0));
    check(0, Pods(2), Pods(1), (0, 2));
    check(1, Pods(0), Pods(0), (0, 1));
}

#[test]
fn all_percentages_are_exact() {
    for pods in 1..=50 {
        for percent in 1..=100 {
            let up = (0..=pods)
                .find(|count| count * 100 >= pods * percent)
                .unwrap();
            let down = (0..=pods)
                .rfind(|count| count * 100 <= pods * percent)
                .unwrap();
            check(
                pods,
                Percent(percent),
                Percent(percent),
                (pods - down, pods + up),
            );
        }
    }
}

#[track_caller]
fn check(pods: u32, surge: Amount, unavailable: Amount, expected: (u32, u32)) {
    expect!(
        bounds(pods, surge, unavailable),
        expected,
        "bounds(pods: {pods}, surge: {surge:?}, unavailable: {unavailable:?})"
    );
}
