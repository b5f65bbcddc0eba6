use super::Column;
use counted::{fail, no_panic};

fn check(rows: &[Option<u8>]) {
    let column = no_panic!(Column::new(rows), "Column::new({rows:?})");
    for value in [0, 1, 2, 64, 128, 200, 255] {
        for (name, got) in [
            (
                "eq",
                no_panic!(Column::eq(&column, value), "eq({value}) of {rows:?}"),
            ),
            (
                "not_eq",
                no_panic!(column.not_eq(value), "not_eq({value}) of {rows:?}"),
            ),
        ] {
            let fits = |&i: &usize| rows[i].is_some_and(|v| (v == value) == (name == "eq"));
            let expected: u64 = (0..rows.len()).filter(fits).map(|i| 1 << i).sum();
            if got != expected {
                fail(
                    format_args!("{name}({value}) of {rows:?}"),
                    format_args!("{expected:#b}"),
                    format_args!("{got:#b}"),
                );
            }
        }
    }
}

#[test]
fn each_row_maps_to_one_bit() {
    check(&[Some(0), Some(1), Some(1)]);
}

#[test]
fn null_matches_neither_eq_nor_not_eq() {
    check(&[None]);
    check(&[
        Some(0),
        Some(1),
        Some(0),
        None,
        Some(0),
        Some(1),
        Some(2),
        Some(0),
    ]);
}

#[test]
fn a_column_has_0_to_64_rows() {
    for len in 0..=64 {
        check(&vec![Some(1); len]);
    }
    check(&Vec::from_iter((192..=255).map(Some)));
}

#[test]
fn random_columns_match_a_loop() {
    seeded::cases(500, |rng| {
        let len = rng.below(65);
        check(&rng.vec(len, |rng| {
            *rng.pick(&[None, Some(0), Some(1), Some(64), Some(128), Some(255)])
        }));
    });
}
