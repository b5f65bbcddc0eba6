use super::whole_root;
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
fn intermediate_values_do_not_overflow() {
    ends(|doing| {
        for k in 33..=40 {
            for x in (1_u64 << k) - 1..=(1 << k) + 1 {
                doing.note(|| format!("whole_root({x})"));
                check(x);
            }
        }
    });
}

#[test]
fn just_below_a_large_square_the_root_is_not_rounded_up() {
    ends(|doing| {
        doing.note(|| "whole_root(2^62 - 1)".into());
        expect!(
            whole_root((1 << 62) - 1),
            (1 << 31) - 1,
            "whole_root(2^62 - 1)"
        );
    });
}

#[test]
fn large_numbers_are_exact_and_fast() {
    ends(|doing| {
        let mut checked = |x| {
            doing.note(|| format!("whole_root({x})"));
            check(x);
        };
        for k in 20..32 {
            for root in (1_u64 << k) - 1..=(1 << k) + 1 {
                (root * root - 1..=root * root + 1).for_each(&mut checked);
            }
        }
        seeded::cases(3_000, |rng| checked(rng.next_u64() >> rng.below(60)));
        (1..=100_000).for_each(|i| checked(u64::MAX / 100_001 * i));
    });
}

#[test]
fn the_largest_numbers_have_the_largest_root() {
    ends(|doing| {
        let largest = u64::from(u32::MAX);
        for x in [
            largest * largest - 1,
            largest * largest,
            largest * largest + 1,
            u64::MAX - 1,
            u64::MAX,
        ] {
            doing.note(|| format!("whole_root({x})"));
            check(x);
        }
    });
}
