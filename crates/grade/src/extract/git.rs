//! Reads a submission from a bare Git repository.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Stream, Supervisor, Termination};

use super::reader::{MAX_BYTES, Reader};

const LIMITS: Limits = Limits {
    wall: Duration::from_secs(120),
    cpu: Some(Duration::from_secs(10)),
    memory: Some(1 << 30),
    file_size: None,
    kept_output: 1 << 10,
    max_output: MAX_BYTES,
};

impl Reader<'_> {
    /// Reads the files of the `HEAD` commit, or of the default branch if `HEAD` has no commits.
    pub(super) fn git(&mut self, dir: &Path, supervisor: &Supervisor) -> Result<()> {
        let list = |commit: &str| git(dir, &["ls-tree", "-rz", commit], supervisor);
        let tree = match list("HEAD") {
            Ok(tree) => tree,
            Err(error) => {
                let branch = default_branch(dir, supervisor)?.ok_or(error)?;
                let note = format!("HEAD has no commits, so the branch {branch} was used");
                self.contents.warn(note);
                list(&format!("refs/heads/{branch}"))?
            }
        };

        for line in String::from_utf8_lossy(&tree).split_terminator('\0') {
            // `100644 blob HASH<tab>PATH`
            let (metadata, path) = line.split_once('\t').unwrap_or_default();
            let hash = metadata.rsplit(' ').next().unwrap_or_default();
            let Some(path) = self.visit("", path.as_bytes())? else {
                continue;
            };

            // The modes of symbolic links and submodules start with 120 and 160.
            let is_regular_file = metadata.starts_with("100");
            if !is_regular_file {
                self.link(path)?;
                continue;
            }

            let is_needed = self.lists_and_needs(&path);
            if is_needed {
                match git(dir, &["cat-file", "blob", hash], supervisor) {
                    Ok(bytes) => self.file(path, &mut bytes.as_slice())?,
                    Err(error) => self.skip(&path, error)?,
                }
            }
        }
        Ok(())
    }
}

/// Returns the repository's only branch, or else `main` or `master`.
fn default_branch(dir: &Path, supervisor: &Supervisor) -> Result<Option<String>> {
    let args = ["for-each-ref", "--format=%(refname:strip=2)", "refs/heads"];
    let output = git(dir, &args, supervisor)?;
    let output = String::from_utf8_lossy(&output);
    let branches: Vec<&str> = output.lines().collect();

    let usual = ["main", "master"]
        .into_iter()
        .find(|it| branches.contains(it));
    match (branches.as_slice(), usual) {
        ([], _) => Ok(None),
        (&[branch], _) | (_, Some(branch)) => Ok(Some(branch.into())),
        _ => bail!(
            "HEAD has no commits; choose one of the branches {} with `git symbolic-ref`",
            branches.join(", ")
        ),
    }
}

/// Runs Git and returns its stdout. The repository's configuration is untrusted, so fetching is
/// disabled, and callers must only use commands that run no filters or hooks.
fn git(dir: &Path, args: &[&str], supervisor: &Supervisor) -> Result<Vec<u8>> {
    let all_args = ["--git-dir=.", "-c", "core.fsmonitor=false"]
        .iter()
        .chain(args);
    let env = [("GIT_ALLOW_PROTOCOL", "none"), ("GIT_CONFIG_NOSYSTEM", "1")];
    let job = Job {
        program: which::which("git").context("Git is not installed")?,
        args: all_args.map(Into::into).collect(),
        dir: dir.into(),
        env: env
            .map(|(name, value)| (name.into(), Some(value.into())))
            .into(),
        scratch: None,
        limits: LIMITS,
    };

    let mut bytes = Vec::new();
    let outcome = supervisor.run(&job, &Cancel::new(), &mut |stream, chunk| {
        if stream == Stream::Out {
            bytes.extend_from_slice(chunk);
        }
    })?;

    match outcome.termination {
        Termination::Exited(ExitKind::Code(0)) => Ok(bytes),
        Termination::Exited(_) => bail!("Git failed: {}", outcome.stderr.text().trim()),
        _ => bail!("Git exceeded a resource limit while reading the repository"),
    }
}
