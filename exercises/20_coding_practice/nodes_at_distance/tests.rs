use super::{Tree, TreeNode, at_distance};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use shapes::Shape;
use std::fmt::Debug;

#[test]
fn returns_descendants() {
    expect(
        format_args!("1 edge from 1 in 1(3, 2), sorted"),
        vec![2, 3],
        || sorted_values(&tree("1(3, 2)"), 1, 1),
    );

    check(&tree("-1(4294967296(7, -), 0(-9, 10))"), 0, 1);
    check(&tree("-1(4294967296, 1)"), -1, 1);
    check(&tree("1(3, 2)"), 1, 65_537);
}

#[test]
fn path_can_go_up_then_down() {
    check(&tree("1(2(4, 5), 3)"), 4, 2);
    check(&tree("1(2(4, 5), 3)"), 3, 3);
}

#[test]
fn distance_zero_returns_start() {
    check(&tree("1(2, 3)"), 2, 0);
}

#[test]
fn small_trees_match_brute_force() {
    for shape in (0..=6).flat_map(Shape::all) {
        let root = grow(&shape, &mut (1..).map(|i| i * 3 % 7));
        for (_, from) in places(&root) {
            for k in 0..=shape.size() {
                check(&root, from, k);
            }
        }
    }
}

#[test]
fn does_not_search_subtrees_repeatedly() {
    for side in ["left", "right"] {
        large(
            &format!("500 edges from the middle of a {side}-skewed tree of 2,000 nodes"),
            100_000,
            move || {
                equal_lists(
                    sorted_values(&chain(2_000, side, |i| i), 1_000, 500),
                    vec![500, 1_500],
                )
            },
        );
    }
}

/// Returns your result in ascending order.
fn sorted_values(root: &Tree<i64>, from: i64, k: usize) -> Vec<i64> {
    let mut values = at_distance(root, from, k);
    values.sort();
    values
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

/// Returns the length of the common prefix of two paths from the root.
fn common(a: &str, b: &str) -> usize {
    a.bytes().zip(b.bytes()).take_while(|(x, y)| x == y).count()
}

/// Builds a tree of `n` nodes skewed to one side. `value` maps each depth to a value.
fn chain<T>(n: i64, side: &str, value: impl Fn(i64) -> T) -> Tree<T> {
    (0..n).rev().fold(None, |below, depth| match side {
        "left" => node(value(depth), below, None),
        _ => node(value(depth), None, below),
    })
}

fn check(root: &Tree<i64>, from: i64, k: usize) {
    let all = places(root);
    let start = all.iter().find(|p| p.1 == from);
    let distance = |a: &str, b: &str| a.len() + b.len() - 2 * common(a, b);
    let mut expected: Vec<i64> = all
        .iter()
        .filter(|p| start.is_some_and(|s| distance(&s.0, &p.0) == k))
        .map(|p| p.1)
        .collect();
    expected.sort();
    expect(
        format_args!("{k} edges from {from} in {}, sorted", show(root)),
        expected,
        || sorted_values(root, from, k),
    );
}
