use super::useful;
use counted::expect;

fn check(index: &[&str], equal: &[&str], range: &[&str], expected: usize) {
    expect!(
        useful(index, equal, range),
        expected,
        "index {index:?}, equal {equal:?}, range {range:?}"
    );
}

#[test]
fn equality_conditions_count_in_any_order() {
    check(&["a", "b"], &["a"], &[], 1);
    check(&["a", "b", "c", "d"], &["d", "b", "x", "a", "c"], &[], 4);
}

#[test]
fn a_range_is_the_last_column_that_counts() {
    check(&["a", "b", "c"], &["a", "c"], &["b"], 2);
    check(&["a", "b"], &[], &["b", "a"], 1);
    check(&["a", "b"], &["a", "a"], &["b", "b"], 2);
}

#[test]
fn unconstrained_column_ends_prefix() {
    check(&["a", "b", "c"], &["a", "c"], &[], 1);
    check(&["a", "b"], &[], &["b"], 0);
    let others = ["shop", "id", "shop_ids", "old_shop_id"];
    check(&["shop_id"], &others, &[], 0);
    check(&["shop_id"], &[], &others, 0);
}

#[test]
fn handles_all_small_cases() {
    for order in ["a b c", "a c b", "b a c", "b c a", "c a b", "c b a"] {
        let index: Vec<_> = order.split(' ').collect();
        for code in 0..27 {
            let mut lists = [vec![], vec![], vec![]];
            for (name, digit) in [("a", 1), ("b", 3), ("c", 9)] {
                lists[code / digit % 3].push(name);
            }
            let [equal, range, unused] = lists;
            for len in 0..=3 {
                let expected = (0..len)
                    .filter(|&i| {
                        !unused.contains(&index[i]) && index[..i].iter().all(|c| equal.contains(c))
                    })
                    .count();
                check(&index[..len], &equal, &range, expected);
            }
        }
    }
}
