use std::cmp::Reverse;
use std::collections::BinaryHeap;

#[derive(Clone, Copy, Debug)]
pub struct Link {
    pub to: usize,
    pub every: u32,
    pub delay: u32,
}

/// Returns the network delay time: the earliest time at which every host has the signal.
pub fn last_arrival(
    hosts: usize,
    starts: &[usize],
    links: &dyn Fn(usize) -> Vec<Link>,
) -> Option<u64> {
    let mut arrivals: BinaryHeap<_> = starts.iter().map(|&host| Reverse((0_u64, host))).collect();
    let mut settled = vec![false; hosts];
    let mut last = 0;
    while let Some(Reverse((time, host))) = arrivals.pop() {
        if std::mem::replace(&mut settled[host], true) {
            continue;
        }
        last = time;
        for link in links(host) {
            let sent = time.next_multiple_of(link.every.into());
            arrivals.push(Reverse((sent + u64::from(link.delay), link.to)));
        }
    }
    (!settled.contains(&false)).then_some(last)
}

#[cfg(test)]
mod tests;
