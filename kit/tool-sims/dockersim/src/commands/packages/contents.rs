//! The files that packages install.

use shellsim::among;
use sim_common::{limitation, note};

use super::names::Distribution::Alpine;
use super::names::without_version;
use crate::commands::loader::{GLIBC_LOADER, MUSL_LOADER};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, Linking, MB, ZONEINFO};
use crate::path;

pub(crate) const CERTIFICATES: &str = "/etc/ssl/certs/ca-certificates.crt";
/// Stands for all the headers of the C library.
pub(crate) const C_HEADERS: &str = "/usr/include/stdlib.h";
/// Stands for everything that it takes to compile against libpq.
pub(crate) const PG_CONFIG: &str = "/usr/bin/pg_config";

const ALPINE_LIBPQ: &str = "/usr/lib/libpq.so.5";
const DEBIAN_LIBPQ: &str = "/usr/lib/x86_64-linux-gnu/libpq.so.5";
/// Stands for the libraries that Debian's libpq is linked against.
const DEBIAN_LIBLDAP: &str = "/usr/lib/x86_64-linux-gnu/libldap.so.2";

/// A directory with an entry for each installed package.
const INSTALLED: &str = "/var/lib/packages";
/// A directory with an entry for each installed package whose contents aren't simulated.
const UNKNOWN: &str = "/var/lib/unknown-packages";

/// The common packages that provide none of the simulated commands and files.
const NO_EFFECT: &str = "cmake file git jq less libc6 libffi-dev libsqlite3-dev libssl-dev \
    libssl3 libssl3t64 libstdc++ libstdc++6 linux-headers lld make mold musl musl-dev nano netbase \
    openssl openssl-dev openssl-libs-static perl pkg-config pkgconf pkgconfig procps protobuf \
    protobuf-compiler protobuf-dev protoc python3-dev sqlite-dev tar unzip vim xz xz-utils zlib-dev";

/// Returns the package that apt-get installs along with this one by default, if that matters.
pub(super) fn recommended(argument: &str) -> &'static str {
    match without_version(argument) {
        "curl" | "git" | "wget" => "ca-certificates",
        name if name == "gcc" || name.starts_with("gcc-") => "libc6-dev",
        _ => "",
    }
}

/// Installs packages, along with the dependencies that matter.
pub(crate) fn install(files: &mut Files, names: &str) -> Result {
    for name in names.split_whitespace().map(without_version) {
        files.put(&format!("{INSTALLED}/{name}"), data(0))?;
        unpack(files, name)?;
    }
    Ok(())
}

/// Removes the files of these packages, except for those that another package needs.
pub(super) fn remove(files: &mut Files, names: &str) -> Result {
    for name in names.split_whitespace() {
        files.remove(&format!("{INSTALLED}/{name}"));
    }

    let kept = paths_of(files, &entries(files, INSTALLED).join(" "))?;
    for path in paths_of(files, names)? {
        if !kept.contains(&path) {
            files.remove(&path);
        }
    }
    Ok(())
}

/// Returns the paths of the files that these packages would install in the image `files`.
fn paths_of(files: &Files, names: &str) -> Result<Vec<String>> {
    let mut scratch = Files::default();
    if Alpine.is_base_of(files) {
        scratch.put(MUSL_LOADER, data(0))?;
    }
    install(&mut scratch, names)?;
    scratch.remove(MUSL_LOADER);

    let installed = scratch.0.into_iter().filter(|(_, file)| !file.is_dir());
    Ok(installed.map(|(path, _)| path).collect())
}

fn unpack(files: &mut Files, name: &str) -> Result {
    // `clang19` and `gcc-aarch64-linux-gnu` are compilers too.
    let family = if name.ends_with("-dev") {
        None
    } else {
        name.split(|c: char| c == '-' || c.is_ascii_digit()).next()
    };
    let is_postgres = |part| name.starts_with("postgresql") && name.contains(part);

    match name {
        _ if matches!(family, Some("gcc" | "llvm")) => compiler(files),
        _ if matches!(family, Some("g++" | "clang"))
            || among(name, "build-essential build-base alpine-sdk") =>
        {
            compiler(files)?;
            files.put(C_HEADERS, data(0))
        }
        "musl-tools" => compiler(files),
        "musl-dev" if Alpine.is_base_of(files) => files.put(C_HEADERS, data(0)),
        "libc6-dev" | "libc-dev" | "zlib1g-dev" => files.put(C_HEADERS, data(0)),
        "python3-dev" if !Alpine.is_base_of(files) => files.put(C_HEADERS, data(0)),
        "libpq5" | "libpq" | "postgresql-libs" => libpq(files),
        "libpq-dev" => {
            libpq(files)?;
            files.put(PG_CONFIG, data(0))
        }
        // The server's headers depend on Clang, and in some releases on gcc too.
        _ if is_postgres("-dev") => {
            unpack(files, "libpq-dev")?;
            files.put(&format!("{UNKNOWN}/{name}"), data(0))?;
            files.put(C_HEADERS, data(0))
        }
        _ if is_postgres("client") => {
            libpq(files)?;
            tools(files, "/usr/bin", "pg_isready psql")?;
            files.put("/usr/lib/postgresql/client", data(5))
        }
        "ca-certificates" | "ca-certificates-bundle" => certificates(files),
        "curl" => {
            tools(files, "/usr/bin", name)?;
            files.put("/usr/lib/libcurl.so.4", data(8))
        }
        "tini" if Alpine.is_base_of(files) => tools(files, "/sbin", name),
        "netcat-openbsd" | "netcat-traditional" => tools(files, "/usr/bin", "nc"),
        "upx" | "upx-ucl" => tools(files, "/usr/bin", "upx"),
        "wget" | "tini" | "dumb-init" | "sccache" => tools(files, "/usr/bin", name),
        "uv" if Alpine.is_base_of(files) => tools(files, "/usr/bin", name),
        "bash" => tools(files, "/bin", name),
        "adduser" => tools(files, "/usr/sbin", "adduser addgroup"),
        "shadow" | "passwd" => tools(files, "/usr/sbin", "useradd groupadd usermod groupmod"),
        "binutils" => tools(files, "/usr/bin", "strip"),
        "libgcc" => files.put("/usr/lib/libgcc_s.so.1", data(0)),
        "libgcc-s1" => files.put("/lib/x86_64-linux-gnu/libgcc_s.so.1", data(0)),
        "tzdata" => files.put(&format!("{ZONEINFO}/UTC"), data(1)),
        _ => other(files, name),
    }
}

fn other(files: &mut Files, name: &str) -> Result {
    let prefixes = "busybox cargo gcompat golang libc6-compat postgresql rust sudo";
    if !name.ends_with("-dev") && prefixes.split(' ').any(|prefix| name.starts_with(prefix)) {
        return unsupported(
            format!("the package {name}"),
            "Use a base image that has the compiler or C library that you need.",
        );
    }

    if !among(name, NO_EFFECT) {
        note::ignored(format!(
            "the package `{name}` and assumes that it exists and is small"
        ));
        files.put(&format!("{UNKNOWN}/{name}"), data(0))?;
    }
    files.put(&format!("/usr/share/{name}/files"), data(5))
}

fn compiler(files: &mut Files) -> Result {
    tools(files, "/usr/bin", "gcc strip")?;
    files.put("/usr/lib/gcc/cc1", data(150))
}

fn certificates(files: &mut Files) -> Result {
    files.put(CERTIFICATES, File::new(Content::Certificates, MB / 5))?;
    files.put("/usr/share/ca-certificates", File::dir())?;
    if files.get("/bin/sh").is_some() {
        tools(files, "/usr/sbin", "update-ca-certificates")?;
    }
    Ok(())
}

fn libpq(files: &mut Files) -> Result {
    if Alpine.is_base_of(files) {
        return files.put(ALPINE_LIBPQ, data(1));
    }
    files.put(DEBIAN_LIBPQ, data(1))?;
    files.put(DEBIAN_LIBLDAP, data(4))
}

fn data(megabytes: u64) -> File {
    File::new(Content::Data, megabytes * MB)
}

fn entries(files: &Files, dir: &str) -> Vec<String> {
    let paths = files.glob(&format!("{dir}/*"));
    paths.iter().map(|path| path::name(path).into()).collect()
}

/// Returns whether one of these packages is installed.
pub(crate) fn has_any(files: &Files, names: &str) -> bool {
    let installed = entries(files, INSTALLED);
    installed.iter().any(|name| among(name, names))
}

/// Returns an installed package that isn't simulated, and whose name contains one of the `clues`.
pub(crate) fn find_unknown(files: &Files, clues: &[&str]) -> Option<String> {
    let mut unknown = entries(files, UNKNOWN).into_iter();
    unknown.find(|name| clues.iter().any(|clue| name.contains(clue)))
}

/// Call this when the files of the package `missing` aren't there. The simulator can't be sure of
/// that if an unknown package, picked by `clues`, may depend on it.
pub(crate) fn suspect_unknown(files: &Files, clues: &[&str], missing: &str) {
    if let Some(name) = find_unknown(files, clues) {
        limitation::unmodeled(
            &format!("the package `{name}`, which may depend on {missing}"),
            &format!("Install {missing} by name."),
        );
    }
}

/// Returns the error of a `step` that compiles C in an image without [`C_HEADERS`].
pub(crate) fn missing_c_headers<T>(files: &Files, step: &str) -> Result<T> {
    let package = if Alpine.is_base_of(files) {
        "musl-dev"
    } else {
        "libc6-dev"
    };
    suspect_unknown(files, &["-dev"], package);
    refused(format!(
        "{step}: stdlib.h: No such file or directory. The C library's headers are in the package \
         {package}, which gcc doesn't depend on"
    ))
}

/// Checks that a program can load PostgreSQL's client library.
pub(crate) fn check_libpq(files: &Files) -> Result {
    // With LD_LIBRARY_PATH or ldconfig, a library can be in any directory.
    let has = |library| {
        files
            .0
            .keys()
            .any(|each| path::name(each) == path::name(library))
    };

    if !has(DEBIAN_LIBPQ) {
        let package = if Alpine.is_base_of(files) {
            "libpq"
        } else {
            "libpq5"
        };
        suspect_unknown(files, &["pq", "psycopg", "postg", "gdal"], package);
        return refused("ImportError: libpq.so.5: cannot open shared object file");
    }
    if !Alpine.is_base_of(files) && !has(DEBIAN_LIBLDAP) {
        return refused(
            "ImportError: libpq.so.5 needs libldap and other libraries that aren't in this image. \
             Install the package libpq5 instead of copying the file",
        );
    }
    Ok(())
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
