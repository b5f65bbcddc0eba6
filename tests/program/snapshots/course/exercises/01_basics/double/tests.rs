use super::*;

#[test]
fn doubles_two() {
    assert_eq!(double(2), 4);
}
