use super::{Tree, TreeNode, columns};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use seeded::cases;
use shapes::Shape;
use std::fmt::Debug;

#[test]
fn orders_columns_left_to_right() {
    check(None);
    check(tree("1(2, 3)"));
}

#[test]
fn orders_each_column_top_to_bottom() {
    check(tree("1(2(-, 4(-, 5)), 3)"));
    check(tree("1(2, 3(4(5, -), -))"));
}

#[test]
fn left_subtree_comes_first_on_ties() {
    check(tree("1(2(-, 9), 3(4, -))"));
}

#[test]
fn small_trees_match_sorting_by_position() {
    for shape in (0..=7).flat_map(Shape::all) {
        check(grow(&shape, &mut (1..)));
    }
    cases(40, |rng| {
        check(grow(&Shape::random(rng.size(), rng), &mut (1..)))
    });
}

#[test]
fn traverses_tree_once() {
    for side in ["left", "right"] {
        large(
            &format!("a {side}-skewed tree of 2,000 nodes"),
            100_000,
            move || equal_lists(columns(&chain(2_000, side, |_| 7)), vec![vec![&7]; 2_000]),
        );
    }
}

#[test]
fn handles_long_columns() {
    large(
        "the middle column of two zigzags that meet 150 times",
        50 * 601,
        || {
            let (mut left, mut right) = (None, None);
            for i in (1..=150_i64).rev() {
                // The zigzags cross halfway down, so the last turns alone don't determine the
                // order.
                let (on_left, on_right) = if i <= 75 {
                    (2 * i - 1, 2 * i)
                } else {
                    (2 * i, 2 * i - 1)
                };
                let (below_left, below_right) = if i == 75 {
                    ((None, right), (left, None))
                } else {
                    ((left, None), (None, right))
                };
                left = node(-1, None, node(on_left, below_left.0, below_left.1));
                right = node(-1, node(on_right, below_right.0, below_right.1), None);
            }
            let root = node(0, left, right);
            let middle = columns(&root).into_iter().nth(1).unwrap_or_default();
            equal_lists(middle.into_iter().copied().collect(), (0..=300).collect());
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
    let column = |path: &str| {
        path.bytes()
            .map(|turn| if turn == b'L' { -1 } else { 1 })
            .sum::<i32>()
    };
    let mut all = places(&root);
    all.sort_by_key(|(path, _)| (column(path), path.len()));
    let expected = all
        .chunk_by(|a, b| column(&a.0) == column(&b.0))
        .map(|nodes| nodes.iter().map(|n| &n.1).collect())
        .collect();
    expect(format_args!("columns of {}", show(&root)), expected, || {
        columns(&root)
    });
}
