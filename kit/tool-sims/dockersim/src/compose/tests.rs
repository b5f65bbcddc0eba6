use sim_common::note;

use super::{Phase, Postgres, Project, Storage};
use crate::Error;
use crate::tests::right_answer;

/// Parses a Compose file whose `db` service contains this line.
fn with(line: &str) -> Result<Project, Error> {
    let text = format!(
        "\u{feff}x-base: &base\r\n  image: postgres:17\r\nvolumes: {{data: }}\r\nnetworks: {{back: }}\r\nconfigs: {{check: {{content: a}}}}\r\nsecrets: {{set: {{environment: SET}}, unset: {{environment: NO}}}}\r\nservices:\r\n  app: {{image: shop, container_name: app}}\r\n  db:\r\n    <<: *base\r\n    {line}\r\n"
    );
    Project::read(&text, &[("SET", "a$b")])
}

/// `docker compose config` (5.5.1) also rejects each of these.
#[test]
fn invalid_files_are_rejected_with_a_reason() {
    for (line, reason) in [
        ("port: 1", "unknown key `port` (did you mean `ports`?)"),
        ("ports: '1:1'", "`services.db.ports` must be a list"),
        ("ports: ['localhost:1:1']", "invalid IP address: localhost"),
        ("ports: ['127.0.0.1:1']", "invalid hostPort"),
        ("ports: ['1:x']", "invalid containerPort: x"),
        ("depends_on: [b]", "depends on undefined service"),
        ("depends_on: [db]", "dependency cycle detected: db -> db"),
        ("depends_on: {app: {}}", "needs the key `condition`"),
        (
            "depends_on: {app: {condition: x}}",
            "must be service_started or",
        ),
        ("depends_on: {app: service_healthy}", "must be a mapping"),
        ("volumes: ['other:/x']", "undefined volume other"),
        (
            "volumes: [{source: data, target: /x}]",
            "needs the key `type`",
        ),
        ("networks: [other]", "undefined network other"),
        ("healthcheck: {test: [a]}", "must start either by"),
        ("healthcheck: {test: [CMD, a, 1]}", "must be a string"),
        ("healthcheck: {test: a, interval: '5'}", "with a unit"),
        ("environment: ['A=${B:?no}']", "required variable B"),
        ("environment: ['A=${B']", "invalid interpolation format"),
        ("secrets: [other]", "undefined secret other"),
        ("container_name: app", "already in use"),
        ("logging: {drivers: local}", "unknown key `drivers`"),
        ("deploy: {resources: {requests: {}}}", "unknown key"),
        ("mem_limit: 1Gi", "must be an integer or a size"),
        ("init: maybe", "must be true or false"),
        ("user: 999", "must be a string"),
        ("cpus: half", "must be a number"),
        ("environment:", "must be a list or a mapping"),
        ("stop_grace_period: 30", "with a unit"),
        ("deploy: {restart_policy: {delay: 5}}", "with a unit"),
        ("logging: {options: {compress: true}}", "must be empty or"),
        ("pull_policy: Always", "must be always"),
        ("ports: ['1:2/http']", "invalid proto"),
        ("ports: ['1-3:4-5']", "invalid ranges"),
        ("ports: [{8000: 8080}]", "unknown key `8000`"),
        ("extra_hosts: [abc]", "hostname=address"),
        ("env_file: .env", "not found"),
        ("configs: [other]", "undefined config"),
        ("links: [other]", "undefined service"),
        ("extends: db", "circular"),
        ("network_mode: none\n    networks: [back]", "exclusive"),
        ("volumes: ['data:/x']\n    tmpfs: /x", "twice"),
        ("\tinit: true", "yaml"),
    ] {
        let got = with(line);
        assert!(
            matches!(&got, Err(Error::Refused(why)) if why.contains(reason)),
            "{line}: {got:?}"
        );
    }
    assert!(matches!(with("network_mode: host"), Err(Error::Unknown(_))));
}

#[test]
fn variables_are_interpolated_once() {
    let project = with("environment: ['A=$SET', 'B=$$SET', 'C=${NO:-${SET}}', SET, NO]").unwrap();
    let values: Vec<_> = project.services[1].environment.values().collect();
    assert_eq!(values, ["a$b", "$SET", "a$b", "a$b"]);
}

#[test]
fn short_and_long_port_syntax_are_equivalent() {
    let project =
        with("ports: ['127.0.0.1:1:2/tcp', {host_ip: 127.0.0.1, published: '1', target: 2}]")
            .unwrap();
    for port in &project.services[1].ports {
        assert!(port.address.is_loopback() && (port.published, port.target) == (1, 2));
    }
}

#[test]
fn names_resolve_within_a_network() {
    for (line, host, expected) in [
        ("", "db", Some("db")),
        ("", "localhost", Some("app")),
        ("networks: [back]", "db", None),
        ("networks: {default: {aliases: [pg]}}", "pg", Some("db")),
        (
            "networks: {default: {ipv4_address: 10.0.0.5}}",
            "10.0.0.5",
            Some("db"),
        ),
        ("network_mode: bridge", "db", None),
        ("scale: 0", "db", None),
    ] {
        let project = with(line).unwrap();
        assert_eq!(
            project
                .resolve(&project.services[0], host)
                .map(|service| service.name.as_str()),
            expected
        );
    }
}

#[test]
fn the_most_specific_mount_holds_the_data() {
    for (mount, expected) in [
        ("data:/var/lib/postgresql/data/", Storage::Named),
        (
            "{type: volume, source: data, target: /var/lib/postgresql/data}",
            Storage::Named,
        ),
        ("data:/var/lib/postgresql", Storage::Temporary),
        ("./data:/var/lib/postgresql/data", Storage::Folder),
        ("data:/var/lib/postgresql/data:ro", Storage::ReadOnly),
    ] {
        let project = with(&format!("volumes:\n      - {mount}")).unwrap();
        assert_eq!(
            Postgres(&project.services[1]).storage(),
            expected,
            "{mount}"
        );
    }
}

#[test]
fn only_a_tcp_check_waits_for_the_real_server() {
    for (test, early) in [
        ("pg_isready", true),
        ("[CMD-SHELL, pg_isready, -h, db]", true),
        ("[CMD, pg_isready, --host=db]", false),
        ("pg_isready -h $$(hostname -i)", false),
        ("pg_isready -h \"$$(hostname)\"", false),
        (
            "pg_isready -qh localhost -U $${POSTGRES_USER:-postgres} || exit 1",
            false,
        ),
    ] {
        let project = with(&format!("healthcheck:\n      test: {test}")).unwrap();
        let got = [Phase::Down, Phase::SettingUp, Phase::Ready]
            .map(|phase| Postgres(&project.services[1]).check_health(phase).is_ok());
        assert_eq!(got, [false, early, true], "{test}");
    }
}

#[test]
fn failures_count_after_the_start_period() {
    for (times, expected) in [
        ("", Some(30.0)),
        ("interval: 2s", None),
        ("interval: 2s, retries: 10", Some(20.0)),
        ("interval: 2s, start_period: 1m30s", Some(20.0)),
    ] {
        let project = with(&format!("healthcheck: {{test: a, {times}}}")).unwrap();
        assert_eq!(
            Postgres(&project.services[1]).healthy_at(20.0).ok(),
            expected,
            "{times}"
        );
    }
}

#[test]
fn only_settings_that_could_change_the_result_are_unsupported() {
    for (line, supported) in [
        ("sysctls: {net.core.somaxconn: 1024}", true),
        ("deploy: {resources: {limits: {memory: 1.5GiB}}}", true),
        ("command: [postgres, -c, log_statement=all]", true),
        ("command: -c fsync=off -c listen_addresses='*'", true),
        ("command: postgres -N 50 --shared-buffers=1GB", true),
        (
            "entrypoint: docker-entrypoint.sh\n    command: postgres",
            true,
        ),
        ("env_file: [{path: .env, required: false}]", true),
        ("stop_grace_period: 1d", true),
        ("command: postgres -c port=5433", false),
        ("command: sleep infinity", false),
    ] {
        let start = |project: Project| Postgres(&project.services[1]).start();
        let line = format!("{line}\n    environment: [POSTGRES_PASSWORD=a]");
        match with(&line).and_then(start) {
            Ok(_) if supported => {}
            Err(Error::Unknown(why)) if !supported && why.contains("a limitation") => {}
            got => panic!("{line}: {got:?}"),
        }
    }
}

#[test]
fn only_the_settings_that_are_not_simulated_get_a_note() {
    with("shm_size: 1g\n    deploy: {replicas: 1, mode: replicated}").unwrap();

    assert!(note::was_shown("`services.db.shm_size`"));
    assert!(note::was_shown("`services.db.deploy.mode`"));
    assert!(!note::was_shown("`services.db.deploy.replicas`"));
    assert!(!note::was_shown("`services.db.image`"));
}

#[test]
fn the_password_can_come_from_a_secret() {
    for (secret, expected) in [
        ("{source: set, target: password}", Ok("a$b")),
        ("{source: unset, target: password}", Err("is not set")),
        ("set", Err("No such file")),
    ] {
        let variable = "POSTGRES_PASSWORD_FILE: /run/secrets/password";
        let lines = format!("secrets: [{secret}]\n    environment: {{{variable}}}");
        match (
            Postgres(&with(&lines).unwrap().services[1]).start(),
            expected,
        ) {
            (Ok(Some(got)), Ok(password)) if got == password => {}
            (Err(Error::Refused(why)), Err(reason)) if why.contains(reason) => {}
            (got, _) => panic!("{secret}: {got:?}"),
        }
    }
}

/// `docker compose config` accepts these, but the containers can't be created or started.
#[test]
fn settings_that_fail_at_startup_are_rejected() {
    for (line, reason) in [
        ("restart: unless_stopped", "unless-stopped"),
        ("expose: ['1:2']", "a container port"),
        ("scale: 2\n    ports: ['1:2']", "can't share"),
        ("healthcheck: {test: a, start_interval: 1s}", "start_period"),
        (
            "image: shop:1.0\n    pull_policy: always",
            "pull access denied",
        ),
        ("mem_limit: 512", "minimum memory limit"),
        ("read_only: true", "Read-only file system"),
        ("cap_drop: [all]", "failed switching"),
    ] {
        let got = with(line).and_then(|project| Postgres(&project.services[1]).start());
        assert!(
            matches!(&got, Err(Error::Refused(why)) if why.contains(reason)),
            "{line}: {got:?}"
        );
    }
}

#[test]
fn port_ranges_are_expanded() {
    let project = with("ports: ['1-2:3-4', '5-6:7', '8-9']").unwrap();
    let ports = project.services[1].ports.iter();
    let pairs: Vec<_> = ports.map(|port| (port.published, port.target)).collect();
    assert_eq!(pairs, [(1, 3), (2, 4), (5, 7), (6, 7), (0, 8), (0, 9)]);
}

#[test]
fn profiles_extends_and_links_shape_the_project() {
    let text = "
services:
  web:
    extends: base
    profiles: !reset []
    environment: {B: 2}
    links: ['db:pg']
    extra_hosts: ['cache:host-gateway']
    depends_on:
      cache: {condition: service_started, required: false}
      base: {condition: service_started, required: false}
  base: {image: shop, profiles: [never], environment: [A=1, B=1]}
  db: {image: postgres}
  cache: {image: redis, entrypoint: [redis-server]}
";
    let project = Project::read(text, &[]).unwrap();
    let names: Vec<_> = project.services.iter().map(|each| &each.name).collect();
    assert_eq!(names, ["web", "db", "cache"]);
    let web = &project.services[0];
    assert_eq!(web.environment.values().collect::<Vec<_>>(), ["1", "2"]);
    assert_eq!(project.resolve(web, "pg").unwrap().name, "db");
    assert!(project.resolve(web, "cache").is_none());
    assert!(web.requires("db") && !web.requires("cache"));
}

#[test]
fn a_mounted_health_check_script_is_a_limitation() {
    for mount in [
        "volumes: ['./checks:/checks']",
        "configs: [{source: check, target: /checks/db.sh}]",
    ] {
        let project = with(&format!(
            "{mount}\n    healthcheck: {{test: /checks/db.sh}}"
        ));
        let got = Postgres(&project.unwrap().services[1]).check_health(Phase::Ready);
        assert!(matches!(got, Err(Error::Unknown(_))), "{got:?}");
    }
}

/// Runs a health check against a server that is ready, with one more environment variable.
fn check(variable: &str, test: &str) -> Result<(), Error> {
    let environment = format!("environment: [POSTGRES_PASSWORD=pw, {variable}]");
    let project = with(&format!(
        "{environment}\n    healthcheck:\n      test: {test}"
    ))?;
    Postgres(&project.services[1]).check_health(Phase::Ready)
}

#[test]
fn psql_has_to_log_in() {
    for (variable, test) in [
        (
            "A=1",
            "psql -h localhost -U postgres -tAc 'SELECT 1;' | grep -x 1",
        ),
        (
            "PGPASSWORD=pw",
            "psql --host=db --user postgres -X -c 'select now()'",
        ),
        (
            "POSTGRES_HOST_AUTH_METHOD=trust",
            "psql -h db postgres postgres",
        ),
        (
            "POSTGRES_DB=shop",
            "psql postgres://postgres:pw@db:5432/shop?sslmode=disable",
        ),
        ("A=1", "pg_isready -d 'host=db user=nobody'"),
    ] {
        assert_eq!(check(variable, test), Ok(()), "{test}");
    }

    for (variable, test, reason) in [
        ("A=1", "psql -h db -U postgres", "no password supplied"),
        (
            "PGPASSWORD=other",
            "psql -h db -U postgres",
            "authentication failed",
        ),
        (
            "POSTGRES_INITDB_ARGS=--auth-host=md5",
            "psql -h localhost -U postgres",
            "no password",
        ),
        ("A=1", "psql -h localhost", "the only role"),
        ("A=1", "psql -U postgres -d shop", "does not exist"),
        ("A=1", "pg_isready --password pw", "unrecognized option"),
    ] {
        let got = check(variable, test);
        assert!(
            matches!(&got, Err(Error::Refused(why)) if why.contains(reason)),
            "{test}: {got:?}"
        );
    }

    let got = check("A=1", "psql -U postgres -c 'select version()' | grep 17");
    assert!(matches!(got, Err(Error::Unknown(_))), "{got:?}");
}

#[test]
fn the_example_answers_work() {
    for text in [
        right_answer("compose_stack/alpine_hardened/compose.yaml"),
        right_answer("compose_stack/psql_with_secret/compose.yaml"),
    ] {
        let project = Project::read(&text, &[("DB_PASSWORD", "pw")]).unwrap();
        let db = Postgres(project.service("db").unwrap());

        assert_eq!(db.start(), Ok(Some("pw".into())), "{text}");
        assert_eq!(db.check_health(Phase::Ready), Ok(()), "{text}");
        assert!(db.check_health(Phase::SettingUp).is_err(), "{text}");
        assert_eq!(db.healthy_at(20.0), Ok(20.0), "{text}");
    }
}
