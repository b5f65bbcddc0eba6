use super::{Tree, TreeNode, deserialize, serialize};
use counted::big_stack;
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
    fn perfect(levels: i64) -> Tree {
        if levels == 0 {
            return None;
        }
        node(i64::MIN + levels, perfect(levels - 1), perfect(levels - 1))
    }
    large("a perfect tree of 131,071 values near i64::MIN", || {
        let tree = perfect(17);
        let text = serialize(&tree);
        let limit = 32 * 131_072;
        assert!(
            text.len() <= limit,
            "expected at most {limit} bytes, got {}",
            text.len()
        );
        assert!(
            deserialize(&text) == Ok(tree),
            "expected the original tree after a round trip"
        );
    });
}

#[test]
fn handles_deep_trees() {
    for side in ["left", "right"] {
        large(&format!("a path of 100,000 {side} children"), move || {
            big_stack(|| {
                let tree = (0..100_000).fold(None, |child, value| {
                    if side == "left" {
                        node(value, child, None)
                    } else {
                        node(value, None, child)
                    }
                });
                let text = serialize(&tree);
                assert!(
                    text.len() <= 3_200_032,
                    "expected at most 3200032 bytes, got {}",
                    text.len()
                );
                assert!(
                    deserialize(&text) == Ok(tree),
                    "expected the original tree after a round trip"
                );
            })
        });
    }
}
