use super::{Tree, TreeNode, seek};
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, allocations};
use shapes::Shape;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn yields_keys_in_ascending_order() {
    check(&tree("2(1, 3)"), 0);
    check(&tree("1(-, 4(3(2, -), 5))"), 0);
}

#[test]
fn skips_smaller_keys() {
    check(&tree("5(3(1, 4), 8)"), 2);
    check(&tree("2(1, 3)"), 4);
}

#[test]
fn starts_at_equal_key() {
    check(&tree("2(1, 3)"), 2);
}

#[test]
fn keeps_returning_none_after_end() {
    let root = tree("1");
    let mut cursor = seek(&root, &0);
    expect(
        format_args!("three calls to next on the tree 1"),
        [Some(&1), None, None],
        || [cursor.next(), cursor.next(), cursor.next()],
    );
}

#[test]
fn small_trees_match_sorted_list() {
    for shape in (0..=6).flat_map(Shape::all) {
        let root = grow(&shape, &mut (1..).step_by(2));
        for from in 0..=12 {
            check(&root, from);
        }
    }
}

#[test]
fn stores_only_one_path() {
    for from in [-1, 0, 12_345, 32_766, 32_767] {
        large(
            &format!("32,767 keys on 15 levels, starting at {from}"),
            45,
            move || {
                let root = balanced(0, 32_767);
                in_memory(4_096, || {
                    let mut cursor = seek(&root, &Probe::new(from));
                    for key in from.max(0)..32_767 {
                        equal(cursor.next().map(|key| *key.inner()), Some(key));
                    }
                });
            },
        );
    }
}

#[test]
fn handles_long_paths() {
    for from in [0, 1] {
        large(
            &format!("root 0 with a skewed right subtree of 300 down to 1, starting at {from}"),
            u64::MAX,
            move || {
                let root = node(
                    0,
                    None,
                    (1..=300_i64).fold(None, |below, key| node(key, below, None)),
                );
                let mut cursor = seek(&root, &from);
                for key in from..=300 {
                    equal(cursor.next(), Some(&key));
                }
            },
        );
    }
    large(
        "a right-skewed tree of 1 to 300, starting at 300",
        u64::MAX,
        || {
            let root = (1..=300_i64)
                .rev()
                .fold(None, |below, key| node(key, None, below));
            equal(seek(&root, &300).next(), Some(&300));
        },
    );
}

#[track_caller]
fn in_memory<T>(bytes: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.peak <= bytes,
        "expected peak heap usage of at most {bytes} bytes, got {}",
        did.peak
    );
    got
}

fn node<T>(value: T, left: Tree<T>, right: Tree<T>) -> Tree<T> {
    Some(Box::new(TreeNode { value, left, right }))
}

/// Parses a tree written as `value(left, right)`, with `-` for an empty subtree.
fn tree(text: &str) -> Tree<i64> {
    fn read(parts: &mut dyn Iterator<Item = &str>) -> Tree<i64> {
        let part = parts.next()?;
        let value = part.trim_end_matches('(').parse().ok()?;
        if part.ends_with('(') {
            node(value, read(parts), read(parts))
        } else {
            node(value, None, None)
        }
    }
    let text = text.replace('(', "( ").replace([',', ')'], " ");
    read(&mut text.split_whitespace())
}

fn show(root: &Tree<i64>) -> String {
    match root {
        None => "-".into(),
        Some(n) if n.left.is_none() && n.right.is_none() => n.value.to_string(),
        Some(n) => format!("{}({}, {})", n.value, show(&n.left), show(&n.right)),
    }
}

/// Builds a tree of this shape, assigning the values in in-order sequence.
fn grow(shape: &Shape, values: &mut dyn Iterator<Item = i64>) -> Tree<i64> {
    let Shape::Node(sides) = shape else {
        return None;
    };
    let left = grow(&sides.0, values);
    node(values.next()?, left, grow(&sides.1, values))
}

/// Returns the nodes in pre-order, each with its path from the root, such as "LR".
fn places(root: &Tree<i64>) -> Vec<(String, i64)> {
    let mut all = Vec::new();
    let mut open = vec![(String::new(), root)];
    while let Some((path, below)) = open.pop() {
        if let Some(n) = below {
            open.push((format!("{path}R"), &n.right));
            open.push((format!("{path}L"), &n.left));
            all.push((path, n.value));
        }
    }
    all
}

/// Builds a balanced BST with the keys `low..high`.
fn balanced(low: i64, high: i64) -> Tree<Probe<i64>> {
    if low == high {
        return None;
    }
    let middle = low.midpoint(high);
    node(
        Probe::new(middle),
        balanced(low, middle),
        balanced(middle + 1, high),
    )
}

fn check(root: &Tree<i64>, from: i64) {
    let mut keys: Vec<i64> = places(root)
        .iter()
        .map(|p| p.1)
        .filter(|&key| key >= from)
        .collect();
    keys.sort();
    expect(
        format_args!("the keys of {} starting at {from}", show(root)),
        keys,
        || seek(root, &from).take(20).copied().collect(),
    );
}
