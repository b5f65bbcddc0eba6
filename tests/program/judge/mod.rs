//! Tests how an exercise is compiled, run and given a verdict.

#[cfg(unix)]
mod advice;
mod cache;
#[cfg(target_os = "linux")]
mod confinement;
mod debugging;
#[cfg(unix)]
mod environment;
mod error_locations;
mod exceeded_limits;
#[cfg(unix)]
mod explanations;
#[cfg(unix)]
mod misbehaving_code;
mod pass_cache;
mod practical;
#[cfg(unix)]
mod prebuilt;
mod required_tests;
mod reuse;
#[cfg(unix)]
mod toolchain_probe;
mod typed_files;
#[cfg(target_os = "linux")]
mod wine;
