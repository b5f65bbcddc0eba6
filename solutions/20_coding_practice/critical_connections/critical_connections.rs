/// Returns the indexes of the bridges, the links whose removal disconnects two servers.
pub fn critical_links(n: usize, links: &[(usize, usize)]) -> Vec<usize> {
    let mut neighbors = vec![Vec::new(); n];
    for (link, &(a, b)) in links.iter().enumerate() {
        neighbors[a].push((b, link));
        neighbors[b].push((a, link));
    }
    let mut search = Search {
        neighbors: &neighbors,
        discovered: vec![None; n],
        clock: 0,
        critical: vec![false; links.len()],
    };
    for server in 0..n {
        if search.discovered[server].is_none() {
            search.visit(server, None);
        }
    }
    (0..links.len())
        .filter(|&link| search.critical[link])
        .collect()
}

struct Search<'a> {
    neighbors: &'a [Vec<(usize, usize)>],
    discovered: Vec<Option<usize>>,
    clock: usize,
    critical: Vec<bool>,
}

impl Search<'_> {
    /// Returns the earliest discovery time that the subtree reaches without the link `entry`.
    fn visit(&mut self, server: usize, entry: Option<usize>) -> usize {
        let time = self.clock;
        self.clock += 1;
        self.discovered[server] = Some(time);
        let mut low = time;
        for &(next, link) in &self.neighbors[server] {
            if Some(link) == entry {
                continue;
            }
            if let Some(earlier) = self.discovered[next] {
                low = low.min(earlier);
            } else {
                let child_low = self.visit(next, Some(link));
                self.critical[link] = child_low > time;
                low = low.min(child_low);
            }
        }
        low
    }
}

#[cfg(test)]
mod tests;
