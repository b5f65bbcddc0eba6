use super::{Tree, TreeNode, best_path};
use counted::CountedBox;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;
use shapes::Shape;

#[test]
fn path_can_go_up_then_down() {
    check(tree("1(2, 3)"));
}

#[test]
fn path_can_skip_root_and_leaves() {
    check(tree("5(-1, -2)"));
    check(tree("-9(1, 2(5, 4(-3, -)))"));
}

#[test]
fn path_does_not_fork() {
    check(tree("1(2(3, 4), 5)"));
}

#[test]
fn path_has_at_least_one_node() {
    check(None);
    check(tree("-3(-1, -2)"));
}

#[test]
fn handles_large_sums() {
    check(tree("1(2147483647, 2147483647)"));
    check(tree("-2147483648(-2147483648, -)"));
    check(tree("1(2147483647(-, 2147483647(2147483647, -)), 1)"));
}

#[test]
fn random_trees_match_brute_force() {
    cases(600, |rng| {
        let shape = Shape::random(1 + rng.size() / 12, rng);
        check(grow(&shape, &mut (0..).map(|_| rng.range(-6..7))));
    });
}

#[test]
fn solves_each_subtree_once() {
    for side in ["left", "right"] {
        large(
            &format!("a {side}-skewed tree of 2,000 ones"),
            100_000,
            move || equal(best_path(&chain(2_000, side, |_| 1)), Some(2_000)),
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

fn check(root: Tree<i64>) {
    let all = places(&root);
    let mut expected = None;
    for (a, _) in &all {
        for (b, _) in &all {
            let top = common(a, b);
            let on_path = all
                .iter()
                .filter(|(p, _)| p.len() >= top && (a.starts_with(p) || b.starts_with(p)));
            expected = expected.max(Some(on_path.map(|p| p.1).sum()));
        }
    }
    expect(
        format_args!("best_path of {}", show(&root)),
        expected,
        || best_path(&root),
    );
}
