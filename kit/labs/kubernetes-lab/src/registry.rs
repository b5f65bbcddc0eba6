//! The images that the nodes can pull, and what the program in each one would do.

use std::path::Path;

use clustersim::Container;

/// The default UID of every image.
pub(crate) const USER: i64 = 65532;

/// The only database that accepts connections.
const DATABASE_HOST: &str = "@postgres.data:5432/";

/// An image with one HTTP server and no shell. It serves `/`, `/healthz` and `/readyz`.
pub(crate) struct Image {
    /// The repository and the tag.
    pub name: &'static str,
    pub port: i64,
    /// The program's memory usage in bytes.
    pub memory: i64,
    start: fn(&Container) -> Startup,
}

/// What a program does before it listens.
enum Startup {
    Succeeds,
    /// It logs this, and listens, but `/readyz` fails.
    Degraded(String),
    /// It logs this, and exits.
    Fails(String),
}

/// What a program does, if it has enough memory.
pub(crate) struct Behavior {
    pub log: Vec<String>,
    pub health: Health,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Health {
    Exited,
    NotReady,
    Ready,
}

const fn image(name: &'static str, start: fn(&Container) -> Startup) -> Image {
    Image {
        name,
        port: 8080,
        memory: 40 << 20,
        start,
    }
}

static IMAGES: [Image; 14] = [
    image("shop:1.0", shop),
    image("shop:1.1", shop),
    image("shop:1.2", shop),
    image("shop:2.0", |_| {
        Startup::Fails("migration 42 failed: column \"currency\" already exists".into())
    }),
    image("shop:2.1", |_| {
        Startup::Degraded("cannot load prices: the pricing service returned 401".into())
    }),
    image("admin:3.1", |_| Startup::Succeeds),
    image("catalog:2.4.1", |_| Startup::Succeeds),
    image("payments:1.8.0", |container| {
        require(container, &["API_KEY"])
    }),
    image("reports:0.9.3", |_| Startup::Succeeds),
    image("mailer:3.0.2", mailer),
    Image {
        memory: 340 << 20,
        ..image("thumbnails:1.2.0", |_| Startup::Succeeds)
    },
    Image {
        port: 9200,
        ..image("search:5.1.0", |_| Startup::Succeeds)
    },
    Image {
        port: 3000,
        ..image("cart:2.0.0", |_| Startup::Succeeds)
    },
    image("checkout:4.6.1", |_| Startup::Succeeds),
];

/// Finds an image, with or without Docker Hub's prefix.
pub(crate) fn pull(reference: &str) -> Option<&'static Image> {
    let name = short_name(reference);
    IMAGES.iter().find(|image| image.name == name)
}

/// Returns whether an image exists with some tag.
pub(crate) fn has_repository(reference: &str) -> bool {
    let repository = short_name(reference).split(':').next();
    IMAGES.iter().any(|it| Some(it.program()) == repository)
}

pub(crate) fn short_name(reference: &str) -> &str {
    let name = reference.trim_start_matches("docker.io/");
    name.trim_start_matches("library/")
}

impl Image {
    /// Returns the name of the image's executable.
    pub fn program(&self) -> &'static str {
        self.name.split(':').next().unwrap_or_default()
    }

    /// Returns what the program logs before it allocates its memory.
    pub fn first_lines(&self) -> Vec<String> {
        vec![
            format!("INFO starting {}", self.name.replace(':', " ")),
            format!("INFO allocating {} MiB of memory", self.memory >> 20),
        ]
    }

    pub fn run(&self, container: &Container) -> Behavior {
        let listening = format!("INFO listening on :{} (/healthz, /readyz)", self.port);
        let (lines, health) = match (self.start)(container) {
            Startup::Succeeds => (vec![listening], Health::Ready),
            Startup::Degraded(why) => (vec![listening, format!("WARN {why}")], Health::NotReady),
            Startup::Fails(why) => (vec![format!("FATAL {why}")], Health::Exited),
        };

        Behavior {
            log: [self.first_lines(), lines].concat(),
            health,
        }
    }
}

fn variable<'c>(container: &'c Container, name: &str) -> &'c str {
    container.env.get(name).map_or("", |it| &it.value)
}

fn require(container: &Container, names: &[&str]) -> Startup {
    match names
        .iter()
        .find(|name| variable(container, name).is_empty())
    {
        Some(name) => Startup::Fails(format!("the environment variable {name} is not set")),
        None => Startup::Succeeds,
    }
}

fn shop(container: &Container) -> Startup {
    let url = variable(container, "DATABASE_URL");
    match require(container, &["CURRENCY", "DATABASE_URL"]) {
        Startup::Succeeds if !url.starts_with("postgres://") => {
            Startup::Fails("DATABASE_URL does not start with postgres://".into())
        }
        Startup::Succeeds if !url.contains(DATABASE_HOST) => {
            Startup::Degraded("cannot connect to the database: connection refused".into())
        }
        startup => startup,
    }
}

fn mailer(container: &Container) -> Startup {
    const QUEUE: &str = "/var/spool/mailer/queue";

    let mut mounts = container.writable.iter();
    let can_spool = mounts.any(|mount| Path::new(QUEUE).starts_with(mount));
    match require(container, &["SMTP_HOST"]) {
        Startup::Succeeds if !can_spool => {
            Startup::Fails(format!("mkdir {QUEUE}: read-only file system"))
        }
        startup => startup,
    }
}
