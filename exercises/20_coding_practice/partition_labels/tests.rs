use super::partition_labels;
use counted::Probe;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, large, same_items, within_counting_reads};

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn check(text: &str) {
    let labels: Vec<char> = text.chars().collect();
    let splits: Vec<usize> = (0..=labels.len())
        .filter(|&i| !labels[..i].iter().any(|label| labels[i..].contains(label)))
        .collect();
    let expected = splits.windows(2).map(|pair| pair[0]..pair[1]).collect();
    expect(
        format_args!("partition_labels({labels:?})"),
        expected,
        || partition_labels(&labels),
    );
}

#[test]
fn empty_list_has_no_parts() {
    check("");
}

#[test]
fn distinct_labels_are_separate_parts() {
    check("a");
    check("abc");
}

#[test]
fn part_extends_to_last_occurrence() {
    check("aaa");
    check("abacad");
    check("abcda");
}

#[test]
fn inner_label_extends_the_part() {
    check("xyxzywvv");
}

#[test]
fn short_lists_match_brute_force() {
    for text in strings(7, "abc") {
        check(&text);
    }
}

#[test]
fn uses_linear_time() {
    large("20,000 distinct labels", || {
        let labels = probes(0..20_000);
        same_items(
            &within_counting_reads(320_000, || partition_labels(&labels)),
            &Vec::from_iter((0..20_000).map(|i| i..i + 1)),
        );
    });
    large("20,000 labels in nested pairs", || {
        let labels = probes((0..10_000).chain((0..10_000).rev()));
        same_items(
            &within_counting_reads(320_000, || partition_labels(&labels)),
            std::slice::from_ref(&(0..20_000)),
        );
    });
}

#[test]
fn does_not_walk_the_range_of_each_label() {
    grows(LINEAR, 800, 100_000, "labels", |trial| {
        let half = trial.size / 2;
        let nested = Vec::from_iter((0..half).chain((0..half).rev()));

        for (input, labels) in [
            ("nested pairs", nested),
            ("equal labels", vec![7; 2 * half]),
        ] {
            let parts = trial.time(input, || partition_labels(&labels));
            same_items(&parts, std::slice::from_ref(&(0..2 * half)));
        }

        let labels = Vec::from_iter(0..trial.size);
        let parts = trial.time("distinct labels", || partition_labels(&labels));
        same_items(&parts, &Vec::from_iter(labels.iter().map(|&i| i..i + 1)));
    });
}
