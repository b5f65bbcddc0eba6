//! Lets a start command such as `uv run` or `go run` write to its package manager's cache.

use std::env;
use std::ffi::OsString;
use std::path::PathBuf;

use crate::project::build::Build;
use crate::{Access, Overrides};

/// A package manager or a build tool.
struct Tool {
    /// The names of its programs, and the endings of the files that show that a project uses it.
    signs: &'static [&'static str],
    /// Each cache's possible locations, the first of which applies whose variable is set.
    caches: &'static [&'static [&'static str]],
}

#[rustfmt::skip]
const TOOLS: [Tool; 20] = [
    Tool {
        signs: &["Cargo.toml"],
        caches: &[
            &["CARGO_HOME/registry", "HOME/.cargo/registry"],
            &["CARGO_HOME/git", "HOME/.cargo/git"],
        ],
    },
    Tool { signs: &["sccache"], caches: &[&["SCCACHE_DIR", "CACHE/sccache"]] },
    Tool { signs: &["ccache"], caches: &[&["CCACHE_DIR", "CACHE/ccache"]] },
    Tool {
        signs: &["go", "go.mod"],
        caches: &[
            &["GOCACHE", "CACHE/go-build"],
            &["GOMODCACHE", "HOME/go/pkg/mod"],
            &["GOPATH/pkg/sumdb", "HOME/go/pkg/sumdb"],
        ],
    },
    Tool { signs: &["pip"], caches: &[&["PIP_CACHE_DIR", "CACHE/pip"]] },
    Tool {
        signs: &["uv", "uvx", "uv.lock"],
        caches: &[&["UV_CACHE_DIR", "CACHE/uv"], &["UV_PYTHON_INSTALL_DIR", "DATA/uv/python"]],
    },
    Tool { signs: &["poetry"], caches: &[&["POETRY_CACHE_DIR", "CACHE/pypoetry"]] },
    Tool { signs: &["pipenv"], caches: &[&["PIPENV_CACHE_DIR", "CACHE/pipenv"]] },
    Tool {
        signs: &["npm", "npx", "package.json"],
        caches: &[&["npm_config_cache", "NPM_CONFIG_CACHE", "HOME/.npm"]],
    },
    Tool {
        signs: &["pnpm"],
        caches: &[&["CACHE/pnpm"], &["PNPM_HOME/store", "DATA/pnpm/store"], &["CACHE/node"]],
    },
    Tool {
        signs: &["yarn"],
        caches: &[&["YARN_CACHE_FOLDER", "CACHE/yarn"], &["HOME/.yarn/berry"], &["CACHE/node"]],
    },
    Tool { signs: &["bun"], caches: &[&["BUN_INSTALL/install/cache", "HOME/.bun/install/cache"]] },
    Tool { signs: &["deno"], caches: &[&["DENO_DIR", "CACHE/deno"]] },
    Tool { signs: &["pom.xml"], caches: &[&["HOME/.m2/repository"], &["HOME/.m2/wrapper"]] },
    Tool { signs: &[".gradle", ".gradle.kts"], caches: &[&["GRADLE_USER_HOME", "HOME/.gradle"]] },
    Tool {
        signs: &[".sbt"],
        caches: &[&["HOME/.sbt"], &["HOME/.ivy2"], &["COURSIER_CACHE", "CACHE/coursier"]],
    },
    Tool {
        signs: &["dotnet"],
        caches: &[&["NUGET_PACKAGES", "HOME/.nuget/packages"], &["DATA/NuGet"], &["HOME/.dotnet"]],
    },
    Tool { signs: &["zig"], caches: &[&["ZIG_GLOBAL_CACHE_DIR", "CACHE/zig"]] },
    Tool { signs: &["crystal"], caches: &[&["CRYSTAL_CACHE_DIR", "CACHE/crystal"]] },
    Tool { signs: &["swift"], caches: &[&["CACHE/org.swift.swiftpm"], &["CACHE/clang"]] },
];

/// Allows every cache that exists, because a script may run any tool. A missing one is only created
/// if the project uses its tool.
pub(super) fn allow(access: &mut Access, build: &Build, overrides: &Overrides) {
    for tool in &TOOLS {
        let is_used = tool.signs.iter().any(|sign| has_sign(build, sign));
        for locations in tool.caches {
            let Some(dir) = locations.iter().find_map(|it| expand(it, overrides)) else {
                continue;
            };
            let dir = build.dir.join(dir);
            if is_used || dir.is_dir() {
                access.allow(dir);
            }
        }
    }
}

fn has_sign(build: &Build, sign: &str) -> bool {
    if sign.contains('.') {
        return build.files.iter().any(|file| file.name.ends_with(sign));
    }

    let arguments = build.config.start.iter().chain(&build.config.test);
    let mut words = arguments.flat_map(|argument| argument.split([' ', '/']));
    words.any(|word| word == sign)
}

/// Replaces a location's first component with that variable's value. `CACHE` and `DATA` are the XDG
/// base directories.
fn expand(location: &str, overrides: &Overrides) -> Option<PathBuf> {
    let (name, rest) = location.split_once('/').unwrap_or((location, ""));
    let xdg = |name, default| expand(name, overrides).or_else(|| expand(default, overrides));
    let base = match name {
        "CACHE" => xdg("XDG_CACHE_HOME", "HOME/.cache")?,
        "DATA" => xdg("XDG_DATA_HOME", "HOME/.local/share")?,
        // GOPATH is a list, of which Go only writes to the first.
        _ => env::split_paths(&variable(name, overrides)?).next()?,
    };
    Some(base.join(rest))
}

fn variable(name: &str, overrides: &Overrides) -> Option<OsString> {
    let value = match overrides.iter().rfind(|(known, _)| known == name) {
        Some((_, value)) => value.clone(),
        None => env::var_os(name),
    };
    // `GOCACHE=off` names no directory.
    value.filter(|value| !value.is_empty() && value != "off")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::set_env;

    #[test]
    fn a_location_follows_its_variable() {
        let mut overrides = vec![("XDG_CACHE_HOME".into(), None)];
        set_env(&mut overrides, "HOME", "/home/ada");
        set_env(&mut overrides, "XDG_DATA_HOME", "/data");
        set_env(&mut overrides, "UV_CACHE_DIR", "");

        for (location, expected) in [
            ("CACHE/uv", Some("/home/ada/.cache/uv")),
            ("DATA/uv/python", Some("/data/uv/python")),
            ("HOME", Some("/home/ada")),
            ("UV_CACHE_DIR", None),
        ] {
            let expected = expected.map(PathBuf::from);
            assert_eq!(expand(location, &overrides), expected, "{location}");
        }
    }
}
