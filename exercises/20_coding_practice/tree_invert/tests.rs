use super::{Tree, TreeNode, invert};
use counted::{big_stack, expect, no_panic};
use std::collections::BTreeMap;

fn node<T>(value: T, left: Tree<T>, right: Tree<T>) -> Tree<T> {
    Some(Box::new(TreeNode { value, left, right }))
}

fn leaf<T>(value: T) -> Tree<T> {
    node(value, None, None)
}

/// Formats a tree as `value(left, right)`, with `-` for an empty subtree.
fn show<T: std::fmt::Debug>(tree: &Tree<T>) -> String {
    match tree {
        None => "-".into(),
        Some(node) if node.left.is_none() && node.right.is_none() => format!("{:?}", node.value),
        Some(node) => format!(
            "{:?}({}, {})",
            node.value,
            show(&node.left),
            show(&node.right)
        ),
    }
}

#[track_caller]
fn check(mut tree: Tree<u32>, expected: &str) {
    let before = show(&tree);
    no_panic!(invert(&mut tree), "{before} inverted");
    expect!(show(&tree), expected, "{before} inverted");
}

#[test]
fn swaps_two_children() {
    check(node(2, leaf(1), leaf(3)), "2(3, 1)");
}

#[test]
fn moves_single_child_to_other_side() {
    check(node(2, leaf(1), None), "2(-, 1)");
    check(node(2, None, leaf(1)), "2(1, -)");
}

#[test]
fn empty_tree_stays_empty() {
    check(None, "-");
    check(leaf(1), "1");
}

#[test]
fn all_levels_are_mirrored() {
    let left = node(2, leaf(1), leaf(3));
    check(node(4, left, node(6, None, leaf(7))), "4(6(7, -), 2(3, 1))");
    check(
        node(1, None, node(2, None, node(3, leaf(4), None))),
        "1(2(3(-, 4), -), -)",
    );
}

/// Maps each node's path (its left and right turns from the root) to its value.
fn places(tree: &Tree<u32>, way: &str, found: &mut BTreeMap<String, u32>) {
    if let Some(node) = tree {
        found.insert(way.into(), node.value);
        places(&node.left, &format!("{way}L"), found);
        places(&node.right, &format!("{way}R"), found);
    }
}

fn all_places(tree: &Tree<u32>) -> BTreeMap<String, u32> {
    let mut found = BTreeMap::new();
    places(tree, "", &mut found);
    found
}

/// Returns all tree shapes with `n` nodes, with values starting at `first`.
fn shapes(n: usize, first: u32) -> Vec<Tree<u32>> {
    if n == 0 {
        return vec![None];
    }
    let mut all = Vec::new();
    for size in 0..n {
        let middle = first + size as u32;
        for i in 0..shapes(size, 0).len() {
            for right in shapes(n - 1 - size, middle + 1) {
                all.push(node(middle, shapes(size, first).swap_remove(i), right));
            }
        }
    }
    all
}

#[test]
fn mirrors_all_small_shapes_and_round_trips() {
    for n in 0..=6 {
        for mut tree in shapes(n, 1) {
            let (before, original) = (show(&tree), all_places(&tree));
            let mirror = |way: &String| {
                way.chars()
                    .map(|turn| if turn == 'L' { 'R' } else { 'L' })
                    .collect()
            };
            let expected: BTreeMap<String, u32> = original
                .iter()
                .map(|(way, &value)| (mirror(way), value))
                .collect();
            invert(&mut tree);
            expect!(
                all_places(&tree),
                expected,
                "{before} inverted is {}: the values by path from the root",
                show(&tree)
            );
            invert(&mut tree);
            expect!(show(&tree), before, "{before} inverted twice");
        }
    }
}

#[test]
fn handles_deep_trees() {
    big_stack(|| {
        for nodes in ["left", "right", "zigzag"] {
            let mut tree = None;
            for i in 0..100_000 {
                let left = nodes == "left" || nodes == "zigzag" && i % 2 == 0;
                tree = if left {
                    node(i, tree, None)
                } else {
                    node(i, None, tree)
                };
            }
            invert(&mut tree);

            let mut rest = &tree;
            for i in (0..100_000).rev() {
                let top = rest.as_deref();
                expect!(
                    top.map(|top| top.value),
                    Some(i),
                    "a path of 100,000 nodes ({nodes}): the mirrored node at depth {}",
                    99_999 - i
                );
                let was_left = nodes == "left" || nodes == "zigzag" && i % 2 == 0;
                rest = top.map_or(rest, |top| if was_left { &top.right } else { &top.left });
            }
        }
    });
}
