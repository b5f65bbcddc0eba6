use super::{Tree, TreeNode, shared_parent};
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use shapes::Shape;

#[test]
fn finds_deepest_common_ancestor() {
    let root = tree("1(2(4, 5), 3)");
    expect(format_args!("4 and 5 in 1(2(4, 5), 3)"), Some(&2), || {
        shared_parent(&root, &4, &5)
    });
    check(&root, 4, 3);
}

#[test]
fn one_value_can_be_ancestor_of_other() {
    check(&tree("1(2(4, 5), 3)"), 2, 5);
}

#[test]
fn handles_equal_values() {
    check(&tree("1(2, 3)"), 3, 3);
}

#[test]
fn small_trees_match_brute_force() {
    for shape in (0..=6).flat_map(Shape::all) {
        let root = grow(&shape, &mut (1..));
        for (_, a) in places(&root) {
            for (_, b) in places(&root) {
                check(&root, a, b);
            }
        }
    }
}

#[test]
fn does_not_search_subtrees_repeatedly() {
    for side in ["left", "right"] {
        large(
            &format!("the two deepest nodes of a {side}-skewed tree of 2,000 nodes"),
            16_000,
            move || {
                let root = chain(2_000, side, Probe::new);
                equal(
                    shared_parent(&root, &Probe::new(1_999), &Probe::new(1_998)).map(Probe::inner),
                    Some(&1_998),
                );
            },
        );
    }
    for (a, b, expected) in [(1_999, 1_999, Some(&1_999)), (1_999, 0, Some(&0))] {
        large(
            &format!("{a} and {b} in a skewed tree with the values 0 to 1999"),
            16_000,
            move || {
                let root = chain(2_000, "left", Probe::new);
                equal(
                    shared_parent(&root, &Probe::new(a), &Probe::new(b)).map(Probe::inner),
                    expected,
                );
            },
        );
    }
}

#[test]
fn handles_distant_nodes() {
    large(
        "the leaves of two skewed subtrees of 1,000 nodes under one root",
        8 * 2_001,
        || {
            let left = chain(1_000, "left", |depth| Probe::new(-1 - depth));
            let right = chain(1_000, "right", |depth| Probe::new(1 + depth));
            let root = node(Probe::new(0), left, right);
            equal(
                shared_parent(&root, &Probe::new(-1_000), &Probe::new(1_000)).map(Probe::inner),
                Some(&0),
            );
        },
    );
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

/// Builds a tree of `n` nodes skewed to one side. `value` maps each depth to a value.
fn chain<T>(n: i64, side: &str, value: impl Fn(i64) -> T) -> Tree<T> {
    (0..n).rev().fold(None, |below, depth| match side {
        "left" => node(value(depth), below, None),
        _ => node(value(depth), None, below),
    })
}

fn check(root: &Tree<i64>, a: i64, b: i64) {
    let all = places(root);
    let holds = |top: &str, value| all.iter().any(|p| p.1 == value && p.0.starts_with(top));
    let expected = all
        .iter()
        .rfind(|p| holds(&p.0, a) && holds(&p.0, b))
        .map(|p| &p.1);
    expect(
        format_args!("{a} and {b} in {}", show(root)),
        expected,
        || shared_parent(root, &a, &b),
    );
}
