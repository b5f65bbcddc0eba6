use super::Throttle;
use counted::expect;
use counted::growth::{CONSTANT_PER_CALL, grows};

/// Replays a sequence of calls and checks the result of each.
#[track_caller]
fn check(window: u64, script: &[(u64, &str, bool)]) {
    let mut throttle = Throttle::new(window);
    for (i, &(now, message, expected)) in script.iter().enumerate() {
        let before: Vec<(u64, &str)> = script[..i].iter().map(|call| (call.0, call.1)).collect();
        expect!(
            throttle.allow(now, message),
            expected,
            "window {window}, after the calls {before:?}: allow({now}, {message:?})"
        );
    }
}

#[test]
fn allows_first_occurrence() {
    check(10, &[(0, "a", true), (5, "b", true)]);
}

#[test]
fn rejects_repeat_within_window() {
    check(
        10,
        &[(100, "a", true), (100, "a", false), (109, "a", false)],
    );
}

#[test]
fn allows_message_again_after_window() {
    check(
        10,
        &[
            (100, "a", true),
            (110, "a", true),
            (119, "a", false),
            (120, "a", true),
        ],
    );
    check(10, &[(0, "a", true), (1_000, "a", true)]);
    check(
        10,
        &[
            (1, "a", true),
            (1, "b", true),
            (1, "c", true),
            (11, "c", true),
        ],
    );
}

#[test]
fn rejected_attempt_does_not_extend_wait() {
    check(10, &[(100, "a", true), (105, "a", false), (110, "a", true)]);
}

#[test]
fn messages_are_independent() {
    check(
        10,
        &[
            (1, "a", true),
            (1, "b", true),
            (4, "a", false),
            (4, "c", true),
            (11, "a", true),
            (11, "b", true),
            (11, "c", false),
        ],
    );
    check(
        10,
        &[
            (1, "a", true),
            (1, "A", true),
            (1, "", true),
            (1, "", false),
        ],
    );
    for other in ["a b ", " a b", "a b\n", "a  b", "a bé", "a b\nc", "b a"] {
        check(10, &[(1, "a b", true), (1, other, true), (2, other, false)]);
    }
    let (mut throttle, long) = (Throttle::new(10), "é".repeat(2_500));
    for (middle, expected) in [(1, true), (2, true), (1, false)] {
        expect!(
            throttle.allow(1, &format!("{long}{middle}{long}")),
            expected,
            "messages of 5,000 é's with 1, 2 and 1 in the middle: the one with {middle}"
        );
    }
}

#[test]
fn zero_window_allows_everything() {
    check(
        0,
        &[
            (7, "a", true),
            (7, "a", true),
            (7, "a", true),
            (8, "a", true),
        ],
    );
}

#[test]
fn handles_large_windows_and_timestamps() {
    let end = 1_000_000_000_000;
    check(end, &[(5, "a", true), (6, "a", false), (end, "a", false)]);
    check(
        end,
        &[(0, "a", true), (end - 1, "a", false), (end, "a", true)],
    );
    check(10, &[(end - 3, "a", true), (end, "a", false)]);
    check(10, &[(0, "a", true), (1 << 32, "a", true)]);
    check(10, &[(end, "a", true), (end, "a", false)]);
}

#[test]
fn random_sequences_match_reference() {
    seeded::cases(200, |rng| {
        let window = rng.range(0..=6);
        let mut throttle = Throttle::new(window);
        let mut passed: Vec<(u64, &str)> = Vec::new();
        let mut now = rng.range(0..=5);
        for call in 0..300 {
            now += *rng.pick(&[0, 0, 1, 1, 2, 5]);
            let message = *rng.pick(&["a", "b", "c", "d"]);
            let last = passed.iter().rev().find(|(_, text)| *text == message);
            let expected = last.is_none_or(|(at, _)| now - at >= window);
            expect!(
                throttle.allow(now, message),
                expected,
                "window {window}, call {call}: allow({now}, {message:?}), last allowed at {:?}",
                last.map(|(at, _)| at)
            );
            if expected {
                passed.push((now, message));
            }
        }
    });
}

#[test]
fn allow_does_not_scan_all_messages() {
    grows(CONSTANT_PER_CALL, 320, 40_000, "messages", |trial| {
        let messages = Vec::from_iter((0..trial.size).map(|i| i.to_string()));

        let mut throttle = Throttle::new(1_000);
        trial.time("distinct messages in one window", || {
            for text in &messages {
                expect!(
                    throttle.allow(7, text),
                    true,
                    "the message {text:?} for the first time"
                );
            }
            expect!(
                throttle.allow(1_006, "5"),
                false,
                "the message \"5\" for the second time, 999 seconds later"
            );
        });

        let window = trial.size as u64 / 2;
        let mut throttle = Throttle::new(window);
        trial.time("a new message every second, sent twice, with a long window", || {
for (now, text) in (0..).zip(&messages) {
expect!(
[throttle.allow(now, text), throttle.allow(now, text)],
[true, false],
"window {window}, with a new message every second: allow({now}, {text:?}) twice"
);
}
});
    });
}
