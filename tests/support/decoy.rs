//! A listener that no tool may connect to.

use std::io::ErrorKind;
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::process::Command;

use super::write;

/// A listener that stands for the learner's own infrastructure.
pub struct Decoy(TcpListener);

impl Decoy {
    pub fn new() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        Self(listener)
    }

    pub fn address(&self) -> SocketAddr {
        self.0.local_addr().unwrap()
    }

    pub fn url(&self) -> String {
        format!("http://{}", self.address())
    }

    /// Points the environment and the configuration files in `home` at the listener.
    pub fn configure(&self, command: &mut Command, home: &Path) {
        let url = self.url();
        let kubeconfig = format!(
            "current-context: a\ncontexts: [{{name: a, context: {{cluster: a}}}}]\n\
             clusters: [{{name: a, cluster: {{server: '{url}'}}}}]\n"
        );
        write(&home.join(".kube/config"), &kubeconfig);
        let aws = format!("[default]\nendpoint_url = {url}\n");
        write(&home.join(".aws/config"), &aws);
        let terraform =
            format!("provider_installation {{\nnetwork_mirror {{\nurl = \"{url}/\"\n}}\n}}\n");
        write(&home.join(".terraformrc"), &terraform);
        command.env("HOME", home);
        command.env("KUBECONFIG", home.join(".kube/config"));
        command.env("AWS_CONFIG_FILE", home.join(".aws/config"));
        command.env("TF_CLI_CONFIG_FILE", home.join(".terraformrc"));
        command.env("DOCKER_HOST", url.replace("http", "tcp"));
        for name in [
            "AWS_ENDPOINT_URL",
            "AWS_ENDPOINT_URL_STS",
            "BACKLINGS_AWS_URL",
            "AWS_EC2_METADATA_SERVICE_ENDPOINT",
            "ETCD_DISCOVERY",
            "KUBERNETES_MASTER",
            "HTTPS_PROXY",
            "ALL_PROXY",
        ] {
            command.env(name, &url);
        }
    }

    /// Points the settings of the labs' servers and clients at the listener.
    pub fn configure_labs(&self, command: &mut Command, dir: &Path) {
        let address = self.address();
        let port = address.port().to_string();
        let service = format!("[decoy]\nhost=127.0.0.1\nport={port}\n");
        write(&dir.join("pg_service.conf"), &service);
        let rabbitmq = format!("listeners.tcp.1 = {address}\n");
        write(&dir.join("rabbitmq.conf"), &rabbitmq);
        command.env("PGSERVICEFILE", dir.join("pg_service.conf"));
        command.env("PGSERVICE", "decoy").env("PGHOST", "127.0.0.1");
        command.env("RABBITMQ_CONFIG_FILE", dir.join("rabbitmq.conf"));
        for name in ["PGPORT", "RABBITMQ_NODE_PORT", "ERL_EPMD_PORT", "JMX_PORT"] {
            command.env(name, &port);
        }
        for (name, scheme) in [
            ("BACKLINGS_POSTGRES_URL", "postgres"),
            ("BACKLINGS_POSTGRES_REPLICA_URL", "postgres"),
            ("BACKLINGS_REDIS_URL", "redis"),
            ("BACKLINGS_RABBITMQ_URL", "amqp"),
            ("BACKLINGS_KAFKA_URL", "kafka"),
            ("REDIS_URL", "redis"),
        ] {
            command.env(name, format!("{scheme}://user:password@{address}"));
        }
    }

    #[track_caller]
    pub fn assert_untouched(&self) {
        let accepted = self.0.accept().map(drop).map_err(|error| error.kind());
        assert_eq!(accepted, Err(ErrorKind::WouldBlock), "a tool connected");
    }
}
