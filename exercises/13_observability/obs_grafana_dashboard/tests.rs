mod preview;

use learner_files::{Layout, note};
use promsim::grafana::{self, Variables};
use promsim::{Store, labels};
use serde_json::Value;

const MINUTE: u64 = 60_000;

/// The minute in which the last hour begins.
const START: u64 = 40 * 1440;
const SHARE: &[(&str, f64)] = &[("percentunit", 1.0), ("percent", 100.0)];

#[test]
fn data_source_sets_scrape_interval() {
    let source = source();
    assert!(
        source["type"] == "prometheus",
        "expected the type prometheus, got {}",
        source["type"]
    );
    let got = &source["jsonData"]["timeInterval"];
    assert!(
        got == "60s" || got == "1m" || got == "60000ms",
        "jsonData.timeInterval: expected 60s or 1m, got {got}"
    );

    let uid = source["uid"].as_str().unwrap_or_default();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
    assert!(
        uid.len() <= 40 && uid.chars().all(is_allowed),
        "uid: expected at most 40 letters, digits, hyphens and underscores, got {uid:?}"
    );
}

#[test]
fn every_panel_uses_data_source() {
    let (source, dashboard) = (source(), dashboard());
    for panel in grafana::panels(&dashboard) {
        if !panel["targets"].is_array() || panel["type"] == "row" {
            continue;
        }

        let own = &panel["targets"][0]["datasource"];
        let overriding = Some(own).filter(|own| !own.is_null());
        for place in [&panel["datasource"]].into_iter().chain(overriding) {
            let got = place.get("uid").unwrap_or(place);
            assert!(
                *got == source["uid"] && got != "" || selects_prometheus(&dashboard, got),
                "{}: expected the data source {}, got {got}",
                panel["title"],
                source["uid"]
            );
        }
    }
}

/// Returns whether `uid` is a variable that offers the Prometheus data sources.
fn selects_prometheus(dashboard: &Value, uid: &Value) -> bool {
    let reference = uid.as_str().and_then(|uid| uid.strip_prefix('$'));
    let name = reference.map(|name| name.trim_matches(['{', '}']));
    name.and_then(|name| variable(dashboard, name))
        .is_some_and(|it| it["type"] == "datasource" && it["query"] == "prometheus")
}

fn variable<'a>(dashboard: &'a Value, name: &str) -> Option<&'a Value> {
    let variables = dashboard["templating"]["list"].as_array()?;
    variables.iter().find(|each| each["name"] == name)
}

#[test]
fn allows_selecting_multiple_instances() {
    let dashboard = dashboard();
    let variable =
        variable(&dashboard, "instance").expect("expected the variable `instance`, got none");
    for (key, expected) in [
        ("multi", Value::from(true)),
        ("includeAll", true.into()),
        ("type", "custom".into()),
        ("query", "a,b,c".into()),
    ] {
        let got = &variable[key];
        assert!(
            *got == expected,
            "{key} of the variable `instance`: expected {expected}, got {got}"
        );
    }

    // When All is selected, Grafana inserts this as is.
    if let Some(all) = variable["allValue"].as_str().filter(|all| !all.is_empty()) {
        let query = format!("workers_max{{job='shop',instance=~'a|b|c',instance=~'{all}'}}");
        let found = world().query(&query, START * MINUTE);
        assert!(
            found.is_ok_and(|series| series.len() == 3),
            "allValue of the variable `instance`: expected a regular expression that matches every \
             instance, such as \".*\", got {all:?}"
        );
    }
}

#[test]
fn traffic_shows_requests_per_second() {
    check(
        "Traffic",
        &[("reqps", 1.0)],
        "sum(rate(http_requests_total{@}[#]))",
    );
}

const ERRORS: &str =
    "sum(rate(http_requests_total{@,status='5xx'}[#])) / sum(rate(http_requests_total{@}[#]))";
#[test]
fn errors_shows_ratio_of_all_requests() {
    check("Errors", SHARE, ERRORS);
}

#[test]
fn quantiles_are_taken_over_all_requests() {
    for (title, q) in [("p50", 0.5), ("p99", 0.99)] {
        let buckets = "sum by (le) (rate(http_request_duration_seconds_bucket{@}[#]))";
        check(
            title,
            &[("s", 1.0), ("ms", 1000.0)],
            &format!("histogram_quantile({q}, {buckets})"),
        );
    }
}

#[test]
fn saturation_shows_ratio_of_busy_workers() {
    check(
        "Saturation",
        SHARE,
        "sum(workers_busy{@}) / sum(workers_max{@})",
    );
}

#[test]
fn budget_covers_thirty_days() {
    check(
        "Budget",
        SHARE,
        &format!("1 - {} / 0.001", ERRORS.replace('#', "30d")),
    );
}

#[test]
fn every_panel_shows_its_query() {
    let dashboard = dashboard();
    for title in ["Traffic", "Errors", "p50", "p99", "Saturation", "Budget"] {
        // A missing panel is another test's failure.
        let name = find_panel(&dashboard, title).and_then(|panel| panel["type"].as_str());
        if let Some(Err(error)) = name.map(grafana::check_shows_metrics) {
            println!("The type of {title} is {}", name.unwrap_or_default());
            panic!("{error}");
        }
    }
}

#[test]
fn panels_fit_grid_without_overlapping() {
    let dashboard = dashboard();
    for panel in grafana::panels(&dashboard) {
        let (title, name) = (&panel["title"], panel["type"].as_str().unwrap_or_default());
        assert!(!name.is_empty(), "{title}: expected a type, got none");
        grafana::check_panel_type(name).unwrap_or_else(|error| panic!("{title}: {error}"));
    }

    // The panels in a collapsed row take no space.
    let mut seen: Vec<(Value, [i64; 4])> = Vec::new();
    for panel in dashboard["panels"].as_array().into_iter().flatten() {
        let (title, place) = (&panel["title"], &panel["gridPos"]);
        let [x, y, w, h] = ["x", "y", "w", "h"].map(|key| place[key].as_i64().unwrap_or(-1));
        assert!(
            x >= 0 && y >= 0 && w > 0 && h > 0 && x + w <= 24,
            "{title}: expected a position within the 24 columns, got {place}"
        );
        for (other, [left, top, right, bottom]) in &seen {
            assert!(
                x >= *right || y >= *bottom || x + w <= *left || y + h <= *top,
                "{title}: expected no overlap, but it overlaps {other}"
            );
        }
        seen.push((title.clone(), [x, y, x + w, y + h]));
    }
}

#[test]
#[ignore]
fn collect_evidence() {
    preview::draw();
}

/// The keys that Grafana commonly exports. It skips any that it doesn't know.
const LAYOUT: Layout = Layout(&[
    (
        "sources",
        "apiVersion datasources:source deleteDatasources prune",
    ),
    (
        "source",
        "name type access url uid orgId isDefault editable version basicAuth basicAuthUser \
         withCredentials jsonData:settings secureJsonData",
    ),
    (
        "settings",
        "timeInterval queryTimeout httpMethod manageAlerts prometheusType prometheusVersion",
    ),
    (
        "dashboard",
        "id uid title description tags timezone editable graphTooltip time timepicker refresh \
         schemaVersion version annotations links preload weekStart fiscalYearStartMonth liveNow \
         templating:templating panels:panel __*",
    ),
    ("templating", "list:variable"),
    (
        "variable",
        "name label description type query multi includeAll allValue allowCustomValue current \
         options hide skipUrlSync datasource definition refresh regex sort queryValue auto \
         auto_count auto_min",
    ),
    (
        "panel",
        "id title description type gridPos:position datasource:reference fieldConfig:fields \
         targets:query options pluginVersion links transparent collapsed panels:panel \
         transformations interval maxDataPoints timeFrom timeShift hideTimeOverride repeat \
         repeatDirection maxPerRow",
    ),
    ("position", "x y w h static"),
    ("reference", "type uid"),
    ("fields", "defaults:defaults overrides"),
    (
        "defaults",
        "unit decimals min max color custom mappings thresholds displayName noValue links",
    ),
    (
        "query",
        "refId expr datasource:reference legendFormat editorMode format range instant exemplar \
         hide disableTextWrap fullMetaSearch includeNullMetadata useBackend",
    ),
]);

fn source() -> Value {
    let text = learner_files::read("datasource.yml");
    let file: Value =
        yaml_serde::from_str(text).unwrap_or_else(|error| panic!("datasource.yml: {error}"));
    LAYOUT.note_unknown_keys(
        "datasource.yml",
        "sources",
        &file,
        Value::as_array,
        Value::as_object,
    );
    // Unlike a JSON value, a YAML value can't have a duplicate key.
    if let Err(error) = yaml_serde::from_str::<yaml_serde::Value>(text) {
        note(&format!(
            "datasource.yml: {error}. Only the last value counts."
        ));
    }
    if !file["datasources"][1].is_null() {
        note("datasource.yml: The tests ignore every data source after the first.");
    }
    let source = file["datasources"][0].clone();
    if source["uid"].is_null() {
        todo!("step 1: add the uid and the scrape interval")
    }
    source
}

fn dashboard() -> Value {
    source();
    let text = learner_files::read("dashboard.json");
    let file = serde_json::from_str(text).unwrap_or_else(|error| panic!("dashboard.json: {error}"));
    LAYOUT.note_unknown_keys(
        "dashboard.json",
        "dashboard",
        &file,
        Value::as_array,
        Value::as_object,
    );
    assert!(file["panels"].is_array(), "expected a `panels` list");
    assert!(
        file["title"]
            .as_str()
            .is_some_and(|title| !title.is_empty()),
        "dashboard.json: expected a `title`, because Grafana doesn't load a dashboard without one"
    );
    note_duplicates(&file["panels"], "title");
    note_duplicates(&file["templating"]["list"], "name");
    file
}

fn note_duplicates(list: &Value, key: &str) {
    let mut seen = Vec::new();
    for name in list
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|it| it.get(key))
    {
        if seen.contains(&name) {
            note(&format!(
                "dashboard.json has the {key} {name} twice. The tests only check the first."
            ));
        }
        seen.push(name);
    }
}

/// Instance c is failing and slow from minute 20 of the last hour, and b restarts in minute 40.
fn world() -> Store {
    let mut store = Store::default();
    for (job, instance, size) in [
        ("shop", "a", 9.0),
        ("shop", "b", 4.0),
        ("shop", "c", 1.0),
        ("shop", "aa", 2.0),
        ("shop-test", "a", 20.0),
    ] {
        let series = |name: &str, more: &str| {
            labels(&format!(
                "{name}{{job='{job}',instance='{instance}',{more}}}"
            ))
        };
        let (total, bucket) = (
            "http_requests_total",
            "http_request_duration_seconds_bucket",
        );
        for (name, more, well, ill) in [
            (total, "status='2xx'", 899.6, 600.0),
            (total, "status='4xx'", 100.0, 200.0),
            (total, "status='5xx'", 0.4, 700.0),
            (bucket, "le='0.1'", 800.0, 100.0),
            (bucket, "le='0.5'", 995.0, 300.0),
            (bucket, "le='2.5'", 1000.0, 1500.0),
            (bucket, "le='+Inf'", 1000.0, 1500.0),
        ] {
            let series = series(name, more);
            let (mut value, mut last) = (0.0, 0);
            for minute in (0..START).step_by(1440).chain(START..START + 60) {
                if instance == "b" && minute == START + 40 {
                    value = 0.0;
                }
                let bad = job != "shop" || (instance == "c" && minute >= START + 20);
                value += size * (minute - last) as f64 * if bad { ill } else { well };
                last = minute;
                store.append(&series, minute * MINUTE, value);
            }
        }
        for (name, more, value) in [
            ("workers_busy", "", 6.0 + size),
            ("workers_max", "", 8.0 * size),
            ("http_latency_seconds", "quantile='0.5'", 0.6 / size),
            ("http_latency_seconds", "quantile='0.99'", 2.4 / size),
        ] {
            let series = series(name, more);
            for minute in START..START + 60 {
                let value = value
                    * if name == "workers_max" {
                        1.0 + (minute % 4) as f64
                    } else {
                        1.0 / (1 + minute % 7) as f64
                    };
                store.append(&series, minute * MINUTE, value);
            }
        }
    }
    store
}

fn find_panel<'a>(dashboard: &'a Value, title: &str) -> Option<&'a Value> {
    let mut panels = grafana::panels(dashboard).into_iter();
    panels.find(|panel| panel["title"] == title && panel["type"] != "row")
}

/// Asserts that the panel shows the same values as the `model` query, in which `@` stands for the
/// selected series and `#` for the window.
fn check(title: &str, units: &[(&str, f64)], model: &str) {
    let dashboard = dashboard();
    let panel = find_panel(&dashboard, title)
        .unwrap_or_else(|| panic!("expected a panel titled {title}, got none"));
    let queries =
        grafana::visible_queries(panel).unwrap_or_else(|error| panic!("{title}: {error}"));

    let unit = &panel["fieldConfig"]["defaults"]["unit"];
    let names: Vec<&str> = units.iter().map(|each| each.0).collect();
    let (_, scale) = units
        .iter()
        .find(|each| unit == each.0)
        .unwrap_or_else(|| panic!("{title}: expected one of the units {names:?}, got {unit}"));
    let [query] = queries[..] else {
        panic!("{title}: expected 1 query, got {}", queries.len());
    };

    // A panel's own time range overrides the dashboard's, which is the last hour.
    let range = panel["timeFrom"].as_str().unwrap_or("1h");
    let range = range.trim_start_matches("now-");
    let store = world();
    for (instances, minute, step, window) in [
        (&["a"][..], 15, "60s", "240s"),
        (&["c"], 21, "60s", "240s"),
        (&["a", "b", "c"], 30, "60s", "240s"),
        (&["b", "c"], 41, "60s", "240s"),
        (&["c"], 30, "1200s", "1260s"),
    ] {
        let variables = Variables::of(&dashboard)
            .with("instance", instances)
            .with("__interval", &[step])
            .with("__rate_interval", &[window])
            .with("__range", &[range]);
        let interpolate = |text: &str| {
            let result = variables.interpolate(text);
            result.unwrap_or_else(|error| panic!("{title}: {error}"))
        };
        let text = query["expr"].as_str().unwrap_or_default();
        let (query, chosen) = (interpolate(text), interpolate("$instance"));

        let at = (START + minute) * MINUTE;
        let model = model
            .replace('@', &format!("job='shop',instance=~'{chosen}'"))
            .replace('#', window);
        let expected = store.query(&model, at).unwrap()[0].1 * scale;
        let got = store
            .query(&query, at)
            .unwrap_or_else(|error| panic!("{title}: {error}"));
        let got: Vec<f64> = got.iter().map(|series| series.1).collect();
        assert!(
            !got.is_empty() || !text.contains("__interval"),
            "{title}: expected $__rate_interval, got $__interval, which can be too short to \
             contain the two samples that a rate needs"
        );
        assert!(
            got.len() == 1 && (got[0] / expected - 1.0).abs() < 1e-4,
            "Instance c is degraded from minute 20, and b restarts in minute 40.\n{title} in \
             minute {minute}, with $instance = {chosen} and $__rate_interval = \
             {window}:\nexpected [{expected:.5}] for the unit {unit}, got {got:.5?}"
        );
    }
}
