use super::longest_built;
use counted::expect;
use counted::growth::{N_LOG_N, grows};
use counted::problem::equal;

#[track_caller]
fn check(words: &[&str], expected: Option<&str>) {
    expect!(longest_built(words), expected, "longest_built({words:?})");
}

#[test]
fn one_letter_word_is_buildable() {
    check(&["a"], Some("a"));
}

#[test]
fn finds_longest_buildable_word() {
    check(&["a", "ab", "abc"], Some("abc"));
    check(&["go", "gold", "g", "gol", "god", "silver"], Some("gold"));
    let long = "a".repeat(300);
    let mut words: Vec<&str> = (1..=300).map(|end| &long[..end]).collect();
    expect!(
        longest_built(&words).map(str::len),
        Some(300),
        "words of 1 to 300 a's: the length of the result"
    );
    words.remove(279);
    expect!(
        longest_built(&words).map(str::len),
        Some(279),
        "words of 1 to 300 a's, except 280: the length of the result"
    );
}

#[test]
fn every_prefix_must_be_a_word() {
    check(&["a", "abc"], Some("a"));
    check(&["b", "x", "xyz", "xyzw"], Some("b"));
    check(&["a", "abc", "abcd"], Some("a"));
}

#[test]
fn the_first_letter_must_be_a_word() {
    check(&["ab", "abc"], None);
    check(&["c", "ab", "abc"], Some("c"));
}

#[test]
fn breaks_ties_lexicographically() {
    check(&["b", "a"], Some("a"));
    check(&["x", "xb", "xa", "xc"], Some("xa"));
    check(&["b", "ba", "a", "ab"], Some("ab"));
    // Uppercase letters sort before lowercase letters.
    check(&["a", "B"], Some("B"));
}

#[test]
fn returns_none_without_buildable_word() {
    check(&[], None);
    check(&["go", "gold"], None);
}

#[test]
fn handles_duplicates_and_any_order() {
    check(&["abc", "ab", "ab", "a", "abc"], Some("abc"));
}

#[test]
fn any_ascii_character_may_occur() {
    check(&["7", "7-", "B"], Some("7-"));
    check(&["~", "~ ", "~ Z"], Some("~ Z"));
    check(&["a", "Ab"], Some("a"));
    check(&["A", "ab"], Some("A"));
    check(&["a", "a b"], Some("a"));
    for char in '\0'..='\u{7f}' {
        let word = String::from_iter([char, char]);
        check(&[&word, &word[..1]], Some(&word));
    }
}

#[test]
fn random_lists_match_brute_force() {
    seeded::cases(3_000, |rng| {
        let len = rng.below(13);
        let owned = rng.vec(len, |rng| {
            let letters = *rng.pick(&[1, 2, 2, 3, 3, 4]);
            (0..letters)
                .map(|_| *rng.pick(&['a', 'b']))
                .collect::<String>()
        });
        let words: Vec<&str> = owned.iter().map(String::as_str).collect();
        let is_built = |word: &str| (1..=word.len()).all(|end| words.contains(&&word[..end]));
        let built = words.iter().copied().filter(|word| is_built(word));
        let expected = built.min_by(|a, b| b.len().cmp(&a.len()).then(a.cmp(b)));
        check(&words, expected);
    });
}

#[test]
fn handles_many_buildable_words() {
    grows(N_LOG_N, 320, 30_000, "words", |trial| {
        let mut rng = seeded::Rng::new(trial.seed);
        let longest = rng.vec(trial.size / 20, |rng| rng.word(20));
        let mut words: Vec<&str> = longest
            .iter()
            .flat_map(|word| (1..=20).map(move |end| &word[..end]))
            .collect();
        rng.shuffle(&mut words);

        let got = trial.time("all prefixes of some 20-letter words", || {
            longest_built(&words)
        });
        equal(got, longest.iter().min().map(String::as_str));
    });
}

#[test]
fn handles_many_unbuildable_words() {
    grows(N_LOG_N, 320, 40_000, "words", |trial| {
        let mut rng = seeded::Rng::new(trial.seed);
        let alone = rng.vec(trial.size, |rng| rng.word(20));
        let mut words: Vec<&str> = alone.iter().map(String::as_str).collect();
        words.push("a");

        let input = "20-letter words without their prefixes, and \"a\"";
        equal(trial.time(input, || longest_built(&words)), Some("a"));
    });
}
