//! The `real` key of `exercise.toml`, which says how real tools check an exercise that is normally
//! judged by a simulator. It has no effect on a verdict, so it isn't part of any fingerprint.

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use crate::{ContainerCheck, names};

/// The check that `backlings run --real` performs.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(tag = "check", rename_all = "kebab-case", deny_unknown_fields)]
pub enum RealCheck {
    /// Every editable file is a GitHub Actions workflow.
    GithubActions {
        /// For a stage, the project's file to check.
        file: Option<String>,
    },
    /// The main file is a GitLab CI/CD pipeline.
    GitlabCi {},
    /// The main file is a Dockerfile.
    Dockerfile {},
    /// The main file is a Compose file.
    Compose {
        /// The variables that the file expects to be set in the shell.
        #[serde(default)]
        variables: BTreeMap<String, String>,
    },
    /// The main file contains Prometheus rules.
    PrometheusRules {
        /// For a stage, the project's file to check.
        file: Option<String>,
        /// A test file for `promtool test rules`.
        tests: String,
    },
    /// The main file contains Kubernetes manifests.
    Kubernetes {},
    /// The `.tf` files form a Terraform configuration for AWS.
    Terraform {
        /// The directory of each file that belongs to a child module.
        #[serde(default)]
        modules: BTreeMap<String, String>,
        /// The plans to run after validation.
        #[serde(default)]
        plans: Vec<TerraformPlan>,
    },
    /// The ignored `real_server_` tests run against Redis or Valkey.
    Redis {},
    /// The ignored `real_server_` tests run against Moto.
    Aws {},
    /// The Dockerfile of a stage's project is built and run.
    Container(Box<ContainerCheck>),
}

/// The inputs of one `terraform plan`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct TerraformPlan {
    /// The Terraform workspace, if it isn't the default one.
    pub workspace: Option<String>,
    /// One of the exercise's files, for `-var-file`.
    pub var_file: Option<String>,
    /// The values for `-var`.
    #[serde(default)]
    pub variables: BTreeMap<String, String>,
}

impl RealCheck {
    /// Returns the names of the tools, for messages.
    pub fn tools(&self) -> &'static str {
        match self {
            Self::GithubActions { .. } => "actionlint",
            Self::GitlabCi {} => "GitLab's schema",
            Self::Dockerfile {} => "hadolint",
            Self::Compose { .. } => "Docker Compose",
            Self::PrometheusRules { .. } => "promtool",
            Self::Kubernetes {} => "kube-apiserver",
            Self::Terraform { .. } => "Terraform",
            Self::Redis {} => "a Redis server",
            Self::Aws {} => "Moto",
            Self::Container(_) => "Docker or Podman",
        }
    }

    /// Returns the project's file that the check is about, if it is a check for a stage.
    pub fn project_file(&self) -> Option<&str> {
        match self {
            Self::GithubActions { file } | Self::PrometheusRules { file, .. } => file.as_deref(),
            Self::Container(_) => Some("Dockerfile"),
            _ => None,
        }
    }

    /// Checks that the settings refer only to the exercise's `files` and to directories inside the
    /// configuration.
    pub(crate) fn validate(&self, files: &[&String], edits_project: bool) -> Result<(), String> {
        if self.project_file().is_some() != edits_project {
            return Err(
                "a stage needs `real.file` or the \"container\" check, and other \
                        exercises can't have either"
                    .into(),
            );
        }
        let (modules, plans) = match self {
            Self::Terraform { modules, plans } => (modules, plans),
            Self::Container(check) => return check.validate(),
            _ => return Ok(()),
        };

        let var_files = plans.iter().filter_map(|plan| plan.var_file.as_ref());
        for file in modules.keys().chain(var_files) {
            if !files.contains(&file) {
                return Err(format!(
                    "`real` refers to \"{file}\", which is not listed in `files` or `given`"
                ));
            }
        }

        for dir in modules.values() {
            if !dir.split('/').all(names::is_file_name) {
                return Err(format!(
                    "\"{dir}\" is not allowed in `real.modules`: use a relative path such as \
                     \"modules/vpc\""
                ));
            }
        }
        Ok(())
    }
}
