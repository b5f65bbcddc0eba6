//! Settings, which come from environment variables.

use std::env;
use std::fmt::Display;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::str::FromStr;

use crate::cluster::Slots;

pub struct Config {
    pub address: SocketAddr,
    pub max_memory: Option<usize>,
    /// The directory of the append-only file, if there is to be one.
    pub aof_dir: Option<PathBuf>,
    pub primary: Option<SocketAddr>,
    pub slots: Option<Slots>,
}

impl Config {
    pub fn from_env() -> Result<Self, String> {
        let host = setting("HOST")?.unwrap_or(Ipv4Addr::LOCALHOST.into());
        let port = setting("PORT")?.unwrap_or(8080);
        let max_memory = setting("MAXMEMORY")?.filter(|&limit| limit > 0);
        let aof_dir = match setting::<String>("APPENDONLY")?.as_deref() {
            None | Some("no") => None,
            Some("yes") => Some(setting("DATA_DIR")?.unwrap_or("data".into())),
            Some(other) => return Err(format!("APPENDONLY must be yes or no, not {other:?}")),
        };
        let primary: Option<SocketAddr> = setting("REPLICAOF")?;
        Ok(Self {
            address: SocketAddr::new(host, port),
            // A replica's primary decides what to evict, and is its only source of data.
            max_memory: max_memory.filter(|_| primary.is_none()),
            aof_dir: aof_dir.filter(|_| primary.is_none()),
            primary,
            slots: setting("CLUSTER_NODES")?,
        })
    }
}

fn setting<T: FromStr<Err: Display>>(name: &str) -> Result<Option<T>, String> {
    match env::var(name) {
        Ok(text) => text
            .parse()
            .map(Some)
            .map_err(|error| format!("{name}={text}: {error}")),
        Err(env::VarError::NotPresent) => Ok(None),
        Err(error) => Err(format!("{name}: {error}")),
    }
}
