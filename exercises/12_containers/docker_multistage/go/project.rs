//! Provided: describes the sample project to the tests.

pub const MAIN: &str = include_str!("main.go");
pub const LOCK: &str = include_str!("go.sum");
pub const ENV: &str = "DB_PASSWORD=not-a-real-password\n";

pub const SOURCE: &str = "main.go";
/// Whether the service needs its source code at run time.
pub const SHIPS_SOURCE: bool = false;
pub const MAX_MB: u64 = 50;
/// The directory that local builds write to, and its files with their sizes in MB.
pub const OUTPUT: &str = "bin";
pub const OLD_BUILDS: [(&str, u64); 2] = [("bin/shop", 10), ("bin/tools/linter", 50)];

pub const UNLOCKED: &str = "expected a build that verifies go.sum, got one without that file";
pub const STALE_ADVICE: &str = "Do you copy main.go from the build context?";

pub fn files() -> [(&'static str, &'static str); 7] {
    [
        ("Dockerfile", learner_files::read("Dockerfile")),
        (
            ".dockerignore",
            learner_files::read("Dockerfile.dockerignore"),
        ),
        ("go.mod", include_str!("go.mod")),
        ("go.sum", LOCK),
        (SOURCE, MAIN),
        ("README.md", "# The shop\n"),
        (".env", ENV),
    ]
}
