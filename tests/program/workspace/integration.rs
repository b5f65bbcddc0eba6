//! Tests how a workspace interacts with extra files in an exercise, cargo, Git, parent directories
//! and symlinks.

use std::fs;
use std::path::Path;

use super::fixture::{two_groups, two_groups_with_build_script};
use crate::support::programs::{cargo_test, program, succeeds};
use crate::support::{Exercise, TestProject, skip_without_git, stderr, stdout, write};

fn project() -> TestProject {
    TestProject::new(&[Exercise::answer("first")])
}

/// A solution that uses two nested modules, `include_str!` and `include_bytes!`.
const MULTI_FILE_SOLUTION: &str = "mod deep;\nmod wide;\npub fn answer() -> u32 {\n    let text: u32 = include_str!(\"data/number.txt\").trim().parse().unwrap();\n    let bytes = include_bytes!(\"data/raw.bin\");\n    deep::er::twenty() + wide::inner::ten() + text + u32::from(bytes[1])\n}";

fn save_multi_file_solution(project: &TestProject) {
    let folder = project.folder("first");
    project.save("first", MULTI_FILE_SOLUTION);
    write(&folder.join("deep/mod.rs"), "pub mod er;\n");
    write(
        &folder.join("deep/er.rs"),
        "pub fn twenty() -> u32 { 20 }\n",
    );
    // Use a byte order mark and CRLF line endings, as some Windows editors do.
    write(&folder.join("wide.rs"), "\u{feff}pub mod inner;\r\n");
    write(
        &folder.join("wide/inner.rs"),
        "pub fn ten() -> u32 {\r\n    10\r\n}\r\n",
    );
    write(&folder.join("data/number.txt"), "7\r\n");
    fs::write(folder.join("data/raw.bin"), [255, 5]).unwrap();
}

#[test]
fn the_judge_and_cargo_see_the_same_files() {
    let project = project();
    save_multi_file_solution(&project);
    let (code, verdict) = project.verdict("first");
    assert_eq!(verdict["verdict"], "passed", "{verdict:#}");
    assert_eq!(code, 0);
    let output = cargo_test(&project.workspace(), "first");
    assert!(output.status.success(), "{}", stderr(&output));
    // The judge doesn't keep stale copies of deleted files.
    fs::remove_dir_all(project.folder("first").join("deep")).unwrap();
    assert_eq!(project.verdict("first").1["verdict"], "compile_failed");
    // Replace the module directory with a single file.
    write(
        &project.folder("first").join("deep.rs"),
        "pub mod er { pub fn twenty() -> u32 { 20 } }\n",
    );
    assert_eq!(project.verdict("first").1["verdict"], "passed");
}

#[test]
fn a_change_in_a_subdirectory_invalidates_a_cached_pass() {
    let project = project();
    save_multi_file_solution(&project);
    assert_eq!(project.verdict("first").1["verdict"], "passed");
    write(
        &project.folder("first").join("deep/er.rs"),
        "pub fn twenty() -> u32 { 21 }\n",
    );
    let (_, all) = project.json(&["check"]);
    assert!(all.to_string().contains("tests_failed"), "{all:#}");
}

#[test]
fn snapshots_include_subdirectories() {
    let project = project();
    save_multi_file_solution(&project);
    let inner = project.folder("first").join("deep/er.rs");
    let mine = fs::read(&inner).unwrap();
    assert!(project.run(&["reset", "first"]).status.success());
    fs::remove_dir_all(project.folder("first").join("deep")).unwrap();
    let restored = project.run(&["restore", "first"]);
    assert!(restored.status.success(), "{}", stderr(&restored));
    assert_eq!(fs::read(&inner).unwrap(), mine);
    assert_eq!(project.verdict("first").1["verdict"], "passed");
    // The snapshot of the pass also includes subdirectories, and restoring it first saves the files
    // that it replaces.
    write(&inner, "// something newer\n");
    fs::write(project.file("first"), "// newer").unwrap();
    assert!(project.run(&["restore", "first"]).status.success());
    assert_eq!(fs::read(&inner).unwrap(), mine);
    assert!(project.run(&["restore", "first"]).status.success());
    assert_eq!(
        fs::read_to_string(&inner).unwrap(),
        "// something newer\n",
        "{}",
        stdout(&project.run(&["restore", "first", "--list"]))
    );
}

#[test]
fn exceeding_a_directory_limit_names_the_file_and_the_limit() {
    let project = project();
    project.solve("first");
    let folder = project.folder("first");
    let assert_rejected = |name: &str, limit: &str| {
        let (code, verdict) = project.verdict("first");
        assert_eq!(code, 3);
        let message = verdict.to_string();
        assert!(
            message.contains(name) && message.contains(limit),
            "{message}"
        );
    };
    let large = fs::File::create(folder.join("film.mkv")).unwrap();
    large.set_len(3 << 30).unwrap();
    assert_rejected("film.mkv", "16 MiB");
    fs::remove_file(folder.join("film.mkv")).unwrap();
    write(&folder.join("a/b/c/d/e/f/g/h/i.rs"), "");
    assert_rejected("a/b/c/d/e/f/g/h", "8 levels of nesting");
    fs::remove_dir_all(folder.join("a")).unwrap();
    for number in 0..300 {
        write(&folder.join(format!("many/{number}.txt")), "");
    }
    assert_rejected("many/", "256 files");
    // `target` and `.git` don't count toward the limits.
    fs::rename(folder.join("many"), folder.join("target")).unwrap();
    write(&folder.join(".git/objects/a/b/c/d/e/f/g/h"), "");
    assert_eq!(project.verdict("first").0, 0);
}

#[cfg(unix)]
#[test]
fn symlinks_are_followed_and_cycles_are_skipped() {
    use std::os::unix::fs::symlink;
    let project = project();
    save_multi_file_solution(&project);
    let folder = project.folder("first");
    let elsewhere = project.path().join("elsewhere");
    fs::rename(folder.join("deep"), &elsewhere).unwrap();
    symlink(&elsewhere, folder.join("deep")).unwrap();
    symlink(&folder, folder.join("data/cycle")).unwrap();
    symlink("nowhere", folder.join("gone.txt")).unwrap();
    symlink("itself", folder.join("itself")).unwrap();
    let (_, verdict) = project.verdict("first");
    assert_eq!(verdict["verdict"], "passed", "{verdict:#}");
    // The snapshot taken by a reset must not follow this link and copy the whole disk.
    symlink("/", folder.join("disk")).unwrap();
    assert!(project.run(&["reset", "first"]).status.success());
    assert!(elsewhere.join("er.rs").is_file());
}

#[cfg(unix)]
#[test]
fn a_symlinked_path_resolves_to_its_exercise() {
    use std::os::unix::fs::symlink;
    let project = TestProject::new(&[Exercise::answer("first"), Exercise::answer("second")]);
    project.solve("second");
    let link = project.path().join("link");
    symlink(project.workspace(), &link).unwrap();
    let file = link.join("exercises/01_basics/second/second.rs");
    let short = project.path().join("short.rs");
    symlink(project.file("second"), &short).unwrap();
    for path in [file, short] {
        let (code, verdict) = project.verdict(path.to_str().unwrap());
        assert_eq!((code, &verdict["exercise"]), (0, &"second".into()));
    }
}

#[test]
fn cargo_test_works_for_every_group_from_the_start() {
    if skip_without_git() {
        return;
    }
    let project = two_groups_with_build_script(Some("fn main() {}"));
    let assert_cargo_passes = |dir: &Path| {
        for name in ["near", "far"] {
            let output = cargo_test(dir, name);
            assert!(output.status.success(), "{name}: {}", stderr(&output));
            let tests = stdout(&output).matches("test result: ok").count();
            assert_eq!(tests, 1, "{name}: {}", stdout(&output));
        }
    };
    assert_cargo_passes(&project.workspace());
    project.save("far", "pub fn answer() -> u32 { 41 }");
    let output = cargo_test(&project.workspace(), "far");
    assert!(!output.status.success() && stdout(&output).contains("it_is_known"));
    project.solve("far");
    // After the first run, the group joins the learner's cargo workspace, where rust-analyzer can
    // find it.
    let is_member = || {
        let args = ["metadata", "--no-deps", "--format-version", "1"];
        succeeds(program("cargo", &project.workspace(), &args)).contains("exercises-remote")
    };
    assert!(!is_member());
    assert_eq!(project.verdict("far").1["verdict"], "passed");
    assert!(is_member());
    assert_cargo_passes(&project.workspace());
    // A clone contains only the files that Git tracks.
    let (work, clone) = (project.workspace(), project.path().join("clone"));
    for args in [
        &["init", "--quiet"][..],
        &["add", "--all"],
        &[
            "-c",
            "user.name=a",
            "-c",
            "user.email=a@b",
            "commit",
            "-qm",
            "mine",
        ],
        &["clone", "--quiet", ".", clone.to_str().unwrap()],
    ] {
        succeeds(program("git", &work, args));
    }
    assert!(!clone.join(".backlings/packages/remote").exists());
    assert_cargo_passes(&clone);
}

#[test]
fn groups_without_dependencies_work_offline() {
    let project = two_groups();
    let home = project.path().join("empty-home");
    fs::create_dir(&home).unwrap();
    let test = |name: &str| {
        program(
            "cargo",
            &project.workspace(),
            &["test", "--offline", "--test", name],
        )
        .env("CARGO_HOME", &home)
        .output()
        .unwrap()
    };
    let attempt = project
        .command(&["run", "far"])
        .env("CARGO_HOME", &home)
        .env("CARGO_NET_OFFLINE", "true")
        .output()
        .unwrap();
    assert_eq!(attempt.status.code(), Some(3), "{}", stdout(&attempt));
    let far = test("far");
    assert!(!far.status.success() && stderr(&far).contains("cfg-if"));
    let near = test("near");
    assert!(near.status.success(), "{}", stderr(&near));
}

#[test]
fn a_workspace_from_the_first_release_is_migrated() {
    let project = two_groups();
    let state = project.workspace().join(".backlings");
    // Recreate the first release's layout. It had no separate cargo workspace, and a group became a
    // package on the first attempt, even if its dependencies couldn't be downloaded.
    let package = fs::read_to_string(state.join("apart/remote/Cargo.toml")).unwrap();
    fs::remove_dir_all(state.join("apart")).unwrap();
    fs::remove_dir_all(state.join("packages/apart")).unwrap();
    fs::remove_file(state.join(".gitignore")).unwrap();
    fs::remove_file(project.workspace().join("exercises/Cargo.toml")).unwrap();
    let root = "[workspace]\nresolver = \"3\"\nmembers = [\".backlings/packages/*\"]\n";
    write(&project.workspace().join("Cargo.toml"), root);
    write(&state.join("packages/remote/Cargo.toml"), &package);
    for args in [&["run", "near"][..], &["update"]] {
        assert!(project.run(args).status.success());
        assert!(!state.join("packages/remote").exists());
        for name in ["near", "far"] {
            let output = cargo_test(&project.workspace(), name);
            assert!(output.status.success(), "{name}: {}", stderr(&output));
        }
    }
}

#[test]
fn init_does_not_break_a_parent_cargo_workspace() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let outer = project.path().join("Cargo.toml");
    let member = project.path().join("crates/one");
    write(
        &member.join("Cargo.toml"),
        "[package]\nname = \"one\"\nversion = \"0.1.0\"\n",
    );
    write(&member.join("src/lib.rs"), "");
    let metadata = || {
        let args = ["metadata", "--no-deps", "--format-version", "1"];
        program("cargo", &member, &args).output().unwrap()
    };
    let course = project.course_dir();
    let init = |dir: &str| {
        let args = ["init", dir, "--no-git", "--track", course.to_str().unwrap()];
        let mut command = project.command(&args);
        command.current_dir(project.path()).output().unwrap()
    };
    for members in ["crates/*", "./*/*", "crates/[n-p]*"] {
        write(&outer, &format!("[workspace]\nmembers = [{members:?}]\n"));
        let rejected = init("crates/ours");
        assert_eq!(rejected.status.code(), Some(2), "{members}");
        let message = stderr(&rejected);
        assert!(
            message.contains(members) && message.contains("\"crates/ours\" to `exclude`"),
            "{message}"
        );
        assert!(!project.path().join("crates/ours").exists());
    }
    // Follow the advice in the error message.
    write(
        &outer,
        "[workspace]\nmembers = [\"crates/*\"]\nexclude = [\"crates/ours\"]\n",
    );
    for dir in ["crates/ours", "beside"] {
        let init_output = init(dir);
        assert!(
            init_output.status.success(),
            "{dir}: {}",
            stderr(&init_output)
        );
        let output = metadata();
        assert!(output.status.success(), "{dir}: {}", stderr(&output));
        let args = ["metadata", "--no-deps", "--format-version", "1"];
        succeeds(program("cargo", &project.path().join(dir), &args));
    }
}

#[test]
fn init_ignores_git_environment_variables() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::course(&[Exercise::answer("first")]);
    let other = project.path().join("other.git");
    let mut command = project.command(&["init", "mine", "--track", "track"]);
    let init_output = command
        .current_dir(project.path())
        .env("GIT_DIR", &other)
        .env("GIT_WORK_TREE", project.path())
        .env("GIT_INDEX_FILE", project.path().join("index"))
        .output()
        .unwrap();
    assert!(
        stdout(&init_output).contains("a Git repository"),
        "{init_output:?}"
    );
    assert!(project.path().join("mine/.git/HEAD").is_file());
    assert!(!other.exists());
}

#[cfg(unix)]
#[test]
fn a_failed_init_keeps_existing_files() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let dir = project.workspace();
    write(&dir.join("notes.txt"), "mine");
    assert_eq!(project.init(&[]).status.code(), Some(2));
    assert_eq!(fs::read_dir(&dir).unwrap().count(), 1);
    fs::remove_dir_all(&dir).unwrap();
    // Fail partway through: the exercises get written, but their group has no manifest.
    write(&dir.join(".git/config"), "mine");
    let info = project.course_dir().join("info.toml");
    let valid = fs::read_to_string(&info).unwrap();
    write(
        &info,
        &format!("{valid}[[group]]\nname = 'core'\nabout = ''\ncrates = ['gone']"),
    );
    assert!(!project.init(&[]).status.success());
    assert_eq!(fs::read_to_string(dir.join(".git/config")).unwrap(), "mine");
    assert_eq!(fs::read_dir(&dir).unwrap().count(), 1);
    write(&info, &valid);
    // A dangling symlink must not be removed either.
    fs::remove_dir_all(&dir).unwrap();
    std::os::unix::fs::symlink("nowhere", &dir).unwrap();
    assert!(!project.init(&[]).status.success());
    assert!(dir.is_symlink());
}

/// An `flock` that always fails, as it does on some network file systems.
#[cfg(target_os = "linux")]
const NO_LOCKS: &str = "#[unsafe(no_mangle)]\nextern \"C\" fn flock(_: i32, _: i32) -> i32 {\n    unsafe extern \"C\" { fn __errno_location() -> *mut i32; }\n    unsafe { *__errno_location() = ERROR };\n    -1\n}\n";

#[cfg(target_os = "linux")]
#[test]
fn a_file_system_without_locks_works_and_warns_once() {
    for (name, error) in [("ENOLCK", "37"), ("EOPNOTSUPP", "95")] {
        let project = project();
        let source = project.path().join("no_locks.rs");
        write(&source, &NO_LOCKS.replace("ERROR", error));
        let args = [
            "--edition=2024",
            "--crate-type=cdylib",
            "-Cpanic=abort",
            "no_locks.rs",
        ];
        succeeds(program("rustc", project.path(), &args));
        project.solve("first");
        let run = || {
            let mut command = project.command(&["run", "first"]);
            let preload = project.path().join("libno_locks.so");
            let output = command.env("LD_PRELOAD", preload).output().unwrap();
            assert_eq!(output.status.code(), Some(0), "{name}: {}", stderr(&output));
            stdout(&output) + &stderr(&output)
        };
        let warning = "this file system does not support locks";
        assert!(run().contains(warning), "{name}");
        assert!(!run().contains(warning), "{name}: the warning was repeated");
        assert!(project.is_done("first"));
    }
}

#[test]
fn the_commands_in_agents_md_work() {
    let project = project();
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let section = "section = [{ id = 'intro', title = 'x', minutes = 5, core = ['first'] }]";
    write(
        &course.join("info.toml"),
        &info.replace("exercises = [\"first\"]", section),
    );
    write(&course.join("exercises/01_basics/intro.md"), "# Basics\n");
    let text = fs::read_to_string(project.workspace().join("AGENTS.md")).unwrap();
    let rows = text.lines().filter(|line| line.starts_with('|'));
    let commands = Vec::from_iter(rows.filter_map(|row| row.split('`').nth(1)));
    let expected = ["first/first.rs", "Basics", "TODO: step 1", "Look at first."];
    assert_eq!(commands.len(), expected.len(), "{text}");
    for (command, expected) in commands.into_iter().zip(expected) {
        let output = project.run(&Vec::from_iter(command.split(' ').skip(1)));
        assert!(stdout(&output).contains(expected), "{command}: {output:?}");
    }
}

#[test]
fn agents_md_is_never_exported_overwritten_or_restored() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let path = project.workspace().join("AGENTS.md");
    assert!(project.run(&["export", "first", "../out"]).status.success());
    assert!(path.exists() && !project.path().join("out/AGENTS.md").exists());

    write(&path, "My rules.\n");
    project.write_course(&["first", "second"].map(Exercise::answer));
    assert!(project.run(&["update"]).status.success());
    assert_eq!(fs::read_to_string(&path).unwrap(), "My rules.\n");

    fs::remove_file(&path).unwrap();
    project.write_course(&["first", "second", "third"].map(Exercise::answer));
    assert!(project.run(&["update"]).status.success());
    assert!(project.run(&["progress"]).status.success());
    assert!(project.file("third").exists() && !path.exists());
}
