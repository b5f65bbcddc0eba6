const SECS_PER_HOUR: u64 = 3_600;
const SECS_PER_DAY: u64 = 86_400;
const MILLIS_PER_SEC: u64 = 1_000;
const BITS_PER_BYTE: u64 = 8;

/// The demand of a design, or the capacity of one server.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Resources {
    pub ops_per_sec: u64,
    pub memory_bytes: u64,
    pub connections: u64,
    pub bits_per_sec: u64,
    pub storage_bytes: u64,
}

/// The fields of `Resources`, in the same order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bottleneck {
    Cpu,
    Memory,
    Connections,
    Network,
    Storage,
}

pub fn fleet(demand: &Resources, server: &Resources) -> (u64, Bottleneck) {
    let cpu = demand.ops_per_sec.div_ceil(server.ops_per_sec);
    let memory = demand.memory_bytes.div_ceil(server.memory_bytes);
    let connections = demand.connections.div_ceil(server.connections);
    let network = demand.bits_per_sec.div_ceil(server.bits_per_sec);
    let storage = demand.storage_bytes.div_ceil(server.storage_bytes);

    // Every server provides all five resources, so the fleet is the maximum of these counts, not
    // their sum. The strict comparison lets the earlier resource win a tie.
    let mut most_servers = cpu;
    let mut bottleneck = Bottleneck::Cpu;
    for (servers, resource) in [
        (memory, Bottleneck::Memory),
        (connections, Bottleneck::Connections),
        (network, Bottleneck::Network),
        (storage, Bottleneck::Storage),
    ] {
        if servers > most_servers {
            most_servers = servers;
            bottleneck = resource;
        }
    }
    (most_servers, bottleneck)
}

/// Computes connections and operations. Each phone holds one connection and sends
/// `messages_per_hour` messages. A message costs one operation to accept, plus one per recipient.
pub fn whatsapp(phones: u64, messages_per_hour: u64, receivers: u64) -> Resources {
    let ops_per_hour = phones * messages_per_hour * (1 + receivers);
    Resources {
        connections: phones,
        ops_per_sec: ops_per_hour.div_ceil(SECS_PER_HOUR),
        ..Resources::default()
    }
}

/// Computes operations and memory. Each driver reports a location every `every_secs` seconds, which
/// costs one operation. Only each driver's latest location is stored.
pub fn uber(drivers: u64, every_secs: u64, position_bytes: u64) -> Resources {
    Resources {
        ops_per_sec: drivers.div_ceil(every_secs),
        memory_bytes: drivers * position_bytes,
        ..Resources::default()
    }
}

/// Computes the egress bandwidth of the CDN and of the origin, in that order. `ladder` holds
/// `(viewers, bits per second)` for each quality level. The CDN serves all viewer traffic and
/// fetches its cache misses from the origin.
pub fn netflix(
    ladder: &[(u64, u64)],
    request_hit_percent: u64,
    byte_hit_percent: u64,
) -> [Resources; 2] {
    let cdn_bits: u64 = ladder.iter().map(|(viewers, bits)| viewers * bits).sum();

    // Bandwidth depends on the byte hit ratio. The request hit ratio ignores the objects' sizes.
    let origin_bits = (cdn_bits * (100 - byte_hit_percent)).div_ceil(100);

    [cdn_bits, origin_bits].map(|bits_per_sec| Resources {
        bits_per_sec,
        ..Resources::default()
    })
}

/// Computes storage. Old versions add `versions_percent` percent to `file_bytes`. Of that total,
/// `duplicate_percent` percent is duplicate data and isn't stored. The rest is stored `copies`
/// times.
pub fn drive(
    file_bytes: u64,
    versions_percent: u64,
    duplicate_percent: u64,
    copies: u64,
) -> Resources {
    // Divide out both percentages at the end, so that the result is rounded only once.
    let scaled_factor = (100 + versions_percent) * (100 - duplicate_percent) * copies;
    Resources {
        storage_bytes: (file_bytes * scaled_factor).div_ceil(100 * 100),
        ..Resources::default()
    }
}

/// Computes operations, connections, bandwidth and storage. All pages are fetched at a constant
/// rate over `days` days and stored once. A fetch is one operation and holds a connection for
/// `fetch_ms` milliseconds.
pub fn crawler(pages: u64, days: u64, fetch_ms: u64, page_bytes: u64) -> Resources {
    let secs = days * SECS_PER_DAY;
    Resources {
        ops_per_sec: pages.div_ceil(secs),
        // By Little's law, the open connections are the fetch rate times the duration of a fetch.
        connections: (pages * fetch_ms).div_ceil(secs * MILLIS_PER_SEC),
        bits_per_sec: (pages * page_bytes * BITS_PER_BYTE).div_ceil(secs),
        storage_bytes: pages * page_bytes,
        memory_bytes: 0,
    }
}

/// Computes memory. Each entry is stored `copies` times, and each copy adds `overhead_bytes` of
/// bookkeeping.
pub fn cache(entries: u64, entry_bytes: u64, overhead_bytes: u64, copies: u64) -> Resources {
    Resources {
        memory_bytes: entries * (entry_bytes + overhead_bytes) * copies,
        ..Resources::default()
    }
}

/// Computes operations and memory for a rate limiter. Each caller has two counters per rule. A
/// request costs two operations per rule: a read and a write.
pub fn limiter(callers: u64, rules: u64, counter_bytes: u64, requests_per_sec: u64) -> Resources {
    const OPS_PER_RULE: u64 = 2;
    const COUNTERS_PER_RULE: u64 = 2;

    Resources {
        ops_per_sec: requests_per_sec * rules * OPS_PER_RULE,
        memory_bytes: callers * rules * COUNTERS_PER_RULE * counter_bytes,
        ..Resources::default()
    }
}

#[cfg(test)]
mod tests;
