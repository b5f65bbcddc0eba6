use serde_json::{Value, json};
use sim_common::limitation::pending;

use super::{Variables, check_panel_type, check_shows_metrics, panels, visible_queries};
use crate::Error;

fn with_job(mut definition: Value) -> Variables {
    definition["name"] = "job".into();
    Variables::of(&json!({"templating": {"list": [definition]}}))
}

#[test]
fn a_variable_starts_with_its_saved_or_first_value() {
    for (definition, expected) in [
        (json!({"type": "constant", "query": "a"}), "a"),
        (json!({"type": "textbox", "query": "a"}), "a"),
        (json!({"type": "custom", "query": "First : a, b"}), "a"),
        (
            json!({"type": "custom", "query": "a, b", "includeAll": true}),
            "(a|b)",
        ),
        (json!({"type": "query", "current": {"value": ["b"]}}), "b"),
        (
            json!({"type": "query", "allValue": ".+", "current": {"value": "$__all"}}),
            ".+",
        ),
    ] {
        assert_eq!(with_job(definition).interpolate("$job").unwrap(), expected);
    }
}

#[test]
fn every_syntax_is_interpolated() {
    let variables = Variables::of(&Value::Null)
        .with("x", &["a", "b"])
        .with("xy", &["c"]);
    let got = variables.interpolate("$x ${x}y [[x]] ${x:pipe} ${x:csv} $xy '$1' 'a$'");
    assert_eq!(got.unwrap(), "(a|b) (a|b)y (a|b) a|b a,b c '$1' 'a$'");
}

#[test]
fn a_computed_variable_is_unsupported_and_a_missing_one_is_invalid() {
    let variables = with_job(json!({"type": "query", "query": "label_values(job)"}));
    for query in ["$job", "$__range_s"] {
        let error = variables.interpolate(query).unwrap_err();
        assert!(matches!(error, Error::Unsupported(_)), "{query}: {error}");
    }
    for query in ["$jobs", "$__rate_intervall"] {
        let error = variables.interpolate(query).unwrap_err();
        assert!(
            matches!(&error, Error::Invalid(why) if why.contains(query)),
            "{error}"
        );
    }
}

#[test]
fn a_panel_needs_a_known_type() {
    assert_eq!(check_panel_type("timeseries"), Ok(()));
    assert_eq!(check_panel_type("grafana-clock-panel"), Ok(()));
    assert!(check_panel_type("time-series").is_err());
}

#[test]
fn only_some_panel_types_show_a_metric() {
    for name in ["timeseries", "stat", "gauge", "table"] {
        assert_eq!(check_shows_metrics(name), Ok(()));
    }
    for name in ["text", "news", "logs", "grafana-clock-panel"] {
        assert_eq!(check_panel_type(name), Ok(()));
        assert!(check_shows_metrics(name).is_err(), "{name}");
    }
}

#[test]
fn a_collapsed_row_contains_panels() {
    let dashboard = json!({"panels": [{"id": 1, "panels": [{"id": 2}]}, {"id": 3}]});
    let ids = Vec::from_iter(panels(&dashboard).into_iter().map(|panel| &panel["id"]));
    assert_eq!(ids, [1, 2, 3]);
}

#[test]
fn a_hidden_query_is_not_shown() {
    let (hidden, shown) = (json!({"expr": "a", "hide": true}), json!({"expr": "b"}));
    assert_eq!(
        visible_queries(&json!({"targets": [hidden, shown]})),
        Ok(vec![&shown])
    );

    let error = visible_queries(&json!({"targets": [hidden]})).unwrap_err();
    assert!(
        matches!(&error, Error::Invalid(why) if why.contains("hide")),
        "{error}"
    );
}

#[test]
fn calculations_in_grafana_are_limitations() {
    let error = visible_queries(&json!({"targets": [{"expression": "$A / $B"}]})).unwrap_err();
    assert!(matches!(error, Error::Unsupported(_)), "{error}");

    let overriding = |id| json!({"fieldConfig": {"overrides": [{"properties": [{"id": id}]}]}});
    visible_queries(&overriding("color")).unwrap();
    assert_eq!(pending(), None);

    visible_queries(&json!({"transformations": [{"id": "calculateField"}]})).unwrap();
    assert!(pending().unwrap().contains("`transformations`"));
}
