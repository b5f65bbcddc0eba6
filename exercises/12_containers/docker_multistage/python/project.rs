//! Provided: describes the sample project to the tests.

pub const MAIN: &str = include_str!("shop.py");
pub const LOCK: &str = include_str!("requirements.txt");
pub const ENV: &str = "DB_PASSWORD=not-a-real-password\n";

pub const SOURCE: &str = "shop.py";
/// Whether the service needs its source code at run time.
pub const SHIPS_SOURCE: bool = true;
pub const MAX_MB: u64 = 200;
/// The directory that local builds write to, and its files with their sizes in MB.
pub const OUTPUT: &str = ".venv";
pub const OLD_BUILDS: [(&str, u64); 2] = [(".venv/pyvenv.cfg", 0), (".venv/lib/packages", 200)];

pub const UNLOCKED: &str = "expected the versions in requirements.txt, got packages from elsewhere";
pub const STALE_ADVICE: &str = "Do you copy shop.py from the build context?";

pub fn files() -> [(&'static str, &'static str); 6] {
    [
        ("Dockerfile", learner_files::read("Dockerfile")),
        (
            ".dockerignore",
            learner_files::read("Dockerfile.dockerignore"),
        ),
        ("requirements.txt", LOCK),
        (SOURCE, MAIN),
        ("README.md", "# The shop\n"),
        (".env", ENV),
    ]
}
