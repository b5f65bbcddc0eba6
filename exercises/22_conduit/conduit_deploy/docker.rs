//! Reads the project's Dockerfile, and interprets paths and image names.

use dockersim::Outline;

use crate::project;

/// Returns what the Dockerfile says about its image, without running any of its commands.
pub fn outline() -> Outline {
    Outline::read(&project::read("Dockerfile"))
        .unwrap_or_else(|error| panic!("reading the Dockerfile: {error}"))
}

/// Resolves a path in the container against a directory.
pub fn absolute(dir: &str, path: &str) -> String {
    let start = if path.starts_with('/') { "" } else { dir };
    let mut parts = Vec::new();
    for part in start.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    format!("/{}", parts.join("/"))
}

pub fn is_pinned(image: &str) -> bool {
    // A colon before the last slash belongs to the registry's port.
    let name = image.rsplit('/').next().unwrap_or_default();
    let tag = name.split_once(':').map_or("", |(_, tag)| tag);
    !["", "latest"].contains(&tag)
}
