use super::whole_root;
use counted::growth::{Complexity, grows};
use counted::{ends, expect};

#[track_caller]
fn check(x: u64) {
    expect!(whole_root(x), x.isqrt(), "whole_root({x})");
}

#[test]
fn returns_root_of_perfect_square() {
    ends(|doing| {
        for root in [2, 3, 4, 5, 10, 1_000] {
            doing.note(|| format!("whole_root({})", root * root));
            expect!(whole_root(root * root), root, "whole_root({})", root * root);
        }
    });
}

#[test]
fn rounds_down_between_squares() {
    ends(|doing| {
        for (x, root) in [(2, 1), (3, 1), (5, 2), (8, 2), (15, 3), (17, 4), (99, 9)] {
            doing.note(|| format!("whole_root({x})"));
            expect!(whole_root(x), root, "whole_root({x})");
        }
    });
}

#[test]
fn zero_and_one_are_their_own_roots() {
    ends(|doing| {
        for x in [0, 1] {
            doing.note(|| format!("whole_root({x})"));
            expect!(whole_root(x), x, "whole_root({x})");
        }
    });
}

#[test]
fn small_numbers_match_linear_search() {
    ends(|doing| {
        let mut root = 1;
        for x in 2..=100_000 {
            doing.note(|| format!("whole_root({x})"));
            if (root + 1) * (root + 1) <= x {
                root += 1;
            }
            expect!(whole_root(x), root, "whole_root({x})");
        }
    });
}

#[test]
fn large_numbers_are_exact_and_fast() {
    ends(|doing| {
        doing.note(|| "numbers close to 2^31".into());
        for root in [32_767, 32_768, 46_339, 46_340] {
            (root * root - 1..=root * root + 1).for_each(check);
        }
        for i in 0..100 {
            check((1 << 31) - 1 - 600_007 * i);
        }
    });

    let rule = Complexity::new("O(log x)", f64::log2);
    grows(rule, 100, (1 << 31) - 1, "tiles", |trial| {
        trial.time("10,000 calls with that number", || {
            (0..10_000).for_each(|_| check(trial.size as u64));
        });
    });
}
