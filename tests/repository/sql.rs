//! Runs the SQL exercises' references, and the forms in their afterwords, on a real PostgreSQL.

use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::LabServer;
use backlings_judge::Toolchain;
use backlings_judge::labs::{Servers, client_command, find_server};

use super::skip::skip;
use super::{kit, root, succeed};

#[test]
#[ignore = "needs outside tools"]
fn deep_sql_matches_postgres() {
    if let Err(reason) = find_server(LabServer::Postgres) {
        return skip("deep_sql_matches_postgres", reason);
    }
    let servers = Servers::new(Supervisor::new(env!("CARGO_BIN_EXE_backlings")));
    let mut lease = servers.lease(LabServer::Postgres).unwrap();
    let variables = lease.ready(&Cancel::new(), &mut |_| {}).unwrap();
    let mut cargo = kit::cargo_test(&Toolchain::find(root()).unwrap());
    cargo.args(["--package=sqlcheck", "--lib", "--", "--ignored"]);
    let psql = client_command(LabServer::Postgres, &variables[0].value);
    cargo.env("PSQL", psql.unwrap());
    let stdout = String::from_utf8(succeed(&mut cargo).stdout).unwrap();
    assert!(
        stdout.contains("references_match_postgres ... ok"),
        "{stdout}"
    );
}
