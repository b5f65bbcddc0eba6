//! Converts a project's reference between the course's diffs and a Git repository that has one
//! commit for the starter and one for each stage, or for each of its parts. Authors edit the repository.

pub mod dependents;
pub mod ticket;

use std::collections::HashMap;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use backlings_base::fs_util::save;
use backlings_base::supervise::git;
use backlings_course::project::export::{FORMER_HASHES, readme_hashes};
use backlings_course::project::{patch, series};
use backlings_course::{Course, Exercise, File, Language};
use backlings_workspace::projects;

/// The subject of the first commit.
const STARTER: &str = "starter";
const AUTHOR: &str = "backlings";

/// A project's reference in one language.
pub struct Reference<'a> {
    pub course: &'a Course,
    /// The project's stages, of which only the last can be optional. There must be at least one.
    pub stages: Vec<&'a Exercise>,
    pub language: Language,
}

#[derive(Clone, PartialEq, Eq)]
struct Commit {
    author: String,
    message: String,
    files: Vec<File>,
}

impl Commit {
    fn new(message: &str, files: Vec<File>) -> Self {
        Self {
            author: AUTHOR.into(),
            message: message.into(),
            files,
        }
    }

    fn subject(&self) -> &str {
        self.message.lines().next().unwrap_or_default()
    }
}

impl Reference<'_> {
    /// Creates the repository in `dir`, which must not exist. Returns the number of stages in it.
    pub fn check_out(&self, dir: &Path) -> anyhow::Result<usize> {
        let starter = self.course.starter(self.stages[0], self.language)?;
        let mut stages = Vec::new();
        for stage in &self.stages {
            if self.course.has_reference(stage, self.language) {
                stages.push(self.commits_of(stage)?);
            }
        }

        init(dir)?;
        commit(dir, AUTHOR, STARTER, &starter)?;
        for each in stages.iter().flatten() {
            commit(dir, &each.author, &each.message, &each.files)?;
        }
        Ok(stages.len())
    }

    /// Returns the commits that the course has for a stage: one for each part, or a single one.
    fn commits_of(&self, stage: &Exercise) -> anyhow::Result<Vec<Commit>> {
        let parts = self.course.reference_after_parts(stage, self.language)?;
        if parts.is_empty() {
            let files = self.course.reference_after(stage, self.language)?;
            return Ok(vec![Commit::new(&stage.name, files)]);
        }

        let commits = parts
            .into_iter()
            .zip(1..)
            .map(|(files, number)| Commit::new(&part_subject(&stage.name, number), files));
        Ok(commits.collect())
    }

    /// Writes the diffs of the repository in `dir` to the course in `course_dir`. Returns the
    /// number of stages in the repository.
    pub fn write(&self, dir: &Path, course_dir: &Path) -> anyhow::Result<usize> {
        let commits = read_commits(dir)?;

        let mut diffs = Vec::new();
        let mut before: &[File] = &[];
        let mut remaining = commits.as_slice();
        for (name, path) in self.targets(&commits) {
            let Some(next) = remaining.first() else { break };
            let (own, later) = remaining.split_at(count_commits(name, remaining));
            let Some(last) = own.last() else {
                bail!(
                    "expected a commit with the subject \"{name}\", found \"{}\"; the repository \
                     needs one commit for the starter and then one for each stage, or \
                     \"STAGE part 1\", \"STAGE part 2\" and so on",
                    next.subject()
                );
            };

            diffs.push((path, changes(name, before, own)?));
            before = &last.files;
            remaining = later;
        }
        if let Some(extra) = remaining.first() {
            bail!("the commit \"{}\" follows the last stage", extra.subject());
        }

        let revisions: Vec<_> = commits.into_iter().map(|commit| commit.files).collect();
        self.record_former_hashes(&revisions, course_dir)?;
        for (path, diff) in &diffs {
            save(&course_dir.join(path), diff.as_bytes())?;
        }

        // The first diff is the starter's.
        Ok(diffs.len() - 1)
    }

    /// Returns the names of the starter and the stages that `commits` should have, each with the
    /// path of its diff.
    fn targets(&self, commits: &[Commit]) -> Vec<(&str, String)> {
        let starter = self.course.starter_path(self.stages[0], self.language);
        let mut targets = vec![(STARTER, starter)];

        for stage in &self.stages {
            // A side stage without a commit keeps its diff, which doesn't depend on the other files.
            let subjects = [stage.name.as_str(), &part_subject(&stage.name, 1)];
            let has_commit = commits.iter().any(|it| subjects.contains(&it.subject()));
            if !stage.is_side_stage() || has_commit {
                targets.push((&stage.name, Course::changes_path(stage, self.language)));
            }
        }
        targets
    }

    /// Records the READMEs and the code that `new_revisions` replace, because learners may still have
    /// them.
    fn record_former_hashes(
        &self,
        new_revisions: &[Vec<File>],
        course_dir: &Path,
    ) -> anyhow::Result<()> {
        let course = self.course;
        let first_stage = self.stages[0];
        let Some(mut former_hashes) = course.export_file(first_stage, FORMER_HASHES)? else {
            return Ok(());
        };

        // A new language has no diffs yet.
        let mut old_revisions = Vec::new();
        old_revisions.extend(course.starter(first_stage, self.language));
        for stage in &self.stages {
            let commits = self.commits_of(stage).unwrap_or_default();
            old_revisions.extend(commits.into_iter().map(|commit| commit.files));
        }

        let hashes = |revisions: &[Vec<File>]| {
            let mut hashes = readme_hashes(revisions);
            // The first revision is the starter, which is not a solution.
            hashes.extend(
                revisions
                    .iter()
                    .skip(1)
                    .map(|files| projects::code_hash(files)),
            );
            hashes
        };

        for hash in hashes(&old_revisions).difference(&hashes(new_revisions)) {
            if !former_hashes.contains(hash) {
                former_hashes += &format!("{hash}\n");
            }
        }
        save(
            &course_dir.join(course.export_path(first_stage, FORMER_HASHES)),
            former_hashes,
        )
    }
}

/// Returns the subject of a part's commit.
pub(crate) fn part_subject(stage: &str, number: usize) -> String {
    format!("{stage} part {number}")
}

/// Returns how many commits at the start of `commits` belong to the stage with this name.
fn count_commits(name: &str, commits: &[Commit]) -> usize {
    if commits.first().is_some_and(|first| first.subject() == name) {
        return 1;
    }

    let numbered = commits.iter().zip(1..);
    numbered
        .take_while(|(commit, number)| commit.subject() == part_subject(name, *number))
        .count()
}

/// Returns what the course stores for a stage's commits: a diff, or a series of them.
fn changes<'f>(
    name: &str,
    mut before: &'f [File],
    commits: &'f [Commit],
) -> anyhow::Result<String> {
    let mut diffs = Vec::new();
    for commit in commits {
        diffs.push(patch::diff(before, &commit.files));
        before = &commit.files;
    }

    let changes_something = diffs.iter().any(|diff| !diff.is_empty());
    ensure!(changes_something, "the commit \"{name}\" changes nothing");

    if commits[0].subject() == name {
        return Ok(diffs.concat());
    }
    Ok(series::join(&diffs))
}

/// Returns the commits of the repository in `dir`, oldest first.
fn read_commits(dir: &Path) -> anyhow::Result<Vec<Commit>> {
    // The later commits would seem to be missing.
    ensure!(
        !dir.join(".git/rebase-merge").exists(),
        "a rebase is in progress in {}; finish it with `git rebase --continue`, and run this \
         command again",
        dir.display()
    );

    let log = git::run(dir, &["log", "-z", "--reverse", "--format=%H%n%an%n%B"])?;

    let mut blobs = Blobs::new();
    let mut commits = Vec::new();
    for entry in String::from_utf8(log)?.split_terminator('\0') {
        let mut fields = entry.splitn(3, '\n').map(str::trim);
        let hash = fields.next().unwrap_or_default();
        commits.push(Commit {
            author: fields.next().unwrap_or_default().into(),
            message: fields.next().unwrap_or_default().into(),
            files: files_of(dir, hash, &mut blobs)?,
        });
    }
    Ok(commits)
}

fn init(dir: &Path) -> anyhow::Result<()> {
    ensure!(
        !dir.exists(),
        "{} already exists; choose a new directory, or add `--write` to copy its commits \
         into the course",
        dir.display()
    );
    fs::create_dir_all(dir).with_context(|| format!("cannot create {}", dir.display()))?;
    git::run(dir, &["init", "--quiet"])?;
    Ok(())
}

fn commit(dir: &Path, author: &str, message: &str, files: &[File]) -> anyhow::Result<()> {
    git::run(dir, &["rm", "-rq", "--ignore-unmatch", "."])?;
    for file in files {
        save(&dir.join(&file.name), &file.bytes)?;
    }

    git::run(dir, &["add", "--all", "--force"])?;
    let committer = ["-c", "user.name=backlings", "-c", "user.email="];
    let commit = [
        "commit",
        "-q",
        "--no-gpg-sign",
        "--no-verify",
        "--allow-empty",
    ];
    let details = ["--author", &format!("{author} <>"), "-m", message];
    git::run(dir, &[&committer[..], &commit, &details].concat())?;
    Ok(())
}

/// The contents that have been read, by their line in `git ls-tree`. Most commits share most files.
type Blobs = HashMap<String, Vec<u8>>;

fn files_of(dir: &Path, commit: &str, blobs: &mut Blobs) -> anyhow::Result<Vec<File>> {
    let tree = String::from_utf8(git::run(dir, &["ls-tree", "-rz", commit])?)?;

    let mut files = Vec::new();
    for (blob, name) in tree.split('\0').filter_map(|entry| entry.split_once('\t')) {
        if !blobs.contains_key(blob) {
            let bytes = git::run(dir, &["show", &format!("{commit}:{name}")])?;
            ensure!(
                str::from_utf8(&bytes).is_ok(),
                "{name} is not UTF-8, but a reference can only contain text files"
            );
            blobs.insert(blob.into(), bytes);
        }
        files.push(File::new(name, blobs[blob].clone()));
    }
    Ok(files)
}
