use super::{Tree, TreeNode, zigzag};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use seeded::cases;
use shapes::Shape;
use std::fmt::Debug;

#[test]
fn returns_one_list_per_level() {
    check(None);
    check(tree("1"));
    check(tree("1(1(-, 3), -)"));
}

#[test]
fn reads_second_level_right_to_left() {
    check(tree("1(2, 3)"));
}

#[test]
fn reads_third_level_left_to_right() {
    check(tree("1(2(4, 5), 3(-, 6))"));
}

#[test]
fn small_trees_match_grouping_by_depth() {
    for shape in (0..=7).flat_map(Shape::all) {
        check(grow(&shape, &mut (1..)));
    }
    cases(100, |rng| {
        check(grow(
            &Shape::random(20, rng),
            &mut (1..).map(|i| i * 7 % 11),
        ))
    });
}

#[test]
fn traverses_tree_once() {
    for side in ["left", "right"] {
        large(
            &format!("a {side}-skewed tree of 2,000 nodes"),
            100_000,
            move || equal_lists(zigzag(&chain(2_000, side, |_| 7)), vec![vec![&7]; 2_000]),
        );
    }
}

#[test]
fn handles_wide_and_deep_trees() {
    fn full(i: i64) -> Tree<i64> {
        if i < 1_024 {
            node(i, full(2 * i), full(2 * i + 1))
        } else {
            None
        }
    }
    large(
        "ten full levels, numbered from 1 in level order",
        50 * 1_023,
        || {
            let root = full(1);
            let rows = zigzag(&root);
            equal_lists(
                rows.iter().map(Vec::len).collect(),
                (0..10).map(|depth| 1 << depth).collect(),
            );
            equal_lists(
                rows[9].iter().map(|value| **value).collect(),
                (512..1_024).rev().collect(),
            );
        },
    );
    large(
        "root 0 with skewed subtrees of 300 ones and 300 twos",
        50 * 601,
        || {
            let root = node(0, chain(300, "left", |_| 1), chain(300, "right", |_| 2));
            let mut rows = vec![vec![&0]];
            for _ in 0..150 {
                rows.extend([vec![&2, &1], vec![&1, &2]]);
            }
            equal_lists(zigzag(&root), rows);
        },
    );
}

#[track_caller]
fn equal_lists<T: PartialEq + Debug>(got: Vec<T>, expected: Vec<T>) {
    for at in 0..got.len().max(expected.len()) {
        let (got, expected) = (got.get(at), expected.get(at));
        assert!(
            got == expected,
            "index {at}: expected {expected:?}, got {got:?}"
        );
    }
}

fn node<T>(value: T, left: Tree<T>, right: Tree<T>) -> Tree<T> {
    Some(CountedBox::new(TreeNode { value, left, right }))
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

/// Builds a tree of `n` nodes skewed to one side. `value` maps each depth to a value.
fn chain<T>(n: i64, side: &str, value: impl Fn(i64) -> T) -> Tree<T> {
    (0..n).rev().fold(None, |below, depth| match side {
        "left" => node(value(depth), below, None),
        _ => node(value(depth), None, below),
    })
}

fn check(root: Tree<i64>) {
    let all = places(&root);
    let mut rows: Vec<Vec<&i64>> = Vec::new();
    for (path, value) in &all {
        let depth = path.len();
        rows.resize(rows.len().max(depth + 1), vec![]);
        if depth % 2 == 1 {
            rows[depth].insert(0, value);
        } else {
            rows[depth].push(value);
        }
    }
    expect(format_args!("zigzag of {}", show(&root)), rows, || {
        zigzag(&root)
    });
}
