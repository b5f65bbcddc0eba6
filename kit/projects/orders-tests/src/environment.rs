//! An execution environment: one process, and the loopback server that receives all of its requests.

use std::cell::Cell;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::process::ExitStatus;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

use awssim::http::{Request, Response};
use subprocess::{Log, Pool, Process, describe_exit, project_dir, report, start_command};
use test_events::Kind;

use crate::isolation::isolate;

/// How long the program may go without making a request.
const PATIENCE: Duration = Duration::from_secs(30);
/// The same once a test has timed out, because the others probably hang too.
const SHORT_PATIENCE: Duration = Duration::from_secs(3);
const EXIT_CHECK_INTERVAL: Duration = Duration::from_millis(50);

static WARM: Pool<Environment> = Pool::new(drop);

/// A request that is waiting for its response. Dropping it closes the connection instead.
pub(crate) struct Exchange {
    pub(crate) request: Request,
    response: Sender<Response>,
}

impl Exchange {
    pub(crate) fn respond(self, response: Response) {
        self.response.send(response).ok();
    }
}

/// Dropping an environment kills its process.
pub(crate) struct Environment {
    pub(crate) process: Process,
    pub(crate) log: Log,
    /// The number of log lines that have been added to a trace.
    pub(crate) log_position: Cell<usize>,
    /// The runtime's request for its next event, while the environment is idle.
    pub(crate) waiting: Option<Exchange>,
    requests: Receiver<Exchange>,
    address: SocketAddr,
    stopped: Arc<AtomicBool>,
}

impl Environment {
    /// Returns a warm environment if there is one, and otherwise starts one.
    pub(crate) fn acquire() -> Self {
        while let Some(warm) = WARM.take(|_| true) {
            // A call that outlived its invocation must not reach another scenario's account.
            if warm.requests.try_recv().is_err() {
                return warm;
            }
        }
        Self::start()
    }

    pub(crate) fn release(self) {
        WARM.put(self);
    }

    fn start() -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("the tests need a port");
        let address = listener.local_addr().expect("the listener is bound");
        let (mut command, log) = (start_command(), Log::default());
        isolate(&mut command, address);
        command.env("LAMBDA_TASK_ROOT", project_dir());
        let process = Process::spawn(command, &log).unwrap_or_else(|error| panic!("{error}"));

        let (sender, requests) = mpsc::channel();
        let stopped = Arc::new(AtomicBool::new(false));
        let has_stopped = stopped.clone();
        thread::spawn(move || {
            let connections = listener
                .incoming()
                .take_while(|_| !has_stopped.load(Ordering::SeqCst));
            for stream in connections.flatten() {
                let sender = sender.clone();
                thread::spawn(move || forward(&stream, &sender));
            }
        });
        Self {
            process,
            log,
            log_position: Cell::new(0),
            waiting: None,
            requests,
            address,
            stopped,
        }
    }

    /// Waits for the program's next request. An error is a failure message.
    pub(crate) fn receive(&self, activity: &str) -> Result<Exchange, String> {
        let limit = if subprocess::has_timed_out() {
            SHORT_PATIENCE
        } else {
            PATIENCE
        };
        let expected = format_args!("a request from the program during {activity}");
        let wait = self.process.begin_wait(expected, limit);
        let start = Instant::now();
        while start.elapsed() < limit {
            if let Ok(exchange) = self.requests.recv_timeout(EXIT_CHECK_INTERVAL) {
                return Ok(exchange);
            }
            if let Some(status) = self.process.wait(Duration::ZERO) {
                return Err(exit_message(status, activity));
            }
        }
        drop(wait);

        subprocess::record_timeout();
        print!("{}", self.process.stacks());
        let problem = format!(
            "{} s without a request from the program. Is it stuck, or does it ignore \
             AWS_LAMBDA_RUNTIME_API or AWS_ENDPOINT_URL?",
            limit.as_secs()
        );
        Err(report::timed_out(&problem, activity))
    }
}

fn exit_message(status: ExitStatus, activity: &str) -> String {
    let message = format!(
        "the program {} during {activity}. It has to keep asking the Runtime API for events, even \
         after a function fails.",
        describe_exit(status)
    );

    if activity == "startup" {
        Kind::StartupExit.of(message)
    } else {
        message
    }
}

impl Drop for Environment {
    fn drop(&mut self) {
        self.stopped.store(true, Ordering::SeqCst);
        // This wakes the thread that accepts connections.
        TcpStream::connect(self.address).ok();
    }
}

/// Passes a connection's requests to the test's thread until either side closes it.
fn forward(stream: &TcpStream, requests: &Sender<Exchange>) -> Option<()> {
    stream.set_nodelay(true).ok();
    loop {
        let request = Request::read(stream).ok()?;
        let is_last = request
            .header("connection")
            .is_some_and(|it| it.eq_ignore_ascii_case("close"));
        let (response, pending) = mpsc::channel();
        requests.send(Exchange { request, response }).ok()?;
        let response = pending.recv().ok()?;
        if is_last {
            return response.with("Connection", "close").write(stream).ok();
        }
        response.write(stream).ok()?;
    }
}
