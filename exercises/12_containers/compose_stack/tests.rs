//! Loads `compose.yaml` into a simulator and checks what `docker compose up` would do.

use dockersim::Error;
use dockersim::compose::{Phase, Postgres, Project, Service, Storage};

const PASSWORD: &str = "from-the-shell";

#[test]
fn both_services_run_their_images() {
    for (name, image, version) in [("shop", "shop", "1.0"), ("db", "postgres", "17")] {
        let service = service(name);
        let (got, tag) = service.image();
        let fits = tag == version || name == "db" && tag.split(['.', '-']).next() == Some(version);
        assert!(
            got == image && fits,
            "image for `{name}`: expected {image}:{version}, got {got}:{tag}"
        );
    }
}

#[test]
fn port_8000_maps_to_the_shop() {
    let ports = service("shop").ports;
    assert!(
        ports.iter().any(
            |port| (port.published, port.target, port.tcp) == (8000, 8080, true)
                && ["127.0.0.1", "0.0.0.0"].contains(&port.address.to_string().as_str())
        ),
        "{}",
        about_ports(format!(
            "connecting to 127.0.0.1:8000: expected to reach port 8080 of `shop`, got these published ports: {ports:?}"
        ))
    );
}

#[test]
fn nothing_else_is_published() {
    for service in project().services {
        for port in service.ports {
            assert!(
                service.name == "shop"
                    && (port.published, port.target, port.tcp) == (8000, 8080, true)
                    && port.address.is_loopback(),
                "{}",
                about_ports(format!(
                    "published ports: expected only 127.0.0.1:8000:8080/tcp for `shop`, got {}:{}:{}/{} for `{}`",
                    port.address,
                    port.published,
                    port.target,
                    if port.tcp { "tcp" } else { "udp" },
                    service.name
                ))
            );
        }
    }
}

#[test]
fn the_shop_finds_the_database() {
    let (project, shop) = (project(), service("shop"));
    let address = shop
        .environment
        .get("DATABASE_ADDR")
        .map_or("", String::as_str);
    let Some((host, port)) = address.rsplit_once(':') else {
        panic!("DATABASE_ADDR in `shop`: expected host:port, got {address:?}");
    };
    let got = project
        .resolve(&shop, host)
        .map_or("no container in its networks", |service| &service.name);
    assert!(
        (got, port) == ("db", "5432"),
        "the shop connects to {address}: expected port 5432 of db, got port {port} of {got}"
    );
}

#[test]
fn the_password_comes_from_the_shell_and_nowhere_else() {
    let got = done("starting db", Postgres(&service("db")).start());
    assert!(
        got.as_deref() == Some(PASSWORD),
        "with DB_PASSWORD={PASSWORD}: expected db to require this password, got {got:?}"
    );
    if let Ok(got) = Project::read(learner_files::read("compose.yaml"), &[])
        .and_then(|project| Postgres(project.service("db")?).start())
    {
        panic!(
            "without DB_PASSWORD: expected db not to start, but it started with the password {got:?}"
        );
    }
}

#[test]
fn the_shop_waits_until_the_database_is_healthy() {
    let shop = service("shop");
    let got = shop.depends_on.get("db").map_or("nothing", String::as_str);
    assert!(
        got == "service_healthy",
        "starting the shop: expected it to wait until db is healthy, but it waits for {got}"
    );
    assert!(
        shop.requires("db"),
        "starting the shop: expected it to require a healthy db, got `required: false`"
    );
}

#[test]
fn healthy_means_that_the_database_accepts_tcp_connections() {
    let db = service("db");
    done(
        "checking db when it is ready",
        Postgres(&db).check_health(Phase::Ready),
    );
    for (phase, when) in [
        (Phase::Down, "no server is running"),
        (Phase::SettingUp, "only the temporary server is running"),
    ] {
        let got = Postgres(&db).check_health(phase);
        if !matches!(got, Err(Error::Refused(_))) {
            done("checking db", got);
            panic!("checking db while {when}: expected a failure, got exit code 0");
        }
    }
}

#[test]
fn health_check_tolerates_a_slow_first_startup() {
    let doing = "a first startup of db that takes 20 seconds";
    let got = done(doing, Postgres(&service("db")).healthy_at(20.0));
    assert!(
        got <= 60.0,
        "{doing}: expected it to be healthy within 60 seconds, got {got:.0} seconds"
    );
}

#[test]
fn the_data_is_in_a_named_volume() {
    let got = match Postgres(&service("db")).storage() {
        Storage::Named => return,
        Storage::Folder => "a bind mount from the host",
        Storage::ReadOnly => "a read-only mount",
        Storage::Temporary => "anonymous storage, which the next container won't reuse",
    };
    panic!("db data directory: expected a named volume at exactly that path, got {got}");
}

#[track_caller]
fn done<T>(doing: &str, result: Result<T, Error>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("{doing}: {error}"),
    }
}

fn project() -> Project {
    let mut lines = learner_files::read("compose.yaml")
        .trim_start_matches('\u{feff}')
        .lines()
        .map(str::trim);
    assert!(
        lines.any(|line| !line.is_empty() && !line.starts_with('#')),
        "not yet implemented: compose.yaml"
    );
    done(
        "reading compose.yaml",
        Project::read(
            learner_files::read("compose.yaml"),
            &[("DB_PASSWORD", PASSWORD)],
        ),
    )
}

fn about_ports(message: String) -> String {
    learner_files::blame_key("compose.yaml", "ports", message)
}

fn service(name: &str) -> Service {
    done("reading compose.yaml", project().service(name).cloned())
}
