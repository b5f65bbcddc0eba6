//! Draws the panels of `obs_grafana_dashboard` from the learner's own files.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::assert_fails;
use crate::support::fixtures::incidents::{assert_mentions, replace};
use crate::support::installers::keep_dependencies;
use crate::support::{TestProject, write};

const NAME: &str = "obs_grafana_dashboard";

#[test]
#[ignore = "needs outside tools"]
fn deep_grafana_panels_are_drawn_from_the_learners_files() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=senior"]);
    keep_dependencies(&project.workspace(), "grafana");
    let dir = project.workspace().join("exercises/13_observability");
    let file = dir.join(NAME).join("dashboard.json");
    let inspect = |args: &[&str]| project.stdout_of(&[&["inspect", NAME], args].concat());
    let last_value = |title: &str, scenario: &str| {
        let json = inspect(&["--format=json", "--scenario", scenario]);
        let dashboard: Value = json.parse().unwrap();
        let mut panels = dashboard["panels"].as_array().unwrap().iter();
        let panel = panels.find(|panel| panel["title"] == title).unwrap();
        let values = panel["series"][0]["values"].as_array().unwrap();
        values.last().unwrap().as_f64().unwrap()
    };

    let screen = inspect(&[]);
    assert_mentions(&screen, &["to 14:59:00", "Traffic: The query is invalid"]);

    let solution = Path::new(env!("CARGO_MANIFEST_DIR")).join("solutions/13_observability");
    for name in ["dashboard.json", "datasource.yml"] {
        fs::copy(solution.join(NAME).join(name), dir.join(NAME).join(name)).unwrap();
    }
    let screen = inspect(&[]);
    assert_mentions(&screen, &["Budget", "instance=~'(a|b|c)'}[240s]"]);
    assert!(!screen.contains("No data"), "{screen}");
    assert!((last_value("Errors", "a") - 0.4 / 1000.0).abs() < 1e-9);
    assert!((last_value("Errors", "c") - 700.0 / 1500.0).abs() < 1e-9);
    assert_mentions(&inspect(&["--metrics"]), &["workers_busy"]);
    let query = "workers_max{job='shop',instance=~'$instance'}";
    assert_mentions(&inspect(&["--query", query]), &["instance=\"b\""]);

    replace(file.clone(), "workers_busy", "worker_busy");
    assert_mentions(&inspect(&[]), &["Saturation: There is no metric named"]);

    let unknown = project.run(&["inspect", NAME, "--scenario", "d"]);
    assert_fails(&unknown, 2, "choose all, a, b or c");

    write(&file, "{\n  \"panels\": [,]\n}\n");
    assert_fails(&project.run(&["inspect", NAME]), 2, "line 2");
}
