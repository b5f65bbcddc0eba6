#[test]
fn has_a_command() {
    assert!(!include_str!("commands.txt").is_empty());
}
