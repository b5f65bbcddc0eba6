//! Locates an executable and checks its permissions and shared libraries.

use shellsim::among;
use sim_common::limitation;

use super::packages::Distribution::{Alpine, Debian};
use super::{BASIC, OPTIONAL, packages};
use crate::base_images::LIBC;
use crate::error::{Error, Result, refused, unsupported};
use crate::filesystem::{Content, EXECUTE, Files, Linking};
use crate::path;
use crate::project::programs::is_certainly_missing;
use crate::shell::Shell;

pub(crate) const GLIBC_LOADER: &str = "/lib64/ld-linux-x86-64.so.2";
pub(crate) const MUSL_LOADER: &str = "/lib/ld-musl-x86_64.so.1";

/// Returns the path and contents of the executable with this name.
pub(crate) fn load(shell: &Shell, name: &str) -> Result<(String, Content)> {
    let dirs = if name.contains('/') {
        "."
    } else {
        shell.var("PATH")
    };
    let mut places = dirs
        .split(':')
        .map(|dir| path::join(&shell.path(dir), name));
    let Some((file, path)) = places.find_map(|path| Some((shell.files.get(&path)?, path))) else {
        return match missing(&shell.files, name) {
            Err(Error::Unknown(_)) if is_certainly_missing(shell, name) => not_found(name),
            other => other,
        };
    };
    if file.is_dir() {
        return refused(format!("exec {path}: is a directory"));
    }
    if !shell.files.allows(&path, shell.user, EXECUTE) {
        return refused(format!(
            "exec {path}: permission denied for user {}",
            shell.user.uid
        ));
    }
    match &file.content {
        Content::Program(program) => {
            let unwinder = if program.is_go() { "" } else { "libgcc_s.so.1" };
            libraries(&shell.files, &path, program.linking, unwinder)?
        }
        Content::Tool(tool, linking) if tool == "curl" => {
            libraries(&shell.files, &path, *linking, "libcurl.so.4")?
        }
        Content::Tool(_, linking) => libraries(&shell.files, &path, *linking, "")?,
        _ => {}
    }
    Ok((path, file.content.clone()))
}

/// Simulates `ldd`.
pub(super) fn describe(shell: &Shell, path: &str) -> Result<String> {
    let linking = match &shell.files.need(&shell.path(path))?.content {
        Content::Program(program) => program.linking,
        Content::Tool(_, linking) => *linking,
        _ => return refused(format!("ldd: {path}: not a dynamic executable")),
    };
    let (dir, libc, loader) = match linking {
        Linking::Static => return Ok("\tstatically linked\n".into()),
        Linking::Musl => ("/usr/lib", MUSL_LOADER, MUSL_LOADER),
        Linking::Glibc(_) => ("/lib/x86_64-linux-gnu", LIBC, GLIBC_LOADER),
    };
    let line = |path: &str| format!("\t{} => {path} (0x0)\n", path::name(path));
    Ok(line(&path::join(dir, "libgcc_s.so.1")) + &line(libc) + &format!("\t{loader} (0x0)\n"))
}

fn missing<T>(files: &Files, name: &str) -> Result<T> {
    if name == "/bin/sh" {
        return refused(
            "exec /bin/sh: no such file or directory. This image has no shell, so only the exec \
             form works: [\"program\", \"argument\"], with double quotes",
        );
    }
    if matches!(path::name(name), "adduser" | "addgroup")
        && files.get("/usr/sbin/useradd").is_some()
    {
        return refused(format!(
            "/bin/sh: {name}: not found. Use useradd and groupadd, or install the adduser package"
        ));
    }
    if let Some(advice) = counterpart(files, path::name(name)) {
        return refused(format!("/bin/sh: {name}: not found. {advice}"));
    }
    if packages::has_any(files, "go python3 python3-pip py3-pip")
        && among(name, "go pip python python3")
    {
        return unsupported(
            format!("`{name}` from a distribution's package"),
            "Use the `python` or `golang` image.",
        );
    }
    // The model keeps BusyBox's commands in /bin, but Alpine spreads them over several directories.
    let is_in_bin = files.get(&path::join("/bin", path::name(name))).is_some();
    if Alpine.is_base_of(files) && is_in_bin && files.may_really_have(name) {
        return unsupported(format!("the path {name}"), "Call the command by its name.");
    }
    let known = BASIC
        .split(' ')
        .chain(OPTIONAL.split(' '))
        .chain(shellsim::utilities::NAMES.split(' '))
        .any(|each| each == path::name(name));
    let own = name.contains(['[', ' ']) || name.contains('/') && !name.contains("bin/");
    let is_python = among(path::name(name), "python3 pip3") && files.get("/usr/bin/gcc").is_none();
    if known || own || is_python || files.get("/bin/sh").is_none() {
        if let Some(package) = packages::find_unknown(files, &[path::name(name)]) {
            limitation::unmodeled(
                &format!("the package `{package}`, which may provide `{name}`"),
                "The exercise can be solved without that package, so remove it and its uses.",
            );
        }
        return not_found(name);
    }
    unsupported(
        format!("the command `{name}`"),
        "The exercise can be solved without it, so remove it.",
    )
}

fn not_found<T>(name: &str) -> Result<T> {
    refused(format!(
        "exec {name:?}: executable file not found in this image"
    ))
}

/// Names the replacement for a command that belongs to another distribution.
fn counterpart(files: &Files, name: &str) -> Option<&'static str> {
    let is_other_manager = among(name, "apt apt-get apk yum dnf");
    let is_alpine = Alpine.is_base_of(files);

    if is_alpine && is_other_manager {
        Some("This image is based on Alpine, so use `apk add`")
    } else if is_alpine && among(name, "useradd groupadd usermod groupmod") {
        Some("On Alpine, use adduser and addgroup, or install the package shadow")
    } else if Debian.is_base_of(files) && is_other_manager {
        Some("This image is based on Debian, so use `apt-get install`")
    } else {
        None
    }
}

/// Checks that the C library is present, along with the library `other` if one is given.
fn libraries(files: &Files, path: &str, linking: Linking, other: &str) -> Result {
    let (loader, libc) = match linking {
        Linking::Static => return Ok(()),
        Linking::Glibc(_) => (GLIBC_LOADER, "glibc"),
        Linking::Musl => (MUSL_LOADER, "musl"),
    };
    if files.get(loader).is_none() {
        return refused(format!(
            "exec {path}: no such file or directory. The executable exists, but it is linked \
             against {libc}, and this image does not have {loader}"
        ));
    }
    let find = |library: &str| {
        let dirs = [
            "/lib/x86_64-linux-gnu",
            "/usr/lib/x86_64-linux-gnu",
            "/lib",
            "/usr/lib",
        ];
        let found = dirs
            .iter()
            .find_map(|dir| files.content(&path::join(dir, library)));
        found.map_or_else(
            || {
                refused(format!(
                    "{path}: error while loading shared libraries: {library} is not in this image"
                ))
            },
            Ok,
        )
    };
    if let Linking::Glibc(needed) = linking
        && let Content::Glibc(there) = find("libc.so.6")?
        && *there < needed
    {
        return refused(format!(
            "{path}: version `GLIBC_2.{needed}' not found. This image has glibc 2.{there}"
        ));
    }
    if !other.is_empty() {
        find(other)?;
    }
    Ok(())
}
