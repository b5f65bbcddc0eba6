//! Keeps the learner's AWS account out of their program's reach.

use std::env;
use std::net::SocketAddr;
use std::process::Command;

const EMPTY_FILE: &str = if cfg!(windows) { "NUL" } else { "/dev/null" };

const SETTINGS: [(&str, &str); 18] = [
    ("AWS_REGION", "us-east-1"),
    ("AWS_DEFAULT_REGION", "us-east-1"),
    ("AWS_ACCESS_KEY_ID", "test"),
    ("AWS_SECRET_ACCESS_KEY", "test"),
    ("AWS_CONFIG_FILE", EMPTY_FILE),
    ("AWS_SHARED_CREDENTIALS_FILE", EMPTY_FILE),
    ("BOTO_CONFIG", EMPTY_FILE),
    ("AWS_EC2_METADATA_DISABLED", "true"),
    // An SDK's retries would hide the injected faults.
    ("AWS_MAX_ATTEMPTS", "1"),
    // Without any proxy variable, some clients fall back to the system's proxy settings.
    ("NO_PROXY", "127.0.0.1"),
    ("no_proxy", "127.0.0.1"),
    // Lambda's runtime clients read these.
    ("AWS_LAMBDA_FUNCTION_NAME", "orders"),
    ("AWS_LAMBDA_FUNCTION_VERSION", "$LATEST"),
    ("AWS_LAMBDA_FUNCTION_MEMORY_SIZE", "512"),
    ("AWS_LAMBDA_INITIALIZATION_TYPE", "on-demand"),
    ("AWS_LAMBDA_LOG_GROUP_NAME", "/aws/lambda/orders"),
    ("AWS_LAMBDA_LOG_STREAM_NAME", "local"),
    ("TZ", ":UTC"),
];

/// Replaces every inherited AWS and proxy setting with those for the simulator at `address`.
pub(crate) fn isolate(command: &mut Command, address: SocketAddr) {
    for (name, _) in env::vars_os() {
        let upper = name.to_string_lossy().to_uppercase();
        if upper.starts_with("AWS_") || upper.ends_with("_PROXY") {
            command.env_remove(name);
        }
    }
    command
        .envs(SETTINGS)
        .env("AWS_ENDPOINT_URL", format!("http://{address}"))
        .env("AWS_LAMBDA_RUNTIME_API", address.to_string())
        .env("BANK_URL", format!("http://{address}/bank"));
}
