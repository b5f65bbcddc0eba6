//! Provided: runs the actions in `shutdown.txt` as the shop's SIGTERM handler.

use clustersim::Server;

pub fn on_sigterm(server: &mut Server) {
    let mut is_empty = true;
    for (line, number) in learner_files::read("shutdown.txt").lines().zip(1..) {
        let action = line.split('#').next().unwrap_or_default().to_lowercase();
        match Vec::from_iter(action.split_whitespace())[..] {
            [] => continue,
            ["stop", "accepting"] => server.stop_accepting(),
            ["drain"] => {
                while server.in_flight() > 0 {
                    server.wait(1);
                }
            }
            ["sleep", seconds] => match seconds.trim_end_matches('s').parse() {
                Ok(seconds) => server.wait(seconds),
                Err(_) => panic!("shutdown.txt:{number}: expected whole seconds, got `{seconds}`"),
            },
            _ => panic!(
                "shutdown.txt:{number}: expected `sleep SECONDS`, `drain` or `stop accepting`, \
                 got `{line}`"
            ),
        }
        is_empty = false;
    }
    if is_empty {
        todo!("step 6: list the actions in shutdown.txt");
    }
}
