//! Simulates `apt-get` and `apk`, and the files that their packages install.

use super::Args;
use super::loader::{GLIBC_LOADER, MUSL_LOADER};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, Linking, MB};
use crate::shell::Shell;
use simkit::note;

pub(crate) const CERTIFICATES: &str = "/etc/ssl/certs/ca-certificates.crt";
pub(super) const LIBPQ_HEADERS: &str = "libpq-dev postgresql-dev";
const LISTS: &str = "/var/lib/apt/lists/Packages";

pub(super) fn apt(shell: &mut Shell, args: &[&str]) -> Result {
    shell.may_write("/var/lib/apt/lists")?;
    let quiet = args.contains(&"-qq");
    let args = Args::new(args, "-o -t");
    match &args.operands[..] {
        ["update"] => shell.write(LISTS, File::new(Content::Data, 20 * MB)),
        ["clean" | "autoclean" | "autoremove" | "upgrade" | "dist-upgrade" | "full-upgrade"] => {
            Ok(())
        }
        ["remove" | "purge" | "autoremove", names @ ..] => {
            remove(&mut shell.files, &names.join(" "))
        }
        ["dist-clean" | "distclean"] => {
            shell.files.remove(LISTS);
            Ok(())
        }
        ["install", names @ ..] => {
            if shell.files.get(LISTS).is_none() {
                return refused(
                    "apt-get: unable to locate the packages: the image has no package lists \
                     until you run `apt-get update`",
                );
            }
            if !quiet && !args.has("-y --yes --assume-yes") {
                return refused(
                    "apt-get: \"Do you want to continue? [Y/n] Abort.\" A build is not \
                     interactive, so pass -y",
                );
            }
            if !args.has("--no-install-recommends")
                && names
                    .iter()
                    .any(|name| name.starts_with("curl") || name.starts_with("wget"))
            {
                install(&mut shell.files, "ca-certificates")?;
            }
            install(&mut shell.files, &names.join(" "))
        }
        other => unsupported(
            format!("`apt-get {}`", other.join(" ")),
            "Use only update, install, upgrade, remove, purge and clean.",
        ),
    }
}

pub(super) fn apk(shell: &mut Shell, args: &[&str]) -> Result {
    shell.may_write("/var/cache/apk")?;
    let args = Args::new(args, "-t --virtual -X --repository");
    let group = |name: &str| format!("/lib/apk/virtual/{name}");
    match &args.operands[..] {
        ["update" | "upgrade"] | ["cache", "clean"] => Ok(()),
        ["add", names @ ..] => {
            if let Some(name) = args.value("-t --virtual") {
                shell
                    .files
                    .put(&group(name), File::text(&names.join(" ")))?;
            }
            install(&mut shell.files, &names.join(" "))
        }
        ["del", names @ ..] => names.iter().try_for_each(|name| {
            let members = shell.files.text(&group(name)).unwrap_or(name);
            // The base image's certificates come from another package, which stays.
            let members = members.replace("ca-certificates", "");
            remove(&mut shell.files, &members)
        }),
        other => unsupported(
            format!("`apk {}`", other.join(" ")),
            "Use only update, add, upgrade and del.",
        ),
    }
}

/// Removes the files that these packages install.
fn remove(files: &mut Files, names: &str) -> Result {
    let mut installed = Files::default();
    install(&mut installed, names)?;
    for (path, _) in installed.0.iter().filter(|(_, file)| !file.is_dir()) {
        files.remove(path);
    }
    Ok(())
}

/// Installs packages. Debian and Alpine package names are treated as interchangeable.
pub(crate) fn install(files: &mut Files, names: &str) -> Result {
    for name in names
        .split_whitespace()
        .filter_map(|name| name.split(['=', '~', '>']).next())
    {
        let data = |size| File::new(Content::Data, size * MB);
        // `clang19` and `gcc-aarch64-linux-gnu` are compilers too.
        let family = name.split(|c: char| c == '-' || c.is_ascii_digit()).next();
        let is_compiler =
            matches!(family, Some("gcc" | "g++" | "clang" | "llvm")) && !name.ends_with("-dev");
        match if is_compiler { "gcc" } else { name } {
            "ca-certificates" | "ca-certificates-bundle" => {
                files.put(CERTIFICATES, File::new(Content::Certificates, MB / 5))?;
                files.put("/usr/share/ca-certificates", File::dir())?;
                if files.get("/bin/sh").is_some() {
                    tools(files, "/usr/sbin", "update-ca-certificates")?;
                }
            }
            "curl" => {
                tools(files, "/usr/bin", name)?;
                files.put("/usr/lib/libcurl.so.4", data(8))?;
            }
            "tini" if files.get(MUSL_LOADER).is_some() => tools(files, "/sbin", name)?,
            "netcat-openbsd" | "netcat-traditional" => tools(files, "/usr/bin", "nc")?,
            "upx" | "upx-ucl" => tools(files, "/usr/bin", "upx")?,
            _ if name.starts_with("postgresql") && name.contains("client") => {
                tools(files, "/usr/bin", "pg_isready psql")?;
                files.put("/usr/lib/postgresql/client", data(10))?;
            }
            "wget" | "tini" | "dumb-init" | "sccache" => tools(files, "/usr/bin", name)?,
            "bash" => tools(files, "/bin", name)?,
            "adduser" => tools(files, "/usr/sbin", "adduser addgroup")?,
            "shadow" | "passwd" => tools(files, "/usr/sbin", "useradd groupadd")?,
            "binutils" => tools(files, "/usr/bin", "strip")?,
            "libgcc" => files.put("/usr/lib/libgcc_s.so.1", data(0))?,
            "libgcc-s1" => files.put("/lib/x86_64-linux-gnu/libgcc_s.so.1", data(0))?,
            "tzdata" => files.put("/usr/share/zoneinfo/UTC", data(1))?,
            "gcc" | "build-essential" | "build-base" | "musl-tools" => {
                tools(files, "/usr/bin", "gcc strip")?;
                files.put("/usr/lib/gcc/cc1", data(150))?;
            }
            _ if has_unknown_effect(name) => {
                return unsupported(
                    format!("the package {name}"),
                    "Use a base image that has the compiler or C library that you need.",
                );
            }
            _ => {
                if !has_no_effect(name) {
                    note::ignored(format!(
                        "the package `{name}` and assumes that it exists and is small"
                    ));
                }
                files.put(&format!("/usr/share/{name}/files"), data(5))?;
            }
        }
    }
    Ok(())
}

/// Returns whether one of these packages, which have no simulated commands, is installed.
pub(super) fn has_any(files: &Files, names: &str) -> bool {
    names
        .split(' ')
        .any(|name| files.get(&format!("/usr/share/{name}/files")).is_some())
}

/// Returns whether PostgreSQL's client library is installed.
pub(super) fn has_libpq(files: &Files) -> bool {
    has_any(files, "libpq5 libpq postgresql-libs")
        || has_any(files, LIBPQ_HEADERS)
        || files.get("/usr/bin/psql").is_some()
}

/// Returns whether this package provides a compiler, a C library or a command that is simulated.
fn has_unknown_effect(name: &str) -> bool {
    let prefixes = "busybox cargo gcompat golang libc6-compat postgresql rust sudo";
    !has_no_effect(name) && prefixes.split(' ').any(|prefix| name.starts_with(prefix))
}

/// Returns whether this is a common package that provides none of the simulated commands.
fn has_no_effect(name: &str) -> bool {
    name.ends_with("-dev") || name.contains("ssl") || "pkg-config pkgconf pkgconfig make cmake git perl file lld mold musl libc6 libpq5 libstdc++ netbase procps libpq postgresql-libs protobuf protobuf-compiler protoc".split(' ').any(|each| each == name)
}

/// Installs commands in a directory, linked against the image's C library.
pub(crate) fn tools(files: &mut Files, dir: &str, names: &str) -> Result {
    let linking = match (files.get(GLIBC_LOADER), files.get(MUSL_LOADER)) {
        (Some(_), _) => Linking::Glibc(0),
        (_, Some(_)) => Linking::Musl,
        _ => Linking::Static,
    };
    names.split(' ').try_for_each(|name| {
        files.put(
            &format!("{dir}/{name}"),
            File::new(Content::Tool(name.into(), linking), 0),
        )
    })
}
