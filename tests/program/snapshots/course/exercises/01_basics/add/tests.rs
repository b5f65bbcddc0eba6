use super::*;

#[test]
fn adds_two_numbers() {
    println!("while testing: add(2, 3)");
    assert_eq!(add(2, 3), 5);
}

#[test]
fn zero_changes_nothing() {
    assert_eq!(add(7, 0), 7);
}
