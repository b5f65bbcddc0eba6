//! Users and groups, stored in `/etc/passwd` and `/etc/group`.

use shellsim::among;

use super::Args;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Files, User};
use crate::shell::Shell;

pub(super) const PASSWD: &str = "/etc/passwd";
pub(super) const GROUP: &str = "/etc/group";

/// Returns a numeric field from the entry with this name or ID.
pub(super) fn field(files: &Files, list: &str, name: &str, column: usize) -> Option<u32> {
    let mut rows = files
        .text(list)?
        .lines()
        .map(|line| line.split(':').collect::<Vec<_>>());
    rows.find(|row| row[0] == name || row.get(2) == Some(&name))?
        .get(column)?
        .parse()
        .ok()
}

pub(super) fn id(files: &Files, list: &str, name: &str) -> Result<u32> {
    match name.parse().ok().or_else(|| field(files, list, name, 2)) {
        Some(id) => Ok(id),
        None if matches!(name, "" | "root") => Ok(0),
        None => {
            check_predefined(files, list, name)?;
            refused(format!(
                "unable to find {name:?}: no matching entries in {list}"
            ))
        }
    }
}

/// Reports a missing user or group as unsupported if the real base image may have it.
pub(super) fn check_predefined(files: &Files, list: &str, name: &str) -> Result {
    let users = "backup bin daemon ftp games guest lp mail man news postgres proxy sync sys ubuntu";
    let groups = "adm audio dialout disk operator shadow src staff sudo tty video wheel www-data";

    let is_predefined = among(name, users) || list == GROUP && among(name, groups);
    if is_predefined && files.get(list).is_some() {
        return unsupported(
            format!("the base image's entry for `{name}` in {list}"),
            "Create a user and a group of your own, or use a numeric ID.",
        );
    }
    Ok(())
}

/// Resolves the argument of `USER user[:group]`.
pub(crate) fn find(files: &Files, text: &str) -> Result<User> {
    if text.contains(':') {
        return owner(files, text);
    }
    Ok(User {
        uid: id(files, PASSWD, text)?,
        gid: field(files, PASSWD, text, 3).unwrap_or(0),
    })
}

/// Returns a column of a user's entry, unless it's empty.
fn column(files: &Files, uid: u32, column: usize) -> Option<&str> {
    let uid = uid.to_string();
    let mut rows = files.text(PASSWD)?.lines();
    let row = rows.find(|row| row.split(':').nth(2) == Some(&uid))?;
    row.split(':').nth(column).filter(|text| !text.is_empty())
}

/// Returns the user's home directory.
pub(crate) fn home(files: &Files, uid: u32) -> String {
    let default = if uid == 0 { "/root" } else { "/" };
    column(files, uid, 5).unwrap_or(default).into()
}

/// Simulates `whoami`.
pub(super) fn name(shell: &Shell) -> Result<String> {
    match column(&shell.files, shell.user.uid, 0) {
        Some(name) => Ok(format!("{name}\n")),
        None => refused(format!(
            "whoami: cannot find name for user ID {}",
            shell.user.uid
        )),
    }
}

/// Simulates `id`.
pub(super) fn identify(shell: &Shell, args: &[&str]) -> Result<String> {
    let args = Args::new(args, "");
    let user = args
        .operands
        .first()
        .map_or(Ok(shell.user), |name| find(&shell.files, name))?;
    Ok(format!(
        "{}\n",
        if args.has("-g") { user.gid } else { user.uid }
    ))
}

/// Resolves `--chown=user[:group]`. If no group is given, the GID is the same as the UID.
pub(crate) fn owner(files: &Files, text: &str) -> Result<User> {
    let (user, group) = text.split_once(':').unwrap_or((text, ""));
    let uid = id(files, PASSWD, user)?;
    Ok(User {
        uid,
        gid: if group.is_empty() {
            uid
        } else {
            id(files, GROUP, group)?
        },
    })
}
