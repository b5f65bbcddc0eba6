//! The processes and fake services that make up Conduit in the second part of the project.

mod checks;
mod fakes;
mod in_flight;
mod processes;
pub mod races;
mod requests;
pub mod routes;
mod serve;

pub use checks::{expect_status_despite, expect_tables, expect_unavailable, send_until_available};
pub use fakes::{moderate, moderator, notifier, notify, verdict};
pub use in_flight::InFlight;
pub use processes::{default_worker, is_starting, replica, worker};
pub use requests::{article_path, edit, new_comment};
pub use serve::{Layout, Supervised, print_as, printing, serve};
