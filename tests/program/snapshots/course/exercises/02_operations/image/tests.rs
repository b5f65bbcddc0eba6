#[test]
fn has_a_base_image() {
    assert!(include_str!("Dockerfile").contains("FROM"));
}
