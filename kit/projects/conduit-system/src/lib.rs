//! The processes and fake services that make up Conduit in production.

mod checks;
mod controls;
mod fakes;
pub mod gateway;
mod in_flight;
mod output;
mod processes;
pub mod races;
mod requests;
pub mod routes;
mod serve;
mod supervised;
mod traffic;

pub use checks::{expect_status_despite, expect_tables, expect_unavailable, send_until_available};
pub use controls::Controls;
pub use fakes::{moderate, moderator, notifier, notify, verdict};
pub use in_flight::InFlight;
pub use output::{print_as, print_log, printing};
pub use processes::{default_worker, is_starting, replica, worker};
pub use requests::{article_path, edit, new_comment};
pub use serve::{Layout, define_for_shell, main_port, nearby_port, open_main_port, serve};
pub use supervised::Supervised;
pub use traffic::Traffic;
