mod capacity;

use std::collections::{BTreeMap, BTreeSet};

use capacity::{Cluster, MAX_HIT, Machine, at_most, is_close, peak_per_second};
use learner_files::{Layout, note};
use toml::Value;

#[test]
fn the_requirements_are_stated() {
    get("system").text();
    demand();
    get("clarify").get("availability").at_least(0.9999);
    get("clarify").get("availability").up_to(1.0);
    get("clarify").get("p99_ms").up_to(200.0);
    for (_, requirement) in get("requirement").entries(3) {
        requirement.text();
    }
}

#[test]
fn estimates_match_requirements() {
    let demand = demand();
    for (key, exact) in [
        ("peak_reads", demand.reads),
        ("peak_writes", demand.writes),
        ("storage_gb", demand.stored),
    ] {
        let field = get("estimate").get(key);
        field.expect(
            is_close(field.number(), exact),
            &format!("about {exact:.1}"),
        );
    }
}

#[test]
fn flows_carry_all_traffic_from_a_balancer_to_a_table() {
    let (parts, flows) = (parts(), flows());
    for flow in &flows {
        flow.get("endpoint").text();
        names_requirements(&flow.get("serves"));
        let path = flow.get("path");
        let names = path.names();
        let database = get("table").get(&flow.get("table").text()).get("database");
        database.expect(
            parts
                .get(&database.text())
                .is_some_and(|part| part.kind == "database"),
            "the name of a database",
        );
        path.expect(parts[&names[0]].kind == "balancer", "a balancer first");
        path.expect(
            names.iter().any(|name| parts[name].kind == "service"),
            "a service",
        );
        path.expect(
            names.last() == Some(&database.text()),
            "its table's database last",
        );
    }
    for kind in ["read", "write"] {
        let sum: f64 = flows
            .iter()
            .filter(|flow| flow.get("kind").text() == kind)
            .map(|flow| flow.get("share").number())
            .sum();
        assert!(
            (sum - 1.0).abs() < 0.002,
            "the shares of the {kind} flows: expected a total of 1, got {sum:.3}"
        );
    }
}

#[test]
fn flows_cover_every_component_and_requirement() {
    let flows = flows();
    for (table, list) in [("part", "path"), ("requirement", "serves")] {
        for (name, _) in get(table).entries(3) {
            assert!(
                flows
                    .iter()
                    .any(|flow| flow.get(list).names().contains(&name)),
                "{table}.{name}: expected a flow with it in `{list}`, got none"
            );
        }
    }
}

#[test]
fn each_machine_has_headroom_at_peak() {
    let demand = demand();
    for (name, part) in parts() {
        let (reads, writes) = (part.reads * demand.reads, part.writes * demand.writes);
        let load = part.cluster.load(reads, writes);
        let limit = part.cluster.machine.safe_rate();
        assert!(
            at_most(load, limit),
            "part.{name}: expected at most {limit:.0} requests per second per machine, got {load:.1}"
        );
    }
}

#[test]
fn each_flow_meets_latency_and_availability_targets() {
    let parts = parts();
    let [wanted, limit] = ["availability", "p99_ms"].map(|key| get("clarify").get(key).number());
    for flow in flows() {
        let path = flow.get("path").names();
        let p99: f64 = path
            .iter()
            .map(|name| parts[name].cluster.machine.p99_ms)
            .sum();
        assert!(
            p99 <= limit,
            "{}: expected a p99 of at most {limit} ms, got {p99}",
            flow.path
        );
        let works: f64 = BTreeSet::from_iter(path)
            .iter()
            .map(|name| parts[name].cluster.availability())
            .product();
        assert!(
            at_most(wanted, works),
            "{}: expected an availability of {wanted}, got {works:.7}",
            flow.path
        );
    }
}

#[test]
fn the_data_fits() {
    let (demand, parts) = (demand(), parts());
    let room: f64 = parts
        .values()
        .filter(|part| part.kind == "database")
        .map(|part| part.cluster.gb())
        .sum();
    assert!(
        at_most(demand.stored, room),
        "the databases: expected room for {:.1} GB, got {room}",
        demand.stored
    );
    for (name, part) in parts {
        let working_set = part.cluster.working_set_gb(demand.read_daily * part.reads);
        let needed = working_set.min(demand.stored);
        assert!(
            at_most(needed, part.cluster.gb()),
            "part.{name}: expected room for {needed:.1} GB, got {}",
            part.cluster.gb()
        );
    }
}

#[test]
fn no_query_needs_a_scan() {
    for flow in flows() {
        let table = get("table").get(&flow.get("table").text());
        let by = BTreeSet::from_iter(flow.get("by").names());
        let mut ways = vec![table.get("key").names()];
        ways.extend(table.get("indexes").items().iter().map(Field::names));
        let served = ways
            .iter()
            .any(|columns| by == columns.iter().take(by.len()).cloned().collect());
        flow.get("by")
            .expect(served, &format!("the leading columns of one of {ways:?}"));
    }
    for (_, table) in get("table").entries(1) {
        table.get("key").names();
    }
}

#[test]
fn each_stateful_component_has_failure_mode() {
    for (name, _) in get("failure").entries(0) {
        if !parts().contains_key(&name) {
            note(&format!(
                "The tests ignore `failure.{name}`, because no component has that name."
            ));
        }
    }
    for (name, _) in parts().iter().filter(|(_, part)| part.cluster.gb() > 0.0) {
        get("failure").get(name).text();
    }
}

#[test]
fn each_decision_has_alternative_cost_and_reason() {
    for (_, decision) in get("decision").entries(2) {
        let [chose, rejected, _] =
            ["chose", "rejected", "price"].map(|key| decision.get(key).text().to_lowercase());
        decision
            .get("rejected")
            .expect(chose != rejected, "a different option");
        names_requirements(&decision.get("because"));
    }
}

const LAYOUT: Layout = Layout(&[
    (
        "file",
        "system clarify:clarify requirement estimate:estimate part:parts flow:flows table:tables \
         failure decision:decisions",
    ),
    (
        "clarify",
        "reads_per_day writes_per_day item_bytes days_kept peak_factor availability p99_ms",
    ),
    ("estimate", "peak_reads peak_writes storage_gb"),
    ("parts", "*:part"),
    ("part", "kind shards copies hit"),
    ("flows", "*:flow"),
    ("flow", "serves endpoint kind share path table by"),
    ("tables", "*:table"),
    ("table", "database key indexes"),
    ("decisions", "*:decision"),
    ("decision", "chose rejected price because"),
]);

fn read() -> Value {
    let table = learner_files::read("design.toml").parse::<toml::Table>();
    let file = table.unwrap_or_else(|error| panic!("{error}")).into();
    LAYOUT.note_unknown_keys(
        "design.toml",
        "file",
        &file,
        Value::as_array,
        Value::as_table,
    );
    file
}

/// A field in the file. Reading it as the wrong type fails the test and reports its path.
struct Field {
    path: String,
    value: Option<Value>,
}

impl Field {
    fn top(value: Value) -> Self {
        Self {
            path: String::new(),
            value: Some(value),
        }
    }

    fn below(&self, key: &str, value: Option<&Value>) -> Self {
        let path = format!("{}.{key}", self.path)
            .trim_start_matches('.')
            .into();
        Self {
            path,
            value: value.cloned(),
        }
    }

    fn get(&self, key: &str) -> Self {
        self.below(key, self.value.as_ref().and_then(|value| value.get(key)))
    }

    fn fail(&self, expected: &str) -> ! {
        let got = self
            .value
            .as_ref()
            .map_or("nothing".into(), Value::to_string);
        panic!("{}: expected {expected}, got {got}", self.path)
    }

    fn expect(&self, holds: bool, expected: &str) {
        if !holds {
            self.fail(expected);
        }
    }

    fn text(&self) -> String {
        match &self.value {
            Some(Value::String(text)) if !text.trim().is_empty() => text.trim().into(),
            _ => self.fail("a non-empty string"),
        }
    }

    fn number(&self) -> f64 {
        match self.value {
            Some(Value::Integer(n)) => n as f64,
            Some(Value::Float(n)) if n.is_finite() => n,
            _ => self.fail("a number"),
        }
    }

    /// A missing list is treated as empty.
    fn items(&self) -> Vec<Self> {
        let Some(value) = &self.value else {
            return Vec::new();
        };
        let items = value.as_array().unwrap_or_else(|| self.fail("a list"));
        items
            .iter()
            .zip(1..)
            .map(|(item, n)| self.below(&n.to_string(), Some(item)))
            .collect()
    }

    fn texts(&self) -> Vec<String> {
        self.items().iter().map(Self::text).collect()
    }
}

impl Field {
    fn entries(&self, least: usize) -> Vec<(String, Field)> {
        let keys = self
            .value
            .as_ref()
            .and_then(Value::as_table)
            .into_iter()
            .flat_map(|table| table.keys());
        let entries: Vec<_> = keys.map(|key| (key.clone(), self.get(key))).collect();
        assert!(
            entries.len() >= least,
            "{}: expected at least {least} entries, got {}",
            self.path,
            entries.len()
        );
        entries
    }

    fn at_least(&self, least: f64) -> f64 {
        self.expect(self.number() >= least, &format!("at least {least}"));
        self.number()
    }

    fn up_to(&self, most: f64) -> f64 {
        self.expect(self.at_least(0.0) <= most, &format!("at most {most}"));
        self.number()
    }

    fn whole(&self) -> f64 {
        self.expect(self.at_least(1.0).fract() == 0.0, "an integer");
        self.number()
    }

    fn names(&self) -> Vec<String> {
        let names = self.texts();
        self.expect(!names.is_empty(), "at least one name");
        names
    }
}

fn get(key: &str) -> Field {
    let file = Field::top(read());
    if file.get("system").value == Some("".into()) {
        todo!("step 1: name your system and fill in the template")
    }
    file.get(key)
}

/// The demand that step 1 implies: peak requests per second, GB stored, and GB read per day.
struct Demand {
    reads: f64,
    writes: f64,
    stored: f64,
    read_daily: f64,
}

fn demand() -> Demand {
    let clarify = get("clarify");
    let [reads, writes, bytes, days, peak] = [
        ("reads_per_day", 1e8),
        ("writes_per_day", 1e6),
        ("item_bytes", 100.0),
        ("days_kept", 1.0),
        ("peak_factor", 2.0),
    ]
    .map(|(key, least)| clarify.get(key).at_least(least));
    Demand {
        reads: peak_per_second(reads, peak),
        writes: peak_per_second(writes, peak),
        stored: writes * days * bytes / 1e9,
        read_daily: reads * bytes / 1e9,
    }
}

struct Part {
    kind: String,
    cluster: Cluster,
    /// The fractions of all reads and all writes that reach this component.
    reads: f64,
    writes: f64,
}

fn flows() -> Vec<Field> {
    get("flow")
        .entries(2)
        .into_iter()
        .map(|entry| entry.1)
        .collect()
}

fn parts() -> BTreeMap<String, Part> {
    let mut parts = BTreeMap::new();
    for (name, part) in get("part").entries(3) {
        let kind = part.get("kind").text();
        let machine = match kind.as_str() {
            "balancer" => Machine::BALANCER,
            "service" => Machine::SERVICE,
            "cache" => Machine::CACHE,
            "database" => Machine::DATABASE,
            _ => part
                .get("kind")
                .fail("balancer, service, cache or database"),
        };
        let hit = if kind == "cache" {
            part.get("hit").up_to(MAX_HIT)
        } else {
            if part.get("hit").value.is_some() {
                note(&format!(
                    "The tests ignore `part.{name}.hit`, which only applies to a cache."
                ));
            }
            0.0
        };
        let cluster = Cluster {
            machine,
            shards: part.get("shards").whole(),
            replicas: part.get("copies").whole(),
            hit,
        };
        parts.insert(
            name,
            Part {
                kind,
                cluster,
                reads: 0.0,
                writes: 0.0,
            },
        );
    }
    for flow in flows() {
        let mut share = flow.get("share").up_to(1.0);
        for name in flow.get("path").names() {
            let part = parts
                .get_mut(&name)
                .unwrap_or_else(|| flow.get("path").fail("names of components"));
            match flow.get("kind").text().as_str() {
                "write" => part.writes += share,
                "read" => {
                    part.reads += share;
                    share = part.cluster.misses(share);
                }
                _ => flow.get("kind").fail("read or write"),
            }
        }
    }
    parts
}

fn names_requirements(list: &Field) {
    let known = get("requirement");
    list.expect(
        list.names().iter().all(|id| known.get(id).value.is_some()),
        "requirement IDs",
    );
}
