//! Restricts access to files, Unix sockets and other processes with
//! [Landlock](https://docs.kernel.org/userspace-api/landlock.html).

use std::path::Path;

use landlock::{
    ABI, Access as _, AccessFs, CompatLevel, Compatible as _, Ruleset, RulesetAttr as _,
    RulesetCreatedAttr as _, RulesetError, Scope, path_beneath_rules,
};

/// The version whose rights we restrict. An older kernel enforces the ones that it knows.
const VERSION: ABI = ABI::V10;

/// Returns whether the kernel can prevent every way of changing a file's contents.
pub(super) fn protects_files() -> bool {
    strict_ruleset()
        .handle_access(AccessFs::from_all(ABI::V3))
        .and_then(Ruleset::create)
        .is_ok()
}

/// Returns whether the kernel can block signals to processes outside the sandbox.
pub(super) fn blocks_signals() -> bool {
    strict_ruleset()
        .scope(Scope::Signal)
        .and_then(Ruleset::create)
        .is_ok()
}

fn strict_ruleset() -> Ruleset {
    Ruleset::default().set_compatibility(CompatLevel::HardRequirement)
}

/// Limits this thread to the given paths, and denies it access to other processes through signals
/// and Unix sockets. Paths that can't be opened are skipped.
///
/// TCP and UDP are left to the network namespace, because tests connect to the servers that they
/// start.
pub(super) fn restrict(readable: &[&Path], writable: &[&Path]) -> Result<(), RulesetError> {
    let all = AccessFs::from_all(VERSION);
    let read = AccessFs::from_read(VERSION);
    let write = all & !(AccessFs::MakeBlock | AccessFs::MakeChar);

    Ruleset::default()
        .handle_access(all)?
        .scope(Scope::from_all(VERSION))?
        .create()?
        .add_rules(path_beneath_rules(readable, read))?
        .add_rules(path_beneath_rules(writable, write))?
        .restrict_self()?;

    Ok(())
}

/// Lets this thread write only to the given paths, and signal only the processes that it starts.
pub(super) fn restrict_writes(writable: &[&Path]) -> Result<(), RulesetError> {
    // Later versions count using a terminal or a socket as a write.
    let write = AccessFs::from_write(ABI::V3);

    Ruleset::default()
        .handle_access(write)?
        .scope(Scope::Signal)?
        .create()?
        .add_rules(path_beneath_rules(writable, write))?
        .restrict_self()?;

    Ok(())
}
