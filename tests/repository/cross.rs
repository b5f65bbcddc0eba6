//! Tests that the workspace compiles without warnings on the oldest supported Rust, for macOS and
//! Windows. `tools/ci/lint` covers Linux.

use super::{root, run};

#[test]
#[ignore = "needs outside tools"]
fn deep_cross_clippy_accepts_macos_and_windows_on_the_oldest_rust() {
    let script = root().join("tools/cross/with-rust.sh");
    let clippy = [
        "cargo",
        "clippy",
        "--locked",
        "--workspace",
        "--all-targets",
        "--keep-going",
        "--target=aarch64-apple-darwin",
        "--target=x86_64-pc-windows-msvc",
        "--",
        "-Dwarnings",
    ];
    run(script.to_str().unwrap(), &clippy);
}

/// These kit crates have platform-specific code. They aren't members of the workspace, so clippy
/// doesn't see them.
#[test]
#[ignore = "needs outside tools"]
fn deep_cross_check_accepts_the_kit_for_macos_and_windows() {
    let script = root().join("tools/cross/with-rust.sh");
    let check = [
        "cargo",
        "check",
        "--locked",
        "--manifest-path=kit/groups/Cargo.toml",
        "--package=subprocess",
        "--package=gateway-tests",
        "--package=httpd-tests",
        "--package=orders-tests",
        "--package=raftkv-tests",
        "--package=respd-tests",
        "--target=aarch64-apple-darwin",
        "--target=x86_64-pc-windows-msvc",
    ];
    run(script.to_str().unwrap(), &check);
}
