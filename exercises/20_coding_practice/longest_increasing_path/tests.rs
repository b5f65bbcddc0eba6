use super::longest_increasing_path;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

fn brute_force(heights: &[Vec<u32>], from: Option<(usize, usize)>) -> usize {
    let mut longest = 0;
    for (y, row) in heights.iter().enumerate() {
        for (x, &height) in row.iter().enumerate() {
            if from
                .is_none_or(|(r, c)| r.abs_diff(y) + c.abs_diff(x) == 1 && height > heights[r][c])
            {
                longest = longest.max(1 + brute_force(heights, Some((y, x))));
            }
        }
    }
    longest
}

fn check(heights: &[Vec<u32>]) {
    expect(
        format_args!("longest_increasing_path({heights:?})"),
        brute_force(heights, None),
        || longest_increasing_path(heights),
    );
}

#[test]
fn handles_zero_and_one_cell() {
    check(&[]);
    check(&[vec![]]);
    check(&[vec![7]]);
}

#[test]
fn follows_a_row_in_both_directions() {
    check(&[vec![0, 2, u32::MAX]]);
    check(&[vec![u32::MAX, 2, 0]]);
}

#[test]
fn does_not_move_diagonally() {
    check(&[vec![1, 9], vec![8, 2]]);
}

#[test]
fn follows_a_spiral() {
    check(&[vec![1, 2, 3], vec![8, 9, 4], vec![7, 6, 5]]);
}

#[test]
fn equal_heights_end_a_path() {
    check(&[vec![4, 4]]);
    check(&[vec![5, 8, 7], vec![5, 3, 4], vec![6, 1, 4]]);
}

#[test]
fn all_small_grids_match_brute_force() {
    for code in 0..729 {
        check(&[[1, 3, 9], [27, 81, 243]].map(|row| row.map(|unit| code / unit % 3).to_vec()));
    }
}

#[test]
fn random_grids_match_brute_force() {
    cases(100, |rng| {
        check(&rng.vec(4, |rng| rng.vec(4, |rng| rng.range(0..12))))
    });
}

#[test]
fn handles_large_grids() {
    grows(LINEAR, 256, 22_500, "cells", |trial| {
        let side = trial.size.isqrt();
        let grid = |height: &dyn Fn(usize, usize) -> usize| -> Vec<Vec<u32>> {
            (0..side)
                .map(|r| (0..side).map(|c| height(r, c) as u32).collect())
                .collect()
        };
        let slope = grid(&|r, c| r + c);
        let winding = grid(&|r, c| side * r + [c, side - 1 - c][r % 2]);

        for (input, heights, expected) in [
            ("an even slope", slope, 2 * side - 1),
            ("a path that winds through every cell", winding, side * side),
        ] {
            equal(
                trial.time(input, || longest_increasing_path(&heights)),
                expected,
            );
        }
    });
}
