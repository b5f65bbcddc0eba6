use super::{Answer, Links};
use counted::{expect, lines_with};

#[test]
fn each_new_key_creates_a_link() {
    check(&[("k1", "a"), ("k2", "b"), ("k3", "a")]);
}

#[test]
fn retry_creates_nothing() {
    check(&[("k1", "a"), ("k1", "a"), ("k2", "b")]);
}

#[test]
fn a_reused_key_changes_nothing() {
    check(&[("k1", "a"), ("k1", "b"), ("k1", "a")]);
}

#[test]
fn keys_and_targets_are_compared_exactly() {
    for (a, b) in [("a", "a "), ("a", " a"), ("a", "a/"), ("a", ""), ("é", "è")] {
        for (a, b) in [(a, b), (b, a)] {
            check(&[(a, a), (a, b), (b, b), (a, a)]);
        }
    }
    for (long_key, long_target) in [("ab", "bc"), ("a:b", "b:c")] {
        check(&[("a", long_target), (long_key, "x"), (long_key, "c")]);
    }
}

#[test]
fn old_keys_are_remembered() {
    let mut links = Links::default();
    for key in 0..1_100 {
        links.create(&key.to_string(), "a");
    }
    for code in [0, 1_099] {
        let got = links.create(&code.to_string(), "a");
        assert!(
            got == Answer::Created(code),
            "keys 0 to 1099, then {code} again: expected Created({code}), got {got:?}"
        );
    }
}

#[test]
fn all_short_sequences_follow_the_rules() {
    for number in 0..6usize.pow(5) {
        check(&[1, 6, 36, 216, 1296].map(|place| {
            (
                ["k", "K", ""][number / place % 3],
                ["a", "A"][number / place % 2],
            )
        }));
    }
}

#[track_caller]
fn check(calls: &[(&str, &str)]) {
    let (mut links, mut keys, mut targets) = (Links::default(), vec![], vec![]);
    for (i, &(key, target)) in calls.iter().enumerate() {
        if !keys.contains(&key) {
            keys.push(key);
            targets.push(target);
        }
        let code = keys.iter().position(|&known| known == key).unwrap();
        let expected = if targets[code] == target {
            Answer::Created(code)
        } else {
            Answer::KeyReused
        };
        let done = lines_with(&calls[..=i], |(key, target)| {
            format!("create(key: {key:?}, target: {target:?})")
        });
        expect!(links.create(key, target), expected, "{done}");
        expect!(&links.targets, &targets, "{done}\nthe stored targets");
    }
}
