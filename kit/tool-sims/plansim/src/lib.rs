//! A simulator for `terraform plan`.
//!
//! A [`Config`] holds the files of a root module and the modules it calls. [`Config::plan`]
//! evaluates them twice. In the first pass, all values computed by the cloud provider are unknown,
//! which detects any `count` or `for_each` that cannot be planned. In the second pass, those values
//! get placeholders, as if the plan had been applied to an empty account. For example, the ID of
//! `aws_vpc.main` is the string `aws_vpc.main.id`. [`network`], [`firewall`] and [`balancer`] analyze
//! routing, security groups and load balancing in the result.
//!
//! # Limitations
//!
//! An unsupported function, block or module source returns a [`Kind::Limit`] error, whose message
//! says how to rewrite the file. So does a resource type without a schema that could affect
//! routing, access or scaling. Other types without a schema, provisioners and files that are read
//! for user data are accepted with a note on stderr. If a test reads a value that only AWS knows,
//! such as a data source's attribute, its failure is reported as a limitation too.
//!
//! The simulator accepts some configurations that Terraform rejects. It rarely distinguishes lists
//! from tuples. It does not distinguish maps from objects, follow `sensitive` values between
//! modules or evaluate blocks that have no instances, and it performs only some of the provider's
//! validation. Numbers are `f64`, hash functions return placeholders, and only IPv4 traffic is
//! analyzed.

mod acl;
mod aws;
mod aws_values;
pub mod balancer;
mod cidr;
mod combinations;
mod config;
mod depends_on;
mod error;
mod expr;
mod files;
pub mod firewall;
mod functions;
mod guesses;
mod instance;
pub mod network;
mod opaque;
mod plan;
mod schema;
mod sensitive;
mod settings;
mod syntax;
mod template;
mod tuples;
mod types;
mod value;

pub use cidr::Cidr;
pub use config::{Config, Run};
pub use error::{Error, Kind};
pub use expr::evaluate;
pub use plan::{Plan, Resource};
pub use value::Value;

#[cfg(test)]
mod tests;
