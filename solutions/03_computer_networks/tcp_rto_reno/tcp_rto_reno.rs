/// Fewer duplicate ACKs than this may only mean that segments were reordered.
const DUPLICATE_ACK_THRESHOLD: u32 = 3;
/// A loss never lowers ssthresh below this many segments.
const MIN_SSTHRESH_SEGMENTS: u64 = 2;

/// Returns the initial congestion window for a new connection.
fn initial_window(smss: u64) -> u64 {
    // These limits come from RFC 5681, section 3.1.
    match smss {
        0..=1_095 => 4 * smss,
        1_096..=2_190 => 3 * smss,
        _ => 2 * smss,
    }
}

/// The congestion control state of one connection.
pub struct Reno {
    smss: u64,
    cwnd: u64,
    ssthresh: u64,
    /// The bytes acknowledged in congestion avoidance since cwnd last grew.
    acked: u64,
    /// The number of consecutive duplicate ACKs.
    duplicates: u32,
    /// Whether a timeout has occurred with no ACK of new data since.
    timed_out: bool,
}

impl Reno {
    /// Creates the state for a new connection with segments of `smss` bytes.
    pub fn new(smss: u64) -> Self {
        Self {
            smss,
            cwnd: initial_window(smss),
            ssthresh: u64::MAX,
            acked: 0,
            duplicates: 0,
            timed_out: false,
        }
    }

    /// Returns the congestion window: how many bytes may be in flight.
    pub fn cwnd(&self) -> u64 {
        self.cwnd
    }

    /// Returns the slow start threshold.
    pub fn ssthresh(&self) -> u64 {
        self.ssthresh
    }

    /// Handles an ACK that covers `bytes` previously unacknowledged bytes (at least one).
    pub fn on_ack(&mut self, bytes: u64) {
        let in_fast_recovery = self.duplicates >= DUPLICATE_ACK_THRESHOLD;
        self.duplicates = 0;
        self.timed_out = false;

        if in_fast_recovery {
            // The duplicates inflated cwnd only temporarily.
            self.cwnd = self.ssthresh;
        } else if self.cwnd < self.ssthresh {
            // In slow start, counting bytes instead of ACKs keeps a receiver from speeding up the
            // sender by splitting its ACKs.
            self.cwnd += bytes.min(self.smss);
        } else {
            // In congestion avoidance, cwnd grows by one segment per round trip, which is the time
            // it takes to acknowledge a whole window.
            self.acked += bytes;
            if self.acked >= self.cwnd {
                self.acked -= self.cwnd;
                self.cwnd += self.smss;
            }
        }
    }

    /// Lowers ssthresh to half of the flight size that caused a loss.
    fn halve(&mut self, flight: u64) {
        // Halve the flight size rather than cwnd, because the sender may not have been using its
        // whole window.
        self.ssthresh = (flight / 2).max(MIN_SSTHRESH_SEGMENTS * self.smss);
        self.acked = 0;
    }

    /// Handles a duplicate ACK that arrives with `flight` bytes in flight. Returns whether to
    /// retransmit the first unacknowledged segment.
    pub fn on_duplicate_ack(&mut self, flight: u64) -> bool {
        self.duplicates += 1;
        match self.duplicates {
            ..DUPLICATE_ACK_THRESHOLD => false,
            DUPLICATE_ACK_THRESHOLD => {
                self.halve(flight);
                // Each duplicate means that a segment has left the network, which makes room for
                // another.
                self.cwnd = self.ssthresh + u64::from(DUPLICATE_ACK_THRESHOLD) * self.smss;
                true
            }
            _ => {
                self.cwnd += self.smss;
                false
            }
        }
    }

    /// Handles a retransmission timeout with `flight` bytes in flight.
    pub fn on_timeout(&mut self, flight: u64) {
        // Repeated timeouts are the same loss, so only the first one lowers ssthresh.
        if !self.timed_out {
            self.halve(flight);
        }
        self.timed_out = true;

        // Nothing is getting through, so start over with slow start.
        self.cwnd = self.smss;
        self.acked = 0;
        self.duplicates = 0;
    }
}

#[cfg(test)]
mod tests;
