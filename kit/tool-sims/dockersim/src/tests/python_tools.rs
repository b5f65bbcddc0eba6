//! Tests uv, pip, Gunicorn and health checks that are written in Python.

use sim_common::limitation;

use super::assert_rejected;
use super::languages::run;
use crate::Error;

const UV: &str = "COPY --from=ghcr.io/astral-sh/uv:latest /uv /bin/";
const PIP: &str = "RUN pip install -r requirements.txt";

/// Runs an image whose `steps` may replace the usual health check and command.
fn image(base: &str, steps: &str) -> Result<(), Error> {
    run(&format!(
        r#"FROM {base}
WORKDIR /app
COPY . .
HEALTHCHECK CMD ["python", "shop.py", "--check"]
CMD ["gunicorn", "-b", ":8080", "shop:app"]
{steps}"#
    ))
}

fn installed(steps: &str) -> Result<(), Error> {
    image("python:3.13", &format!("{PIP}\n{steps}"))
}

fn configured(code: &str, command: &str) -> Result<(), Error> {
    installed(&format!(
        "COPY <<'EOF' gunicorn.conf.py\n{code}\nEOF\nCMD {command}"
    ))
}

#[track_caller]
fn assert_unsupported(result: Result<(), Error>, expected: &str) {
    assert!(
        matches!(&result, Err(Error::Unknown(why)) if why.contains(expected)),
        "{result:?}"
    );
}

#[test]
fn uv_installs_into_the_environment_that_it_finds() {
    let install = "uv pip install -r requirements.txt";
    for steps in [
        format!("{UV}\nRUN {install} --system --no-cache"),
        format!("{UV}\nENV UV_SYSTEM_PYTHON=1\nRUN uv pip sync requirements.txt"),
        format!("{UV}\nRUN uv venv --python 3.13 && {install}\nENV PATH=/app/.venv/bin:$PATH"),
        format!("{UV}\nRUN uv venv /v && {install} -p /v/bin/python\nENV PATH=/v/bin:$PATH"),
        format!("RUN pip install uv && python -m venv /v\nENV PATH=/v/bin:$PATH\nRUN {install}"),
        format!(
            "RUN --mount=from=ghcr.io/astral-sh/uv,source=/uv,target=/bin/uv {install} --system"
        ),
        format!(
            "{UV}\nRUN uv venv && {install}\nHEALTHCHECK CMD uv run shop.py --check\n\
             CMD uv run --no-sync gunicorn -b :8080 shop:app"
        ),
    ] {
        assert_eq!(image("python:3.13", &steps), Ok(()), "{steps}");
    }

    let base = "ghcr.io/astral-sh/uv:0.9-python3.13-trixie";
    assert_eq!(image(base, &format!("RUN {install} --system")), Ok(()));
}

#[test]
fn uv_fails_where_the_real_one_does() {
    let with_uv = |steps| image("python:3.13", &format!("{UV}\n{steps}"));
    for (steps, reason) in [
        (
            "RUN uv venv /v && uv pip install gunicorn",
            "No virtual environment",
        ),
        ("RUN VIRTUAL_ENV=/v uv pip install gunicorn", "`uv venv /v`"),
        ("RUN uv sync --locked", "pyproject.toml"),
        ("RUN uv venv && .venv/bin/python -m gunicorn", "No module"),
        ("USER 1000\nRUN uv run true", "cache"),
    ] {
        assert_rejected(with_uv(steps), reason);
    }

    assert_unsupported(with_uv("RUN uv venv -p 3.12"), "a Python that uv downloads");
    assert_unsupported(with_uv("RUN uv python install"), "uv python install");
}

#[test]
fn pip_keeps_what_is_installed_and_reads_its_variables() {
    for steps in [
        format!("{PIP} --index-url https://index.test/simple && pip install gunicorn"),
        format!("ENV PIP_TARGET=/d PYTHONPATH=/d PATH=/d/bin:$PATH\n{PIP} && ls /d/psycopg2"),
        format!("{PIP} && python -m venv --system-site-packages /v\nENV PATH=/v/bin:$PATH"),
        format!("RUN pip install virtualenv && virtualenv /v\nENV PATH=/v/bin:$PATH\n{PIP}"),
    ] {
        assert_eq!(image("python:3.13", &steps), Ok(()), "{steps}");
    }
}

#[test]
fn the_dependencies_need_a_recent_python_and_the_c_headers() {
    let apt = |words| {
        let steps = format!("RUN apt-get update && apt-get install -y libpq-dev {words}\n{PIP}");
        image("python:3.13-slim", &steps)
    };
    assert_eq!(apt("gcc"), Ok(()));
    assert_eq!(apt("--no-install-recommends g++"), Ok(()));
    assert_rejected(apt("--no-install-recommends gcc"), "libc6-dev");

    let apk = format!("RUN apk add gcc libpq-dev\n{PIP}");
    assert_rejected(image("python:3.13-alpine", &apk), "musl-dev");
    assert_rejected(image("python:3.9", PIP), "requires Python 3.10");
}

#[test]
fn libpq_outlives_its_headers_until_autoremove() {
    let after = |command| installed(&format!("RUN {command}"));
    assert_eq!(after("apt-get purge -y libpq-dev"), Ok(()));
    assert_rejected(
        after("apt-get purge -y libpq-dev && apt-get autoremove -y"),
        "libpq.so.5",
    );
}

#[test]
fn an_unread_pip_configuration_only_matters_if_it_moves_packages() {
    let with = |setting| {
        let steps = format!("RUN printf '[global]\\n{setting}\\n' > /etc/pip.conf\n{PIP}");
        image("python:3.13", &steps).unwrap();
        limitation::pending()
    };
    assert_eq!(with("timeout = 60"), None);
    assert!(
        with("target = /packages")
            .unwrap()
            .contains("/etc/pip.conf")
    );
}

#[test]
fn libpq_can_be_copied_only_with_its_own_libraries() {
    let copy = |files| {
        run(&format!(
            r#"FROM python:3.13
COPY . .
{PIP}
FROM python:3.13-slim
COPY --from=0 /usr/local /usr/local
COPY --from=0 /usr/lib/x86_64-linux-gnu/{files} /usr/lib/x86_64-linux-gnu/
COPY shop.py .
HEALTHCHECK CMD python shop.py --check
CMD gunicorn -b :8080 shop:app"#
        ))
    };
    assert_eq!(copy("*"), Ok(()));
    assert_rejected(copy("libpq.so*"), "Install the package libpq5");
}

#[test]
fn gunicorn_combines_its_options_with_its_configuration_file() {
    for (code, command) in [
        (
            "bind = '0.0.0.0:%s' % os.getenv('P', 8080)",
            "gunicorn shop:app",
        ),
        ("bind = unknown()", "gunicorn -b :8080 shop:app"),
        (
            "bind = ':1'",
            "GUNICORN_CMD_ARGS='--bind=\":8080\"' gunicorn shop:app",
        ),
        (
            "bind = [\n  'unix:/tmp/s',\n  ':8080',\n]\nchdir = '/app'; wsgi_app = 'shop:app'",
            "cd / && gunicorn -c app/gunicorn.conf.py",
        ),
    ] {
        assert_eq!(configured(code, command), Ok(()), "{code}");
    }

    let start = "gunicorn shop:app";
    assert_rejected(configured("workers = 2", start), "127.0.0.1:8000");
    assert_rejected(configured("bind = ':8080'\ndaemon = True", start), "daemon");
    assert_unsupported(configured("bind = unknown()", start), "computing `bind`");
    assert_unsupported(
        configured("if a:\n  bind = ':8080'", start),
        "computing `bind`",
    );
}

#[test]
fn gunicorn_rejects_what_the_real_one_does() {
    for (arguments, reason) in [
        (
            r#""--host", "0.0.0.0", "shop:app""#,
            "unrecognized option `--host`",
        ),
        (r#""-b", ":$PORT", "shop:app""#, "doesn't expand variables"),
        (r#""-b:8080", "-w", "many", "shop:app""#, "invalid int"),
        (
            r#""-b:8080", "-k", "gevent", "shop:app""#,
            "No module named 'gevent'",
        ),
        (
            r#""-b:8080", "-c", "other.py", "shop:app""#,
            "doesn't exist",
        ),
        (
            r#""-b:8080", "--log-file", "/var/log/a", "shop:app""#,
            "permission denied",
        ),
        (
            r#""-b:8080", "main:app""#,
            "expected the application shop:app",
        ),
    ] {
        let steps = format!("USER 1000\nCMD [\"gunicorn\", {arguments}]");
        assert_rejected(installed(&steps), reason);
    }
}

#[test]
fn a_health_check_can_compute_its_url() {
    let check = |code: &str| {
        installed(&format!(
            "ENV PORT=8080\nCOPY <<'EOF' check.py\n{code}\nEOF\nHEALTHCHECK CMD python check.py"
        ))
    };
    for code in [
        r#"urlopen(f"http://localhost:{os.environ['PORT']}/healthz", timeout=2)"#,
        "base = 'http://127.0.0.1:' + str(8080)\nurlopen(base + '/healthz').close()",
        "c = HTTPConnection('localhost', 8080, timeout=2); c.request('GET', '/healthz')",
        "urlopen(Request('http://localhost:8080/healthz', method='HEAD'))",
    ] {
        assert_eq!(check(code), Ok(()), "{code}");
    }

    assert_rejected(check("urlopen('http://localhost:8000/healthz')"), "refused");
    assert_rejected(check("urlopen('localhost:8080/healthz')"), "no http://");
    assert_rejected(check("requests.get(url)"), "No module named 'requests'");
    assert_unsupported(
        check("urlopen('http://localhost:' + port())"),
        "computing the URL",
    );
}

#[test]
fn only_the_requirements_in_a_file_are_packages() {
    let with_file = |text| {
        let steps = format!("COPY <<'EOF' all.txt\n{text}\nEOF\nRUN pip install -r all.txt");
        image("python:3.13", &steps)
    };

    let pinned =
        "# From base.txt\n\ngunicorn==27.0.1  # via a.txt\npsycopg2==2 \\\n  --hash=sha256:0";
    assert_eq!(with_file(pinned), Ok(()));
    assert_eq!(limitation::pending(), None);

    assert!(with_file("-r requirements.txt").is_err());
    assert!(
        limitation::pending()
            .unwrap()
            .contains("`-r requirements.txt`")
    );
}
