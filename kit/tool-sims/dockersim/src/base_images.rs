//! Models of the base images, containing only the files that determine whether a build succeeds and
//! a container starts.

use shellsim::among;
use shellsim::utilities::NAMES as UTILITIES;

use crate::commands::BASIC;
use crate::commands::loader::{GLIBC_LOADER, MUSL_LOADER};
use crate::commands::packages::{install, tools};
use crate::commands::probes::ALPINE_WGET;
use crate::commands::python::environment::{SYSTEM, script};
use crate::commands::python::uv;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, Linking, MB, digest};
use crate::image::Image;

pub(crate) const LIBC: &str = "/lib/x86_64-linux-gnu/libc.so.6";
/// A directory with one entry for each target that rustup has installed.
pub(crate) const TARGETS: &str = "/usr/local/rustup/targets";
pub(crate) const CARGO_BIN: &str = "/usr/local/cargo/bin";
/// The files with the toolchains' versions, which they take from the image's tag.
pub(crate) const GO_VERSION: &str = "/usr/local/go/VERSION";
pub(crate) const RUST_VERSION: &str = "/usr/local/rustup/VERSION";
/// The prefixes under which registries serve Docker Hub's images.
const MIRRORS: &str = "docker.io/ index.docker.io/ mirror.gcr.io/ public.ecr.aws/docker/ library/";
/// The words in the tags of the supported images, apart from those that contain a version.
const TAG_WORDS: &str = "latest stable oldstable testing unstable sid edge rolling slim alpine \
    buster bullseye bookworm trixie forky focal jammy noble plucky questing resolute rust nightly \
    musl glibc uclibc debug nonroot backports debian";
const PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// Splits an image reference into its short name and tag.
pub(crate) fn name_and_tag(reference: &str) -> (&str, &str) {
    let name = reference.split('@').next().unwrap_or_default();
    let name = MIRRORS
        .split(' ')
        .fold(name, |name, prefix| name.trim_start_matches(prefix));
    name.split_once(':').unwrap_or((name, "latest"))
}

/// Returns the N of a version such as `1.N.0`, or of a tag such as `1.N-alpine3.22`.
pub(crate) fn minor_version(version: &str) -> Option<u32> {
    let rest = version.trim().strip_prefix("1.")?;
    rest.split(['.', '-']).next()?.parse().ok()
}

pub(crate) fn image(reference: &str) -> Result<Image> {
    let (name, tag) = name_and_tag(reference);
    if name.contains(char::is_uppercase) || tag.is_empty() || tag.starts_with(['-', '.']) {
        return refused(format!(
            "invalid reference format: {reference:?}. Is a variable empty, or a stage misspelled?"
        ));
    }
    check_variant(name, tag)?;

    let mut image = Image::empty();
    image.env.insert("PATH".into(), PATH.into());
    let mut files = Files::default();
    match name {
        "scratch" => {}
        "debian" | "ubuntu" => debian(&mut files, tag)?,
        "alpine" => alpine(&mut files)?,
        "busybox" => {
            system(&mut files, 2)?;
            if !tag.contains("musl") && !tag.contains("uclibc") {
                glibc(&mut files, tag)?;
            }
            busybox(&mut files, "/bin")?;
        }
        "golang" => {
            golang(&mut files, tag)?;
            image.env.insert("GOPATH".into(), "/go".into());
            image.env.insert("GOTOOLCHAIN".into(), "local".into());
            image
                .env
                .insert("PATH".into(), format!("/go/bin:/usr/local/go/bin:{PATH}"));
            image.workdir = "/go".into();
        }
        "python" => {
            python(&mut files, tag)?;
            image.cmd = vec!["python3".into()];
        }
        "ghcr.io/astral-sh/uv" | "astral/uv" => astral_uv(&mut files, tag)?,
        "postgres" => {
            if tag.contains("alpine") {
                alpine(&mut files)?;
            } else {
                debian(&mut files, "")?;
            }
            install(&mut files, "bash postgresql-client")?;
        }
        "cgr.dev/chainguard/static" | "cgr.dev/chainguard/glibc-dynamic" => {
            distroless(
                &mut files,
                if name.ends_with("static") {
                    "static"
                } else {
                    "cc"
                },
                "",
            )?;
            image.user = "65532".into();
        }
        "rust"
        | "rustlang/rust"
        | "lukemathwalker/cargo-chef"
        | "clux/muslrust"
        | "messense/rust-musl-cross"
        | "ghcr.io/rust-cross/rust-musl-cross" => {
            rust(&mut files, tag)?;
            if name.ends_with("chef") {
                tools(&mut files, CARGO_BIN, "cargo-chef")?;
            }
            if name.contains("musl") {
                let target = "x86_64-unknown-linux-musl";
                files.put(
                    &format!("{TARGETS}/{target}"),
                    File::new(Content::Data, 100 * MB),
                )?;
                image.env.insert("CARGO_BUILD_TARGET".into(), target.into());
                image.workdir = if name.starts_with("clux") {
                    "/volume"
                } else {
                    "/home/rust/src"
                }
                .into();
                files.put(&image.workdir, File::dir())?;
            }
            image
                .env
                .insert("RUSTUP_HOME".into(), "/usr/local/rustup".into());
            image
                .env
                .insert("PATH".into(), format!("/usr/local/cargo/bin:{PATH}"));
            image
                .env
                .insert("CARGO_HOME".into(), "/usr/local/cargo".into());
        }
        _ => {
            let kind = name.strip_prefix("gcr.io/distroless/").unwrap_or_default();
            let (kind, release) = kind.split_once("-debian").unwrap_or((kind, ""));
            if !matches!(kind, "static" | "base" | "base-nossl" | "cc") {
                return unsupported(
                    format!("the image {reference:?}, and no earlier stage has that name"),
                    "Use rust, python, golang, debian, ubuntu, alpine, busybox, scratch, or the \
                     static, base or cc image from gcr.io/distroless/.",
                );
            }
            distroless(&mut files, kind, release)?;
            if tag.contains("debug") {
                busybox(&mut files, "/busybox")?;
                image.env.insert("PATH".into(), format!("{PATH}:/busybox"));
            }
            if tag.contains("nonroot") {
                image.user = "65532".into();
                image.workdir = "/home/nonroot".into();
            }
        }
    }
    let is_known =
        |word: &str| among(word, TAG_WORDS) || word.contains(|c: char| c.is_ascii_digit());
    if let Some(word) = tag.split('-').find(|word| !is_known(word)) {
        let rewrite = format!("Check the spelling of `{word}`, or use a tag from the exercise.");
        return unsupported(format!("the tag of {reference:?}"), &rewrite);
    }
    image.add_layer(&format!("FROM {reference}"), digest(reference), files);
    Ok(image)
}

/// Rejects the tags that combine the usual words in a way that the official images don't.
fn check_variant(name: &str, tag: &str) -> Result {
    let words = Vec::from_iter(tag.split('-'));
    let has = |wanted: &str| words.iter().any(|word| word.starts_with(wanted));
    let is_version = |word: &&str| word.starts_with(|c: char| c.is_ascii_digit());
    let is_language = among(name, "rust python golang");

    let why = match name {
        "golang" | "ubuntu" | "alpine" if has("slim") => "This image has no slim variant",
        "debian" if words[0] == "slim" || has("latest") && has("slim") => {
            "Name the release, as in debian:trixie-slim"
        }
        _ if !is_language => return Ok(()),
        _ if has("slim") && has("alpine") => "An image is either slim (Debian) or alpine",
        _ if has("latest") && words.len() > 1 => "Replace `latest` with a version",
        _ if words[1..].iter().any(is_version) => "The version comes first in a tag",
        _ => return Ok(()),
    };
    refused(format!("{name}:{tag}: not found. {why}"))
}

/// Adds the standard directories and users, plus `size` MB of filler that represents all other
/// files.
fn system(files: &mut Files, size: u64) -> Result {
    let dirs = "/bin /home /opt /srv /run /mnt /usr/src /usr/bin /usr/local/bin /usr/local/share \
        /var/cache /var/lib /var/log /var/tmp";
    for dir in dirs.split(' ') {
        files.put(dir, File::dir())?;
    }
    files.put(
        "/tmp",
        File {
            mode: 0o777,
            ..File::dir()
        },
    )?;
    files.put(
        "/root",
        File {
            mode: 0o700,
            ..File::dir()
        },
    )?;
    files.put(
        "/etc/passwd",
        File::text("root:x:0:0\nnobody:x:65534:65534\n"),
    )?;
    files.put(
        "/etc/group",
        File::text("root:x:0\nusers:x:100\nnobody:x:65534\nnogroup:x:65534\n"),
    )?;
    files.put("/etc/nsswitch.conf", File::text("hosts: files dns\n"))?;
    files.put("/usr/share/system", File::new(Content::Data, size * MB))
}

/// Returns the minor version of glibc in the release that a tag names, or in Debian 13 by default.
fn glibc_version(tag: &str) -> u32 {
    let version = tag
        .split('-')
        .find_map(|part| match part.split('.').next()? {
            "buster" | "10" => Some(28),
            "bullseye" | "11" | "focal" | "20" => Some(31),
            "jammy" | "22" => Some(35),
            "bookworm" | "12" => Some(36),
            "noble" | "24" => Some(39),
            _ => None,
        });
    version.unwrap_or(41)
}

fn glibc(files: &mut Files, tag: &str) -> Result {
    files.put(GLIBC_LOADER, File::new(Content::Data, 0))?;
    files.put(
        "/lib/x86_64-linux-gnu/libm.so.6",
        File::new(Content::Data, MB),
    )?;
    files.put(LIBC, File::new(Content::Glibc(glibc_version(tag)), 2 * MB))
}

fn debian(files: &mut Files, tag: &str) -> Result {
    for dir in ["/bin", "/sbin", "/lib", "/lib64"] {
        files.put(&format!("/usr{dir}"), File::dir())?;
        files.put(dir, File::new(Content::Link(format!("/usr{dir}")), 0))?;
    }
    system(files, if tag.contains("slim") { 72 } else { 100 })?;
    glibc(files, tag)?;
    tools(
        files,
        "/usr/bin",
        &format!("{BASIC} {UTILITIES} apt apt-get dpkg dpkg-reconfigure ldconfig"),
    )?;
    for file in ["/etc/debian_version", "/etc/apt/apt.conf.d/docker-clean"] {
        files.put(file, File::new(Content::Data, 0))?;
    }
    for dir in ["/var/cache/apt/archives", "/var/lib/apt/lists"] {
        files.put(dir, File::dir())?;
    }
    add_account(files, "www-data:x:33:33")?;
    // The images of Debian 13 and Ubuntu 24.04 no longer include adduser.
    if glibc_version(tag) <= glibc_version("bookworm") {
        install(files, "adduser")?;
    }
    install(files, "bash passwd libgcc-s1 tzdata")
}

/// Adds a user and a group of the same name.
fn add_account(files: &mut Files, entry: &str) -> Result {
    for list in ["/etc/passwd", "/etc/group"] {
        let text = format!("{}{entry}\n", files.text(list).unwrap_or_default());
        files.put(list, File::text(&text))?;
    }
    Ok(())
}

fn busybox(files: &mut Files, dir: &str) -> Result {
    tools(
        files,
        dir,
        &format!("{BASIC} {UTILITIES} ash nc wget adduser addgroup"),
    )
}

fn alpine(files: &mut Files) -> Result {
    system(files, 8)?;
    files.put(MUSL_LOADER, File::new(Content::Data, 0))?;
    busybox(files, "/bin")?;
    tools(files, "/usr/bin", "env")?;
    for path in ["/bin/wget", "/usr/bin/wget"] {
        let wget = Content::Tool(ALPINE_WGET.into(), Linking::Musl);
        files.put(path, File::new(wget, 0))?;
    }
    tools(files, "/sbin", "apk")?;
    files.put("/etc/alpine-release", File::new(Content::Data, 0))?;
    files.put("/var/cache/apk", File::dir())?;
    install(files, "ca-certificates-bundle")
}

fn rust(files: &mut Files, tag: &str) -> Result {
    let libc = if tag.contains("alpine") {
        alpine(files)?;
        install(files, "libgcc")?;
        "musl"
    } else {
        debian(files, tag)?;
        "gnu"
    };
    if libc == "gnu" && !tag.contains("slim") {
        install(files, "adduser curl wget")?;
    }
    install(files, "gcc libc-dev ca-certificates")?;
    for dir in ["/usr/local/cargo", CARGO_BIN, TARGETS] {
        files.put(
            dir,
            File {
                mode: 0o777,
                ..File::dir()
            },
        )?;
    }
    files.put(
        &format!("{TARGETS}/x86_64-unknown-linux-{libc}"),
        File::new(Content::Data, 600 * MB),
    )?;
    files.put(RUST_VERSION, File::text(tag))?;
    tools(files, CARGO_BIN, "cargo rustc rustup")
}

fn golang(files: &mut Files, tag: &str) -> Result {
    if tag.contains("alpine") {
        alpine(files)?;
    } else {
        debian(files, tag)?;
        install(files, "adduser ca-certificates curl gcc libc6-dev wget")?;
        files.put("/usr/share/build-tools", File::new(Content::Data, 350 * MB))?;
    }
    for dir in ["/go", "/go/bin", "/go/src"] {
        files.put(
            dir,
            File {
                mode: 0o777,
                ..File::dir()
            },
        )?;
    }
    files.put("/usr/local/go/pkg", File::new(Content::Data, 220 * MB))?;
    files.put(
        "/usr/local/go/lib/time/zoneinfo.zip",
        File::new(Content::Data, MB / 2),
    )?;
    files.put(GO_VERSION, File::text(tag))?;
    tools(files, "/usr/local/go/bin", "go")
}

fn python(files: &mut Files, tag: &str) -> Result {
    let linking = if tag.contains("alpine") {
        alpine(files)?;
        install(files, "tzdata")?;
        Linking::Musl
    } else {
        debian(files, tag)?;
        install(files, "adduser ca-certificates")?;
        Linking::Glibc(glibc_version(tag))
    };
    if linking != Linking::Musl && !tag.contains("slim") {
        install(files, "curl gcc libc6-dev libpq-dev wget")?;
        files.put("/usr/share/build-tools", File::new(Content::Data, 800 * MB))?;
    }
    let minor = tag
        .strip_prefix("3.")
        .and_then(|it| it.split(['.', '-']).next());
    let version = format!("python3.{}", minor.unwrap_or("14"));
    let bin = |name: &str| format!("{SYSTEM}/bin/{name}");
    files.put(
        &format!("{SYSTEM}/lib/{version}/site-packages"),
        File::dir(),
    )?;
    files.put(
        &format!("{SYSTEM}/lib/{version}/stdlib"),
        File::new(Content::Data, 40 * MB),
    )?;
    for name in ["python", "python3", &version] {
        files.put(
            &bin(name),
            File::new(Content::Tool(version.clone(), linking), 0),
        )?;
    }
    files.put(&bin("pip"), script(&bin("python"), "pip"))?;
    files.put(&bin("pip3"), script(&bin("python"), "pip"))
}

/// A tag with only a version has nothing but uv. The others add uv to the image that they name.
fn astral_uv(files: &mut Files, tag: &str) -> Result {
    let mut words = tag.split('-');
    let base = words.find(|word| word.starts_with(char::is_alphabetic) && *word != "latest");

    match (base, tag.split_once("python")) {
        (None, _) => {}
        (_, Some((_, python_tag))) => python(files, python_tag)?,
        _ if tag.contains("alpine") => alpine(files)?,
        _ => debian(files, tag)?,
    }

    let dir = if base.is_some() { "/usr/local/bin" } else { "" };
    files.put(&format!("{dir}/uv"), uv::executable())?;
    let uvx = Content::Tool("uvx".into(), Linking::Static);
    files.put(&format!("{dir}/uvx"), File::new(uvx, 0))
}

fn distroless(files: &mut Files, kind: &str, release: &str) -> Result {
    system(files, if kind == "static" { 1 } else { 18 })?;
    add_account(files, "nonroot:x:65532:65532")?;
    files.put("/home/nonroot", File::dir())?;
    if kind != "static" {
        glibc(files, release)?;
    }
    if kind == "cc" {
        install(files, "libgcc-s1")?;
    }
    install(files, "ca-certificates tzdata")
}
