//! An API gateway.

mod admin;
mod attempt;
mod breaker;
mod canary;
mod config;
mod health;
mod identity;
mod limiter;
mod pool;
mod proxy;
mod retry;
mod server;
mod service;
mod trace;

use std::error::Error;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::{env, fs};

use tokio::net::TcpListener;
use tokio::runtime::Runtime;

use config::Config;
use proxy::Proxy;

fn main() -> Result<(), Box<dyn Error>> {
    let path = env::var("GATEWAY_CONFIG").unwrap_or("gateway.json".into());
    let text = fs::read(&path).map_err(|error| format!("can't read {path}: {error}"))?;
    Runtime::new()?.block_on(run(serde_json::from_slice(&text)?))
}

async fn run(config: Config) -> Result<(), Box<dyn Error>> {
    let admin_port = config.admin_port;
    // It's needed until the process ends, so tasks can share it without an `Arc`.
    let proxy: &'static Proxy = Box::leak(Box::new(Proxy::new(config)));
    if let Some(port) = admin_port {
        let listener = TcpListener::bind(("127.0.0.1", port)).await?;
        tokio::spawn(server::serve(listener, |request, _| {
            admin::handle(&proxy.services, request)
        }));
    }
    let host = env::var("HOST").unwrap_or("127.0.0.1".into());
    let port: u16 = env::var("PORT").map_or(Ok(8080), |it| it.parse())?;
    let listener = TcpListener::bind((host, port)).await?;
    println!("listening on {}", listener.local_addr()?);
    server::serve(listener, |request, client| proxy.handle(request, client)).await;
    Ok(())
}

/// Locks a mutex even if another request has panicked while holding it.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
