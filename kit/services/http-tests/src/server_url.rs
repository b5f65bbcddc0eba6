//! The URLs of the servers that backlings provides.

use std::env;
use std::net::{SocketAddr, ToSocketAddrs};

/// A URL of the form `SCHEME://USER:PASSWORD@HOST:PORT/PATH?QUERY`. Missing parts are empty.
#[derive(Clone)]
pub struct ServerUrl {
    scheme: String,
    /// The username.
    pub user: String,
    /// The password.
    pub password: String,
    /// The server's address.
    pub address: SocketAddr,
    /// The database or virtual host, without the leading slash.
    pub path: String,
    /// Everything after the address.
    tail: String,
}

impl ServerUrl {
    pub(crate) fn postgres() -> Option<Self> {
        Self::from_env("BACKLINGS_POSTGRES_URL")
    }

    pub(crate) fn redis() -> Option<Self> {
        Self::from_env("BACKLINGS_REDIS_URL")
    }

    fn from_env(name: &str) -> Option<Self> {
        let url = Self::parse(&env::var(name).ok()?);
        Some(
            url.unwrap_or_else(|| {
                panic!("{name} isn't of the form SCHEME://USER:PASSWORD@IP:PORT")
            }),
        )
    }

    /// Parses a URL and resolves its host, preferring IPv4. Nothing is percent-decoded.
    pub fn parse(url: &str) -> Option<Self> {
        let (scheme, rest) = url.split_once("://")?;
        let (authority, tail) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
        let (credentials, address) = authority.rsplit_once('@').unwrap_or(("", authority));
        let (user, password) = credentials.split_once(':').unwrap_or((credentials, ""));
        Some(Self {
            scheme: scheme.into(),
            user: user.into(),
            password: password.into(),
            address: address
                .to_socket_addrs()
                .ok()?
                .min_by_key(SocketAddr::is_ipv6)?,
            path: tail.split('?').next()?.trim_start_matches('/').into(),
            tail: tail.into(),
        })
    }

    /// Returns the URL of `database` for a client that connects to `address`.
    pub(crate) fn format(&self, address: SocketAddr, database: &str) -> String {
        format!("{}/{database}", self.origin(address))
    }

    /// Returns the same URL with another address, such as a proxy's.
    pub fn via(&self, address: SocketAddr) -> String {
        self.origin(address) + &self.tail
    }

    /// Returns the shell command that opens psql or redis-cli on one of backlings' servers. The password
    /// goes in an environment variable, because other users can read a command's arguments.
    pub fn client_command(url: &str) -> String {
        let url = Self::parse(url).expect("backlings provides a valid URL");
        let (user, password) = (&url.user, &url.password);
        let location = format!("{}{}", url.address, url.tail);

        if url.scheme == "redis" {
            format!("REDISCLI_AUTH={password} redis-cli -u redis://{location}")
        } else {
            format!("PGPASSWORD={password} psql postgres://{user}@{location}")
        }
    }

    fn origin(&self, address: SocketAddr) -> String {
        let credentials = match (self.user.as_str(), self.password.as_str()) {
            ("", "") => String::new(),
            (user, "") => format!("{user}@"),
            (user, password) => format!("{user}:{password}@"),
        };
        format!("{}://{credentials}{address}", self.scheme)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proxy_keeps_the_path_and_the_query() {
        let url = ServerUrl::parse("redis://:pw@127.0.0.1:1/7?a=b").unwrap();
        assert_eq!(url.path, "7");
        assert_eq!(
            url.via("127.0.0.1:9".parse().unwrap()),
            "redis://:pw@127.0.0.1:9/7?a=b"
        );
    }

    #[test]
    fn a_client_gets_the_password_from_its_environment() {
        assert_eq!(
            ServerUrl::client_command("postgres://me:pw@127.0.0.1:1/shop"),
            "PGPASSWORD=pw psql postgres://me@127.0.0.1:1/shop"
        );
        assert_eq!(
            ServerUrl::client_command("redis://default:pw@127.0.0.1:1/7"),
            "REDISCLI_AUTH=pw redis-cli -u redis://127.0.0.1:1/7"
        );
    }

    #[test]
    fn the_address_and_the_database_can_be_replaced() {
        let moved = |url| {
            let proxy = "127.0.0.1:9".parse().unwrap();
            ServerUrl::parse(url).map(|url| url.format(proxy, "7"))
        };
        assert_eq!(
            moved("postgres://me:pw@127.0.0.1:5432/postgres").unwrap(),
            "postgres://me:pw@127.0.0.1:9/7"
        );
        assert_eq!(
            moved("redis://127.0.0.1:1").unwrap(),
            "redis://127.0.0.1:9/7"
        );
        assert_eq!(moved("127.0.0.1:1"), None);
    }
}
