use std::collections::BTreeMap;

/// The replica that accepted a write, and that replica's write counter for this key.
pub type Dot = (usize, u64);
/// The highest counter seen from each replica. Zeros are omitted.
pub type Context = BTreeMap<usize, u64>;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    pub siblings: BTreeMap<Dot, String>,
    pub context: Context,
}

/// The tests create replicas and send each one's `entries` to the others.
pub struct Replica {
    pub id: usize,
    pub entries: BTreeMap<String, Entry>,
}

/// Returns whether the context has seen the write with this dot.
fn covers(context: &Context, (id, counter): &Dot) -> bool {
    context.get(id).is_some_and(|seen| seen >= counter)
}

/// Raises each counter to the maximum of both contexts.
fn merge_context(context: &mut Context, other: &Context) {
    for (&id, &counter) in other {
        let local = context.entry(id).or_default();
        *local = counter.max(*local);
    }
}

impl Replica {
    pub fn get(&self, key: &str) -> (Vec<String>, Context) {
        let entry = self.entries.get(key).cloned().unwrap_or_default();
        (entry.siblings.into_values().collect(), entry.context)
    }

    pub fn delete(&mut self, key: &str, seen: &Context) {
        let entry = self.entries.entry(key.to_string()).or_default();
        entry.siblings.retain(|dot, _| !covers(seen, dot));

        // The context stays even if no sibling does. It acts as a tombstone, which keeps a merge
        // from bringing the deleted values back.
        merge_context(&mut entry.context, seen);
    }

    pub fn put(&mut self, key: &str, value: &str, seen: &Context) {
        // A write supersedes only what its client had seen. Concurrent writes remain as siblings.
        self.delete(key, seen);

        // Take the counter from the entry. The client's context may be stale and repeat a dot.
        let entry = self.entries.entry(key.to_string()).or_default();
        let counter = entry.context.entry(self.id).or_default();
        *counter += 1;
        let dot = (self.id, *counter);
        entry.siblings.insert(dot, value.to_string());
    }

    pub fn merge(&mut self, key: &str, other: &Entry) {
        let local = self.entries.entry(key.to_string()).or_default();

        // If the other side has seen a write but no longer has it, that write was superseded.
        let superseded =
            |dot: &Dot| covers(&other.context, dot) && !other.siblings.contains_key(dot);
        local.siblings.retain(|dot, _| !superseded(dot));

        // Likewise, a write that this side has seen is either still here or was superseded.
        for (dot, value) in &other.siblings {
            if !covers(&local.context, dot) {
                local.siblings.insert(*dot, value.clone());
            }
        }

        // Merge the contexts last, because the loop above needs the old one.
        merge_context(&mut local.context, &other.context);
    }
}

#[cfg(test)]
mod tests;
