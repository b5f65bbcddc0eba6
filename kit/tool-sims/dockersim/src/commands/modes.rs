//! File permissions and ownership.

use super::{Args, users};
use crate::error::{Result, refused};
use crate::path;
use crate::shell::Shell;

/// Simulates `chmod`, `chown` and `chgrp`.
pub(super) fn change(shell: &mut Shell, name: &str, args: &[&str]) -> Result {
    let args = Args::only(args, "", "-R --recursive -v -c -f")?;
    let [how, paths @ ..] = &args.operands[..] else {
        return refused(format!("{name}: missing operand"));
    };
    let owner = (name == "chown")
        .then(|| users::owner(&shell.files, how))
        .transpose()?;
    let group = (name == "chgrp")
        .then(|| users::id(&shell.files, users::GROUP, how))
        .transpose()?;
    for path in paths {
        let top = shell.files.real(&shell.path(path));
        let own = shell.files.need(&top)?.owner.uid == shell.user.uid;
        if shell.user.uid != 0 && (!own || owner.is_some_and(|new| new.uid != shell.user.uid)) {
            return refused(format!(
                "{name}: {path}: operation not permitted for user {}",
                shell.user.uid
            ));
        }
        for (each, file) in &mut shell.files.0 {
            if path::below(&top, each)
                .is_some_and(|rest| rest.is_empty() || args.has("-R --recursive"))
            {
                match (owner, group) {
                    (Some(owner), _) => file.owner = owner,
                    (_, Some(gid)) => file.owner.gid = gid,
                    _ => file.mode = apply(how, file.mode)?,
                }
            }
        }
    }
    Ok(())
}

/// Applies a mode change such as `755` or `u=rwx,go+x` and returns the new mode.
pub(crate) fn apply(how: &str, mut mode: u32) -> Result<u32> {
    if let Ok(octal) = u32::from_str_radix(how, 8) {
        return Ok(octal);
    }
    for clause in how.split(',') {
        let Some((who, what)) = clause.split_once(['+', '-', '=']) else {
            return refused(format!("invalid mode: {how}"));
        };
        let bits = |letters: &str| {
            letters.chars().fold(0, |bits, letter| {
                bits | match letter {
                    'u' => 0o700,
                    'g' => 0o070,
                    'o' => 0o007,
                    'a' => 0o777,
                    'r' => 0o444,
                    'w' => 0o222,
                    'x' => 0o111,
                    'X' if mode & 0o111 != 0 => 0o111,
                    _ => 0,
                }
            })
        };
        let mask = if who.is_empty() { 0o755 } else { bits(who) };
        let chosen = match what {
            // `g=u` copies the owner's permissions.
            "u" => mask & (((mode >> 6) & 7) * 0o111),
            _ => mask & bits(what),
        };
        mode = match clause.as_bytes()[who.len()] {
            b'+' => mode | chosen,
            b'-' => mode & !chosen,
            _ => (mode & !mask) | chosen,
        };
    }
    Ok(mode)
}
