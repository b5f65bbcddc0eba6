use super::spiral_order;
use counted::problem::{expect, large, same_items};
use counted::{allocations, big_stack};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn solves_the_example() {
    let matrix = [vec![1, 2, 3, 4], vec![5, 6, 7, 8], vec![9, 10, 11, 12]];
    expect(
        format_args!("spiral_order({matrix:?})"),
        vec![1, 2, 3, 4, 8, 12, 11, 10, 9, 5, 6, 7],
        || spiral_order(&matrix),
    );
}

#[test]
fn reads_square_matrix_clockwise() {
    check(2, 2);
    check(4, 4);
}

#[test]
fn handles_empty_matrix() {
    check(0, 0);
    check(3, 0);
}

#[test]
fn reads_single_row_or_column_once() {
    check(1, 3);
    check(3, 1);
}

#[test]
fn reads_rectangular_matrix() {
    check(3, 4);
    check(4, 3);
}

#[test]
fn all_small_shapes_match_simulation() {
    for rows in 0..=7 {
        for columns in 0..=7 {
            check(rows, columns);
        }
    }
}

#[test]
fn does_not_copy_the_matrix_for_every_side() {
    large("300 rows and 300 columns", || {
        let matrix = numbered(300, 300);
        let (cells, heap) = big_stack(|| allocations(|| spiral_order(&matrix)));
        same_items(&cells, &simulate(300, 300));

        let per_cell = heap.bytes / (300 * 300);
        assert!(
            per_cell <= 400,
            "expected at most 400 allocated bytes per cell, got {per_cell}"
        );
    });
}

fn numbered(rows: usize, columns: usize) -> Vec<Vec<usize>> {
    (0..rows)
        .map(|r| (1..=columns).map(|c| r * columns + c).collect())
        .collect()
}

/// Moves straight ahead and turns right at an edge or at a visited cell.
fn simulate(rows: usize, columns: usize) -> Vec<usize> {
    let mut visited = vec![vec![false; columns]; rows];
    let (mut r, mut c, mut dr, mut dc) = (0_usize, 0_usize, 0, 1);
    let mut order = Vec::new();
    for _ in 0..rows * columns {
        visited[r][c] = true;
        order.push(r * columns + c + 1);
        let (next_r, next_c) = (r.wrapping_add_signed(dr), c.wrapping_add_signed(dc));
        if next_r >= rows || next_c >= columns || visited[next_r][next_c] {
            (dr, dc) = (dc, -dr);
        }
        (r, c) = (r.wrapping_add_signed(dr), c.wrapping_add_signed(dc));
    }
    order
}

fn check(rows: usize, columns: usize) {
    let matrix = numbered(rows, columns);
    expect(
        format_args!("spiral_order({matrix:?})"),
        simulate(rows, columns),
        || spiral_order(&matrix),
    );
}
