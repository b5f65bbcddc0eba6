//! Runs a server until the learner stops it, for `backlings serve`.

mod limits;
mod project;
mod sample_data;
mod server_test;

pub use project::{
    invalid_port, own_data_dir, own_host, own_port, run_service, system_stage, temporary_data_dir,
};
pub use sample_data::{SampleData, create_sample_data};
pub use server_test::{run_server_test, scrape_ports, shell_definitions};

/// The port of a server unless the learner chooses another.
pub const DEFAULT_PORT: u16 = 8080;
