//! Makes Rust tests write receipts.
//!
//! The key is in a module with a random name. `include_str!("tests.rs")` reveals that name, but
//! only as a string, which can't be used in a path or in another `include_str!`. The module's file
//! is deleted before the tests run, so the only remaining copy of the key is in the machine code.

mod instrument;

use std::path::Path;
use std::{fs, io};

use backlings_course::File;

use super::receipts::Receipts;
pub(super) use instrument::{Instrumented, instrument};

/// The source of the module that writes receipts, without its constants.
const SIGNER: &str = include_str!("signer.rs.txt");

/// Returns the source of a `tests.rs` whose tests write receipts.
pub(super) fn tests_source(receipts: &Receipts) -> String {
    let source = &receipts.instrumented.source;
    let module = &receipts.module;
    format!("{source}\n#[path = \"{module}.rs\"] mod {module};")
}

/// Returns the file that contains the key. It must be staged next to `tests.rs`.
pub(super) fn key_file(receipts: &Receipts) -> File {
    let key = receipts.key;
    let dir = receipts.dir.to_string_lossy();
    let constants = format!("const KEY: (u64, u64) = {key:?};\nconst DIR: &str = {dir:?};\n");
    File {
        name: format!("{}.rs", receipts.module),
        bytes: [SIGNER, &constants].concat().into_bytes(),
    }
}

/// Deletes the key's file from the staged exercise directory.
pub(super) fn remove_key_file(receipts: &Receipts, dir: &Path) -> io::Result<()> {
    fs::remove_file(dir.join(key_file(receipts).name))
}
