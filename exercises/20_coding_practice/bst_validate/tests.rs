use super::{Tree, TreeNode, first_misplaced};
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;
use shapes::Shape;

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
    let expected = all.iter().find_map(|(path, key)| {
        let offended = all.iter().rfind(|(above, limit)| {
            match path
                .strip_prefix(above)
                .and_then(|rest| rest.chars().next())
            {
                Some('L') => key >= limit,
                Some(_) => key <= limit,
                None => false,
            }
        })?;
        Some((key, &offended.1))
    });
    expect(
        format_args!("first_misplaced of {}", show(&root)),
        expected,
        || first_misplaced(&root),
    );
}

#[test]
fn accepts_valid_bst() {
    check(None);
    check(tree("2(1, 3)"));
    check(tree(&format!("0({}, {})", i64::MIN, i64::MAX)));
}

#[test]
fn detects_conflict_with_parent() {
    check(tree("2(3, -)"));
    check(tree("2(-, 1)"));
}

#[test]
fn detects_conflict_with_distant_ancestor() {
    check(tree("5(2, 8(4, 9))"));
    check(tree("5(2(1, 6), 8)"));
}

#[test]
fn rejects_equal_keys() {
    check(tree("2(2, -)"));
    check(tree("2(-, 2)"));
    for text in ["2(2, -)", "2(-, 2)"] {
        let root = tree(text);
        let is_root = |key| root.as_ref().is_some_and(|n| std::ptr::eq(key, &n.value));
        expect(
            format_args!("which of the keys returned for {text} refer to the root"),
            Some((false, true)),
            || first_misplaced(&root).map(|(key, above)| (is_root(key), is_root(above))),
        );
    }
}

#[test]
fn reports_first_misplaced_key_and_nearest_ancestor() {
    check(tree("5(3(9, -), 1)"));
    check(tree("5(-, 7(-, 1))"));
}

#[test]
fn small_trees_match_brute_force() {
    for keys in lists(4, &[0, 1, 2, 3]) {
        for shape in Shape::all(keys.len()) {
            check(grow(&shape, &mut keys.iter().copied()));
        }
    }
    cases(300, |rng| {
        let mut keys: Vec<i64> = (0..10).collect();
        keys[rng.below(10)] = rng.range(0..10);
        check(grow(&Shape::random(10, rng), &mut keys.into_iter()));
    });
}

#[test]
fn makes_at_most_four_comparisons_per_node() {
    for (side, step) in [("left", -1), ("right", 1)] {
        large(
            &format!("a {side}-skewed tree of 2,000 nodes"),
            8_000,
            move || {
                equal(
                    first_misplaced(&chain(2_000, side, |i| Probe::new(i * step))),
                    None,
                )
            },
        );
    }
    large(
        "a zigzag of 2,001 nodes whose last key is too large",
        8_004,
        || {
            let root = (1..=1_000_i64).fold(node(Probe::new(5_000), None, None), |below, i| {
                node(Probe::new(i), node(Probe::new(-i), None, below), None)
            });
            equal(
                first_misplaced(&root).map(|(key, above)| (*key.inner(), *above.inner())),
                Some((5_000, 1)),
            );
        },
    );
}
