//! Chooses among the files of a submission that could be the answer to an exercise.

use super::names::{canonical, directories, extension, is_portable, split};
use super::snapshot::{self, Reviews};
use super::target::{Target, text, under};
use super::text::declares_module;
use super::{Answer, Finder, Finding, ReviewFlag};
use crate::extract::{Contents, Found, INSIDE};
use crate::verdict::GradeVerdict;

/// With more candidates than this, the choice is left to the teacher.
const MAX_CANDIDATES: usize = 32;

/// The files of one attempt, sorted by the exercise they could belong to.
pub(super) struct Attempt<'f> {
    finder: &'f Finder<'f>,
    contents: &'f Contents,
    /// The files that each assigned exercise can claim by their paths.
    claimed: Vec<Vec<&'f Found>>,
    /// The student's source files that no exercise can claim by their paths, and their text.
    unclaimed: Vec<(&'f Found, String)>,
    reviews: Reviews<'f>,
}

/// Why a file could be the answer, from the strongest reason to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    ExactName,
    SimilarName,
    Contents,
}

#[derive(Clone, Copy)]
struct Candidate<'f> {
    file: &'f Found,
    evidence: Evidence,
}

impl<'f> Attempt<'f> {
    pub(super) fn new(finder: &'f Finder<'f>, contents: &'f Contents) -> Self {
        let mut claimed = vec![Vec::new(); finder.targets.len()];
        let mut unclaimed = Vec::new();
        for found in &contents.found {
            let path = found.path.to_lowercase();
            let owners = finder.owners(&path);
            if owners.is_empty() && finder.is_unclaimed_source(&path) {
                let code = text(found);
                if !finder.provided.contains(code.as_bytes()) {
                    unclaimed.push((found, code));
                }
            }
            for owner in owners {
                claimed[owner].push(found);
            }
        }
        Self {
            finder,
            contents,
            claimed,
            unclaimed,
            reviews: Reviews::read(&contents.found),
        }
    }

    /// Finds the answer to the assigned exercise at `index`.
    pub(super) fn find(&self, index: usize) -> Finding {
        let target = &self.finder.targets[index];
        let named = self.by_name(index);
        let similar = self.by_contents(index);
        let mut finding = self
            .set_aside(target, &named)
            .or_else(|| self.choose(target, &named))
            .or_else(|| {
                target
                    .equivalents
                    .iter()
                    .find_map(|it| self.in_equivalent(it))
            })
            .or_else(|| self.choose(target, &similar))
            .unwrap_or_else(|| self.unattempted(index, &named));
        if let Ok(answer) = &finding.answer
            && let Some(others) = passed_over(target, answer, &similar)
        {
            finding.note(ReviewFlag::UnlessPassed, format!("did not use {others}"));
        }
        if let Ok(answer) = &finding.answer
            && let Some(files) = self.left_out(target, answer)
        {
            let note = format!("skipped {files} (a colon isn't allowed in an exercise's files)");
            finding.note(ReviewFlag::UnlessPassed, note);
        }
        if let Some(warnings) = self.contents.describe_warnings() {
            finding.note(ReviewFlag::UnlessPassed, warnings);
        }
        if let Some(hidden) = self.contents.describe_hidden() {
            finding.note(ReviewFlag::Never, hidden);
        }
        finding
    }

    /// Finds an answer to an equivalent version, which only its directory can identify.
    fn in_equivalent(&self, version: &Target<'_>) -> Option<Finding> {
        let files = self.contents.found.iter().filter(|file| {
            split(&file.path).1.eq_ignore_ascii_case(version.main())
                && version.is_in_subdirectory(&file.path)
        });
        let evidence = Evidence::ExactName;
        let named = Vec::from_iter(files.map(|file| Candidate { file, evidence }));
        self.set_aside(version, &named)
            .or_else(|| self.choose(version, &named))
    }

    /// Lists the files in an answer's directory that were left out because of their names.
    fn left_out(&self, target: &Target<'_>, answer: &Answer) -> Option<String> {
        let dir = split(&answer.path).0;
        let files = under(&self.contents.found, dir).iter().filter(|file| {
            file.path != answer.path
                && target.encloses(&file.path)
                && !is_portable(&file.path[dir.len()..])
        });
        Some(paths(files)).filter(|paths| !paths.is_empty())
    }

    fn by_name(&self, index: usize) -> Vec<Candidate<'f>> {
        let target = &self.finder.targets[index];
        let mains = target.main_names();
        let candidates = self.claimed[index].iter().filter_map(|&file| {
            let name = split(&file.path).1;
            let evidence = if mains.iter().any(|main| main.eq_ignore_ascii_case(name)) {
                Evidence::ExactName
            } else if mains.iter().any(|main| canonical(main) == canonical(name)) {
                Evidence::SimilarName
            } else {
                return None;
            };
            (target.encloses(&file.path) || !self.belongs_elsewhere(target, file))
                .then_some(Candidate { file, evidence })
        });
        candidates.collect()
    }

    /// Returns whether a file with the right name is really part of another exercise's answer.
    fn belongs_elsewhere(&self, target: &Target<'_>, file: &Found) -> bool {
        let (dir, name) = split(&file.path);
        let parent = directories(&file.path).next().unwrap_or_default();
        let module = name.trim_end_matches(".rs");
        let is_module = self.finder.exercises.contains_key(parent)
            && under(&self.contents.found, &format!("{dir}{parent}.rs"))
                .first()
                .is_some_and(|main| declares_module(&text(main), module));
        is_module
            || self
                .rivals(target)
                .any(|rival| rival.signature.matches(&text(file)))
                && !target.signature.matches(&text(file))
    }

    /// Returns the other assigned exercises whose main file has the same name.
    fn rivals(&self, target: &Target<'_>) -> impl Iterator<Item = &Target<'f>> {
        let indexes = self.finder.by_main.get(&canonical(target.main()));
        let all = indexes
            .into_iter()
            .flatten()
            .map(|&index| &self.finder.targets[index]);
        all.filter(|other| other.exercise.name != target.exercise.name)
    }

    fn by_contents(&self, index: usize) -> Vec<Candidate<'f>> {
        let target = &self.finder.targets[index];
        let has_type = |file: &Found| {
            has_extension(file, extension(target.main())) || has_extension(file, "txt")
        };
        let matches = |file: &Found, text: &str| has_type(file) && target.signature.matches(text);
        let is_provided = |file: &Found| {
            let name = canonical(split(&file.path).1);
            let mut provided = target.exercise.files.iter().chain(&target.exercise.given);
            provided.any(|it| canonical(it) == name)
        };
        let own = self.claimed[index].iter().copied().filter(|file| {
            target.encloses(&file.path) && !is_provided(file) && matches(file, &text(file))
        });
        let others = self
            .unclaimed
            .iter()
            .filter(|(file, text)| matches(file, text));
        let files = own.chain(others.map(|(file, _)| *file));
        files
            .map(|file| Candidate {
                file,
                evidence: Evidence::Contents,
            })
            .collect()
    }

    /// Returns the saved answer to an exercise that the student is in the middle of reviewing.
    fn set_aside(&self, target: &Target<'_>, named: &[Candidate<'_>]) -> Option<Finding> {
        let path = &named.iter().min_by_key(|it| it.rank(target))?.file.path;
        if !self.reviews.contains(target, path) {
            return None;
        }
        let answer = snapshot::last_pass(target, path, &self.contents.found)?;
        let note = format!(
            "a review is in progress, so the saved answer {} was used",
            answer.path
        );
        let mut finding = Finding::new(Ok(answer));
        finding.note(ReviewFlag::UnlessPassed, note);
        Some(finding)
    }

    /// Chooses the best candidate that isn't the starting code.
    fn choose(&self, target: &Target<'_>, candidates: &[Candidate<'_>]) -> Option<Finding> {
        let mut candidates = candidates.to_vec();
        candidates.sort_by_key(|it| it.rank(target));
        let too_many = candidates.len() > MAX_CANDIDATES;
        candidates.truncate(MAX_CANDIDATES);
        let mut edited: Vec<(Candidate<'_>, String)> = Vec::new();
        let (mut best, mut stub) = (None, None);
        for candidate in candidates {
            let sources = target.sources(candidate.file, &self.contents.found);
            let text = text(candidate.file);
            if sources.as_ref().is_ok_and(|it| target.is_stub(it)) {
                stub.get_or_insert(candidate);
            } else if edited.iter().all(|(_, other)| *other != text) {
                best.get_or_insert(sources);
                edited.push((candidate, text));
            }
        }
        let (sources, (first, _)) = (best?, edited.first()?);
        let (tied, weaker): (Vec<_>, Vec<_>) = edited
            .iter()
            .map(|(it, _)| *it)
            .partition(|it| it.rank(target) == first.rank(target));
        if tied.len() > 1 {
            let reason = format!(
                "{} differ; keep only the one to grade",
                paths(tied.iter().map(|it| it.file))
            );
            return Some(Finding::unreadable(reason));
        }
        let path = first.file.path.clone();
        let mut finding = match sources {
            Ok(sources) => Finding::new(Ok(Answer {
                path: path.clone(),
                version: target.exercise.language(),
                sources,
            })),
            Err(reason) => return Some(Finding::unreadable(reason)),
        };
        let rival = self.rivals(target).next();
        let (flag, remark) = if !weaker.is_empty() {
            let others = paths(weaker.iter().map(|it| it.file));
            (ReviewFlag::Always, format!(", which differs from {others}"))
        } else if too_many {
            let remark = format!(", one of more than {MAX_CANDIDATES} copies");
            (ReviewFlag::Always, remark)
        } else if first.evidence == Evidence::Contents {
            let remark = " because its contents match the exercise";
            (ReviewFlag::UnlessPassed, remark.into())
        } else if let Some(rival) = rival.filter(|_| !target.encloses(&path)) {
            let remark = format!(", which could also be meant for {}", rival.exercise.name);
            (ReviewFlag::UnlessPassed, remark)
        } else if let Some(stub) = stub.filter(|it| it.rank(target) <= first.rank(target)) {
            let remark = format!(" instead of the starting code in {}", stub.file.path);
            (ReviewFlag::UnlessPassed, remark)
        } else if first.evidence == Evidence::SimilarName {
            (ReviewFlag::Never, String::new())
        } else {
            return Some(finding);
        };
        finding.note(flag, format!("used {path}{remark}"));
        Some(finding)
    }

    /// Explains why there is nothing to grade, and points out files that could be the answer.
    fn unattempted(&self, index: usize, stubs: &[Candidate<'_>]) -> Finding {
        let target = &self.finder.targets[index];
        let own = self.claimed[index]
            .iter()
            .copied()
            .filter(|file| target.encloses(&file.path));
        let mut finding = match (stubs.first(), own.clone().next()) {
            (Some(_), _) => Finding::new(Err((
                GradeVerdict::NotStarted,
                "the starting code is unchanged".into(),
            ))),
            (None, Some(_)) => {
                return Finding::unreadable(format!(
                    "found {}, but not {}",
                    paths(own),
                    target.main()
                ));
            }
            (None, None) => {
                let reason = format!(
                    "{} not found; {}",
                    target.exercise.main_path(),
                    self.contents.describe()
                );
                Finding::new(Err((GradeVerdict::Missing, reason)))
            }
        };
        let is_provided = |file: &Found| {
            let mut provided = target.exercise.files.iter().chain(&target.exercise.given);
            provided.any(|name| file.path.ends_with(name))
                || !target.exercise.runner().uses_cargo()
                    && file.path.ends_with(&target.exercise.tests_file())
                || stubs
                    .iter()
                    .take(MAX_CANDIDATES)
                    .any(|it| it.file.path == file.path)
        };
        let unknown: Vec<&Found> = own
            .filter(|file| !is_provided(file))
            .chain(self.unclaimed.iter().map(|(file, _)| *file))
            .filter(|file| has_extension(file, extension(target.main())))
            .collect();
        if !unknown.is_empty() {
            finding.note(
                ReviewFlag::Always,
                format!("did not recognize {}", paths(unknown.into_iter())),
            );
        } else if !self.contents.is_empty() && self.claimed.iter().all(Vec::is_empty) {
            finding.flag = ReviewFlag::Always;
        }
        let saved = stubs
            .first()
            .and_then(|it| snapshot::last_pass(target, &it.file.path, &self.contents.found));
        if let Some(saved) = saved {
            finding.note(
                ReviewFlag::Always,
                format!(
                    "the exercise was reset; an earlier answer is in {}",
                    saved.path
                ),
            );
        }
        finding
    }
}

impl Candidate<'_> {
    /// Lower is better: stronger evidence, then fewer enclosing archives, then a file that is in
    /// the exercise's own directory.
    fn rank(&self, target: &Target<'_>) -> (Evidence, usize, bool) {
        let path = &self.file.path;
        let in_own_dir = target.is_in_own_dir(path);
        (self.evidence, path.matches(INSIDE).count(), !in_own_dir)
    }
}

/// Lists the files that look like an answer, but are neither the starting code nor the chosen one.
fn passed_over(target: &Target<'_>, answer: &Answer, similar: &[Candidate<'_>]) -> Option<String> {
    let main = answer
        .sources
        .files
        .iter()
        .find(|it| it.name == target.main())?;
    let code = main.text();
    let others = similar.iter().map(|it| it.file).filter(|file| {
        let text = text(file);
        text != code
            && target.stub.iter().all(|stub| stub.bytes != text.as_bytes())
            && !declares_module(&code, split(&file.path).1.trim_end_matches(".rs"))
    });
    Some(paths(others)).filter(|paths| !paths.is_empty())
}

fn has_extension(file: &Found, wanted: &str) -> bool {
    extension(split(&file.path).1).eq_ignore_ascii_case(wanted)
}

/// Lists the paths of the first few files for a message.
fn paths<'f>(mut files: impl Iterator<Item = &'f Found>) -> String {
    let mut paths: Vec<String> = files
        .by_ref()
        .take(8)
        .map(|file| file.path.clone())
        .collect();
    match files.count() {
        0 => {}
        more => paths.push(format!("{more} more")),
    }
    let last = paths.pop().unwrap_or_default();
    if paths.is_empty() {
        last
    } else {
        format!("{} and {last}", paths.join(", "))
    }
}
