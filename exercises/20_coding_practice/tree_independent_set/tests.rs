use super::{Tree, TreeNode, best_total};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;
use shapes::Shape;

#[test]
fn choosing_node_excludes_its_children() {
    check(None);
    check(tree("5(1, 2)"));
    check(tree("4(2, 3)"));
}

#[test]
fn subtrees_choose_independently() {
    check(tree("1(5, 1(-, 4))"));
}

#[test]
fn can_skip_two_in_a_row() {
    check(tree("8(1(2(9, -), -), -)"));
}

#[test]
fn handles_large_sums() {
    check(tree("0(4294967295, 4294967295)"));
    check(tree("0(4294967295(0(4294967295, 4294967295), -), -)"));
}

#[test]
fn random_trees_match_brute_force() {
    cases(500, |rng| {
        let shape = Shape::random(1 + rng.size() / 10, rng);
        check(grow(&shape, &mut (0..).map(|_| rng.range(0..7))));
    });
}

#[test]
fn solves_each_subtree_once() {
    for side in ["left", "right"] {
        large(
            &format!("a {side}-skewed tree of 2,000 ones"),
            100_000,
            move || equal(best_total(&chain(2_000, side, |_| 1)), 1_000),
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

/// Builds a tree of `n` nodes skewed to one side. `value` maps each depth to a value.
fn chain<T>(n: i64, side: &str, value: impl Fn(i64) -> T) -> Tree<T> {
    (0..n).rev().fold(None, |below, depth| match side {
        "left" => node(value(depth), below, None),
        _ => node(value(depth), None, below),
    })
}

/// Returns the sums of all valid subsets. `free` indicates whether the root may be chosen.
fn sums(root: &Tree<i64>, free: bool) -> Vec<i64> {
    let Some(n) = root else { return vec![0] };
    let mut all = Vec::new();
    for taken in 0..=i64::from(free) {
        let rights = sums(&n.right, taken == 0);
        for left in sums(&n.left, taken == 0) {
            all.extend(rights.iter().map(|right| left + right + taken * n.value));
        }
    }
    all
}

fn check(root: Tree<i64>) {
    expect(
        format_args!("best_total of {}", show(&root)),
        sums(&root, true).into_iter().fold(0, i64::max),
        || best_total(&root),
    );
}
