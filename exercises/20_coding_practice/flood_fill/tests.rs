use super::fill;
use counted::growth::{LINEAR, grows};
use counted::{big_stack, ends, expect, no_panic};

#[track_caller]
fn check<const R: usize, const C: usize>(
    image: [[u8; C]; R],
    (row, col, color): (usize, usize, u8),
    expected: [[u8; C]; R],
) {
    let mut filled: Vec<Vec<u8>> = image.iter().map(|cells| cells.to_vec()).collect();
    let call = format_args!("fill({image:?}, row: {row}, col: {col}, color: {color})");
    no_panic!(fill(&mut filled, row, col, color), "{call}");
    expect!(filled, expected, "{call}");
}

#[test]
fn recolors_single_cell() {
    check([[1]], (0, 0, 7), [[7]]);
}

#[test]
fn recolors_whole_region() {
    check(
        [[1, 1, 1], [0, 0, 1], [1, 1, 1]],
        (2, 0, 7),
        [[7, 7, 7], [0, 0, 7], [7, 7, 7]],
    );
    check(
        [[1, 1, 0], [0, 1, 0], [1, 0, 0]],
        (0, 0, 7),
        [[7, 7, 0], [0, 7, 0], [1, 0, 0]],
    );
}

#[test]
fn leaves_other_colors_unchanged() {
    check(
        [[1, 2, 1], [2, 2, 2], [1, 2, 1]],
        (1, 1, 1),
        [[1, 1, 1], [1, 1, 1], [1, 1, 1]],
    );
    check(
        [[1, 2, 1], [2, 3, 2], [1, 2, 1]],
        (1, 1, 1),
        [[1, 2, 1], [2, 1, 2], [1, 2, 1]],
    );
    for old in 0..=u8::MAX {
        let (new, other) = (old ^ 1, old ^ 128);
        check([[old, old, other]], (0, 0, new), [[new, new, other]]);
    }
}

#[test]
fn diagonal_neighbors_are_not_connected() {
    check([[1, 0], [0, 1]], (0, 0, 7), [[7, 0], [0, 1]]);
    check([[0, 1], [1, 0]], (0, 1, 7), [[0, 7], [1, 0]]);
}

#[test]
fn an_image_may_be_wide_or_tall() {
    check([[1, 1, 0, 1, 1]], (0, 4, 7), [[1, 1, 0, 7, 7]]);
    check(
        [[1, 1, 1, 1], [0, 0, 0, 1]],
        (0, 0, 7),
        [[7, 7, 7, 7], [0, 0, 0, 7]],
    );
    check(
        [[1], [1], [0], [1], [1]],
        (4, 0, 7),
        [[1], [1], [0], [7], [7]],
    );
}

#[test]
fn filling_with_same_color_changes_nothing() {
    ends(|doing| {
        doing.note(|| "fill([[1, 1]], 0, 0, 1)".into());
        check([[1, 1]], (0, 0, 1), [[1, 1]]);
    });
}

/// Reference solution: makes passes over the whole image until nothing changes.
fn by_passes(image: &[Vec<u8>], row: usize, col: usize, color: u8) -> Vec<Vec<u8>> {
    let old = image[row][col];
    let mut area = vec![(row, col)];
    loop {
        let near = |r: usize, c: usize| {
            area.iter()
                .any(|&(x, y)| r.abs_diff(x) + c.abs_diff(y) == 1)
        };
        let all = (0..image.len()).flat_map(|r| (0..image[r].len()).map(move |c| (r, c)));
        let new =
            |&(r, c): &(usize, usize)| image[r][c] == old && !area.contains(&(r, c)) && near(r, c);
        let more: Vec<(usize, usize)> = all.filter(new).collect();
        if more.is_empty() {
            let mut filled = image.to_vec();
            area.into_iter().for_each(|(r, c)| filled[r][c] = color);
            return filled;
        }
        area.extend(more);
    }
}

#[test]
fn all_small_images_match_reference() {
    ends(|doing| {
        for code in 0..512_u32 {
            let image: Vec<Vec<u8>> = (0..3)
                .map(|r| (0..3).map(|c| (code >> (3 * r + c) & 1) as u8).collect())
                .collect();
            for (row, col) in (0..9).map(|i| (i / 3, i % 3)) {
                for color in [1 - image[row][col], 7] {
                    doing.note(|| format!("fill({image:?}, {row}, {col}, {color})"));
                    let mut filled = image.clone();
                    fill(&mut filled, row, col, color);
                    expect!(
                        filled,
                        by_passes(&image, row, col, color),
                        "fill({image:?}, {row}, {col}, {color})"
                    );
                }
            }
        }
    });
}

#[test]
fn very_long_corridors_are_filled() {
    grows(LINEAR, 1_000, 128_000, "cells", |trial| {
        let side = trial.size.isqrt();
        // Rows 0, 2, 4, ... are open and are joined by single cells at alternating ends, starting
        // on the right.
        let open = |row: usize, col: usize| {
            row.is_multiple_of(2) || col == if row % 4 == 1 { side - 1 } else { 0 }
        };
        let image = |color: u8| -> Vec<Vec<u8>> {
            (0..side)
                .map(|row| {
                    (0..side)
                        .map(|col| if open(row, col) { color } else { 0 })
                        .collect()
                })
                .collect()
        };

        let mut filled = image(1);
        trial.time("a corridor that winds through a square grid", || {
            fill(&mut filled, 0, 0, 7)
        });
        for (row, expected) in image(7).iter().enumerate() {
            for (column, color) in expected.iter().enumerate() {
                expect!(filled[row][column], *color, "row {row}, column {column}");
            }
        }
    });
}

#[test]
fn a_long_corridor_may_be_straight() {
    ends(|doing| {
        for (rows, cols) in [(1, 100_000), (100_000, 1)] {
            let what = format!("fill of {rows} by {cols} cells of one color from 0, 0");
            doing.note(|| what.clone());
            let mut image = vec![vec![1; cols]; rows];
            big_stack(|| fill(&mut image, 0, 0, 7));
            expect!(
                image.iter().flatten().filter(|cell| **cell == 7).count(),
                100_000,
                "{what}: painted cells"
            );
        }
    });
}

#[test]
fn open_region_takes_constant_time_per_cell() {
    ends(|doing| {
        let what = "fill of 40 by 40 cells of one color from 0, 0";
        doing.note(|| what.into());
        let mut image = vec![vec![1; 40]; 40];
        big_stack(|| fill(&mut image, 0, 0, 7));
        expect!(
            image.iter().flatten().filter(|cell| **cell == 7).count(),
            1_600,
            "{what}: painted cells"
        );
    });
}
