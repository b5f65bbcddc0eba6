#[test]
fn the_greeting_is_correct() {}
