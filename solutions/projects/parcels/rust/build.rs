//! Generates the messages, clients and servers of `parcels.proto`.

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=parcels.proto");

    // protox is a Protobuf compiler in Rust, so you don't have to install protoc.
    let mut compiler = protox::Compiler::new(["."])?;
    compiler.include_source_info(true).include_imports(true);
    compiler.open_file("parcels.proto")?;
    tonic_prost_build::compile_fds(compiler.file_descriptor_set())?;

    // Server reflection sends the compiled schema to clients.
    let schema = PathBuf::from(env::var("OUT_DIR")?).join("schema.bin");
    fs::write(schema, compiler.encode_file_descriptor_set())?;
    Ok(())
}
