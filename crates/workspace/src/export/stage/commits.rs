//! Creates a repository with a commit for each revision of a project.

use anyhow::Context as _;
use backlings_base::text::{count, first_few};
use backlings_judge::ProjectTree;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::git::{Git, output};
use super::timeline::{Origin, Revision, Timeline};

/// Who the commits are by.
struct Identity {
    name: String,
    email: String,
}

/// Commits the timeline's revisions, and then `current` if it differs from the last one. Returns
/// sentences about the result. The working tree stays as it is.
pub(super) fn create(
    project: Git<'_>,
    export: Git<'_>,
    timeline: &Timeline<'_>,
    current: &ProjectTree,
) -> anyhow::Result<Vec<String>> {
    let mut branch = Branch {
        git: export,
        author: init_with_identity(project, export)?,
        commits: Vec::new(),
    };

    let mut last_tree = None;
    for revision in &timeline.revisions {
        let tree = branch.write_tree(&revision.tree)?;
        branch.commit(&tree, &message(revision), revision.at)?;
        last_tree = Some(tree);
    }

    let current_tree = branch.write_tree(current)?;
    if last_tree.as_ref() != Some(&current_tree) {
        branch.commit(&current_tree, &final_message(timeline), Timestamp::now())?;
    }
    let mut update_head = export.command(&["update-ref", "HEAD"]);
    output(update_head.args(branch.commits.last()))?;

    let Identity { name, email } = branch.author;
    let commits = count(branch.commits.len(), "commit");
    let mut notes = vec![format!(
        "It is a Git repository with {commits} by {name} <{email}>."
    )];
    if !timeline.lost.is_empty() {
        let lost_stages = first_few(&timeline.lost);
        notes.push(format!(
            "No commit, because the stage's code is no longer saved: {lost_stages}"
        ));
    }
    Ok(notes)
}

/// Creates the repository, and returns who its commits are by.
fn init_with_identity(project: Git<'_>, export: Git<'_>) -> anyhow::Result<Identity> {
    let had_repository = export.is_top_level();

    // Settings such as `includeIf "gitdir:..."` only apply once the repository exists.
    export.init(&[])?;

    let project_has_own_identity = project.run(&["config", "--local", "user.email"]).is_ok();
    let lookup_order = if project_has_own_identity && !had_repository {
        [project, export]
    } else {
        [export, project]
    };
    let author = lookup_order.into_iter().find_map(identity);
    author.context(
        "Git doesn't know who you are; run `git config --global user.name \"Your Name\"` and `git \
         config --global user.email you@example.com`, then export again",
    )
}

/// Returns the name and the email address that a commit in this directory would get.
fn identity(git: Git<'_>) -> Option<Identity> {
    let ident = git.run(&["var", "GIT_AUTHOR_IDENT"]).ok()?;
    let (name, rest) = ident.split_once(" <")?;
    let (email, _) = rest.split_once('>')?;

    Some(Identity {
        name: name.into(),
        email: email.into(),
    })
}

fn message(revision: &Revision<'_>) -> String {
    let name = &revision.stage.name;
    let title = &revision.stage.title;

    match revision.origin {
        Origin::Own => format!("{title}\n\nPasses the stage {name}."),
        Origin::Reference => format!(
            "{title} (reference solution)\n\nThe code for the stage {name} was taken from the \
             course."
        ),
        Origin::PartlyReference => format!(
            "{title} (includes reference code)\n\nPasses the stage {name}, continuing from the \
             course's code for its first parts."
        ),
        Origin::Takeover => format!(
            "Continue from the reference solution\n\nThis is the course's code as of the end of \
             {name}."
        ),
    }
}

/// Returns the message for the code that no stage's commit contains.
fn final_message(timeline: &Timeline<'_>) -> String {
    let revisions = &timeline.revisions;
    let subject = if revisions.is_empty() {
        "Add the project"
    } else {
        "Add the changes since the last stage"
    };
    let is_marked = |stage| revisions.iter().any(|it| it.scope.taken.contains(stage));
    if timeline.now.taken.iter().all(is_marked) {
        subject.into()
    } else {
        format!("{subject} (includes reference code)")
    }
}

/// A line of commits that no ref points to yet, so a failure leaves the repository empty.
struct Branch<'a> {
    git: Git<'a>,
    author: Identity,
    commits: Vec<String>,
}

impl Branch<'_> {
    /// Replaces the index with `files`, and returns the ID of the tree. `git add` also applies the
    /// revision's own `.gitignore` and the learner's global one, which may be all that keeps a secret
    /// out of the commit.
    fn write_tree(&self, files: &ProjectTree) -> anyhow::Result<String> {
        let dir = tempfile::tempdir().and_then(|dir| files.write(dir.path()).map(|()| dir));
        let dir = dir.context("cannot write to the temporary directory; check the free space")?;
        self.git.run(&["read-tree", "--empty"])?;
        output(
            self.git
                .command(&["add", "--all"])
                .env("GIT_WORK_TREE", dir.path()),
        )?;
        self.git.run(&["write-tree"])
    }

    fn commit(&mut self, tree: &str, message: &str, at: Timestamp) -> anyhow::Result<()> {
        let date = at
            .to_zoned(TimeZone::system())
            .strftime("@%s %z")
            .to_string();
        let mut command = self
            .git
            .command(&["commit-tree", "--no-gpg-sign", "-m", message, tree]);
        if let Some(parent) = self.commits.last() {
            command.args(["-p", parent]);
        }

        for role in ["AUTHOR", "COMMITTER"] {
            command.env(format!("GIT_{role}_NAME"), &self.author.name);
            command.env(format!("GIT_{role}_EMAIL"), &self.author.email);
            command.env(format!("GIT_{role}_DATE"), &date);
        }

        self.commits.push(output(&mut command)?);
        Ok(())
    }
}
