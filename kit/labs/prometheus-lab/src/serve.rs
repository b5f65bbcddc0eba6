//! Puts the learner on call, during `backlings serve`.

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use tool_runner::{Terminal, variable};

use crate::server::Server;
use crate::time::Speed;
use crate::{
    Alert, Alertmanager, AlertmanagerConfig, Network, Prometheus, PrometheusConfig, RuleFile,
    alertmanager_config, prometheus_config, rule_file, tools,
};

const FILES: [&str; 3] = [
    prometheus_config::FILE,
    rule_file::FILE,
    alertmanager_config::FILE,
];
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Alertmanager resolves an alert that isn't sent again within its `resolve_timeout`.
const RESEND_INTERVAL: Duration = Duration::from_secs(15);

/// Runs both servers with the learner's own durations, and reloads them on every save.
///
/// `outages` have already started, and `alerts` come from another Prometheus. The learner is shown
/// `situation` and `commands`.
pub fn serve(situation: &str, outages: &[&str], alerts: &[Alert], commands: &[&str]) -> ! {
    let network = Network::start(Speed::Real);
    network.print_notifications_with(pager());
    for outage in outages {
        network.start_outage(outage);
    }

    // They start without the learner's files, which may not be valid yet.
    let alertmanager = Alertmanager::start_on(&network, &AlertmanagerConfig::empty(), Speed::Real);
    let prometheus = Prometheus::start_on(
        &network,
        &PrometheusConfig::empty(),
        &RuleFile::default(),
        Speed::Real,
    );
    alertmanager.post(alerts);

    let amtool = tools::amtool_for(&alertmanager.url());
    let promtool = tools::promtool_for(&network.proxy_url());
    let terminal = Terminal::new(&[&amtool, &promtool]);
    // This drops the wrappers from the path, so that it finds the real curl.
    let curl = format!(
        r#"PATH=${{PATH#*:}} http_proxy={} exec curl "$@""#,
        network.proxy_url()
    );
    terminal.program("curl", &curl);
    let introduction = format!(
        "{situation}\n\n  Prometheus    http://{}\n  Alertmanager  http://{}",
        prometheus.server.address, alertmanager.server.address
    );
    terminal.print_instructions(&introduction, commands);

    watch_files(&prometheus, &alertmanager, alerts)
}

/// Returns the webhook with which backlings prints notifications.
pub(crate) fn pager() -> SocketAddr {
    let port = variable("BACKLINGS_PAGER_PORT").parse();
    (Ipv4Addr::LOCALHOST, port.expect("backlings passes a port")).into()
}

/// During `serve`, returns the port that is `offset` above the service's, if it's free. The learner's
/// commands and browser tabs then still work after a restart.
pub fn nearby_port(offset: u16) -> Option<u16> {
    let service: u16 = env::var("BACKLINGS_PORT").ok()?.parse().ok()?;
    let port = service.checked_add(offset)?;
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok()?;
    Some(port)
}

fn watch_files(prometheus: &Prometheus, alertmanager: &Alertmanager, alerts: &[Alert]) -> ! {
    let dir = variable("BACKLINGS_LAB_DIR");
    let mut logs = [
        LogTail::new("prometheus", &prometheus.server),
        LogTail::new("alertmanager", &alertmanager.server),
    ];
    let read_files = || FILES.map(|file| read(Path::new(&dir), file));
    let mut previous = read_files();
    let mut loaded = None;
    let mut last_sent = Instant::now();

    loop {
        // Two equal reads show that the editor has finished writing.
        let files = read_files();
        if files == previous && loaded.as_ref() != Some(&files) {
            match reload(prometheus, alertmanager, files.clone()) {
                Ok(()) => println!("\nLoaded your files. Notifications will appear here."),
                Err(error) => println!("\nYour files can't be loaded. Fix this and save:\n{error}"),
            }
            loaded = Some(files.clone());
        }
        previous = files;

        if last_sent.elapsed() >= RESEND_INTERVAL {
            alertmanager.post(alerts);
            last_sent = Instant::now();
        }

        tool_runner::Process::require_all_running();
        logs[0].print_new_problems(&prometheus.server);
        logs[1].print_new_problems(&alertmanager.server);
        thread::sleep(POLL_INTERVAL);
    }
}

fn read(dir: &Path, file: &str) -> Result<String, String> {
    let bytes = fs::read(dir.join(file)).map_err(|error| format!("{file}: {error}"))?;
    learner_files::decode(file, &bytes)
}

fn reload(
    prometheus: &Prometheus,
    alertmanager: &Alertmanager,
    [config, rules, routing]: [Result<String, String>; 3],
) -> Result<(), String> {
    let network = &prometheus.network;
    let config = PrometheusConfig::parse(&config?)?.copy(network, Speed::Real);
    let rules = RuleFile::parse(&rules?)?.copy(Speed::Real);
    let routing = AlertmanagerConfig::parse(&routing?)?.copy(network, Speed::Real);

    alertmanager.server.replace(&routing, &[]);
    alertmanager.server.reload_over_http()?;

    let files = [(rule_file::FILE, &*rules)];
    prometheus.server.replace(&config, &files);
    prometheus.server.reload_with_signal()
}

/// Prints a server's warnings and errors as they appear.
pub(crate) struct LogTail {
    name: &'static str,
    printed: usize,
}

impl LogTail {
    pub(crate) fn new(name: &'static str, server: &Server) -> Self {
        Self {
            name,
            printed: server.problems().len(),
        }
    }

    pub(crate) fn print_new_problems(&mut self, server: &Server) {
        for problem in server.problems().iter().skip(self.printed) {
            println!("{:10} | {problem}", self.name);
            self.printed += 1;
        }
    }
}
