use super::{Mismatch, Tree, TreeNode, rebuild};
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use shapes::Shape;
use std::collections::BTreeSet;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn node<T>(value: T, left: Tree<T>, right: Tree<T>) -> Tree<T> {
    Some(Box::new(TreeNode { value, left, right }))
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

fn by_level(root: &Tree<i64>) -> Vec<i64> {
    let mut all = places(root);
    all.sort_by_key(|p| p.0.len());
    all.iter().map(|p| p.1).collect()
}

fn check(levels: &[i64], in_order: &[i64], expected: Option<&str>) {
    expect(
        format_args!("rebuild({levels:?}, {in_order:?})"),
        expected.map(String::from).ok_or(Mismatch),
        || rebuild(levels, in_order).map(|root| show(&root)),
    );
}

#[test]
fn tree_matches_both_traversals() {
    check(&[], &[], Some("-"));
    check(&[1, 2, 3, 4], &[2, 4, 1, 3], Some("1(2(-, 4), 3)"));
}

#[test]
fn rejects_different_lengths_or_values() {
    check(&[1], &[1, 2], None);
    check(&[1, 2], &[1], None);
    check(&[1], &[2], None);
}

#[test]
fn rejects_inconsistent_traversals() {
    check(&[1, 3, 2], &[2, 1, 3], None);
    check(&[1, 2, 4, 3], &[2, 4, 1, 3], None);
}

#[test]
fn rejects_duplicate_values() {
    check(&[1, 1], &[1, 1], None);
}

#[test]
fn rebuilds_all_small_trees() {
    for shape in (0..=7).flat_map(Shape::all) {
        let root = grow(&shape, &mut (0..));
        check(
            &by_level(&root),
            &Vec::from_iter(0..shape.size() as i64),
            Some(&show(&root)),
        );
    }
}

#[test]
fn short_lists_match_brute_force() {
    let all = lists(5, &[1, 2, 3, 4, 5]);
    for in_order in lists(3, &[1, 2, 3])
        .into_iter()
        .chain([vec![3, 1, 5, 2, 4]])
    {
        let n = in_order.len();
        let different = BTreeSet::from_iter(&in_order).len() == n;
        let trees: Vec<_> = Shape::all(n)
            .iter()
            .map(|shape| grow(shape, &mut in_order.iter().copied()))
            .map(|root| (by_level(&root), show(&root)))
            .collect();
        for levels in all.iter().take_while(|levels| levels.len() <= n.max(3)) {
            check(
                levels,
                &in_order,
                trees
                    .iter()
                    .find(|t| different && t.0 == *levels)
                    .map(|t| t.1.as_str()),
            );
        }
    }
}

#[test]
fn does_not_scan_lists_repeatedly() {
    for (side, in_order) in [
        ("left", probes((0..2_000).rev())),
        ("right", probes(0..2_000)),
    ] {
        large(
            &format!("a {side}-skewed tree of 2,000 nodes"),
            60_000,
            move || {
                let mut rest = rebuild(&probes(0..2_000), &in_order).expect("expected a tree");
                for value in 0..2_000 {
                    equal(rest.as_ref().map(|n| *n.value.inner()), Some(value));
                    rest = rest.and_then(|n| if side == "left" { n.left } else { n.right });
                }
            },
        );
    }
}

/// A number whose hash collides with every other number's.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Clash(u8);

impl std::hash::Hash for Clash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_u8(0);
    }
}

#[test]
fn handles_hash_collisions() {
    for (in_order, fits) in [([2, 1], true), ([3, 1], false)] {
        expect(
            format_args!("whether [1, 2] and {in_order:?} produce a tree when all hashes collide"),
            fits,
            || rebuild(&[1, 2].map(Clash), &in_order.map(Clash)).is_ok(),
        );
    }
}
