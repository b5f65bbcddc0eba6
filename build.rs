//! Embeds the official course in the executable, in the format that `backlings_course::Embedded`
//! reads. Two binary files compile much faster than thousands of `include_bytes!` or a large array.
//!
//! Only this package embeds it, so editing a chapter recompiles nothing in `crates`.

use std::path::{Path, PathBuf};
use std::{env, fs};

/// `cargo package` skips subdirectories that contain their own `Cargo.toml`. The packaged crate
/// therefore reads the kit from this directory of symlinks, where the manifests have a different
/// name.
const PACKAGED_KIT: &str = ".package/kit";
const PACKAGED_MANIFEST: &str = "manifest.toml";
/// The licenses are embedded because `export` copies them.
const TOP_LEVEL_FILES: [&str; 3] = ["info.toml", "LICENSE-APACHE", "LICENSE-MIT"];
/// The list that `backlings_base::file_manager` uses. A package doesn't have it, and doesn't need it
/// because `cargo package` leaves out what `.gitignore` names.
const FILE_MANAGER_PATTERNS: &str = "crates/base/src/file_manager.txt";
/// Generated copies of the projects' references, which are only for the repository's readers.
const FINISHED_PROJECTS: &str = "solutions/projects";
const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;

fn main() {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("set by cargo"));
    let files = course_files(&root);

    println!("cargo:rerun-if-changed=build.rs");
    let opt_level = env::var("OPT_LEVEL").expect("set by cargo");
    println!("cargo:rustc-env=OPT_LEVEL={opt_level}");

    write_embedded_course(files);
}

/// Returns each course file's name and its path on disk, sorted by name, and tells cargo to watch
/// them.
fn course_files(root: &Path) -> Vec<(String, PathBuf)> {
    let (exercises, kit) = if root.join("kit").is_dir() {
        ("exercises", "kit")
    } else {
        (backlings_exercises::DIR, PACKAGED_KIT)
    };
    assert!(
        root.join(exercises).is_dir() && root.join(kit).join("testing/seeded/src").is_dir(),
        "the course is incomplete. If the packages were made from a checkout that has plain files \
         in place of symlinks, make them again from a clone with `core.symlinks=true`."
    );

    let mut files = Vec::new();
    for file in TOP_LEVEL_FILES {
        println!("cargo:rerun-if-changed={file}");
        files.push((file.to_string(), root.join(file)));
    }
    for (course_dir, source_dir) in [("course", "course"), ("exercises", exercises), ("kit", kit)] {
        println!("cargo:rerun-if-changed={source_dir}");
        walk(&root.join(source_dir), course_dir, &mut files);
    }

    walk(&root.join("solutions"), "solutions", &mut files);
    watch_solutions(root);

    files.retain(|(name, _)| !is_repository_page(name));
    if let Ok(patterns) = fs::read_to_string(root.join(FILE_MANAGER_PATTERNS)) {
        println!("cargo:rerun-if-changed={FILE_MANAGER_PATTERNS}");
        let patterns = Vec::from_iter(patterns.lines());
        files.retain(|(path, _)| !is_file_manager_metadata(path, &patterns));
    }

    files.sort();
    files
}

/// Cargo watches a directory recursively, so this names every entry of `solutions` apart from the
/// finished projects. It notices a new topic through `info.toml` and `exercises`.
fn watch_solutions(root: &Path) {
    for entry in fs::read_dir(root.join("solutions")).expect("`solutions` should be readable") {
        let entry = entry.expect("directory entries should be readable");
        let path = format!("solutions/{}", entry.file_name().display());
        if path != FINISHED_PROJECTS {
            println!("cargo:rerun-if-changed={path}");
        }
    }
}

/// Writes the files' names and contents, their index and the code that embeds both to `OUT_DIR`.
fn write_embedded_course(files: Vec<(String, PathBuf)>) {
    let mut index = Vec::new();
    let mut data = Vec::new();
    let mut fingerprint = FNV_OFFSET_BASIS;
    let mut kit_fingerprint = FNV_OFFSET_BASIS;
    for (name, path) in files {
        let contents = fs::read(path).expect("course files should be readable");

        // An index entry has three offsets: the file's start, its name's end and its contents' end.
        index.extend(end_of(&data));
        for part in [name.as_bytes(), &contents] {
            data.extend_from_slice(part);
            index.extend(end_of(&data));
            fingerprint = hash(fingerprint, part);
            if name.starts_with("kit/") {
                kit_fingerprint = hash(kit_fingerprint, part);
            }
        }
    }

    let code = format!(
        r#"Embedded {{
    index: include_bytes!("index.bin"),
    data: include_bytes!("data.bin"),
    fingerprint: {fingerprint},
    kit_fingerprint: {kit_fingerprint},
    original_stubs: None,
}}"#
    );

    let out = PathBuf::from(env::var_os("OUT_DIR").expect("set by cargo"));
    for (name, bytes) in [
        ("official.rs", code.into()),
        ("index.bin", index),
        ("data.bin", data),
    ] {
        fs::write(out.join(name), bytes).expect("OUT_DIR should be writable");
    }
}

/// Returns whether a file is a page for the repository's readers, such as `exercises/README.md`. The
/// program doesn't use those.
fn is_repository_page(path: &str) -> bool {
    path.split_once('/')
        .is_some_and(|(dir, name)| dir != "kit" && !name.contains('/') && name.ends_with(".md"))
}

/// Returns whether the file at `path` has one of the names in `patterns`.
fn is_file_manager_metadata(path: &str, patterns: &[&str]) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);

    patterns
        .iter()
        .any(|pattern| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix),
            None => name.eq_ignore_ascii_case(pattern),
        })
}

/// Returns the length of `data` as an offset in the index.
fn end_of(data: &[u8]) -> [u8; 4] {
    let length = u32::try_from(data.len()).expect("the course should be smaller than 4 GiB");
    length.to_le_bytes()
}

/// Adds `bytes` and a terminating zero to a 64-bit FNV-1a hash.
fn hash(mut state: u64, bytes: &[u8]) -> u64 {
    // Build scripts aren't optimized, so plain loops are much faster than chained iterators.
    for part in [bytes, &[0]] {
        for &byte in part {
            state = (state ^ byte as u64).wrapping_mul(0x0100_0000_01b3);
        }
    }
    state
}

/// Recursively collects the files in `dir`, each with its path relative to the course root.
fn walk(dir: &Path, course_dir: &str, files: &mut Vec<(String, PathBuf)>) {
    let entries =
        fs::read_dir(dir).unwrap_or_else(|error| panic!("cannot read {}: {error}", dir.display()));
    for entry in entries {
        let path = entry.expect("directory entries should be readable").path();
        let name = path.file_name().and_then(|name| name.to_str());
        let name = match name.expect("course file names should be UTF-8") {
            PACKAGED_MANIFEST => "Cargo.toml",
            name => name,
        };
        let course_path = format!("{course_dir}/{name}");
        if !path.is_dir() {
            files.push((course_path, path));
        } else if name != "target" && !name.starts_with('.') && course_path != FINISHED_PROJECTS {
            walk(&path, &course_path, files);
        }
    }
}
