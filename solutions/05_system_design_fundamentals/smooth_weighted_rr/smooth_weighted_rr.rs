struct Server {
    weight: u32,
    up: bool,
    /// How far this server is behind its fair share of the requests. It is scaled by the total
    /// weight, which keeps the fractions exact.
    credit: i64,
}

/// Chooses a server for each request.
pub struct SmoothWrr {
    servers: Vec<Server>,
}

impl SmoothWrr {
    /// Given: creates one server per weight.
    pub fn new(weights: &[u32]) -> Self {
        let server = |&weight| Server {
            weight,
            up: true,
            credit: 0,
        };
        Self {
            servers: weights.iter().map(server).collect(),
        }
    }

    /// Returns the index of the server that should handle the next request.
    pub fn pick(&mut self) -> Option<usize> {
        let mut total_weight = 0;
        let mut best = None;
        for (index, server) in self.servers.iter_mut().enumerate() {
            if !server.up || server.weight == 0 {
                continue;
            }

            // Every eligible server earns its share of this request.
            server.credit += i64::from(server.weight);
            total_weight += i64::from(server.weight);

            // The comparison is strict, so a tie goes to the lowest index.
            if best.is_none_or(|(_, credit)| server.credit > credit) {
                best = Some((index, server.credit));
            }
        }

        // The chosen server pays for one whole request. That lets the others catch up, which
        // interleaves their turns with its own.
        let (chosen, _) = best?;
        self.servers[chosen].credit -= total_weight;
        Some(chosen)
    }

    /// Records the result of a health check. `server` is always a valid index.
    pub fn set_up(&mut self, server: usize, up: bool) {
        // Resetting on every "still up" report would keep favoring the heaviest server.
        if self.servers[server].up != up {
            self.servers[server].up = up;
            self.reset_credits();
        }
    }

    /// Sets a server's weight, whether it is up or down. `server` is always a valid index.
    pub fn set_weight(&mut self, server: usize, weight: u32) {
        if self.servers[server].weight != weight {
            self.servers[server].weight = weight;
            self.reset_credits();
        }
    }

    /// Forgets earlier requests, so that the new shares take effect immediately.
    fn reset_credits(&mut self) {
        for server in &mut self.servers {
            server.credit = 0;
        }
    }
}

#[cfg(test)]
mod tests;
