pub const LOCK: &str = "shop.tfstate.tflock";
pub const STATE: &str = "shop.tfstate";

#[derive(Clone, Debug, PartialEq)]
pub struct LockInfo {
    /// Unique to each run.
    pub id: String,
    pub who: String,
    /// Unix time in seconds.
    pub created: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct State {
    pub lineage: String,
    pub serial: u64,
    pub resources: String,
}

/// Given: encodes and decodes an object's body. The store contains only valid bodies.
impl LockInfo {
    pub fn encode(&self) -> String {
        serde_json::json!([self.id, self.who, self.created]).to_string()
    }

    pub fn decode(body: &str) -> Self {
        let (id, who, created) = serde_json::from_str(body).expect("a valid lock");
        Self { id, who, created }
    }
}

/// Given: encodes and decodes a state in the same way.
impl State {
    pub fn encode(&self) -> String {
        serde_json::json!([self.lineage, self.serial, self.resources]).to_string()
    }

    pub fn decode(body: &str) -> Self {
        let (lineage, serial, resources) = serde_json::from_str(body).expect("a valid state");
        Self {
            lineage,
            serial,
            resources,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Object {
    pub body: String,
    /// Changes with each write.
    pub etag: u64,
}

#[derive(Clone, Copy, Debug)]
pub enum Condition {
    Always,
    /// `If-None-Match: *`
    Absent,
    /// `If-Match`: the object exists and has this ETag.
    Matches(u64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum StoreError {
    ConditionFailed,
    Timeout,
}

pub trait Store {
    fn get(&mut self, key: &str) -> Result<Option<Object>, StoreError>;
    fn put(&mut self, key: &str, body: &str, condition: Condition) -> Result<(), StoreError>;
    fn delete(&mut self, key: &str, condition: Condition) -> Result<(), StoreError>;
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum WriteError {
    NotLocked,
    OtherLineage,
    Stale,
}

pub fn lock(store: &mut dyn Store, me: &LockInfo) -> Result<(), LockInfo> {
    // After a timeout or a lost race, read again to find out who holds the lock.
    loop {
        if let Some(object) = read(store, LOCK) {
            let holder = LockInfo::decode(&object.body);
            // Our own ID means that an earlier `put` succeeded, although its response was lost.
            return if holder.id == me.id {
                Ok(())
            } else {
                Err(holder)
            };
        }

        // The condition makes this atomic, so only one of two racing runs gets the lock.
        if store.put(LOCK, &me.encode(), Condition::Absent).is_ok() {
            return Ok(());
        }
    }
}

pub fn unlock(store: &mut dyn Store, id: &str) {
    while let Some(object) = own_lock(store, id) {
        // The ETag prevents deleting a lock that someone else has taken since our read.
        if store.delete(LOCK, Condition::Matches(object.etag)).is_ok() {
            return;
        }
    }
}

pub fn write(store: &mut dyn Store, id: &str, new: &State) -> Result<(), WriteError> {
    // If the write times out or the state changes under us, repeat all of the checks.
    loop {
        own_lock(store, id).ok_or(WriteError::NotLocked)?;

        let (serial, condition) = match read(store, STATE) {
            None => (0, Condition::Absent),
            Some(object) => {
                let old = State::decode(&object.body);
                // An earlier attempt may have succeeded, although its response was lost.
                if old == *new {
                    return Ok(());
                }
                if old.lineage != new.lineage {
                    return Err(WriteError::OtherLineage);
                }
                (old.serial, Condition::Matches(object.etag))
            }
        };
        if serial.checked_add(1) != Some(new.serial) {
            return Err(WriteError::Stale);
        }

        // We may have lost the lock by now. The conditional write is what protects the state.
        if store.put(STATE, &new.encode(), condition).is_ok() {
            return Ok(());
        }
    }
}

/// Returns the lock if it is held under this ID.
fn own_lock(store: &mut dyn Store, id: &str) -> Option<Object> {
    read(store, LOCK).filter(|object| LockInfo::decode(&object.body).id == id)
}

/// Retries until the store responds, because a timeout doesn't mean that the object is missing.
fn read(store: &mut dyn Store, key: &str) -> Option<Object> {
    loop {
        if let Ok(object) = store.get(key) {
            return object;
        }
    }
}

#[cfg(test)]
mod tests;
