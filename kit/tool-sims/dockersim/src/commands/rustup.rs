//! Simulates `rustup` and `rustc`. All toolchains share their targets and components.

use shellsim::cargo::COMPONENTS;

use super::{Args, packages};
use crate::base_images::{CARGO_BIN, LIBC, RUST_VERSION, TARGETS};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, MB};
use crate::shell::Shell;

pub(super) fn rustup(shell: &mut Shell, words: &[&str]) -> Result {
    let args = Args::new(words, "--toolchain --profile -c --component -t --target");
    let list = |names| {
        args.values(names)
            .into_iter()
            .flat_map(|value| value.split(','))
    };
    let (mut targets, mut components): (Vec<_>, Vec<_>) = (
        list("-t --target").collect(),
        list("-c --component").collect(),
    );
    match &args.operands[..] {
        ["target", "add" | "install", names @ ..] => targets.extend(names),
        ["component", "add" | "install", names @ ..] => components.extend(names),
        // After these, the simulator assumes that the toolchain is recent enough.
        [
            "default" | "install" | "override" | "toolchain" | "update",
            ..,
        ] => shell.files.remove(RUST_VERSION),
        ["component" | "set" | "show", ..] | ["target", "list"] => {}
        _ => {
            let rewrite = "Choose the toolchain with the tag of the `rust` image instead.";
            return unsupported(format!("`rustup {}`", words.join(" ")), rewrite);
        }
    }
    for target in targets {
        let has_vendor = ["-unknown-", "-apple-", "-pc-", "wasm", "android"]
            .iter()
            .any(|part| target.contains(part));
        if !has_vendor || target.starts_with(['-', '$']) || target.starts_with("amd64") {
            return refused(format!(
                "rustup: the toolchain does not support the target '{target}'"
            ));
        }
        shell.write(
            &format!("{TARGETS}/{target}"),
            File::new(Content::Data, 100 * MB),
        )?;
    }
    for (subcommand, component) in COMPONENTS {
        if components.contains(&component) {
            packages::tools(&mut shell.files, CARGO_BIN, &format!("cargo-{subcommand}"))?;
        }
    }
    Ok(())
}

pub(super) fn rustc(shell: &Shell, args: &[&str]) -> Result<String> {
    let libc = if shell.files.get(LIBC).is_some() {
        "gnu"
    } else {
        "musl"
    };
    let host = format!("x86_64-unknown-linux-{libc}");
    match args {
        ["-V" | "--version"] => Ok("rustc 1.95.0\n".into()),
        ["-vV" | "-Vv"] | ["--version", "--verbose"] => Ok(format!("rustc 1.95.0\nhost: {host}\n")),
        ["--print", "host-tuple"] => Ok(host + "\n"),
        _ => unsupported(
            "running `rustc` directly",
            "Build with `cargo build` instead.",
        ),
    }
}
