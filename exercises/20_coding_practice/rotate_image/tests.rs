use super::rotate_clockwise;
use counted::allocations;
use counted::problem::{expect, large, same_items};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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

fn rotated(n: usize) -> Vec<usize> {
    (0..n * n).map(|i| (n - 1 - i % n) * n + i / n).collect()
}

fn check(n: usize) {
    let image: Vec<usize> = (0..n * n).collect();
    expect(
        format_args!("rotate_clockwise({image:?}, {n})"),
        rotated(n),
        || {
            let mut pixels = image.clone();
            rotate_clockwise(&mut pixels, n);
            pixels
        },
    );
}

#[test]
fn handles_empty_image_and_single_pixel() {
    check(0);
    check(1);
}

#[test]
fn rotates_even_sizes() {
    for n in [2, 4, 6, 8] {
        check(n);
    }
}

#[test]
fn rotates_odd_sizes() {
    for n in [3, 5, 7, 9] {
        check(n);
    }
}

#[test]
fn four_rotations_restore_the_image() {
    let image = ["a", "b", "c", "d"].map(String::from);
    expect(
        format_args!("rotating {image:?} four times"),
        image.clone(),
        || {
            let mut pixels = image.clone();
            for _ in 0..4 {
                rotate_clockwise(&mut pixels, 2);
            }
            pixels
        },
    );
}

#[test]
fn rotates_large_image_in_place() {
    large("an image of 1,000 by 1,000 pixels", || {
        let mut pixels: Vec<usize> = (0..1_000_000).collect();
        allocating(0, || rotate_clockwise(&mut pixels, 1_000));
        same_items(&pixels, &rotated(1_000));
    });
}
