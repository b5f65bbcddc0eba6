//! Goes on call in a lab on the real Prometheus and Alertmanager.

use std::fs;
use std::process::Command;

use rustix::process::Signal;

use super::isolation::{descendants, listening_addresses};
use crate::support::decoy::Decoy;
use crate::support::installers::with_servers;
use crate::support::pty::{Terminal, eventually};
use crate::support::{TestProject, assert_has, stderr, stdout, write};

const LAB: &str = "prom_never_pages";

/// Each file names the decoy wherever it can have an address.
const FILES: [(&str, &str); 3] = [
    (
        "prometheus.yml",
        "
global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: [rules.yml]
alerting:
  alertmanagers: [{ static_configs: [{ targets: ['alertmanager:9093', 'DECOY'] }] }]
scrape_configs:
  - { job_name: shop, static_configs: [{ targets: ['shop-1:8080', 'DECOY'] }] }
",
    ),
    (
        "rules.yml",
        "
groups:
  - name: test
    rules:
      - { alert: Unreachable, expr: 'up{instance=\"DECOY\"} == 0' }
      - { alert: NoErrors, expr: 'rate(http_requests_total{status=\"5xx\"}[5s]) == 0' }
",
    ),
    (
        "alertmanager.yml",
        "
route: { receiver: pager, group_by: [alertname], group_wait: 1s, group_interval: 1s }
receivers:
  - name: pager
    webhook_configs: [{ url: 'http://pager:8080/shop' }, { url: 'http://DECOY/' }]
",
    ),
];

#[test]
#[ignore = "needs outside tools"]
fn deep_prometheus_lab_pages_the_terminal_and_reaches_nothing_else() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git"]);
    let decoy = Decoy::new();
    let serve = Terminal::run(
        &project.workspace(),
        with_servers(&project, &["serve", LAB]),
    );
    serve.set_size(400, 1000);

    let screen = serve.wait_for_text("Loaded your files");
    let export = screen.lines().find(|line| line.contains("export PATH"));
    let lab = |command: &str| {
        let script = format!("{}\nlab {command}", export.unwrap());
        let output = Command::new("sh").args(["-c", &script]).output().unwrap();
        stdout(&output) + &stderr(&output)
    };
    let save = |name: &str, text: &str| {
        let dir = project.workspace().join("exercises/13_observability");
        let text = text.replace("DECOY", &decoy.address().to_string());
        write(&dir.join(LAB).join(name), &text);
    };

    save("prometheus.yml", "remote_write: [{ url: 'http://DECOY' }]");
    serve.wait_for_text("key `remote_write`");
    let elsewhere = format!("amtool --alertmanager.url={} alert query", decoy.url());
    assert_has(&lab(&elsewhere), "refused");

    for (name, text) in FILES {
        save(name, text);
    }
    serve.wait_for_text("FIRING Unreachable");
    serve.wait_for_text("Error sending alert");
    serve.wait_for_text("Notify attempt failed");
    assert_has(&lab("amtool alert query"), "Unreachable");
    for query in [
        "promtool query instant http://prometheus:9090 up",
        "curl -d query=up prometheus:9090/api/v1/query",
    ] {
        assert_has(&lab(query), "shop-1:8080");
    }

    assert_has(&lab("curl -X POST prometheus:9090/-/quit"), "not enabled");

    assert_has(&lab("curl -X DELETE chaos/outages/errors"), "has ended");
    serve.wait_for_text("FIRING NoErrors");
    assert_has(&lab("curl -X PUT chaos/outages/errors"), "has started");
    serve.wait_for_text("RESOLVED NoErrors");
    decoy.assert_untouched();

    let processes = descendants(serve.pid());
    let addresses = listening_addresses(&processes);
    assert!(addresses.len() >= 3, "{addresses:?}");
    for address in addresses {
        assert!(address.starts_with("0100007F:"), "{address}");
    }

    serve.signal(Signal::KILL);
    eventually("the servers to stop", || {
        let mut directories = processes.iter().map(|it| fs::read_link(it.join("cwd")));
        directories.all(|directory| directory.is_err())
    });
}
