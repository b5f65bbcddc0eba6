//! The parsing of files, and the guards against accidents. These tests need none of the real tools.

use std::io::{ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};

use serde_json::json;

use crate::time::Speed;
use crate::{
    AlertmanagerConfig, Network, PrometheusConfig, alertmanager_config, prometheus_config,
};

/// Stands for a system of the learner's.
struct Mock(TcpListener);

impl Mock {
    fn new() -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        listener.set_nonblocking(true).unwrap();
        Self(listener)
    }

    fn fill_in(&self, text: &str) -> String {
        text.replace("MOCK", &self.0.local_addr().unwrap().to_string())
    }

    fn assert_untouched(&self) {
        assert_eq!(self.0.accept().unwrap_err().kind(), ErrorKind::WouldBlock);
    }
}

/// `parse` would panic if it got as far as a tool, because their variables aren't set.
fn assert_rejects<T>(parse: fn(&str) -> Result<T, String>, files: &[(&str, &str)]) {
    let mock = Mock::new();
    for (key, text) in files {
        let error = parse(&mock.fill_in(text)).err().unwrap();
        assert!(error.contains(&format!("has the key `{key}`")), "{error}");
    }
    mock.assert_untouched();
}

#[test]
fn prometheus_keys_that_bypass_the_proxy_are_rejected_before_promtool_runs() {
    assert_rejects(
        PrometheusConfig::parse,
        &[
            ("remote_write", "remote_write: [{url: 'http://MOCK'}]"),
            ("remote_read", "remote_read: [{url: 'http://MOCK'}]"),
            ("tracing", "tracing: {endpoint: 'MOCK'}"),
            ("scrape_config_files", "scrape_config_files: [a.yml]"),
            ("query_log_file", "global: {query_log_file: queries.log}"),
            ("proxy_url", "scrape_configs: [{proxy_url: 'http://MOCK'}]"),
            ("no_proxy", "scrape_configs: [{no_proxy: 'MOCK'}]"),
            (
                "http_sd_configs",
                "scrape_configs: [{http_sd_configs: [{url: 'http://MOCK'}]}]",
            ),
            (
                "oauth2",
                "scrape_configs: [{<<: {oauth2: {token_url: 'http://MOCK'}}}]",
            ),
            (
                "consul_sd_configs",
                "alerting: {alertmanagers: [{consul_sd_configs: [{server: 'MOCK'}]}]}",
            ),
        ],
    );
}

#[test]
fn alertmanager_keys_that_bypass_the_proxy_are_rejected_before_amtool_runs() {
    assert_rejects(
        AlertmanagerConfig::parse,
        &[
            ("smtp_smarthost", "global: {smtp_smarthost: 'MOCK'}"),
            ("templates", "templates: [a.tmpl]"),
            (
                "email_configs",
                "receivers: [{email_configs: [{smarthost: 'MOCK'}]}]",
            ),
            (
                "slack_configs",
                "receivers: [{slack_configs: [{api_url: 'http://MOCK'}]}]",
            ),
            (
                "http_config",
                "receivers: [{webhook_configs: [{url: 'http://MOCK', http_config: {}}]}]",
            ),
        ],
    );
}

#[test]
fn rule_files_stay_in_the_labs_directory() {
    let screen = |pattern| prometheus_config::screen(&format!("rule_files: ['{pattern}']"));
    for inside in ["rules.yml", "./rules.yml", "rules/*.yml"] {
        assert!(screen(inside).is_ok(), "{inside}");
    }
    for outside in ["/rules.yml", "../rules.yml", "rules/../../*.yml"] {
        assert!(screen(outside).unwrap_err().contains("outside"));
    }
}

#[test]
fn labels_may_have_any_name() {
    let text = "scrape_configs: [{static_configs: [{labels: {proxy_url: a}}]}]";
    assert!(prometheus_config::screen(text).is_ok());
}

#[test]
fn yes_and_no_are_only_booleans_where_a_server_expects_one() {
    let routing = "route: {routes: [{continue: Yes, match: {continue: yes}}]}\n\
                   receivers: [{name: no, webhook_configs: [{send_resolved: no}]}]";
    assert_eq!(
        alertmanager_config::screen(routing).unwrap(),
        json!({
            "route": {"routes": [{"continue": true, "match": {"continue": "yes"}}]},
            "receivers": [{"name": "no", "webhook_configs": [{"send_resolved": false}]}],
        })
    );

    let scraping = "scrape_configs: [{honor_labels: on, honor_timestamps: off}]";
    assert_eq!(
        prometheus_config::screen(scraping).unwrap(),
        json!({"scrape_configs": [{"honor_labels": true, "honor_timestamps": false}]})
    );
}

#[test]
fn the_proxy_never_connects_to_the_address_in_a_request() {
    let mock = Mock::new();
    let proxy = Network::start(Speed::Fast).proxy_url();
    for line in [
        "GET http://MOCK/metrics",
        "POST http://MOCK",
        "CONNECT MOCK",
    ] {
        let mut client = TcpStream::connect(proxy.trim_start_matches("http://")).unwrap();
        let request = mock.fill_in(&format!("{line} HTTP/1.1\r\nHost: MOCK\r\n\r\n"));
        client.write_all(request.as_bytes()).unwrap();

        let mut response = String::new();
        client.read_to_string(&mut response).unwrap();
        assert!(response.starts_with("HTTP/1.1 502 "), "{response}");
    }
    mock.assert_untouched();
}
