//! The sample project. Provided: read it, but don't change it.

pub const MAIN: &str = include_str!("shop.rs");
pub const LOCK: &str = include_str!("shop.lock");
pub const ENV: &str = "DB_PASSWORD=not-a-real-password\n";

pub fn files() -> [(&'static str, &'static str); 7] {
    [
        ("Dockerfile", learner_files::read("Dockerfile")),
        (
            ".dockerignore",
            learner_files::read("Dockerfile.dockerignore"),
        ),
        ("Cargo.toml", include_str!("shop.toml")),
        ("Cargo.lock", LOCK),
        ("src/main.rs", MAIN),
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
