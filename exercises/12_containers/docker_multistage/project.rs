//! The sample project. Provided: read it, but don't change it.

pub const MAIN: &str = include_str!("shop.rs");
pub const LOCK: &str = include_str!("shop.lock");
pub const ENV: &str = "DB_PASSWORD=not-a-real-password\n";

pub const SOURCE: &str = "src/main.rs";
/// Whether the service needs its source code at run time.
pub const SHIPS_SOURCE: bool = false;
pub const MAX_MB: u64 = 150;
/// The directory that local builds write to, and its files with their sizes in MB.
pub const OUTPUT: &str = "target";
pub const OLD_BUILDS: [(&str, u64); 3] = [
    ("target/CACHEDIR.TAG", 0),
    ("target/debug/deps/old.rlib", 1500),
    ("target/release/deps/old.rlib", 500),
];

pub const UNLOCKED: &str = "expected the versions in Cargo.lock, got a build that did not read it \
    (it was not copied, or `cargo install` ran without --locked)";
pub const STALE_ADVICE: &str =
    "Is the real file at src/main.rs, and is it newer than cargo's last build?";

pub fn files() -> [(&'static str, &'static str); 7] {
    [
        ("Dockerfile", learner_files::read("Dockerfile")),
        (
            ".dockerignore",
            learner_files::read("Dockerfile.dockerignore"),
        ),
        ("Cargo.toml", include_str!("shop.toml")),
        ("Cargo.lock", LOCK),
        (SOURCE, MAIN),
        ("README.md", "# The shop\n"),
        (".env", ENV),
    ]
}

#[test]
#[ignore = "writes the `shop` directory"]
fn export() -> std::io::Result<()> {
    std::fs::create_dir_all("shop/src")?;
    for (name, text) in files() {
        let path = format!("shop/{name}");
        // Your two files are always overwritten. Edits to the other files are preserved.
        if matches!(name, "Dockerfile" | ".dockerignore") || !std::fs::exists(&path)? {
            std::fs::write(path, text)?;
        }
    }
    println!("Exported the project to the `shop` directory. Next: docker build -t shop:1.0 shop");
    Ok(())
}
