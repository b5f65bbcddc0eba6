//! Reads the project's configuration for Prometheus and Alertmanager.

use std::fs;
use std::io::ErrorKind;
use std::sync::OnceLock;

use prometheus_lab::{AlertmanagerConfig, RuleFile};
use subprocess::project_dir;

/// The recording and alerting rules, relative to the project.
pub const RULE_FILE: &str = "monitoring/rules.yml";
/// Alertmanager's configuration, relative to the project.
pub const ALERTMANAGER_FILE: &str = "monitoring/alertmanager.yml";

/// Returns the learner's rules, and fails the test if they are missing or invalid.
pub fn rule_file() -> RuleFile {
    static RULES: OnceLock<Result<RuleFile, String>> = OnceLock::new();
    let rules = RULES.get_or_init(|| RuleFile::parse(&read(RULE_FILE)?));
    rules.clone().unwrap_or_else(|error| panic!("{error}"))
}

/// Fails the test unless the learner has an alerting rule with this name.
#[track_caller]
pub fn require_alert(name: &str) {
    let has_rule = rule_file().alert_names().iter().any(|it| it == name);
    assert!(has_rule, "{RULE_FILE} must have the alert {name}");
}

/// Returns the learner's configuration, and fails the test if it's missing or invalid.
pub fn alertmanager_config() -> AlertmanagerConfig {
    static CONFIG: OnceLock<Result<AlertmanagerConfig, String>> = OnceLock::new();
    let config = CONFIG.get_or_init(|| AlertmanagerConfig::parse(&read(ALERTMANAGER_FILE)?));
    config.clone().unwrap_or_else(|error| panic!("{error}"))
}

pub(crate) fn read(name: &str) -> Result<String, String> {
    let bytes = fs::read(project_dir().join(name)).map_err(|error| match error.kind() {
        ErrorKind::NotFound => format!("the project must have the file {name}"),
        _ => format!("{name} can't be read: {error}"),
    })?;
    learner_files::decode(name, &bytes)
}
