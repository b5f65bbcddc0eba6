//! The code that `build.rs` generates from `parcels.proto`.

tonic::include_proto!("parcels.v1");

pub const FILE_DESCRIPTOR_SET: &[u8] = tonic::include_file_descriptor_set!("schema");
