use super::shared_prefix;
use counted::expect;

#[track_caller]
fn check(words: &[&str], expected: &str) {
    expect!(shared_prefix(words), expected, "shared_prefix({words:?})");
}

#[test]
fn finds_common_prefix() {
    check(&["flow", "flower", "flight"], "fl");
    check(&["user/7/cart", "user/7/orders", "user/9"], "user/");
    check(&["ab", "cd"], "");
    check(&["interview", "inter"], "inter");
    check(&[" a b", " a c"], " a ");
    check(&["a\n\0b", "a\n\0"], "a\n\0");
}

#[test]
fn single_word_is_its_own_prefix() {
    check(&["alone"], "alone");
    check(&["same", "same", "same"], "same");
}

#[test]
fn empty_batch_has_empty_prefix() {
    check(&[], "");
}

#[test]
fn empty_word_forces_empty_prefix() {
    check(&[""], "");
    check(&["abc", "", "abc"], "");
}

#[test]
fn a_later_word_never_makes_the_prefix_longer() {
    check(&["ab", "x", "abc"], "");
    check(&["abcd", "ab", "abcd"], "ab");
    for at in [3, 150, 1_098, 1_099] {
        let mut words = vec!["abc"; 1_100];
        words[at] = "axc";
        expect!(
            shared_prefix(&words),
            "a",
            "1,100 copies of abc, except axc at index {at}"
        );
    }
}

#[test]
fn a_character_is_never_cut_in_half() {
    check(&["é", "è"], "");
    check(&["caffé", "caffè", "caffé!"], "caff");
    check(&["日本語", "日本酒"], "日本");
    check(&["né", "né"], "né");
    check(&["aあ", "aい"], "a");
    check(&["😀😀", "😀😁"], "😀");
    check(&["a", "š"], "");
    check(&["\u{f600}", "\u{1f600}"], "");
    check(&["e\u{301}", "e"], "e");
}

#[test]
fn random_batches_match_brute_force() {
    seeded::cases(2_000, |rng| {
        let count = rng.below(4);
        let words = rng.vec(count, |rng| {
            let len = rng.below(7);
            rng.vec(len, |rng| *rng.pick(&['a', 'A', 'é', 'è']))
                .into_iter()
                .collect::<String>()
        });
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let first = words.first().copied().unwrap_or_default();
        let longest = (0..=first.len())
            .rev()
            .filter_map(|end| first.get(..end))
            .find(|prefix| words.iter().all(|word| word.starts_with(prefix)));
        check(&words, longest.unwrap_or_default());
    });
}

#[test]
fn handles_the_longest_words() {
    let prefix = "s".repeat(199);
    check(&[&format!("{prefix}a"), &format!("{prefix}b")], &prefix);
}
