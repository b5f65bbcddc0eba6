use super::{Tree, TreeNode, count_paths};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;
use shapes::Shape;

#[test]
fn path_can_start_and_end_anywhere() {
    check(tree("3"), 3);
    check(tree("1(2(1, -), 3)"), 3);
}

#[test]
fn path_has_at_least_one_node() {
    check(None, 0);
    check(tree("1"), 0);
}

#[test]
fn path_stays_in_one_branch() {
    check(tree("5(1, 3)"), 2);
    check(tree("5(3, 1)"), 2);
}

#[test]
fn handles_large_sums() {
    check(tree("2147483647(2147483647(2, -), -)"), 0);
    check(tree("2147483647(-1, -2147483648)"), i32::MAX.into());
    check(tree("2147483647(1, -2147483648)"), i32::MIN.into());
}

#[test]
fn random_trees_match_brute_force() {
    cases(1_000, |rng| {
        let shape = Shape::random(1 + rng.size() / 10, rng);
        check(
            grow(&shape, &mut (0..).map(|_| rng.range(-2..=2))),
            rng.range(-3..=3),
        );
    });
}

#[test]
fn traverses_tree_once() {
    large("a left-skewed tree of 2,000 ones, target 5", 40_000, || {
        equal(count_paths(&chain(2_000, "left", |_| 1), 5), 1_996)
    });
    large(
        "a right-skewed tree of 93,000 zeros, target 0",
        1_860_000,
        || {
            equal(
                count_paths(&chain(93_000, "right", |_| 0), 0),
                93_000 * 93_001 / 2,
            )
        },
    );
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

fn check(root: Tree<i64>, target: i64) {
    let all = places(&root);
    let mut expected = 0;
    for (end, _) in &all {
        let mut sum = 0;
        for (_, value) in all.iter().rev().filter(|p| end.starts_with(&p.0)) {
            sum += value;
            expected += u64::from(sum == target);
        }
    }
    expect(
        format_args!("paths that sum to {target} in {}", show(&root)),
        expected,
        || count_paths(&root, target),
    );
}
