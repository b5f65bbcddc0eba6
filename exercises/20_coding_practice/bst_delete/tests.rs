use super::{Tree, TreeNode, delete};
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, at_most};
use seeded::cases;
use shapes::Shape;

#[test]
fn deletes_leaf() {
    let mut root = tree("2(1, 3)");
    expect(format_args!("deleting 1 from 2(1, 3)"), Some(1), || {
        delete(&mut root, &1)
    });
    expect(format_args!("the keys left in 2(1, 3)"), vec![2, 3], || {
        keys(&root)
    });

    check(&mut tree("2"), 2);
}

#[test]
fn missing_key_changes_nothing() {
    check(&mut None, 1);
    check(&mut tree("4(2, 6)"), 3);
}

#[test]
fn keeps_only_child() {
    check(&mut tree("2(1, -)"), 2);
    check(&mut tree("2(-, 3)"), 2);
}

#[test]
fn keeps_both_subtrees() {
    check(&mut tree("2(1, 3)"), 2);
    check(&mut tree("5(3, 8(6(-, 7), 9))"), 5);
}

#[test]
fn deletes_every_key_of_small_trees() {
    for shape in (0..=6).flat_map(Shape::all) {
        for key in 0..=7 {
            check(&mut grow(&shape, &mut (1..)), key);
        }
    }
    cases(60, |rng| {
        let mut root = grow(&Shape::random(14, rng), &mut (0..));
        let mut order = keys(&root);
        rng.shuffle(&mut order);
        for key in order {
            check(&mut root, key);
        }
    });
}

#[test]
fn follows_single_path() {
    large("deleting from 4,095 keys on 12 levels", u64::MAX, || {
        for key in (0..40).map(|i| (2_047 + i * 101) % 4_095) {
            let mut root = balanced(0, 4_095);
            let got = at_most(48, || delete(&mut root, &Probe::new(key)));
            equal(got.map(|key| *key.inner()), Some(key));
        }
    });
    large(
        "deleting missing keys from a tree of 12 levels",
        u64::MAX,
        || {
            let mut root = balanced(0, 4_095);
            for key in [-1, 4_095] {
                let got = at_most(48, || delete(&mut root, &Probe::new(key)));
                equal(got.map(|key| *key.inner()), None);
            }
        },
    );
}

#[test]
fn handles_long_paths() {
    for key in [0, 1, -1] {
        let what =
            format!("deleting {key} from root 0 with the skewed subtrees -300..=-1 and 300..=1");
        large(&what, u64::MAX, move || {
            let left = (1..=300).fold(None, |below, i| node(-i, None, below));
            let right = (1..=300).fold(None, |below, i| node(i, below, None));
            let mut root = node(0_i64, left, right);
            equal(delete(&mut root, &key), Some(key));
            let mut rest = keys(&root).into_iter();
            for other in (-300..=300).filter(|&other| other != key) {
                equal(rest.next(), Some(other));
            }
            equal(rest.next(), None);
        });
    }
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

/// Builds a balanced BST with the keys `low..high`.
fn balanced(low: i64, high: i64) -> Tree<Probe<i64>> {
    if low == high {
        return None;
    }
    let middle = low.midpoint(high);
    node(
        Probe::new(middle),
        balanced(low, middle),
        balanced(middle + 1, high),
    )
}

fn keys(root: &Tree<i64>) -> Vec<i64> {
    root.as_ref().map_or(vec![], |n| {
        [keys(&n.left), vec![n.value], keys(&n.right)].concat()
    })
}

fn check(root: &mut Tree<i64>, key: i64) {
    let (before, mut rest) = (show(root), keys(root));
    let found = rest.contains(&key);
    rest.retain(|&other| other != key);
    expect(
        format_args!("deleting {key} from {before}"),
        found.then_some(key),
        || delete(root, &key),
    );
    let what = format!("deleting {key} from {before} left {}", show(root));
    expect(format_args!("{what}; its in-order traversal"), rest, || {
        keys(root)
    });

    assert!(
        found || show(root) == before,
        "{what}: expected no change, got {}",
        show(root)
    );
}
