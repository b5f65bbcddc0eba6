//! Tells whoever runs `cargo test` about the tests that it leaves out.

use std::io::Write as _;

const COMMAND: &str = "cargo test --test program --test repository --test supervise";

#[test]
fn the_command_names_every_target_that_cargo_test_leaves_out() {
    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let mut expected = String::from("cargo test");
    for target in manifest["test"].as_array().unwrap() {
        if target.get("test") == Some(&false.into()) {
            expected += " --test ";
            expected += target["name"].as_str().unwrap();
        }
    }
    assert_eq!(COMMAND, expected);

    // Unlike `eprintln!`, this isn't captured by the test harness.
    let _ = writeln!(
        std::io::stderr(),
        "\nnote: this is the quick suite. It leaves out most tests of the binary, which \
         `{COMMAND}` runs,\nand the tests that need outside tools or crates, including most of \
         the kit's. CONTRIBUTING.md describes the suites."
    );
}
