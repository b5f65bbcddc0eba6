//! Runs a cluster in real time for `backlings serve`, behind an HTTP gateway.

mod client;
mod http;
mod nodes;
mod routes;

use std::net::{Ipv4Addr, TcpListener};
use std::{env, thread};

use self::nodes::Cluster;
use self::routes::Gateway;
use crate::Stage;

fn current_stage() -> Stage {
    match subprocess::replay::stage().as_str() {
        "raftkv_single_node" => Stage::SingleNode,
        "raftkv_election" => Stage::Election,
        "raftkv_replication" => Stage::Replication,
        "raftkv_recovery" => Stage::Recovery,
        "raftkv_clients" => Stage::Clients,
        _ => Stage::Snapshots,
    }
}

/// Runs the project as a cluster of three nodes, or one in the first stage, until this process is
/// killed. The gateway listens on 127.0.0.1, on the port in `BACKLINGS_PORT`.
pub fn serve() {
    let stage = current_stage();
    let port = env::var("BACKLINGS_PORT").map_or(0, |port| {
        port.parse().expect("BACKLINGS_PORT isn't a port number")
    });
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).unwrap_or_else(|error| {
        panic!("can't listen on port {port}: {error}. Choose another one with `--port`.")
    });
    let address = listener.local_addr().expect("a listener has an address");
    print_usage(stage, &address.to_string());

    let size = if stage == Stage::SingleNode { 1 } else { 3 };
    let gateway = &Gateway::new(Cluster::start(size, crate::launcher::node_command), stage);
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            scope.spawn(move || http::respond(&stream, |request| gateway.route(request)));
        }
    });
}

fn print_usage(stage: Stage, address: &str) {
    let mut commands = Vec::new();
    if stage != Stage::Election {
        commands.extend([
            ("put", "-X PUT ", "/kv/x -d a"),
            ("append", "", "/kv/x -d b"),
            ("get", "", "/kv/x"),
        ]);
    }
    if stage >= Stage::Election {
        commands.extend([
            ("roles and terms", "", "/nodes"),
            ("cut a node off", "-X POST ", "/nodes/n1/disconnect"),
            ("reconnect it", "-X POST ", "/nodes/n1/reconnect"),
            ("kill a node", "-X POST ", "/nodes/n1/kill"),
        ]);
    }
    if stage >= Stage::Replication {
        commands.push(("ask one node", "", "/nodes/n1/kv/x"));
    }
    if stage >= Stage::Recovery {
        commands.push(("restart it", "-X POST ", "/nodes/n1/restart"));
    }
    println!("\nTry these in another terminal:");
    for (purpose, options, path) in commands {
        println!("  {purpose:17}curl {options}{address}{path}");
    }
    println!();
}
