use super::reorder;
use counted::growth::{N_LOG_N, grows};
use counted::problem::same_items;
use counted::{expect, no_panic};
use seeded::Rng;

#[track_caller]
fn check<const N: usize>(lines: [&str; N], expected: [&str; N]) {
    let mut answer = lines;
    no_panic!(reorder(&mut answer), "{lines:?} reordered");
    expect!(answer, expected, "{lines:?} reordered");
}

#[test]
fn text_lines_are_ordered_by_payload() {
    check(
        ["a1 zoo", "a2 ant", "a3 cat"],
        ["a2 ant", "a3 cat", "a1 zoo"],
    );
    check(
        ["a tea time", "b tea", "c tea pot"],
        ["b tea", "c tea pot", "a tea time"],
    );
    // A payload sorts before any longer payload that starts with it, regardless of the IDs.
    check(["a tea pot", "z tea"], ["z tea", "a tea pot"]);
    check(["a x ", "b x"], ["b x", "a x "]);
    check(["a x y", "b x  z"], ["b x  z", "a x y"]);
    check(["a x9", "b x10"], ["b x10", "a x9"]);
    check(["9 x", "10 x"], ["10 x", "9 x"]);
    let [y, z] = [("b", "y"), ("a", "z")].map(|(id, end)| format!("{id} {}{end}", "x".repeat(70)));
    check([&z, &y], [&y, &z]);
}

#[test]
fn equal_payloads_are_ordered_by_id() {
    check(
        ["c1 ant", "a9 ant", "b3 ant"],
        ["a9 ant", "b3 ant", "c1 ant"],
    );
    check(
        ["b ant", "a bee", "a ant", "a ant"],
        ["a ant", "a ant", "b ant", "a bee"],
    );
}

#[test]
fn text_lines_come_before_counters() {
    check(["a1 7", "a2 ant"], ["a2 ant", "a1 7"]);
    check(["a1 zoo", "a2 1", "a3 ant"], ["a3 ant", "a1 zoo", "a2 1"]);
    // Uppercase letters count as letters and sort before lowercase ones.
    check(["a1 7", "a2 ant", "a3 Zoo"], ["a3 Zoo", "a2 ant", "a1 7"]);
}

#[test]
fn counters_keep_their_order() {
    check(["b 9", "a 3 1", "c 5"], ["b 9", "a 3 1", "c 5"]);
    check(
        ["b7 3 1", "a1 zoo", "a2 ant", "a0 1 2"],
        ["a2 ant", "a1 zoo", "b7 3 1", "a0 1 2"],
    );
}

#[test]
fn payload_determines_line_kind() {
    check(["1 cat", "x 5", "22 ant"], ["22 ant", "1 cat", "x 5"]);
    check(["9 8", "a bee", "1 7"], ["a bee", "9 8", "1 7"]);
    // Neither a letter nor a digit: not a text line.
    check(["a -3", "b +up", "c up"], ["c up", "a -3", "b +up"]);
    check(
        ["a [x]", "b _x", "c ~x", "d x"],
        ["d x", "a [x]", "b _x", "c ~x"],
    );
    for first in '!'..='~' {
        let line = format!("b-{first} {first}x");
        let expected = if first.is_ascii_alphabetic() {
            [&line, "a 1"]
        } else {
            ["a 1", &line]
        };
        check(["a 1", &line], expected);
    }
}

#[test]
fn handles_empty_input() {
    check([], []);
    check(["a 1"], ["a 1"]);
}

#[test]
fn many_counters_keep_their_order() {
    let owned: Vec<String> = (0..200)
        .map(|i| format!("{i} {}", 500 - i * 7 % 500))
        .collect();
    let counters: Vec<&str> = owned.iter().map(String::as_str).collect();
    // Put a text line after every third counter line.
    let mut answer: Vec<&str> = counters
        .chunks(3)
        .flat_map(|few| [few, &["a text"]].concat())
        .collect();
    reorder(&mut answer);
    let texts = answer.iter().take_while(|line| **line == "a text").count();
    for (at, counter) in counters.iter().enumerate() {
        expect!(
            answer.get(texts + at),
            Some(counter),
            "200 counter lines with text lines between them: counter {at}"
        );
    }
}

/// Returns the sort key of a text line, or `None` for a counter line.
fn text(line: &str) -> Option<(&str, &str)> {
    let blank = line.find(' ').expect("every line contains a space");
    let (id, payload) = (&line[..blank], &line[blank + 1..]);
    payload.as_bytes()[0]
        .is_ascii_alphabetic()
        .then_some((payload, id))
}

/// Reference solution: insertion sort.
fn by_insertion<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let mut sorted: Vec<&str> = Vec::new();
    for line in lines {
        let after = |other: &&str| match (text(line), text(other)) {
            (Some(new), Some(old)) => new < old,
            (Some(_), None) => true,
            (None, _) => false,
        };
        let place = sorted.iter().position(after).unwrap_or(sorted.len());
        sorted.insert(place, line);
    }
    sorted
}

#[test]
fn random_lists_match_insertion_sort() {
    seeded::cases(2_000, |rng| {
        let len = rng.below(rng.size() / 4 + 2);
        let owned = rng.vec(len, |rng| {
            let id = *rng.pick(&["a", "b", "a1", "1", "12", "Z", "z"]);
            format!(
                "{id} {}",
                rng.pick(&["ant", "ant b", "Ant", "bee", "1", "1 a", "20", "#", "_"])
            )
        });
        let lines: Vec<&str> = owned.iter().map(String::as_str).collect();
        let mut answer = lines.clone();
        no_panic!(reorder(&mut answer), "{lines:?} reordered");
        expect!(answer, by_insertion(&lines), "{lines:?} reordered");
    });
}

#[test]
fn handles_sixty_thousand_lines() {
    grows(N_LOG_N, 256, 60_000, "lines", |trial| {
        let owned = Vec::from_iter((0..trial.size).map(|i| format!("id{} text {i:05}", i % 97)));
        let sorted = Vec::from_iter(owned.iter().map(String::as_str));
        let mut lines = sorted.clone();
        Rng::new(trial.seed).shuffle(&mut lines);

        trial.time("text lines in random order", || reorder(&mut lines));
        same_items(&lines, &sorted);
    });
}

#[test]
fn handles_text_lines_after_many_counters() {
    grows(N_LOG_N, 256, 80_000, "lines", |trial| {
        let half = trial.size / 2;
        let counters = (0..half).map(|i| format!("id{i} {i}"));
        let texts = (0..half).map(|i| format!("id{i} text {i:05}"));
        let owned = Vec::from_iter(counters.chain(texts));
        let mut lines = Vec::from_iter(owned.iter().map(String::as_str));
        let expected = [&lines[half..], &lines[..half]].concat();

        trial.time("counter lines, and then as many text lines", || {
            reorder(&mut lines)
        });
        same_items(&lines, &expected);
    });
}
