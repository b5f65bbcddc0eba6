use super::spiral_order;
use counted::allocations;
use counted::problem::{expect, large, same_items};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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
fn does_not_copy_the_matrix() {
    large("120 rows and 150 columns", || {
        let matrix = numbered(120, 150);
        same_items(
            &allocating(32, || spiral_order(&matrix)),
            &simulate(120, 150),
        );
    });
}

/// Checks that a call makes at most `limit` heap allocations.
#[track_caller]
fn allocating<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.calls <= limit,
        "expected at most {limit} allocations, got {}",
        did.calls
    );
    got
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
