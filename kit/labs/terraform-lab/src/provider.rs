//! Runs one AWS provider for all of a test run's commands.
//!
//! Terraform would otherwise start the provider several times in each command, which doubles its
//! cost. It attaches to a running one through `TF_REATTACH_PROVIDERS`, as it does for a debugger.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use serde_json::{Value, json};
use subprocess::Pool;
use tool_runner::{Process, Tool};

use crate::Aws;

/// The link to the provider's socket in each working directory. A socket's path can only have about
/// 100 bytes, so both programs use a relative one.
const SOCKET_LINK: &str = ".aws-provider.sock";

/// Stops the provider when the tests exit.
static RUNNING: Pool<Process> = Pool::new(drop);

pub(crate) struct Provider {
    /// The value of `TF_REATTACH_PROVIDERS`.
    pub(crate) attachment: String,
    socket: PathBuf,
}

impl Provider {
    /// Starts the provider, unless it is running.
    pub(crate) fn get(aws: &Aws) -> &'static Self {
        static PROVIDER: OnceLock<Provider> = OnceLock::new();
        PROVIDER.get_or_init(|| Self::start(aws))
    }

    fn start(aws: &Aws) -> Self {
        let tool = aws
            .configure(Tool::from_env("provider", "BACKLINGS_AWS_PROVIDER"))
            // S3 Control puts the account's ID in front of the host, and that name doesn't resolve.
            .env("HTTP_PROXY", &aws.url)
            .env("http_proxy", &aws.url)
            .env("TMPDIR", ".")
            .env("TF_LOG_SDK", "off")
            .env("TF_LOG_PROVIDER_AWS", "off");
        let home = tool.home().to_path_buf();

        let process = Process::start("the AWS provider", tool, &["-debug"]);
        let mut address = process.wait_until_ready(|| process.log().lines().find_map(address_in));
        RUNNING.put(process);

        let socket = home.join(address["Addr"]["String"].as_str().unwrap_or_default());
        address["Addr"]["String"] = SOCKET_LINK.into();
        // Each tool looks for `hashicorp/aws` in its own registry.
        let attachment = json!({
            "registry.terraform.io/hashicorp/aws": address,
            "registry.opentofu.org/hashicorp/aws": address,
        });

        Self {
            attachment: attachment.to_string(),
            socket,
        }
    }

    /// Lets the commands that run in `dir` reach the provider.
    pub(crate) fn link_into(&self, dir: &Path) {
        #[cfg(unix)]
        use std::os::unix::fs::symlink;
        #[cfg(windows)]
        use std::os::windows::fs::symlink_file as symlink;

        symlink(&self.socket, dir.join(SOCKET_LINK)).expect("the tests can create a link");
    }
}

/// Parses the line `TF_REATTACH_PROVIDERS='{"PROVIDER":ADDRESS}'`.
fn address_in(line: &str) -> Option<Value> {
    let quoted = line.trim().strip_prefix("TF_REATTACH_PROVIDERS=")?;
    let providers: Value = serde_json::from_str(quoted.trim_matches('\'')).ok()?;
    providers.as_object()?.values().next().cloned()
}
