//! Tests what a submission can't do to the machine, and that `grade` stops if it can't prevent that.

use std::fs;
use std::net::TcpListener;
use std::os::unix::net::UnixListener;
use std::path::PathBuf;
use std::process::Command;

use backlings_base::supervise::Protection;

use super::{Class, FILE, assert_stderr_contains};
use crate::support::kernel::{Feature, as_root_of_a_container, without};
use crate::support::sandbox::{missing_protections, skip_without};
use crate::support::{stderr, stdout, write};

/// Linux systems without Landlock or namespaces skip most of these tests.
#[test]
#[ignore = "needs outside tools"]
fn deep_kernel_supports_the_sandbox() {
    assert_eq!(missing_protections(), []);
}

/// Creates a file of the teacher's.
fn private_file(class: &Class) -> PathBuf {
    let path = class.0.path().join("private");
    write(&path, "42");
    path
}

/// Returns the command that a teacher types, without the flag that the tests otherwise add.
fn by_default(class: &Class) -> Command {
    let mut command = class.0.command(&["--track", "track"]);
    command.args(["grade", "class"]);
    command
}

#[test]
fn a_missing_protection_stops_grading_unless_it_is_accepted() {
    for (feature, lost, kept) in [
        (Feature::Landlock, Protection::Files, Protection::Mounts),
        (Feature::Namespaces, Protection::Network, Protection::Files),
    ] {
        let class = Class::new();
        let private = private_file(&class);
        class.submit("a", &format!("std::fs::write({private:?}, \"\").ok(); 42"));

        let output = without(feature, &mut by_default(&class)).output().unwrap();
        assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
        for part in [lost.risk(), "Ubuntu 24.04", "--allow-partial-sandbox"] {
            assert_stderr_contains(&output, part);
        }
        assert!(!class.0.path().join("grades.jsonl").exists());

        let dry_run = without(feature, by_default(&class).arg("--dry-run")).output();
        assert!(dry_run.unwrap().status.success());

        if skip_without(&[kept]) {
            continue;
        }
        let mut accepting = by_default(&class);
        accepting.arg("--allow-partial-sandbox");
        let output = without(feature, &mut accepting).output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
        assert_stderr_contains(&output, lost.risk());
        assert_eq!(fs::read_to_string(private).unwrap(), "42");
    }
}

#[test]
fn a_submission_cannot_access_anything_outside_the_sandbox() {
    if skip_without(&[Protection::Files, Protection::Signals]) {
        return;
    }
    let class = Class::new();
    let private = private_file(&class);
    let new = private.with_extension("new");
    class.submit("reads", &format!("std::fs::read({private:?}).unwrap(); 42"));
    class.submit("includes", &format!("include!({private:?})"));
    class.submit(
        "writes",
        &format!("std::fs::write({new:?}, \"\").unwrap(); 42"),
    );
    class.submit("variable", "std::env::var(\"GRADER_SECRET\").unwrap(); 42");
    let signal = "unsafe extern \"C\" { safe fn kill(to: u32, it: i32) -> i32; }
        assert!(kill(std::os::unix::process::parent_id(), 0) == 0, \"rejected\"); 42";
    class.submit("signals", signal);
    let open = class.grade(&["--no-fence", "--journal=open.jsonl"]);
    assert!(open.status.success(), "{}", stdout(&open));

    class.submit("scratch", "std::fs::write(\"own\", \"\").unwrap(); 42");
    fs::create_dir(class.path("link")).unwrap();
    std::os::unix::fs::symlink(
        class.path("scratch").join(FILE),
        class.path("link/first.rs"),
    )
    .unwrap();
    class.expect(
        1,
        &[
            ("reads", "tests_failed", "Os { code"),
            ("includes", "compile_failed", "couldn't read"),
            ("writes", "tests_failed", "Os { code"),
            ("variable", "tests_failed", "NotPresent"),
            ("signals", "tests_failed", "rejected"),
            ("scratch", "passed", ""),
            ("link", "unreadable", "is a link"),
        ],
    );
}

#[test]
fn a_submission_cannot_change_metadata_or_reach_a_unix_socket() {
    if skip_without(&[Protection::Mounts]) {
        return;
    }
    let class = Class::new();
    let private = private_file(&class);
    let before = private.metadata().unwrap();
    let socket = class.0.path().join("socket");
    let _listener = UnixListener::bind(&socket).unwrap();

    let chmod = |path: &str| {
        let mode = "std::os::unix::fs::PermissionsExt::from_mode(0o777)";
        format!("std::fs::set_permissions({path}, {mode}).unwrap(); 42")
    };
    class.submit("chmod", &chmod(&format!("{private:?}")));
    // The test binary is visible in the sandbox, but isn't in a writable directory.
    class.submit("chmod_visible", &chmod("std::env::current_exe().unwrap()"));
    class.submit(
        "times",
        &format!(
            "unsafe extern \"C\" {{ fn utime(path: *const std::ffi::c_char, times: *const [i64; 2]) -> i32; }}
            assert!(unsafe {{ utime(c{private:?}.as_ptr(), &[0, 0]) }} == 0, \"rejected\"); 42"
        ),
    );
    class.submit(
        "our_socket",
        &format!("std::os::unix::net::UnixStream::connect({socket:?}).unwrap(); 42"),
    );
    class.submit(
        "own_socket",
        "let name = format!(\"{:?}\", std::thread::current().id());
        let _own = std::os::unix::net::UnixListener::bind(&name).unwrap();
        std::os::unix::net::UnixStream::connect(&name).unwrap(); 42",
    );
    class.expect(
        1,
        &[
            ("chmod", "tests_failed", "NotFound"),
            ("chmod_visible", "tests_failed", "ReadOnlyFilesystem"),
            ("times", "tests_failed", "rejected"),
            ("our_socket", "tests_failed", "NotFound"),
            ("own_socket", "passed", ""),
        ],
    );

    let after = private.metadata().unwrap();
    assert_eq!(after.permissions(), before.permissions());
    assert_eq!(after.modified().unwrap(), before.modified().unwrap());
}

#[test]
fn a_submission_has_no_capabilities() {
    let class = Class::new();
    class.submit(
        "a",
        "let status = std::fs::read_to_string(\"/proc/self/status\").unwrap();
        assert!(status.contains(\"CapPrm:\\t0000000000000000\"), \"{status}\"); 42",
    );
    class.expect(0, &[("a", "passed", "")]);
}

#[test]
fn a_submission_can_reach_its_own_listener_but_not_ours() {
    if skip_without(&[Protection::Network]) {
        return;
    }
    let class = Class::new();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let port = listener.local_addr().unwrap().port();
    class.submit(
        "own_listener",
        "let own = std::net::TcpListener::bind(\"127.0.0.1:0\").unwrap();
        std::net::TcpStream::connect(own.local_addr().unwrap()).unwrap(); 42",
    );
    class.submit(
        "our_listener",
        &format!("std::net::TcpStream::connect((\"127.0.0.1\", {port})).unwrap(); 42"),
    );
    class.expect(
        1,
        &[
            ("own_listener", "passed", ""),
            ("our_listener", "tests_failed", "ConnectionRefused"),
        ],
    );
    assert!(listener.accept().is_err());
}

#[test]
fn a_submission_has_shared_memory_of_its_own() {
    if skip_without(&[Protection::Files, Protection::Mounts]) {
        return;
    }
    let teachers = tempfile::NamedTempFile::new_in("/dev/shm").unwrap();
    write(teachers.path(), "precious");

    let class = Class::new();
    let path = teachers.path();
    class.submit("a", &format!("std::fs::write({path:?}, \"\").unwrap(); 42"));
    class.expect(0, &[("a", "passed", "")]);
    assert_eq!(fs::read_to_string(path).unwrap(), "precious");
}

#[test]
fn a_cache_that_the_sandbox_cannot_enter_is_named() {
    if skip_without(&[Protection::Mounts]) {
        return;
    }
    let class = Class::new();
    class.submit("a", "42");
    let mut grade = class.command(&[]);
    if !as_root_of_a_container(&mut grade, class.0.path()) {
        return;
    }

    let output = grade.output().unwrap();
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert_stderr_contains(&output, "--cache");
}
