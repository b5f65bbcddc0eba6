//! Serves the files under the document root.

use std::ffi::OsStr;
use std::fs::File;
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::{Component, Path, PathBuf};

use crate::percent::percent_decode;
use crate::request::Request;
use crate::response::Response;
use crate::routes::handle;

pub fn serve_file(request: &Request, root: &Path) -> Response {
    let Some(mut name) = percent_decode(&request.path) else {
        return Response::new(400);
    };
    if name.ends_with(b"/") {
        name.extend(b"index.html");
    }
    let name = Path::new(OsStr::from_bytes(&name));
    let Some(path) = find_file(root, name) else {
        return Response::new(404);
    };
    handle(&request.method, &["GET", "HEAD"], || {
        open_file(request, &path, content_type(name)).unwrap_or(Response::new(404))
    })
}

/// Returns the canonical path of a regular file, if it is inside the root.
fn find_file(root: &Path, name: &Path) -> Option<PathBuf> {
    // Even a path that comes back into the root would reveal the root's name.
    if name.components().any(|part| part == Component::ParentDir) {
        return None;
    }
    // Joining a path that starts with a slash would discard the root.
    let path = root
        .join(name.strip_prefix("/").ok()?)
        .canonicalize()
        .ok()?;
    (path.starts_with(root) && path.is_file()).then_some(path)
}

fn open_file(request: &Request, path: &Path, content_type: &str) -> io::Result<Response> {
    let file = File::open(path)?;
    // Ask about the open file, because another one may have replaced it by now.
    let info = file.metadata()?;
    let etag = format!(
        "\"{:x}.{:x}-{:x}\"",
        info.mtime(),
        info.mtime_nsec(),
        info.len()
    );
    if is_cached(request, etag.as_bytes()) {
        return Ok(Response::new(304).header("ETag", etag));
    }
    Ok(Response::new(200)
        .header("Content-Type", content_type)
        .header("ETag", etag)
        .file(file, info.len()))
}

fn is_cached(request: &Request, etag: &[u8]) -> bool {
    let tags: Vec<_> = request.headers.list("If-None-Match").collect();
    tags == [b"*"]
        || tags
            .iter()
            .any(|tag| tag.strip_prefix(b"W/").unwrap_or(tag) == etag)
}

fn content_type(name: &Path) -> &'static str {
    let extension = name.extension().unwrap_or_default().to_ascii_lowercase();
    match extension.as_bytes() {
        b"html" => "text/html",
        b"css" => "text/css",
        b"js" => "text/javascript",
        b"txt" => "text/plain",
        b"json" => "application/json",
        b"svg" => "image/svg+xml",
        b"png" => "image/png",
        b"jpg" => "image/jpeg",
        _ => "application/octet-stream",
    }
}
