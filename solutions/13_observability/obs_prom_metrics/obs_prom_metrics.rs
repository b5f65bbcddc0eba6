use std::collections::BTreeMap;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex};

// This type has the same methods as the standard library's `AtomicU64`. Keep using it, because it
// lets the tests interleave threads.
use promsim::atomic::AtomicU64;

/// An `f64` stored as its 64-bit representation.
#[derive(Default)]
pub struct Gauge(AtomicU64);

impl Gauge {
    /// Provided.
    pub fn get(&self) -> f64 {
        f64::from_bits(self.0.load(Relaxed))
    }

    /// Provided.
    pub fn set(&self, value: f64) {
        self.0.store(value.to_bits(), Relaxed);
    }

    pub fn add(&self, amount: f64) {
        // There is no atomic addition for floats, so use a compare-and-swap loop. If another thread
        // got in between, try again with its value.
        let mut old = self.0.load(Relaxed);
        loop {
            let new = (f64::from_bits(old) + amount).to_bits();
            match self.0.compare_exchange(old, new, Relaxed, Relaxed) {
                Ok(_) => return,
                Err(current) => old = current,
            }
        }
    }
}

#[derive(Default)]
pub struct Counter(Gauge);

impl Counter {
    /// Provided.
    pub fn get(&self) -> f64 {
        self.0.get()
    }

    /// Returns whether the amount was accepted.
    pub fn add(&self, amount: f64) -> bool {
        // This rejects NaN too, because `NaN >= 0.0` is false.
        let accepted = amount >= 0.0;
        if accepted {
            self.0.add(amount);
        }
        accepted
    }
}

pub struct Histogram {
    /// Finite and in ascending order. May be empty.
    bounds: Vec<f64>,
    /// One count per bound, plus one extra.
    counts: Vec<AtomicU64>,
    sum: Gauge,
}

impl Histogram {
    /// Provided.
    fn new(bounds: &[f64]) -> Self {
        Self {
            bounds: bounds.to_vec(),
            counts: (0..=bounds.len()).map(|_| AtomicU64::new(0)).collect(),
            sum: Gauge::default(),
        }
    }

    pub fn observe(&self, value: f64) {
        if value.is_nan() {
            return;
        }

        // Count the value only in the first bucket that fits, which takes one atomic operation.
        // `render` makes the counts cumulative.
        let bucket = self.bounds.partition_point(|bound| *bound < value);
        self.counts[bucket].fetch_add(1, Relaxed);
        self.sum.add(value);
    }

    fn render(&self, name: &str, labels: &[(String, String)]) -> String {
        let bounds = self.bounds.iter().map(f64::to_string);
        let (mut text, mut total) = (String::new(), 0);

        // Read each count once and take `_count` from the same total, so that it equals the `+Inf`
        // bucket even while other threads observe values.
        for (bound, count) in bounds.chain(["+Inf".into()]).zip(&self.counts) {
            total += count.load(Relaxed);
            let labels = [labels, &[("le".into(), bound)]].concat();
            text += &sample_line(&format!("{name}_bucket"), &labels, total as f64);
        }

        text += &sample_line(&format!("{name}_sum"), labels, self.sum.get());
        text + &sample_line(&format!("{name}_count"), labels, total as f64)
    }
}

/// Label names and values.
type Pairs = Vec<(String, String)>;

/// Provided. The metrics that share a name.
pub struct Family<M> {
    labels: Vec<String>,
    make: Box<dyn Fn() -> M + Send + Sync>,
    members: Mutex<BTreeMap<Pairs, Arc<M>>>,
}

impl<M> Family<M> {
    fn new(labels: &[&str], make: Box<dyn Fn() -> M + Send + Sync>) -> Arc<Self> {
        Arc::new(Self {
            labels: labels.iter().map(|name| name.to_string()).collect(),
            make,
            members: Mutex::default(),
        })
    }

    /// Returns the member with these label values, creating it on first use.
    pub fn with(&self, values: &[&str]) -> Arc<M> {
        assert_eq!(values.len(), self.labels.len(), "one value for each label");
        let values = values.iter().map(|value| value.to_string());
        let pairs = self.labels.iter().cloned().zip(values).collect();
        let mut members = self.members.lock().unwrap();
        let member = members.entry(pairs);
        Arc::clone(member.or_insert_with(|| Arc::new((self.make)())))
    }

    /// Returns all members with their labels.
    fn members(&self) -> BTreeMap<Pairs, Arc<M>> {
        self.members.lock().unwrap().clone()
    }
}

enum AnyFamily {
    Counter(Arc<Family<Counter>>),
    Gauge(Arc<Family<Gauge>>),
    Histogram(Arc<Family<Histogram>>),
}

#[derive(Debug, PartialEq)]
pub struct Duplicate;

pub type Registered<M> = Result<Arc<Family<M>>, Duplicate>;

#[derive(Default)]
pub struct Registry {
    /// Maps each name to its help text and family.
    families: BTreeMap<String, (String, AnyFamily)>,
}

impl Registry {
    /// Provided.
    pub fn counter(&mut self, name: &str, help: &str, labels: &[&str]) -> Registered<Counter> {
        let family = Family::new(labels, Box::new(Counter::default));
        self.register(name, help, AnyFamily::Counter(Arc::clone(&family)))?;
        Ok(family)
    }

    /// Provided.
    pub fn gauge(&mut self, name: &str, help: &str, labels: &[&str]) -> Registered<Gauge> {
        let family = Family::new(labels, Box::new(Gauge::default));
        self.register(name, help, AnyFamily::Gauge(Arc::clone(&family)))?;
        Ok(family)
    }

    /// Provided.
    pub fn histogram(
        &mut self,
        name: &str,
        help: &str,
        labels: &[&str],
        bounds: &[f64],
    ) -> Registered<Histogram> {
        let bounds = bounds.to_vec();
        let family = Family::new(labels, Box::new(move || Histogram::new(&bounds)));
        self.register(name, help, AnyFamily::Histogram(Arc::clone(&family)))?;
        Ok(family)
    }

    fn register(&mut self, name: &str, help: &str, family: AnyFamily) -> Result<(), Duplicate> {
        if self.families.contains_key(name) {
            return Err(Duplicate);
        }
        self.families.insert(name.into(), (help.into(), family));
        Ok(())
    }

    /// Renders all metrics in the text exposition format.
    pub fn render(&self) -> String {
        let mut page = String::new();
        for (name, (help, family)) in &self.families {
            page += &format!("# HELP {name} {}\n", escape(help));
            match family {
                AnyFamily::Counter(family) => {
                    page += &format!("# TYPE {name} counter\n");
                    for (labels, counter) in family.members() {
                        page += &sample_line(name, &labels, counter.get());
                    }
                }
                AnyFamily::Gauge(family) => {
                    page += &format!("# TYPE {name} gauge\n");
                    for (labels, gauge) in family.members() {
                        page += &sample_line(name, &labels, gauge.get());
                    }
                }
                AnyFamily::Histogram(family) => {
                    page += &format!("# TYPE {name} histogram\n");
                    for (labels, histogram) in family.members() {
                        page += &histogram.render(name, &labels);
                    }
                }
            }
        }
        page
    }
}

fn sample_line(name: &str, labels: &[(String, String)], value: f64) -> String {
    if labels.is_empty() {
        return format!("{name} {value}\n");
    }
    let pairs: Vec<_> = labels
        .iter()
        .map(|(label, text)| format!("{label}=\"{}\"", escape(text).replace('"', "\\\"")))
        .collect();
    format!("{name}{{{}}} {value}\n", pairs.join(","))
}

/// Escapes backslashes first, because otherwise the one in `\n` would be doubled.
fn escape(text: &str) -> String {
    text.replace('\\', "\\\\").replace('\n', "\\n")
}

/// Provided. Serves your metrics page until you press Ctrl-C.
#[test]
#[ignore = "runs until stopped"]
fn serve_until_stopped() {
    let mut registry = Registry::default();
    let scrapes = registry
        .counter("scrapes_total", "Scrapes of this \"page\".", &["note"])
        .unwrap();
    let sizes = registry
        .histogram(
            "page_bytes",
            "Sizes of\nearlier pages.",
            &[],
            &[300.0, 1000.0],
        )
        .unwrap();
    let registry = Arc::new(registry);
    let page = move || {
        scrapes.with(&["a \"quoted\" \\ value"]).add(1.0);
        let text = registry.render();
        sizes.with(&[]).observe(text.len() as f64);
        std::future::ready(text)
    };
    webcall::serve(
        axum::Router::new().route("/metrics", axum::routing::get(page)),
        &[
            "curl -s {url}/metrics",
            "curl -s {url}/metrics | promtool check metrics",
        ],
    );
}

#[cfg(test)]
mod tests;
