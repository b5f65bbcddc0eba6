//! Sorts the variables of the learner's shell into those that a service may inherit, and those that
//! could lead it to their real accounts and databases.

use backlings_base::text::matches_name;

/// The variables that the system, the toolchains and the kit need.
#[rustfmt::skip]
const FOR_TOOLS: &[&str] = &[
    // The system
    "HOME", "LANG", "LANGUAGE", "LC_*", "LOCALE_ARCHIVE", "LOGNAME", "NO_COLOR", "PATH", "SHELL", "TEMP",
    "TERM", "TMP", "TMPDIR", "TZ", "TZDIR", "USER", "XDG_*",
    // Proxies and certificates
    "ALL_PROXY", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "CURL_CA_BUNDLE", "GIT_SSL_CA*",
    "GRPC_DEFAULT_SSL_ROOTS_FILE_PATH", "REQUESTS_CA_BUNDLE", "SSL_CERT_*",
    // Version managers
    "ASDF_*", "CONDA_*", "FNM_*", "MISE_*", "NIX_*", "NVM_*", "PYENV_*", "RBENV_*", "SDKMAN_*", "VOLTA_*",
    // C and C++, which the other languages also build
    "AR", "CC", "CCACHE_*", "CFLAGS", "CMAKE_*", "CPATH", "CPLUS_INCLUDE_PATH", "CPPFLAGS", "CXX",
    "CXXFLAGS", "C_INCLUDE_PATH", "DEVELOPER_DIR", "DYLD_*", "LDFLAGS", "LD_*", "LIBCLANG_PATH",
    "LIBRARY_PATH", "MACOSX_DEPLOYMENT_TARGET", "MAKEFLAGS", "OPENSSL_*", "PKG_CONFIG*", "SDKROOT",
    // Rust
    "CARGO_*", "RUSTC*", "RUSTFLAGS", "RUSTUP_*", "RUST_*", "SCCACHE_DIR",
    // Go. A prefix would also match Google's variables.
    "CGO_*", "GO111MODULE", "GOAMD64", "GOARM64", "GOCACHE", "GODEBUG", "GOENV", "GOEXPERIMENT",
    "GOFLAGS", "GOGC", "GOINSECURE", "GOMAXPROCS", "GOMEMLIMIT", "GOMODCACHE", "GONOPROXY", "GONOSUMDB",
    "GOPATH", "GOPRIVATE", "GOPROXY", "GORACE", "GOROOT", "GOSUMDB", "GOTOOLCHAIN", "GOTRACEBACK",
    "GOWORK",
    // Python
    "PIPENV_*", "PIP_*", "POETRY_*", "PYTHON*", "UV_*", "VIRTUAL_ENV",
    // JavaScript
    "BUN_INSTALL", "COREPACK_*", "DENO_DIR", "NODE_EXTRA_CA_CERTS", "NODE_OPTIONS", "NODE_PATH",
    "NPM_CONFIG_*", "PNPM_HOME", "YARN_*",
    // The JVM
    "CLASSPATH", "COURSIER_CACHE", "GRADLE_OPTS", "GRADLE_USER_HOME", "JAVA_HOME", "JAVA_OPTS",
    "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "MAVEN_ARGS", "MAVEN_OPTS", "SBT_OPTS",
    // Other languages
    "CRYSTAL_*", "DOTNET_*", "GEM_HOME", "GEM_PATH", "MIX_HOME", "NUGET_PACKAGES", "RUBYLIB", "ZIG_*",
    // The kit
    "BACKLINGS_NO_PROC", "RAFTBED_*",
];

/// The words in the names of a tool's credentials, such as `CARGO_REGISTRY_TOKEN`.
const CREDENTIALS: [&str; 7] = [
    "ACCESS_KEY",
    "API_KEY",
    "AUTH",
    "CREDENTIAL",
    "PASSWORD",
    "SECRET",
    "TOKEN",
];

const CLOUDS: [&str; 5] = ["AWS_*", "AZURE_*", "CLOUDSDK_*", "GCLOUD_*", "GOOGLE_*"];
const ADDRESS_SUFFIXES: [&str; 5] = ["_BROKERS", "_DSN", "_ENDPOINT", "_URI", "_URL"];
const LOOPBACK_HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];

/// Returns whether every service inherits the variable `name`.
pub(super) fn is_for_tools(name: &str) -> bool {
    // The names of the proxies and of npm's settings can be in either case.
    let name = name.to_uppercase();
    matches_name(FOR_TOOLS, &name) && !CREDENTIALS.iter().any(|word| name.contains(word))
}

/// Returns whether one of a project's settings may name a real server or a cloud account. An HTTP
/// service on loopback doesn't count, because that is a fake or a collector that the learner is trying.
pub(super) fn may_reach_real_server(name: &str, value: &str) -> bool {
    let is_address = ADDRESS_SUFFIXES.iter().any(|it| name.ends_with(it));
    matches_name(&CLOUDS, name) || is_address && !is_local_http(value)
}

fn is_local_http(value: &str) -> bool {
    let (scheme, rest) = value.split_once("://").unwrap_or(("", value));
    let authority = rest.split('/').next().unwrap_or_default();

    let host = match (scheme, authority.rsplit_once(':')) {
        ("http" | "https", Some((host, port))) if port.parse::<u16>().is_ok() => host,
        // Without a scheme, a port could belong to a database.
        ("http" | "https" | "", _) => authority,
        _ => return false,
    };
    LOOPBACK_HOSTS.contains(&host)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tools_settings_are_inherited_but_not_its_credentials() {
        for name in ["PATH", "https_proxy", "npm_config_cache", "UV_INDEX_URL"] {
            assert!(is_for_tools(name), "{name}");
        }
        for name in [
            "CARGO_REGISTRY_TOKEN",
            "GITHUB_TOKEN",
            "GOOGLE_APPLICATION_CREDENTIALS",
            "PGHOST",
            "SQLALCHEMY_DATABASE_URI",
            "SSH_AUTH_SOCK",
            "UV_PUBLISH_PASSWORD",
            "npm_config__authToken",
        ] {
            assert!(!is_for_tools(name), "{name}");
        }
    }

    #[test]
    fn the_only_harmless_address_is_http_on_loopback() {
        for (name, value, expected) in [
            ("AWS_PROFILE", "work", true),
            ("DATABASE_URL", "postgres://127.0.0.1/real", true),
            ("DATABASE_URL", "real.db", true),
            ("KAFKA_BROKERS", "localhost:9092", true),
            ("NOTIFY_URL", "https://localhost.example.com/", true),
            ("NOTIFY_URL", "http://localhost:1@example.com/", true),
            ("NOTIFY_URL", "http://localhost:9000/notify", false),
            ("NOTIFY_URL", "http://[::1]", false),
            ("NOTIFY_URL", "127.0.0.1/notify", false),
            ("WS_ORIGIN", "https://example.com", false),
        ] {
            let actual = may_reach_real_server(name, value);
            assert_eq!(actual, expected, "{name}={value}");
        }
    }
}
