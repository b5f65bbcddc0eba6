//! The names that Debian and Alpine give their packages.

use shellsim::among;
use sim_common::spelling;

use crate::commands::loader::MUSL_LOADER;
use crate::error::{Result, refused};
use crate::filesystem::Files;

/// A family of base images.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Distribution {
    /// Debian and Ubuntu.
    Debian,
    Alpine,
}

impl Distribution {
    /// Returns whether an image is based on this distribution. Some, such as `scratch`, have none.
    pub fn is_base_of(self, files: &Files) -> bool {
        let marker = match self {
            Self::Debian => "/etc/debian_version",
            Self::Alpine => MUSL_LOADER,
        };
        files.get(marker).is_some()
    }
}

/// The packages that only Alpine has, each with Debian's equivalent.
const ALPINE_ONLY: &[(&str, &str)] = &[
    ("alpine-sdk", "build-essential"),
    ("build-base", "build-essential"),
    ("ca-certificates-bundle", "ca-certificates"),
    ("libgcc", "libgcc-s1"),
    ("libpq", "libpq5"),
    ("openssl-dev", "libssl-dev"),
    ("openssl-libs-static", "libssl-dev"),
    ("pkgconfig", "pkgconf"),
    ("postgresql-dev", "libpq-dev"),
    ("postgresql-libs", "libpq5"),
    ("protoc", "protobuf-compiler"),
    ("py3-pip", "python3-pip"),
    ("shadow", "passwd"),
    ("sqlite-dev", "libsqlite3-dev"),
    ("zlib-dev", "zlib1g-dev"),
];

/// The packages that only Debian has, each with Alpine's equivalent.
const DEBIAN_ONLY: &[(&str, &str)] = &[
    ("build-essential", "build-base"),
    ("libc6", "musl"),
    ("libc6-dev", "musl-dev"),
    ("libgcc-s1", "libgcc"),
    ("libpq5", "libpq"),
    ("libsqlite3-dev", "sqlite-dev"),
    ("libssl-dev", "openssl-dev"),
    ("musl-tools", "musl-dev"),
    ("passwd", "shadow"),
    ("pkg-config", "pkgconf"),
    ("protobuf-compiler", "protoc"),
    ("python3-pip", "py3-pip"),
    ("zlib1g-dev", "zlib-dev"),
];

/// The packages that the exercise needs, and that are easy to misspell.
const OFTEN_MISSPELLED: &str = "build-essential ca-certificates libc6-dev libpq-dev libpq5";

/// The real packages that look like a misspelling of one of those.
const LOOKALIKES: &str = "libc-dev libpq";

/// Removes the version from an argument such as `curl=8.14.1-2`.
pub(super) fn without_version(argument: &str) -> &str {
    argument.split(['=', '~', '>']).next().unwrap_or_default()
}

/// Rejects the names that the distribution certainly doesn't have.
pub(super) fn check(distribution: Distribution, arguments: &[&str]) -> Result {
    let mut names = arguments.iter().map(|argument| without_version(argument));
    let Some((name, advice)) = names.find_map(|name| Some((name, advice(distribution, name)?)))
    else {
        return Ok(());
    };

    refused(match distribution {
        Distribution::Debian => format!("apt-get: unable to locate package {name}. {advice}"),
        Distribution::Alpine => format!("apk: {name} (no such package). {advice}"),
    })
}

fn advice(distribution: Distribution, name: &str) -> Option<String> {
    let (foreign, other) = match distribution {
        Distribution::Debian => (ALPINE_ONLY, "Alpine"),
        Distribution::Alpine => (DEBIAN_ONLY, "Debian"),
    };
    if let Some((_, own)) = foreign.iter().find(|(each, _)| *each == name) {
        return Some(format!(
            "That is {other}'s name, and this image is based on {distribution:?}, so install {own}"
        ));
    }

    if name.ends_with("-devel") {
        return Some(format!(
            "That is Fedora's name. On {distribution:?}, the packages with headers end in -dev"
        ));
    }

    let intended = spelling::misspelled(name, OFTEN_MISSPELLED)?;
    (!among(name, LOOKALIKES)).then(|| format!("Did you mean {intended}?"))
}
