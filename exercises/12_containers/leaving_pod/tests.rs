use super::Verdict::{Fine, Killed, Refused};
use super::{Verdict, judge};
use counted::expect;

#[test]
fn chapter_example_is_fine() {
    check(5, 30, 3, 8, Fine);
}

#[test]
fn pod_must_accept_until_the_last_client_knows() {
    check(0, 30, 3, 8, Refused);
    check(2, 30, 3, 8, Refused);
    check(3, 30, 3, 8, Fine);
    check(60_000, 100_000, 70_000, 8, Refused);
}

#[test]
fn the_wait_and_the_longest_request_fit_into_the_grace_period() {
    check(5, 10, 3, 8, Killed);
    check(22, 30, 3, 8, Fine);
    check(23, 30, 3, 8, Killed);
    check(40, 30, 3, 8, Killed);
    check(40_000, 60_000, 3, 40_000, Killed);
    check(70_000, 100_000, 60_000, 30_000, Fine);
    check(5, 100_000, 3, 99_996, Killed);
}

#[test]
fn refused_takes_precedence_over_killed() {
    check(1, 5, 3, 8, Refused);
}

#[test]
fn all_small_numbers_agree_with_a_simulation() {
    for code in 0..7 * 7 * 7 * 7 {
        let [wait, grace, last_sender, longest] = [1, 7, 49, 343].map(|unit| code / unit % 7);
        let mut expected = Fine;
        for arrival in 0..7 {
            let accepted = arrival <= wait;
            if accepted && (arrival..=arrival + longest).any(|second| second > grace) {
                expected = Killed;
            }
            if !accepted && arrival <= last_sender {
                expected = Refused;
            }
        }
        check(wait, grace, last_sender, longest, expected);
    }
}

#[track_caller]
fn check(wait: u32, grace: u32, last_sender: u32, longest: u32, expected: Verdict) {
    expect!(
        judge(wait, grace, last_sender, longest),
        expected,
        "wait {wait}, grace {grace}, last_sender {last_sender}, longest {longest}"
    );
}
