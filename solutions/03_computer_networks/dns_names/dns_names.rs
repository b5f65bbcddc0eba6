use std::collections::HashMap;

// The longest label and the longest name, in octets.
const MAX_LABEL: usize = 63;
const MAX_NAME: usize = 255;
/// A pointer is two set bits followed by a 14-bit offset.
const MAX_POINTER_OFFSET: usize = 0x3fff;

/// The input is not a valid name or packet. The string gives the reason, in any wording you like.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed(pub &'static str);

/// A domain name of at most 255 octets on the wire, with labels of 1 to 63 octets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Name {
    labels: Vec<Vec<u8>>,
}

impl Name {
    /// Builds a name from its labels, left to right. The root has no labels.
    pub fn from_labels(labels: Vec<Vec<u8>>) -> Result<Self, Malformed> {
        if labels.iter().any(|l| l.is_empty() || l.len() > MAX_LABEL) {
            return Err(Malformed("a label must have 1 to 63 octets"));
        }

        // Each label has a length octet, and the root adds one more octet.
        let octets: usize = labels.iter().map(|label| 1 + label.len()).sum();
        if octets + 1 > MAX_NAME {
            return Err(Malformed("a name must have at most 255 octets"));
        }
        Ok(Self { labels })
    }

    /// Returns the labels, left to right.
    pub fn labels(&self) -> &[Vec<u8>] {
        &self.labels
    }
}

/// Reads the name at `*at` and advances `*at` past it.
pub fn read_name(packet: &[u8], at: &mut usize) -> Result<Name, Malformed> {
    let mut labels: Vec<Vec<u8>> = Vec::new();
    // The count starts with the root's octet.
    let mut octets = 1;
    let mut cursor = *at;
    // Where the current run of labels starts. Every pointer must point before it, which guarantees
    // termination.
    let mut run_start = cursor;
    let mut after_first_pointer = None;

    loop {
        let len = usize::from(octet(packet, cursor)?);
        cursor += 1;

        // The two highest bits distinguish a label (00) from a pointer (11).
        match len >> 6 {
            0b00 if len == 0 => break,
            0b00 => {
                octets += 1 + len;
                if octets > MAX_NAME {
                    return Err(Malformed("a name must have at most 255 octets"));
                }

                // The sender controls the length, so it may run past the end of the packet.
                let label = packet.get(cursor..cursor + len).ok_or(CUT_OFF)?;
                labels.push(label.to_vec());
                cursor += len;
            }
            0b11 => {
                let target = (len << 8 | usize::from(octet(packet, cursor)?)) & MAX_POINTER_OFFSET;
                // The packet continues after the first pointer, wherever that pointer leads.
                after_first_pointer.get_or_insert(cursor + 1);

                if target >= run_start {
                    return Err(Malformed("a pointer must point backward"));
                }
                (cursor, run_start) = (target, target);
            }
            _ => return Err(Malformed("unknown label type")),
        }
    }

    *at = after_first_pointer.unwrap_or(cursor);
    Name::from_labels(labels)
}

const CUT_OFF: Malformed = Malformed("the packet ends too early");

/// Returns the octet at an offset, or an error if the packet is too short.
fn octet(packet: &[u8], at: usize) -> Result<u8, Malformed> {
    packet.get(at).copied().ok_or(CUT_OFF)
}

/// Writes the names of one message, writing each suffix only once.
#[derive(Default)]
pub struct NameWriter {
    /// The offset of every suffix that a pointer can reach, keyed by the lowercase suffix.
    seen: HashMap<Vec<Vec<u8>>, u16>,
}

impl NameWriter {
    /// Appends a name to `message`, which holds the whole message from offset 0.
    pub fn write(&mut self, name: &Name, message: &mut Vec<u8>) {
        // Try the longest suffix first. The keys are lowercase, because DNS ignores case.
        let mut suffix: Vec<Vec<u8>> = name.labels.iter().map(|l| l.to_ascii_lowercase()).collect();
        for label in &name.labels {
            if let Some(offset) = self.seen.get(&suffix) {
                // The two highest bits mark these octets as a pointer.
                message.extend((0xc000 | offset).to_be_bytes());
                return;
            }

            // A pointer's offset has only 14 bits, so it can't reach a suffix beyond that.
            if message.len() <= MAX_POINTER_OFFSET {
                self.seen.insert(suffix.clone(), message.len() as u16);
            }

            message.push(label.len() as u8);
            message.extend(label);
            suffix.remove(0);
        }

        // No suffix matched, so end the name with the root.
        message.push(0);
    }
}

#[cfg(test)]
mod tests;
