//! # State backend with locking
//!
//! A team keeps its state in an object store. Two people apply in the same second, answers get lost, and
//! somebody removes a lock whose owner was only slow. No state may be lost through any of this.
//!
//! The object `LOCK` exists while somebody holds the lock. The object `STATE` has the state. Others can
//! change both between any two of your requests.
//!
//! 1. `lock` takes the lock if it is free. If it is held under the id of `me`, that is a success too.
//!    Otherwise return the holder, however old the lock is. Never overwrite somebody else's lock.
//! 2. `unlock` removes the lock if it has this id, and otherwise does nothing. It never removes another
//!    lock. (Forcing a lock open is the same call, with the id from the error of `lock`.)
//! 3. `write` checks in this order. If the lock is not held under this id: `NotLocked`. If the stored state
//!    equals the new one: success. If it has another lineage: `OtherLineage`. If the new serial is not the
//!    stored one plus 1: `Stale`. If there is no state yet, the new serial must be 1.
//! 4. `write` replaces only the very state that it has checked. If that was changed meanwhile, make all
//!    checks of rule 3 again.
//! 5. After `Timeout` a request may or may not have been carried out. Keep trying until you know the answer.
//!    You need not pause: this store soon answers again.
//!
//! An example: Ann's `put` of the lock times out. She tries again and gets `ConditionFailed`. She reads the
//! lock, finds her own id in it, and returns `Ok`.
//!
//! Before you write: you have just read that the lock is yours. What do you know at your next request?
//!
//! How it is judged: each function runs with a lost request or answer at up to two places, and with another
//! user acting before each request in turn. A call may make 40 requests.

pub const LOCK: &str = "shop.tfstate.tflock";
pub const STATE: &str = "shop.tfstate";

#[derive(Clone, Debug, PartialEq)]
pub struct LockInfo {
    /// Different for each run.
    pub id: String,
    pub who: String,
    /// Seconds since 1970.
    pub created: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct State {
    pub lineage: String,
    pub serial: u64,
    pub resources: String,
}

/// Given: to and from the body of an object. The store holds only valid ones.
impl LockInfo {
    pub fn encode(&self) -> String {
        serde_json::json!([self.id, self.who, self.created]).to_string()
    }

    pub fn decode(body: &str) -> Self {
        let (id, who, created) = serde_json::from_str(body).expect("a valid lock");
        Self { id, who, created }
    }
}

/// Given, in the same way.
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
    todo!("step 1: create the lock, or find out who has it")
}

pub fn unlock(store: &mut dyn Store, id: &str) {
    todo!("step 2: remove this lock and no other")
}

pub fn write(store: &mut dyn Store, id: &str, new: &State) -> Result<(), WriteError> {
    todo!("step 3: check the lock and the stored state, then replace that state")
}

#[cfg(test)]
mod tests;
