//! The capacity model behind this exercise's tests and `backlings mock design`. Its numbers are
//! made up for practice.

/// The limits of one machine.
#[derive(Clone, Copy, Debug)]
pub struct Machine {
    /// The maximum number of requests per second.
    pub rate: f64,
    /// The 99th percentile latency in milliseconds.
    pub p99_ms: f64,
    /// The storage capacity, which is 0 for a stateless machine.
    pub gb: f64,
}

impl Machine {
    /// A load balancer.
    pub const BALANCER: Self = Self::new(50_000.0, 1.0, 0.0);
    /// A stateless application server.
    pub const SERVICE: Self = Self::new(2000.0, 20.0, 0.0);
    /// An in-memory store.
    pub const CACHE: Self = Self::new(50_000.0, 2.0, 64.0);
    /// A database server.
    pub const DATABASE: Self = Self::new(5000.0, 10.0, 2000.0);

    /// Defines a machine type.
    pub const fn new(rate: f64, p99_ms: f64, gb: f64) -> Self {
        Self { rate, p99_ms, gb }
    }

    /// Returns the highest request rate that leaves 30% headroom.
    pub fn safe_rate(self) -> f64 {
        self.rate * 0.7
    }
}

/// The highest hit ratio that a design may assume.
pub const MAX_HIT: f64 = 0.95;

/// A group of `shards * replicas` identical machines.
#[derive(Clone, Copy, Debug)]
pub struct Cluster {
    /// The type of each machine.
    pub machine: Machine,
    /// The number of partitions.
    pub shards: f64,
    /// The number of machines per partition.
    pub replicas: f64,
    /// The fraction of reads that stop here.
    pub hit: f64,
}

impl Cluster {
    /// Returns the requests per second on each machine. In a stateful cluster, each write goes to
    /// every replica of its shard.
    pub fn load(&self, reads: f64, writes: f64) -> f64 {
        let stateful = self.machine.gb > 0.0;
        let repeats = if stateful { self.replicas } else { 1.0 };
        (reads + writes * repeats) / (self.shards * self.replicas)
    }

    /// Returns the storage capacity, which doesn't grow with the number of replicas.
    pub fn gb(&self) -> f64 {
        self.machine.gb * self.shards
    }

    /// Returns the part of `reads` that continues to the next component.
    pub fn misses(&self, reads: f64) -> f64 {
        reads * (1.0 - self.hit)
    }

    /// Returns how much a cache must hold to reach its hit ratio, if there is that much data.
    pub fn working_set_gb(&self, gb_read_per_day: f64) -> f64 {
        gb_read_per_day * self.hit / 4.0
    }

    /// Returns the probability that at least one replica is up. A machine is 99.9% available.
    pub fn availability(&self) -> f64 {
        1.0 - 0.001f64.powf(self.replicas)
    }
}

/// Converts a daily total to a rate per second at peak.
pub fn peak_per_second(per_day: f64, peak_factor: f64) -> f64 {
    per_day * peak_factor / 86_400.0
}

/// Compares a value with its limit, tolerating rounding errors when it is exactly at the limit.
pub fn at_most(value: f64, limit: f64) -> bool {
    value <= limit * (1.0 + 1e-12)
}

/// Returns whether an estimate is within 20% of the exact value.
pub fn is_close(estimate: f64, exact: f64) -> bool {
    at_most((estimate / exact - 1.0).abs(), 0.2)
}
