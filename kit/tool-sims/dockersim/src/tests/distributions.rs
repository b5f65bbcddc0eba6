//! Tests what depends on the base image: its tags, packages, user commands and files.

use sim_common::{limitation, note};

use super::{assert_rejected, build};
use crate::{Build, Error};

const APT: &str = "apt-get update && apt-get install -y";

fn run(base: &str, command: &str) -> Result<Build, Error> {
    build(&format!("FROM {base}\nRUN {command}"))
}

#[test]
fn a_tag_that_no_official_image_has_is_rejected() {
    for image in [
        "debian:slim",
        "ubuntu:24.04-slim",
        "golang:1.26-slim",
        "python:3.13-slim-alpine",
        "python:slim-3.13",
        "rust:latest-alpine",
    ] {
        assert_rejected(run(image, "true"), "not found");
    }
}

#[test]
fn packages_have_the_names_of_their_own_distribution() {
    for (packages, reason) in [
        ("curl build-base", "install build-essential"),
        ("libpq=17.1", "install libpq5"),
        ("openssl-devel", "Fedora"),
        ("ca-certificate", "Did you mean ca-certificates?"),
        ("build-essentials", "Did you mean build-essential?"),
        ("libpg-dev", "Did you mean libpq-dev?"),
        ("--no-cache curl", "Only apk"),
    ] {
        assert_rejected(run("debian", &format!("{APT} {packages}")), reason);
    }

    for (base, command, reason) in [
        ("alpine", "apk add libssl-dev", "install openssl-dev"),
        ("alpine", "apk add -y curl", "Only apt-get"),
        ("alpine", "apk install curl", "`apk add`"),
        ("alpine", "apt-get update", "based on Alpine"),
        ("debian", "apk add curl", "based on Debian"),
        ("debian", "yum install curl", "based on Debian"),
    ] {
        assert_rejected(run(base, command), reason);
    }

    for (base, install) in [("debian", APT), ("alpine", "apk add")] {
        let command = format!("{install} libpq-dev libc-dev musl-dev pkgconf");
        assert_eq!(run(base, &command).map(drop), Ok(()), "{base}");
    }
}

#[test]
fn apt_reads_its_configuration() {
    let configure = r#"echo 'APT::Get::Assume-Yes "true";' > /etc/apt/apt.conf.d/90yes"#;
    for (option, has_certificates) in [("", true), ("-o APT::Install-Recommends=false", false)] {
        let command = format!("{configure} && apt-get update && apt-get install {option} curl");
        let image = run("debian", &command).unwrap().image;
        assert_eq!(image.has_certificates(), has_certificates, "{option}");
    }
}

#[test]
fn what_is_not_simulated_gets_a_note() {
    let steps = format!("{APT} --fix-missing libfoo-dev\nVOLUME /data");
    run("--platform=linux/arm64 debian", &steps).unwrap();

    for skipped in ["`--fix-missing`", "`libfoo-dev`", "`VOLUME`", "linux/arm64"] {
        assert!(note::was_shown(skipped), "{skipped}");
    }
}

#[test]
fn user_commands_take_their_own_options() {
    for (base, command) in [
        (
            "debian:12",
            "adduser -u 5678 --disabled-password --gecos '' app",
        ),
        (
            "debian:12",
            "addgroup --system app && adduser --system --ingroup app app",
        ),
        ("debian", "useradd --home /srv -rmu 900 app"),
        ("debian", "useradd a && useradd b && [ $(id -u b) = 1001 ]"),
        (
            "debian",
            "useradd app && usermod -u 7 -aG users app && [ $(id -u app) = 7 ]",
        ),
        (
            "debian",
            "groupadd g && groupmod -g 8 g && usermod -g g nobody && [ $(id -g nobody) = 8 ]",
        ),
        (
            "alpine",
            "adduser --disabled-password --gecos '' --no-create-home --uid 9 app",
        ),
        ("alpine", "apk add shadow && useradd app"),
    ] {
        assert_eq!(run(base, command).map(drop), Ok(()), "{command}");
    }

    for (base, command, reason) in [
        ("debian:12", "adduser -D app", "`-D` is ambiguous"),
        ("debian:12", "addgroup -S app", "Alpine's"),
        ("debian", "useradd --disabled-password app", "unrecognized"),
        ("debian", "groupadd app && useradd app", "pass `--gid app`"),
        ("debian", "useradd -u 65534 app", "already in use"),
        ("debian", "usermod -u 1000 app", "no matching entries"),
        ("alpine", "adduser --system --group app", "Alpine's adduser"),
        ("alpine", "adduser app", "pass -D"),
        ("alpine", "useradd app", "install the package shadow"),
    ] {
        assert_rejected(run(base, command), reason);
    }
}

#[test]
fn time_zones_come_from_tzdata() {
    let copy = "cp /usr/share/zoneinfo/Asia/Tokyo /etc/localtime && ls /etc/localtime";
    assert_eq!(run("debian", copy).map(drop), Ok(()));
    assert_rejected(run("alpine", copy), "tzdata");

    let copy = "FROM scratch\nCOPY --from=0 /usr/share/zoneinfo /zones";
    assert_rejected(build(&format!("FROM golang:alpine\n{copy}")), "tzdata");
}

#[test]
fn an_unknown_file_of_a_toolchain_is_a_limitation_only_in_its_image() {
    let copy = "cp /usr/local/go/LICENSE /";
    assert!(matches!(run("golang", copy), Err(Error::Unknown(_))));
    assert_rejected(run("debian", copy), "no such file");
}

#[test]
fn a_pattern_for_unknown_system_files_could_decide_a_test() {
    let copy = |pattern| build(&format!("FROM scratch\nCOPY --from=debian:13 {pattern} /"));

    copy("/app/*.so").unwrap();
    assert_eq!(limitation::pending(), None);

    copy("/usr/lib/*/libz.so*").unwrap();
    assert!(limitation::pending().unwrap().contains("libz.so"));
}

#[test]
fn an_unknown_package_only_matters_if_it_may_provide_what_is_missing() {
    assert_rejected(
        run("debian", &format!("{APT} htop && nc -z a 1")),
        "not found",
    );
    assert_eq!(limitation::pending(), None);

    assert_rejected(
        run("debian", &format!("{APT} ncat && nc -z a 1")),
        "not found",
    );
    assert!(limitation::pending().unwrap().contains("`ncat`"));
}

#[test]
fn other_spellings_of_a_valid_command_are_accepted() {
    for (base, command) in [
        ("postgres", "psql --version && pg_isready -V"),
        ("debian", "useradd --help"),
        ("debian", "apt-get update && apt-get install -q=2 curl"),
        ("debian", "apt-get update && apt-get --quiet=2 install curl"),
        ("debian", "apt-get update && echo y | apt-get install curl"),
        ("golang", "unset GOPATH; [ $(go env GOPATH) = /root/go ]"),
        ("golang", "[ $(go env GOPATH)$(go env GOOS) = /golinux ]"),
        ("golang", "cd /go/src && touch /go/bin/a"),
    ] {
        assert_eq!(run(base, command).map(drop), Ok(()), "{command}");
    }

    let command = "apt-get update && apt-get install -q=1 curl";
    assert_rejected(run("debian", command), "pass -y");
}

#[test]
fn what_only_the_real_image_has_is_a_limitation() {
    for (base, command) in [
        ("debian", "chown daemon /srv"),
        ("debian", "useradd -g staff app"),
        ("debian", "useradd --prefix=/srv app"),
        ("alpine", "adduser -D -G www-data app"),
        ("alpine", "/usr/sbin/adduser -D app"),
        ("python:3.13", "rm -r /usr/local/lib/python3.13/idlelib"),
        ("python:3.13", "rm -r /root/.cache"),
        ("rust", "cargo install --git https://git.test/tool"),
        (
            "rust",
            "cargo init --name shop /a; cd /a; cargo b --profile bench",
        ),
    ] {
        let result = run(base, command).map(drop);
        assert!(
            matches!(result, Err(Error::Unknown(_))),
            "{command}: {result:?}"
        );
    }

    assert_rejected(run("alpine", "chown www-data /srv"), "no matching entries");
    assert_rejected(run("alpine", "/usr/bin/curl"), "not found");
    assert_rejected(
        run(
            "python:3.13",
            "rm -r /usr/local/lib/python3.12/site-packages",
        ),
        "no such file",
    );
}
