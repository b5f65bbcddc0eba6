//! Labs are optional exercises whose tests need a real server, which backlings starts.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

/// The server that a lab's tests connect to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LabServer {
    /// A PostgreSQL server.
    Postgres,
    /// A PostgreSQL primary and a streaming hot standby.
    PostgresReplica,
    /// Redis or Valkey.
    Redis,
    /// A RabbitMQ broker.
    Rabbitmq,
    /// A single Apache Kafka node.
    Kafka,
    /// A Kubernetes control plane, and kubectl.
    Kubernetes,
    /// Prometheus and Alertmanager, which the tests start with the learner's configuration.
    Prometheus,
    /// Terraform or OpenTofu with the AWS provider, and Moto in place of AWS.
    Terraform,
}

impl LabServer {
    /// Returns the name used in files and JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Postgres => "postgres",
            Self::PostgresReplica => "postgres-replica",
            Self::Redis => "redis",
            Self::Rabbitmq => "rabbitmq",
            Self::Kafka => "kafka",
            Self::Kubernetes => "kubernetes",
            Self::Prometheus => "prometheus",
            Self::Terraform => "terraform",
        }
    }

    /// Returns the environment variables that pass the server's URLs to the tests.
    pub fn url_variables(self) -> &'static [&'static str] {
        match self {
            Self::Postgres => &["BACKLINGS_POSTGRES_URL"],
            Self::PostgresReplica => &["BACKLINGS_POSTGRES_URL", "BACKLINGS_POSTGRES_REPLICA_URL"],
            Self::Redis => &["BACKLINGS_REDIS_URL"],
            Self::Rabbitmq => &["BACKLINGS_RABBITMQ_URL"],
            Self::Kafka => &["BACKLINGS_KAFKA_URL"],
            Self::Kubernetes => &["BACKLINGS_KUBERNETES_URL"],
            Self::Prometheus => &[],
            Self::Terraform => &["BACKLINGS_AWS_URL", "BACKLINGS_AWS_PROVIDER"],
        }
    }

    /// Returns whether the tests run the product's own tools, which backlings has to find for them.
    pub fn has_tools(self) -> bool {
        matches!(self, Self::Kubernetes | Self::Prometheus | Self::Terraform)
    }

    /// Returns the name of the product that has to be installed.
    pub fn product(self) -> &'static str {
        match self {
            Self::Postgres | Self::PostgresReplica => "PostgreSQL",
            Self::Redis => "Redis",
            Self::Rabbitmq => "RabbitMQ",
            Self::Kafka => "Kafka",
            Self::Kubernetes => "Kubernetes",
            Self::Prometheus => "Prometheus",
            Self::Terraform => "Terraform",
        }
    }

    /// Combines two lists of servers, without duplicates. A primary with a replica takes the place
    /// of a single PostgreSQL server.
    pub fn union(one: &[Self], other: &[Self]) -> Vec<Self> {
        let mut all = Vec::new();
        for server in one.iter().chain(other) {
            if !all.contains(server) {
                all.push(*server);
            }
        }
        if all.contains(&Self::PostgresReplica) {
            all.retain(|server| *server != Self::Postgres);
        }
        all
    }
}
