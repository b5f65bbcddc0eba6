//! The components that an architecture is built from, such as `database shards=4 replicas=3`.

use crate::units;

/// The largest accepted number of shards or replicas.
const MAX_COUNT: u32 = 1_000_000;

/// The highest hit ratio that a design may assume.
pub(crate) const MAX_HIT: f64 = 0.95;
/// The share of its request rate that a machine may use at peak.
const MAX_UTILIZATION: f64 = 0.7;
/// The round trip to another region.
pub(crate) const CROSS_REGION_MS: f64 = 70.0;
/// The probability that a machine is down.
const DOWNTIME: f64 = 0.001;

/// The limits of one machine. They are made up for practice.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    /// Requests per second.
    pub(crate) rate: f64,
    pub(crate) p99_ms: f64,
    /// The storage capacity, which is 0 for a stateless machine.
    gb: f64,
}

/// The type of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Balancer,
    Service,
    Cache,
    Database,
    Queue,
    Cdn,
    /// Object storage.
    Blob,
}

impl Kind {
    const ALL: [Self; 7] = [
        Self::Balancer,
        Self::Service,
        Self::Cache,
        Self::Database,
        Self::Queue,
        Self::Cdn,
        Self::Blob,
    ];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Balancer => "balancer",
            Self::Service => "service",
            Self::Cache => "cache",
            Self::Database => "database",
            Self::Queue => "queue",
            Self::Cdn => "cdn",
            Self::Blob => "blob",
        }
    }

    /// Returns whether a word is this type's name, a synonym, or a well-known product of this type.
    fn is_called(self, word: &str) -> bool {
        let others = match self {
            Self::Balancer => "lb load_balancer load-balancer loadbalancer nginx haproxy envoy alb",
            Self::Service => "api app server worker",
            Self::Cache => "redis valkey memcached",
            Self::Database => "db sql nosql postgres postgresql mysql cassandra dynamodb mongodb",
            Self::Queue => "broker kafka rabbitmq sqs",
            Self::Cdn => "cloudfront cloudflare",
            Self::Blob => "s3 gcs",
        };
        word == self.name() || others.split(' ').any(|other| other == word)
    }

    pub(crate) fn limits(self) -> Limits {
        let (rate, p99_ms, gb) = match self {
            Self::Balancer => (50_000.0, 1.0, 0.0),
            Self::Service => (2000.0, 20.0, 0.0),
            Self::Cache => (50_000.0, 2.0, 64.0),
            Self::Database => (5000.0, 10.0, 2000.0),
            Self::Queue => (50_000.0, 5.0, 2000.0),
            Self::Cdn => (f64::INFINITY, 10.0, f64::INFINITY),
            Self::Blob => (200_000.0, 100.0, f64::INFINITY),
        };
        Limits { rate, p99_ms, gb }
    }

    pub(crate) fn options(self) -> &'static [&'static str] {
        match self {
            Self::Balancer | Self::Service => &["replicas"],
            Self::Cache => &["shards", "replicas", "hit"],
            Self::Database | Self::Queue => &["shards", "replicas"],
            Self::Cdn => &["hit"],
            Self::Blob => &[],
        }
    }

    /// Whether a provider runs it, so that it is always up and uses none of the learner's machines.
    pub(crate) fn is_managed(self) -> bool {
        matches!(self, Self::Cdn | Self::Blob)
    }

    /// Whether it calls the components that follow it on a path, rather than only responding.
    pub(crate) fn sends_requests(self) -> bool {
        matches!(self, Self::Balancer | Self::Service)
    }

    /// Whether a request's key decides its shard. A queue can be partitioned by sender instead.
    pub(crate) fn is_sharded_by_key(self) -> bool {
        matches!(self, Self::Cache | Self::Database)
    }

    /// Returns a table of all types and their limits.
    pub(crate) fn table() -> Vec<String> {
        let row = |[kind, rate, p99, size, options]: [&str; 5]| {
            let row = format!("{kind:<10}{rate:<12}{p99:<8}{size:<11}{options}");
            row.trim_end().to_string()
        };
        let format_limit = |value: f64, format: fn(f64) -> String| match value {
            0.0 => String::new(),
            f64::INFINITY => "unlimited".into(),
            _ => format(value),
        };

        let mut rows = vec![row(["type", "requests/s", "p99", "holds", "options"])];
        rows.extend(Self::ALL.map(|kind| {
            let machine = kind.limits();
            row([
                kind.name(),
                &format_limit(machine.rate, units::count),
                &format!("{} ms", machine.p99_ms),
                &format_limit(machine.gb * 1e9, units::size),
                &kind.options().join(", "),
            ])
        }));
        rows
    }
}

/// A component of the learner's architecture.
#[derive(Clone, Debug)]
pub(crate) struct Component {
    pub(crate) name: String,
    pub(crate) kind: Kind,
    /// The number of the line that defines it.
    pub(crate) line: usize,
    pub(crate) shards: f64,
    /// The number of machines per shard.
    pub(crate) replicas: f64,
    /// The number of regions over which each shard's replicas are spread evenly.
    pub(crate) regions: f64,
    /// The number of replicas that must have a write before it is acknowledged.
    pub(crate) acks: f64,
    /// The fraction of reads that stop here.
    pub(crate) hit: f64,
    /// How long a service collects writes before it sends them on, or 0.
    pub(crate) batch_ms: f64,
}

impl Component {
    /// Parses a lowercase definition. The error says what to write instead.
    pub(crate) fn parse(name: &str, line: usize, definition: &str) -> Result<Self, String> {
        let definition = definition
            .replace(" %", "%")
            .replace("load balancer", "balancer");
        let mut words = definition
            .split([' ', '\t', '='])
            .flat_map(split_at_commas)
            .filter(|word| !word.is_empty())
            .peekable();

        let word = words.next().unwrap_or_default();
        let Some(kind) = Kind::ALL.into_iter().find(|kind| kind.is_called(word)) else {
            let kinds = Kind::ALL.map(Kind::name).join(", ");
            return Err(format!("expected a type ({kinds}), found `{word}`"));
        };

        let mut component = Self {
            name: name.into(),
            kind,
            line,
            shards: 1.0,
            replicas: 1.0,
            regions: 1.0,
            acks: 1.0,
            hit: 0.0,
            batch_ms: 0.0,
        };
        while let Some(option) = words.next() {
            let value = words.next().unwrap_or_default();
            if kind.options().is_empty() {
                return Err(format!("a {word} has no options, so remove `{option}`"));
            }

            let is_supported = kind.options().contains(&option);
            match option {
                "shards" if is_supported => component.shards = parse_count(option, value)?,
                "replicas" if is_supported => component.replicas = parse_count(option, value)?,
                "hit" if is_supported => component.hit = parse_hit(value)?,
                "regions" if !kind.is_managed() => component.regions = parse_count(option, value)?,
                "acks" if matches!(kind, Kind::Database | Kind::Queue) => {
                    component.acks = parse_count(option, value)?;
                }
                "acks" => {
                    return Err(format!(
                        "only a database or a queue has `acks`, so remove it from this {word}"
                    ));
                }
                "batch" if kind == Kind::Service => {
                    let unit = words.next_if(|word| milliseconds_in(word).is_some());
                    component.batch_ms = parse_batch(&[value, unit.unwrap_or("")].concat())?;
                }
                "batch" => {
                    return Err(format!(
                        "only a service has `batch`, so move it from this {word}"
                    ));
                }
                _ => {
                    let options = kind.options().join("=N ");
                    return Err(format!(
                        "a {word} has no option `{option}`; write `{word} {options}=N`"
                    ));
                }
            }
        }

        let replicas = component.replicas;
        for (option, count) in [("regions", component.regions), ("acks", component.acks)] {
            if count > replicas {
                return Err(format!(
                    "`{option}={count}` needs at least {count} replicas, but `replicas={replicas}` counts those of all regions"
                ));
            }
        }
        Ok(component)
    }

    /// Returns the requests per second on each machine. If the component is stateful, each write
    /// goes to every replica of its shard.
    pub(crate) fn load(&self, reads: f64, writes: f64) -> f64 {
        let copies = if self.is_stateful() {
            self.replicas
        } else {
            1.0
        };
        (reads + writes * copies) / (self.shards * self.replicas)
    }

    pub(crate) fn is_stateful(&self) -> bool {
        self.gb() > 0.0
    }

    /// Returns whether it has all of its data, so that a read goes no further.
    pub(crate) fn is_store(&self) -> bool {
        matches!(self.kind, Kind::Database | Kind::Blob | Kind::Cache) && self.hit == 0.0
    }

    /// Returns whether a write needs more acknowledgments than the smallest region can give.
    pub(crate) fn waits_for_another_region(&self) -> bool {
        self.acks > (self.replicas / self.regions).floor()
    }

    /// Returns how many more writes per second it can take for a moment, on top of a load per machine.
    pub(crate) fn spare_writes(&self, load: f64) -> f64 {
        (self.kind.limits().rate - load) / self.load(0.0, 1.0)
    }

    /// Returns the most writes per second that it sends on for one key. With `batch`, each replica
    /// merges them into one write per batch. Otherwise, this is infinite.
    pub(crate) fn max_writes_per_key(&self) -> f64 {
        self.replicas * 1000.0 / self.batch_ms
    }

    /// Returns the highest load that leaves enough headroom.
    pub(crate) fn safe_load(&self) -> f64 {
        self.kind.limits().rate * MAX_UTILIZATION
    }

    /// Returns the storage capacity, to which replicas add nothing.
    pub(crate) fn gb(&self) -> f64 {
        self.kind.limits().gb * self.shards
    }

    /// Returns how much a cache must hold to reach its hit ratio, if there is that much data.
    pub(crate) fn working_set_gb(&self, gb_read_per_day: f64) -> f64 {
        gb_read_per_day * self.hit / 4.0
    }

    /// Returns the probability that at least one replica is up.
    pub(crate) fn availability(&self) -> f64 {
        1.0 - DOWNTIME.powf(self.replicas)
    }

    /// Returns the number of machines that count toward the budget.
    pub(crate) fn machines(&self) -> f64 {
        if self.kind.is_managed() {
            0.0
        } else {
            self.shards * self.replicas
        }
    }
}

/// Splits a word at its commas, unless they are the thousands separators of a number.
fn split_at_commas(word: &str) -> Vec<&str> {
    let word = word.trim_matches(',');
    if units::integer(word).is_some() {
        vec![word]
    } else {
        word.split(',').collect()
    }
}

fn parse_count(option: &str, value: &str) -> Result<f64, String> {
    match units::integer(value) {
        Some(count) if (1.0..=MAX_COUNT.into()).contains(&count) => Ok(count),
        _ => Err(format!(
            "`{option}` must be an integer from 1 to {MAX_COUNT}, as in `{option}=3`"
        )),
    }
}

fn parse_hit(value: &str) -> Result<f64, String> {
    let hit = match value.strip_suffix('%') {
        Some(percent) => percent.parse::<f64>().map(|percent| percent / 100.0),
        None => value.parse(),
    };
    let hit = hit.ok().filter(|hit| (0.0..=MAX_HIT).contains(hit));
    hit.ok_or_else(|| {
        format!(
            "`hit` must be a ratio from 0% to {:.0}%, as in `hit=80%`",
            MAX_HIT * 100.0
        )
    })
}

/// Parses a duration such as `50ms` or `2s` into milliseconds.
fn parse_batch(value: &str) -> Result<f64, String> {
    let duration =
        units::split_number(value).and_then(|(number, unit)| Some(number * milliseconds_in(unit)?));
    let duration = duration.filter(|it| it.is_finite()).map(f64::round);
    duration.ok_or_else(|| {
        "`batch` must be a time with a unit, as in `batch=50ms` or `batch=2s`".into()
    })
}

fn milliseconds_in(unit: &str) -> Option<f64> {
    match unit {
        "ms" => Some(1.0),
        "min" => Some(60_000.0),
        _ => units::is_seconds(unit).then_some(1000.0),
    }
}
