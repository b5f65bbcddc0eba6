//! Tests the README and the Git history of an exported project.

use std::fs;
use std::sync::LazyLock;

use backlings_course::Course;
use backlings_course::project::export::{FORMER_HASHES, README_TEMPLATE};

use super::fixture::export::{IDENTITY, assert_log, exit_with, export, export_command, git};
use super::fixture::released::released_workspace;
use super::fixture::trees::chmod;
use super::fixture::{pass, stage_of};
use crate::support::{TestProject, assert_has, skip_without_git, stderr, stdout, write};

#[test]
fn naming_the_project_suggests_the_stage_that_the_learner_has_reached() {
    let project = TestProject::with_script_project();
    pass(&project, "one", "one");
    let error = project.fail(2, &["export", "counter", "../out"]);
    assert_has(&error, "one of its stages instead, such as two");
}

#[test]
fn beside_the_workspace_the_destination_is_shown_as_typed() {
    let project = TestProject::with_script_project();
    let export = |code| {
        let mut command = project.command(&["-C", "workspace", "export", "one"]);
        command.arg("projects/counter").current_dir(project.path());
        let output = command.output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{}", stderr(&output));
        output
    };

    let copied = stdout(&export(0));
    assert_has(&copied, "workspace/projects/counter to projects/counter.");

    let error = stderr(&export(2));
    assert_has(&error, "projects/counter is not empty");
    assert!(!error.contains("workspace/projects"), "{error}");
}

#[test]
fn each_stage_gets_a_commit_that_says_whose_code_it_is() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    assert_log(&project, &["Add the project"]);
    project.succeed(&["solution", "one", "--spoil", "--take"]);
    project.succeed(&["reset", "one"]);
    write(&project.own("key.pem"), "secret");
    pass(&project, "one", "my one");
    project.succeed(&["solution", "two", "--spoil", "--take"]);
    assert_log(
        &project,
        &["Passes the stage one", "Continue from the reference"],
    );

    write(&project.own(".gitignore"), "*.pem\n");
    pass(&project, "two", "one two, edited");
    pass(&project, "three", "one two three");
    pass(&project, "one", "one two three four");
    let dir = assert_log(
        &project,
        &[
            "Passes the stage one",
            "(reference solution)",
            "Passes the stage three",
            "changes since",
        ],
    );
    assert_has(&git(&dir, "show main~3:main.sh"), "my one");
    assert!(!git(&dir, "log --name-only").contains("key.pem"));

    for saved in ["attempts", "starts/two", "packed"] {
        fs::remove_dir_all(project.workspace().join(".backlings").join(saved)).unwrap();
    }
    assert_has(&export(&project).1, "no longer saved: one, three");
}

#[test]
fn an_export_names_the_stages_that_came_from_the_reference() {
    let project = TestProject::with_script_project();
    pass(&project, "one", "my one");
    let own = project.succeed(&["export", "one", "../own"]);
    assert!(!own.contains("reference"), "{own}");

    project.succeed(&["solution", "two", "--spoil", "--take"]);
    let taken = project.succeed(&["export", "two", "../taken"]);
    assert_has(&taken, "Stages with the reference's code: one, two");
}

#[test]
fn a_regression_pass_gets_no_commit_and_does_not_undo_a_take() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    project.succeed(&["solution", "two", "--spoil", "--take"]);
    pass(&project, "two", "one two, edited");
    assert_log(&project, &["(reference solution)"]);
    assert!(!export(&project).1.contains("no longer saved"));

    for saved in ["attempts", "starts", "packed"] {
        fs::remove_dir_all(project.workspace().join(".backlings").join(saved)).unwrap();
    }
    assert_log(&project, &["Add the project (includes reference code)"]);
}

#[test]
fn a_change_of_language_is_not_credited_to_the_learner() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    pass(&project, "one", "my one");
    project.succeed(&["reset", "two", "--language=rust"]);
    let dir = assert_log(
        &project,
        &["Passes the stage one", "Continue from the reference"],
    );
    assert!(!git(&dir, "ls-files").contains("main.sh"));
}

#[test]
fn an_old_pass_keeps_its_date_but_not_its_secrets_whatever_git_is_set_to_do() {
    if skip_without_git() {
        return;
    }
    let project = released_workspace();
    project.succeed(&["restore", "one"]);
    let (hooks, elsewhere) = (
        project.path().join("hooks"),
        project.path().join("elsewhere"),
    );
    write(&hooks.join("reference-transaction"), "#!/bin/sh\nexit 1\n");
    chmod(&hooks.join("reference-transaction"), 0o755);
    let settings = format!(
        "{IDENTITY}[core]\nhooksPath = {hooks:?}\n[commit]\ngpgSign = true\n[gpg]\nprogram = false\n"
    );
    let (mut command, dir) = export_command(&project, &settings);
    command.envs(["GIT_DIR", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY"].map(|it| (it, &elsewhere)));
    exit_with(0, command.env("GIT_COMMITTER_DATE", "2001-01-01T00:00:00Z"));
    assert_eq!(
        git(&dir, "log --format=%an,%ce,%ai,%cs --name-only"),
        "Ada,ada@example.com,2026-12-27 23:46:57 +0000,2026-12-27\n\n.gitignore\nbacklings.toml\nmain.sh"
    );
    assert!(!elsewhere.exists());
}

#[test]
fn nothing_is_written_without_git_an_identity_or_an_empty_repository() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_project();
    assert_has(
        &project.fail(2, &["export", "plain", "../out", "--history"]),
        "isn't a stage",
    );
    let (mut command, dir) = export_command(&project, "");
    assert_has(&exit_with(3, &mut command), "user.email");
    assert_has(&exit_with(3, command.env("PATH", &dir)), "install Git");
    assert!(!dir.exists());

    let (mut command, dir) = export_command(&project, IDENTITY);
    git(project.path(), "init -b trunk out");
    git(&dir, "commit --allow-empty -m mine");
    assert_has(&exit_with(2, &mut command), "already has commits");
    git(&dir, "update-ref -d HEAD");
    exit_with(0, &mut command);
    assert_eq!(git(&dir, "log --format=%s trunk"), "Add the project");
}

#[test]
fn what_the_workspaces_git_ignores_is_left_out_and_named() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    for name in ["db/schema.sql", "secret.json", "kept.json"] {
        write(&project.own(name), "text");
    }
    pass(&project, "one", "one");
    git(&project.workspace(), "init");
    write(
        &project.workspace().join(".git/info/exclude"),
        "/projects/*/secret.json\n",
    );
    let ignore = project.path().join("ignore");
    write(&ignore, "*.sql\n");
    let settings = format!("{IDENTITY}[core]\nexcludesFile = {ignore:?}\n");
    let expect_note = || {
        let (mut command, dir) = export_command(&project, &settings);
        assert_has(&exit_with(0, &mut command), "them: db/schema.sql");
        assert!(!dir.join("db/schema.sql").exists() && !dir.join("secret.json").exists());
        assert!(dir.join("kept.json").exists());
        let committed = git(&dir, "log --name-only");
        assert!(!committed.contains("schema.sql") && !committed.contains("secret.json"));
    };
    expect_note();
    for args in ["init", "add main.sh", "commit -m mine"] {
        git(&project.own(""), args);
    }
    expect_note();
}

#[test]
fn the_identity_for_the_new_directory_applies_unless_the_workspace_has_its_own() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    let public = "[user]\nname = Ada\nemail = public@example.com\n";
    write(&project.path().join("public"), public);
    let conditional = "[includeIf \"gitdir:out/\"]\npath = public\n";
    let author = |settings: &str| {
        let (mut command, dir) = export_command(&project, settings);
        exit_with(0, &mut command);
        git(&dir, "log --format=%ae")
    };
    for settings in [conditional, &format!("{IDENTITY}{conditional}")] {
        assert_eq!(author(settings), "public@example.com");
    }
    for args in ["init", "config user.email local@example.com"] {
        git(&project.workspace(), args);
    }
    assert_eq!(author(IDENTITY), "local@example.com");
}

#[test]
fn the_projects_own_repository_is_copied() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    let own = project.own("");
    write(&project.own(".env"), "A=1\n");
    // Like a submodule's, this repository is stored elsewhere.
    for args in [
        "init -b trunk --separate-git-dir ../../../store",
        "add .",
        "commit -m mine",
        "tag v1",
    ] {
        git(&own, args);
    }
    write(&project.own(".gitignore"), ".env\n");
    write(&project.own(".env"), "A=2\n");
    for (checkout, branch) in [("trunk", "trunk"), ("--detach", "backlings-export")] {
        git(&own, &format!("checkout {checkout}"));
        let (dir, output) = export(&project);
        assert_has(&output, "before you publish: .env");
        assert_has(&output, "AGENTS.md");
        assert_eq!(
            git(&dir, "rev-parse HEAD v1"),
            git(&own, "rev-parse HEAD v1")
        );
        assert_eq!(
            git(&dir, "status -sb"),
            format!("## {branch}\n D .vscode/settings.json\n D AGENTS.md\n?? .gitignore")
        );
        assert!(dir.join(".git").is_dir());
    }
}

#[test]
fn a_worktree_is_copied_unless_it_belongs_to_the_workspace() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::with_script_project();
    let other = project.path().join("other");
    for (repository, message) in [(project.workspace(), "Add the project"), (other, "private")] {
        write(&repository.join("notes"), "");
        for args in ["init", "add notes", "commit -m private"] {
            git(&repository, args);
        }
        assert_log(&project, &["Add the project"]);
        fs::remove_dir_all(project.own("")).unwrap();
        git(&repository, "worktree add ../workspace/projects/counter");
        assert_log(&project, &[message]);
    }
}

/// The README of the first release's Go starter.
const RELEASED_README: &str = "# Conduit

Conduit is the backend of a blogging site, where users publish articles, comment
on them and follow each other. Its HTTP API comes from the
[RealWorld](https://github.com/realworld-apps/realworld) project.

## Running it

You need Go 1.24 or newer.

```sh
go run .
```
";

fn exported_readme(project: &TestProject) -> String {
    let dir = tempfile::tempdir().unwrap();
    project.succeed(&["export", "conduit_health", dir.path().to_str().unwrap()]);
    fs::read_to_string(dir.path().join("README.md")).unwrap()
}

/// Creates a small course with the names of Conduit's stages, and with its README template.
fn with_conduits_template() -> TestProject {
    static OFFICIAL: LazyLock<Course> = LazyLock::new(|| backlings::official::course().unwrap());
    let conduit = OFFICIAL.stages("conduit");
    let names = Vec::from_iter(conduit.iter().map(|it| it.name.as_str()));
    let mut stages = Vec::from_iter((0..names.len()).map(|at| stage_of("conduit", &names, at)));
    for name in [README_TEMPLATE, FORMER_HASHES] {
        let text = OFFICIAL.export_file(conduit[0], name).unwrap().unwrap();
        stages[0].files.push((name.into(), text));
    }
    let project = TestProject::course(&stages);
    let info = project.course_dir().join("info.toml");
    let table = "[[project]]\nname = 'conduit'\nlanguages = ['rust', 'sh']\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + table));
    let output = project.init(&[]);
    assert!(output.status.success(), "init: {}", stderr(&output));
    project
}

#[test]
fn conduits_readme_follows_the_stage_that_the_code_has_reached() {
    let project = TestProject::official(&["--minimal"]);
    for (stage, present, absent) in [
        ("conduit_game_day", "export DATABASE_URL=", "DATA_DIR"),
        ("conduit_tokens", "export TOKEN_SECRET=", "/api/articles"),
    ] {
        project.succeed(&["solution", stage, "--spoil", "--take"]);
        let text = exported_readme(&project);
        assert_has(&text, present);
        assert_has(&text, "reference solution");
        assert!(!text.contains(absent) && !text.contains("<!--"), "{text}");
    }

    // The first release only logged that the solution was shown.
    let history = project.workspace().join(".backlings/history.jsonl");
    let log = fs::read_to_string(&history).unwrap();
    let released = log.split_inclusive('\n').filter(|it| !it.contains("take"));
    write(&history, &released.collect::<String>());
    let text = exported_readme(&project);
    assert_has(&text, "/api/users/login");
    assert_has(&text, "written in Rust with axum.");
}

#[test]
fn conduits_readme_names_the_framework_and_the_commands_unless_it_is_the_learners_own() {
    let project = with_conduits_template();
    let own = project.workspace().join("projects/conduit");
    fs::remove_file(own.join("Cargo.toml")).unwrap();
    for (manifest, text, framework) in [
        ("requirements.txt", "flask==3\n# not django\n", "Flask"),
        ("requirements.txt", "flask==3\r\nDjango>=5\r\n", "Django"),
        (
            "pyproject.toml",
            "dependencies = [\"fastapi[all]\"]",
            "FastAPI",
        ),
        ("go.mod", "require github.com/gin-gonic/gin v1.10.0", "Gin"),
        ("package.json", "{\"express\": \"5\"}", "Express"),
    ] {
        write(&own.join(manifest), text);
        let text = exported_readme(&project);
        assert_has(&text, &format!("with {framework}."));
        assert_eq!(text.matches("It is written").count(), 1, "{text}");
        fs::remove_file(own.join(manifest)).unwrap();
    }

    write(
        &own.join("backlings.toml"),
        r#"start = ["./run", "it's {{test}}"]"#,
    );
    write(
        &own.join("README.md"),
        &format!("\u{feff}{RELEASED_README}").replace('\n', "\r\n"),
    );
    assert_has(&exported_readme(&project), r"./run 'it'\''s {{test}}'");
    let edited = format!("{RELEASED_README}My design.\n");
    write(&own.join("README.md"), &edited);
    assert_eq!(exported_readme(&project), edited);
}
