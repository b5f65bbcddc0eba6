use super::{Tree, balanced};
use counted::growth::{N_LOG_N, grows};
use counted::{expect, no_panic};

#[test]
fn no_items_make_an_empty_tree() {
    expect!(show(&balanced(items(0))), "-", "balanced([])");
}

#[test]
fn one_item_is_the_root() {
    expect!(show(&balanced(items(1))), "1", "balanced([1])");
}

#[test]
fn three_items_use_two_levels() {
    expect!(show(&balanced(items(3))), "2(1, 3)", "balanced([1, 2, 3])");
}

#[test]
fn keeps_all_items_in_order() {
    (0..=200).for_each(check_order);
}

#[test]
fn hundred_items_do_not_degenerate() {
    let levels = height(&balanced(items(100)));
    assert!(
        levels <= 20,
        "balanced(1 to 100): the tree has {levels} levels, but 7 are enough"
    );
}

#[test]
fn tree_has_minimum_height() {
    (0..=200).for_each(check_height);
}

#[test]
fn does_not_shift_items_repeatedly() {
    grows(N_LOG_N, 500, 64_000, "items", |trial| {
        let n = trial.size as u32;
        let sorted = items(n);
        let tree = trial.time("items of 64 bytes", || balanced(sorted));

        let mut found = Vec::new();
        in_order(&tree, &mut found);
        assert!(
            found.into_iter().eq(1..=n),
            "the list of 1 to {n}: items are lost or out of order"
        );

        let levels = height(&tree);
        let enough = n.ilog2() + 1;
        assert!(
            levels <= enough,
            "the list of 1 to {n}: the tree has {levels} levels, but {enough} are enough"
        );
    });
}

/// Formats a tree as `value(left, right)`, with `-` for an empty subtree.
fn show(tree: &Tree<Item>) -> String {
    match tree {
        None => "-".into(),
        Some(node) if node.left.is_none() && node.right.is_none() => node.value.0[0].to_string(),
        Some(node) => format!(
            "{}({}, {})",
            node.value.0[0],
            show(&node.left),
            show(&node.right)
        ),
    }
}

/// A large value that can't be compared.
#[derive(Clone, Debug)]
struct Item([u32; 16]);

fn items(n: u32) -> Vec<Item> {
    (1..=n).map(|i| Item([i; 16])).collect()
}

fn in_order(tree: &Tree<Item>, found: &mut Vec<u32>) {
    if let Some(node) = tree {
        in_order(&node.left, found);
        found.push(node.value.0[0]);
        in_order(&node.right, found);
    }
}

fn height(tree: &Tree<Item>) -> u32 {
    tree.as_ref()
        .map_or(0, |node| 1 + height(&node.left).max(height(&node.right)))
}

/// Builds the tree of 1 to `n` and checks its order.
#[track_caller]
fn check_order(n: u32) {
    let tree = no_panic!(balanced(items(n)), "balanced(1 to {n})");
    let mut found = Vec::new();
    in_order(&tree, &mut found);
    assert!(
        found.iter().copied().eq(1..=n),
        "balanced(1 to {n}) returned {}: its in-order traversal is {found:?}",
        show(&tree)
    );
}

/// Builds the tree of 1 to `n` and checks its height.
#[track_caller]
fn check_height(n: u32) {
    let tree = no_panic!(balanced(items(n)), "balanced(1 to {n})");
    assert!(
        height(&tree) <= u32::BITS - n.leading_zeros(),
        "balanced(1 to {n}) returned {}: it has {} levels, but {} are enough for {n} nodes",
        show(&tree),
        height(&tree),
        u32::BITS - n.leading_zeros()
    );
}
