//! Runs PostgreSQL, optionally with a streaming replica.

use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Launch, Supervisor, Termination, User};

use super::recipe::Recipe;
use super::script::{self, Script};
use crate::external::free_ports;
use crate::external::tool::Program;
use crate::{EnvironmentError, JudgeError};

/// The programs that the scripts run, apart from the server.
pub(super) const UTILITIES: [&str; 3] = ["initdb", "pg_basebackup", "psql"];

/// The password is sent in the clear, which is safe on loopback. A SCRAM handshake takes an
/// unoptimized client about 70 ms of CPU time for each connection. The server still hashes the
/// password each time. It is random, so one iteration is enough, which version 16 lets us choose.
///
/// With the trap, `initdb` finishes before the script quits. Interrupting it leaks shared memory.
///
/// Some distributions package `pg_stat_statements` separately, so the script tries it out first.
const PRIMARY: &str = r#"
trap 'exit 1' QUIT
printf '%s\n' "$PGPASSWORD" > password
case $("$BIN/initdb" --help) in
    *--set*) hashing=--set=scram_iterations=1 ;;
    *) hashing= ;;
esac
"$BIN/initdb" --pgdata=data --username=postgres --pwfile=password --auth=password \
    --locale=C --encoding=UTF8 --no-sync $hashing
printf '%s\n' "$SETTINGS" >> data/postgresql.conf
if echo "LOAD 'pg_stat_statements'" |
    "$BIN/postgres" --single -D data -c exit_on_error=on postgres > /dev/null 2>&1
then
    echo "shared_preload_libraries = pg_stat_statements" >> data/postgresql.conf
fi
exec "$BIN/postgres" -D data -p "$PORT"
"#;

/// The replica inherits the primary's settings with the base backup.
const REPLICA: &str = r#"
trap 'exit 1' QUIT
"$BIN/pg_basebackup" --pgdata=data --host=127.0.0.1 --port="$PRIMARY_PORT" --username=postgres \
    --write-recovery-conf --checkpoint=fast --no-sync --no-manifest
exec "$BIN/postgres" -D data -p "$PORT"
"#;

/// The data is disposable, so nothing is flushed to disk. Autovacuum is off, because an automatic
/// `ANALYZE` would change query plans in the middle of a test. With `mmap`, dynamic shared memory
/// is in the data directory, so it is removed along with it. The kit allows 30 connections for each of
/// a stage's tests, and up to 10 tests or idle services at once.
const SETTINGS: &str = "
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
max_connections = 300
fsync = off
full_page_writes = off
autovacuum = off
jit = off
dynamic_shared_memory_type = mmap
restart_after_crash = off
temp_file_limit = 1GB
wal_keep_size = 256MB
timezone = 'UTC'
logging_collector = off
log_destination = 'stderr'
";

/// Stops a runaway query when its test is killed. PostgreSQL 14 supports this only on Linux.
const LINUX_SETTINGS: &str = "client_connection_check_interval = 1s";

/// Undoes whatever the tests left behind. The learner's own psql sessions stay open, and anything
/// that they are using is kept. So is a database with the comment `reusable`, which the tests empty
/// themselves, because dropping it and creating it again can take a second.
const RESET: &str = r"
SELECT pg_terminate_backend(pid) FROM pg_stat_activity
WHERE backend_type = 'client backend' AND application_name <> 'psql';

SELECT pg_is_in_recovery() AS is_replica \gset
\if :is_replica
    SELECT pg_wal_replay_resume();
\else
    SET lock_timeout = '200ms';
    DELETE FROM pg_db_role_setting;
    ALTER SYSTEM RESET ALL;
    SELECT pg_reload_conf();
    SELECT format('DROP SCHEMA %I CASCADE', nspname) FROM pg_namespace
    WHERE nspname !~ '^pg_' AND nspname NOT IN ('public', 'information_schema') \gexec
    SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database d
    WHERE NOT datistemplate AND shobj_description(oid, 'pg_database') IS DISTINCT FROM 'reusable'
    AND NOT EXISTS (
        SELECT FROM pg_stat_activity WHERE datid = d.oid AND application_name = 'psql'
    ) \gexec
\endif
";

/// Overrides the settings that would get in the way of the reset, if the tests had stored them.
const RESET_OPTIONS: &str = "-c default_transaction_read_only=off -c statement_timeout=0";

const RESET_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) fn standalone(program: &Program) -> Result<Recipe, EnvironmentError> {
    let [port] = free_ports()?;
    let cluster = Cluster::new(program);
    Ok(Recipe {
        scripts: vec![cluster.primary(port)],
        urls: vec![cluster.url(port)],
        tools: Vec::new(),
        warm_up: None,
        reset: Some(Box::new(move |supervisor, cancel| {
            cluster.reset(supervisor, cancel, port)
        })),
    })
}

pub(super) fn with_replica(program: &Program) -> Result<Recipe, EnvironmentError> {
    let [primary, replica] = free_ports()?;
    let cluster = Cluster::new(program);
    Ok(Recipe {
        scripts: vec![cluster.primary(primary), cluster.replica(replica, primary)],
        urls: vec![cluster.url(primary), cluster.url(replica)],
        tools: Vec::new(),
        warm_up: None,
        reset: Some(Box::new(move |supervisor, cancel| {
            cluster.reset(supervisor, cancel, replica)?;
            cluster.reset(supervisor, cancel, primary)
        })),
    })
}

/// Returns the directory that holds `initdb` and the other programs of the same installation.
pub(super) fn bin_dir(postgres: &Path) -> PathBuf {
    let resolved = postgres.canonicalize().unwrap_or_else(|_| postgres.into());
    resolved.parent().map(PathBuf::from).unwrap_or_default()
}

/// What a primary and its replica have in common.
struct Cluster {
    bin: PathBuf,
    password: String,
}

impl Cluster {
    fn new(program: &Program) -> Self {
        Self {
            bin: bin_dir(&program.path),
            password: super::password(),
        }
    }

    fn primary(&self, port: u16) -> Script {
        let extra = if cfg!(target_os = "linux") {
            LINUX_SETTINGS
        } else {
            ""
        };
        Script {
            name: "PostgreSQL",
            text: PRIMARY,
            env: vec![
                ("BIN", self.bin.clone().into()),
                ("PGPASSWORD", self.password.clone().into()),
                ("PORT", port.to_string().into()),
                ("SETTINGS", format!("{SETTINGS}{extra}").into()),
            ],
            ready: "ready to accept connections",
            launch: Launch {
                user: User::instead_of_root(),
                // An immediate shutdown releases System V shared memory, which `SIGKILL` would leak.
                quit_first: true,
                ..Launch::default()
            },
        }
    }

    fn replica(&self, port: u16, primary: u16) -> Script {
        let mut script = Script {
            name: "the PostgreSQL replica",
            text: REPLICA,
            ready: "ready to accept read-only connections",
            ..self.primary(port)
        };
        let port = primary.to_string().into();
        script.env.push(("PRIMARY_PORT", port));
        script
    }

    fn url(&self, port: u16) -> String {
        format!(
            "postgres://postgres:{}@127.0.0.1:{port}/postgres",
            self.password
        )
    }

    fn reset(&self, supervisor: &Supervisor, cancel: &Cancel, port: u16) -> Result<(), JudgeError> {
        let text = r#"printf '%s' "$SQL" | "$BIN/psql" --no-psqlrc"#;
        let env = vec![
            ("BIN", self.bin.clone().into()),
            ("SQL", RESET.into()),
            ("PGHOST", "127.0.0.1".into()),
            ("PGPORT", port.to_string().into()),
            ("PGUSER", "postgres".into()),
            ("PGPASSWORD", self.password.clone().into()),
            ("PGOPTIONS", RESET_OPTIONS.into()),
            ("PGSSLMODE", "disable".into()),
            ("PGGSSENCMODE", "disable".into()),
        ];
        let job = script::job(text, env, RESET_TIMEOUT);
        let outcome = supervisor.run(&job, cancel, &mut |_, _| {})?;
        match outcome.termination {
            Termination::Exited(ExitKind::Code(0)) => Ok(()),
            Termination::Cancelled => Err(JudgeError::Cancelled),
            _ => Err(JudgeError::Environment(EnvironmentError::new(
                format!("cannot reset PostgreSQL: {}", outcome.stderr.text().trim()),
                "try again",
            ))),
        }
    }
}
