use super::{ParseError, Tree, TreeNode, deserialize, serialize};
use counted::growth::{LINEAR, Trial, grows};
use counted::problem::{expect, large, run};
use seeded::Rng;

fn node(value: i64, left: Tree, right: Tree) -> Tree {
    Some(Box::new(TreeNode { value, left, right }))
}

/// Builds a search tree on `keys`, which determine the shape. The values come from `value`.
fn build(keys: &[usize], value: &mut impl FnMut() -> i64) -> Tree {
    let (root, rest) = keys.split_first()?;
    let (left, right): (Vec<usize>, Vec<usize>) = rest.iter().partition(|key| *key < root);
    node(value(), build(&left, value), build(&right, value))
}

/// Formats a tree as `value(left, right)`, with `-` for an empty subtree.
fn show(tree: &Tree) -> String {
    tree.as_ref().map_or("-".into(), |node| {
        format!(
            "{}({}, {})",
            node.value,
            show(&node.left),
            show(&node.right)
        )
    })
}

fn round_trip(tree: &Tree) {
    let shown = show(tree);
    let text = run(format_args!("serialize({shown})"), || serialize(tree));
    let limit = 32 * (shown.matches('(').count() + 1);
    assert!(
        text.len() <= limit,
        "{shown}: expected at most {limit} bytes, got {}",
        text.len()
    );
    expect(format_args!("deserialize({text:?})"), Ok(shown), || {
        deserialize(&text).map(|tree| show(&tree))
    });
}

#[test]
fn restores_empty_tree_and_single_node() {
    round_trip(&None);
    round_trip(&node(7, None, None));
}

#[test]
fn distinguishes_left_from_right() {
    round_trip(&node(5, node(5, None, None), None));
    round_trip(&node(5, None, node(5, None, None)));
}

#[test]
fn restores_extreme_values() {
    round_trip(&node(
        i64::MIN,
        node(-1, None, None),
        node(i64::MAX, None, None),
    ));
}

#[test]
fn restores_all_small_shapes() {
    let (mut rng, mut orders) = (Rng::new(1), vec![vec![]]);
    for key in 0..6 {
        orders = orders
            .iter()
            .flat_map(|keys| (0..=key).map(move |i| [&keys[..i], &[key], &keys[i..]].concat()))
            .collect();
        for keys in &orders {
            round_trip(&build(keys, &mut || rng.range(-1..=1)));
        }
    }
}

#[test]
fn handles_a_wide_tree_with_long_values() {
    fn balanced(nodes: usize, value: i64) -> Tree {
        let below = nodes.checked_sub(1)?;
        node(
            value,
            balanced(below / 2, value + 1),
            balanced(below - below / 2, value + 1),
        )
    }

    large("a perfect tree of 1,023 values near i64::MIN", || {
        let tree = balanced(1_023, i64::MIN);
        let text = serialize(&tree);
        check_copy(&tree, 1_023, &text, deserialize(&text));
    });
    grows(LINEAR, 500, 128_000, "nodes", |trial| {
        time_round_trip(trial, "a balanced tree", &balanced(trial.size, 0));
    });
}

#[test]
fn handles_deep_trees() {
    grows(LINEAR, 500, 100_000, "nodes", |trial| {
        let tree = (0..trial.size as i64).fold(None, |child, i| node(i % 10, None, child));
        time_round_trip(trial, "a path of right children", &tree);
    });
    grows(LINEAR, 500, 100_000, "nodes", |trial| {
        let tree = (0..trial.size as i64).fold(None, |child, i| node(i64::MIN + i, child, None));
        time_round_trip(trial, "a path of left children with long values", &tree);
    });
}

fn time_round_trip(trial: &Trial, input: &str, tree: &Tree) {
    let (text, copy) = trial.time(input, || {
        let text = serialize(tree);
        let copy = deserialize(&text);
        (text, copy)
    });
    check_copy(tree, trial.size, &text, copy);
}

/// Checks the length of a large tree's string, and the tree that was read back from it.
fn check_copy(tree: &Tree, nodes: usize, text: &str, copy: Result<Tree, ParseError>) {
    let limit = 32 * (nodes + 1);
    assert!(
        text.len() <= limit,
        "expected at most {limit} bytes, got {}",
        text.len()
    );
    assert!(
        copy.as_ref() == Ok(tree),
        "expected the original tree after a round trip"
    );
}
