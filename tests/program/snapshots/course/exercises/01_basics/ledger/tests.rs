use super::*;

#[test]
fn deposits_add_up() {
    assert_eq!(balance(&[1, 2]), 3);
}

#[test]
fn withdrawals_are_subtracted() {
    assert_eq!(balance(&[5, -2]), 3);
}
