use std::cmp::Reverse;
use std::collections::{BTreeMap, HashSet};

use url::{Position, Url};

pub const DELAY: u64 = 2;
pub const TIMEOUT: u64 = 30;

pub fn canonical(page: &Url, link: &str) -> Option<Url> {
    let mut url = page.join(link).ok()?;
    url.set_fragment(None);
    matches!(url.scheme(), "http" | "https").then_some(url)
}

/// Given: returns the lines of a robots.txt file as name-value pairs, with comments removed. Names
/// are lowercased.
fn lines(text: &str) -> impl Iterator<Item = (String, &str)> {
    text.trim_start_matches('\u{feff}')
        .split(['\r', '\n'])
        .filter_map(|line| {
            let (name, value) = line.split('#').next()?.split_once(':')?;
            Some((name.trim().to_ascii_lowercase(), value.trim()))
        })
}

/// Given: returns whether a path starts with a pattern. `*` matches any string, and a trailing `$`
/// matches the end of the path. Percent-encoded characters are compared literally.
fn begins_with(path: &str, pattern: &str) -> bool {
    let whole = pattern
        .strip_suffix('$')
        .map_or(format!("{pattern}*"), String::from);
    let Some((front, last)) = whole.rsplit_once('*') else {
        return path == whole;
    };
    let mut parts = front.split('*');
    let rest = parts.next().and_then(|first| path.strip_prefix(first));
    rest.and_then(|rest| parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)))
        .is_some_and(|rest| rest.ends_with(last))
}

pub struct Robots {
    /// Each pattern, and whether it is an `allow` rule.
    rules: Vec<(String, bool)>,
}

impl Robots {
    /// `status` and `text` are the response to `GET /robots.txt`, after following redirects.
    pub fn parse(status: u16, text: &str, agent: &str) -> Self {
        let rules = match status {
            200..300 => rules_for(text, agent)
                .or_else(|| rules_for(text, "*"))
                .unwrap_or_default(),
            400..500 => Vec::new(),
            // After a server error, we don't know the rules, so assume that nothing is allowed.
            _ => vec![("/".into(), false)],
        };
        Self { rules }
    }

    pub fn allows(&self, path: &str) -> bool {
        let matching = self
            .rules
            .iter()
            .filter(|(pattern, _)| begins_with(path, pattern));
        // The longest pattern wins. `true` is greater than `false`, so `allow` wins a tie.
        let best = matching
            .map(|(pattern, allow)| (pattern.len(), *allow))
            .max();
        path == "/robots.txt" || best.is_none_or(|(_, allow)| allow)
    }
}

/// Returns `None` if no group names the agent, which is different from a group with no rules.
fn rules_for(text: &str, agent: &str) -> Option<Vec<(String, bool)>> {
    let mut rules = Vec::new();
    let mut agent_found = false;
    let mut group_applies = false;
    let mut in_rules = false;

    for (name, value) in lines(text) {
        match name.as_str() {
            "user-agent" => {
                // Consecutive `user-agent` lines share a group. One after a rule starts a new
                // group.
                if in_rules {
                    group_applies = false;
                    in_rules = false;
                }
                if value.eq_ignore_ascii_case(agent) {
                    group_applies = true;
                    agent_found = true;
                }
            }
            "allow" | "disallow" => {
                in_rules = true;
                if group_applies && !value.is_empty() {
                    rules.push((value.into(), name == "allow"));
                }
            }
            _ => {}
        }
    }
    agent_found.then_some(rules)
}

/// The priority and the insertion order. The smallest rank is fetched first.
type Rank = (Reverse<u32>, usize);

#[derive(Default)]
struct Host {
    /// A leased URL stays here until it is done, so an expired lease needs no cleanup.
    unfinished: BTreeMap<Rank, Url>,
    accepted: usize,
    /// The earliest time of the next fetch: `DELAY` after the latest lease ends.
    ready_at: u64,
    /// The ID of the latest lease, which may have expired, and the rank of its URL.
    lease: Option<(u64, Rank)>,
}

#[derive(Debug, PartialEq)]
pub enum Next {
    /// The lease ID and the URL to fetch.
    Fetch(u64, Url),
    WaitUntil(u64),
    Idle,
}

#[derive(Default)]
pub struct Frontier {
    per_host: usize,
    seen: HashSet<Url>,
    hosts: BTreeMap<String, Host>,
    last_lease: u64,
}

impl Frontier {
    pub fn new(per_host: usize) -> Self {
        Self {
            per_host,
            ..Self::default()
        }
    }

    /// Returns whether the URL was accepted. `url` is canonical, and `robots` holds its site's
    /// rules. `&url[Position::BeforePath..]` is the path including the query string.
    pub fn add(&mut self, url: Url, priority: u32, robots: &Robots) -> bool {
        let host = self
            .hosts
            .entry(url.host_str().unwrap_or_default().into())
            .or_default();

        // `insert` comes last, so that a rejected URL isn't marked as seen.
        let is_accepted = robots.allows(&url[Position::BeforePath..])
            && host.accepted < self.per_host
            && self.seen.insert(url.clone());
        if is_accepted {
            host.accepted += 1;
            host.unfinished
                .insert((Reverse(priority), self.seen.len()), url);
        }
        is_accepted
    }

    pub fn next(&mut self, now: u64) -> Next {
        let heads = self
            .hosts
            .values_mut()
            .filter_map(|host| Some((*host.unfinished.keys().next()?, host)));
        // All ready hosts tie at `now`, so the rank decides between them. If no host is ready, this
        // finds the one that will be ready first.
        let Some((rank, host)) = heads.min_by_key(|(rank, host)| (host.ready_at.max(now), *rank))
        else {
            return Next::Idle;
        };
        if host.ready_at > now {
            return Next::WaitUntil(host.ready_at);
        }

        self.last_lease += 1;
        host.lease = Some((self.last_lease, rank));
        // Assume that the lease will expire. `done` replaces this with an earlier time.
        host.ready_at = now + TIMEOUT + DELAY;
        Next::Fetch(self.last_lease, host.unfinished[&rank].clone())
    }

    pub fn done(&mut self, claim: u64, now: u64) {
        for host in self.hosts.values_mut() {
            // A lease expires `DELAY` before its host becomes ready.
            let is_active = now + DELAY < host.ready_at;
            if let Some((_, rank)) = host.lease.take_if(|(id, _)| *id == claim && is_active) {
                host.unfinished.remove(&rank);
                host.ready_at = now + DELAY;
            }
        }
    }
}

#[cfg(test)]
mod tests;
