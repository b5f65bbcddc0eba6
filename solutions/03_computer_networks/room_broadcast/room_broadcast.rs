use std::sync::Mutex;
use std::sync::mpsc::SyncSender;

/// Given: a member of the room.
pub struct Member {
    pub name: String,
    /// The outbox is closed once its receiver has been dropped.
    pub outbox: SyncSender<String>,
}

/// Broadcasts the line to everyone but the sender, and removes members whose outbox rejects it.
pub fn say(members: &Mutex<Vec<Member>>, from: &str, line: &str) {
    // Hold the lock until every outbox has the line, so that broadcasts can't interleave.
    let mut members = members.lock().expect("no sender has panicked");
    members
        .retain(|member| member.name == from || member.outbox.try_send(line.to_string()).is_ok());
}

#[cfg(test)]
mod tests;
