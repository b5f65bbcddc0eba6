use super::*;

#[test]
fn squares_three() {
    assert_eq!(square(3), 9);
}
