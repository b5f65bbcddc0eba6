use std::path::Path;
use std::{fs, io};

/// Fields are numbered from 1, as in the proc(5) man page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stat {
    /// Field 1.
    pub pid: u32,
    /// Field 2, without the outer parentheses.
    pub name: String,
    /// Field 3: R is running, S is sleeping and Z is a zombie. Other states exist.
    pub state: char,
    /// Field 4.
    pub parent: u32,
    /// Field 14: CPU time spent in user mode, in clock ticks.
    pub user: u64,
    /// Field 15: CPU time spent in kernel mode, in clock ticks.
    pub kernel: u64,
    /// Field 22: the start time, in clock ticks since boot.
    pub start: u64,
    /// Field 24: the resident set size (RSS), in pages.
    pub pages: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadStat;

/// The PID and the name are fields 1 and 2.
const FIRST_FIELD_AFTER_NAME: usize = 3;
const MILLIS_PER_SECOND: f64 = 1000.0;

/// Parses a field, given its number in proc(5) and the text that follows the name.
fn field<T: std::str::FromStr>(rest: &str, number: usize) -> Result<T, BadStat> {
    let index = number - FIRST_FIELD_AFTER_NAME;
    let text = rest.split_whitespace().nth(index).ok_or(BadStat)?;
    text.parse().map_err(|_| BadStat)
}

pub fn parse_stat(line: &str) -> Result<Stat, BadStat> {
    let (pid, rest) = line.split_once(" (").ok_or(BadStat)?;
    // The name may contain spaces and parentheses, but no later field does, so split at the last
    // closing parenthesis.
    let (name, rest) = rest.rsplit_once(") ").ok_or(BadStat)?;

    Ok(Stat {
        pid: pid.parse().map_err(|_| BadStat)?,
        name: name.into(),
        state: field(rest, 3)?,
        parent: field(rest, 4)?,
        user: field(rest, 14)?,
        kernel: field(rest, 15)?,
        start: field(rest, 22)?,
        pages: field(rest, 24)?,
    })
}

pub fn snapshot(root: &Path) -> io::Result<Vec<Stat>> {
    let mut stats = Vec::new();
    for entry in fs::read_dir(root)? {
        let entry = entry?;
        let name = entry.file_name();
        let is_pid = name.as_encoded_bytes().iter().all(u8::is_ascii_digit);
        if !is_pid {
            continue;
        }

        // The process may have exited since the directory was listed.
        let Ok(bytes) = fs::read(entry.path().join("stat")) else {
            continue;
        };
        if let Ok(stat) = parse_stat(&String::from_utf8_lossy(&bytes)) {
            stats.push(stat);
        }
    }

    stats.sort_by_key(|stat| stat.pid);
    Ok(stats)
}

pub fn cpu_percent(before: &Stat, after: &Stat, elapsed_ms: u64, hz: u64) -> Option<f64> {
    // PIDs are reused, so only the PID and the start time together identify a process.
    let same_process = before.pid == after.pid && before.start == after.start;
    if elapsed_ms == 0 || !same_process {
        return None;
    }

    // Subtract before converting, because an `f64` can't represent a large counter exactly.
    let ticks = (after.user - before.user) + (after.kernel - before.kernel);
    let busy_ms = ticks as f64 * MILLIS_PER_SECOND / hz as f64;
    Some(100.0 * busy_ms / elapsed_ms as f64)
}

#[cfg(test)]
mod tests;
