//! Chooses among the files of a submission that could be the answer to an exercise.

use std::collections::HashSet;

use super::catalog::Catalog;
use super::finding::{Answer, Finding};
use super::names::{canonical, directories, extension, is_portable, split};
use super::snapshot::{self, Reviews};
use super::target::{Target, text, under};
use super::text::declares_module;
use crate::extract::{Contents, Found, INSIDE};
use crate::review_flag::ReviewFlag;
use crate::verdict::GradeVerdict;

/// With more candidates than this, the choice is left to the teacher.
const MAX_CANDIDATES: usize = 32;

/// The files of one attempt, sorted by the exercise they could belong to.
pub(super) struct Attempt<'f> {
    catalog: &'f Catalog<'f>,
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

/// The candidate that is graded, and the ones that lost to it.
struct Choice<'c> {
    best: Candidate<'c>,
    /// The other edited candidates. They differ from the best one and from each other.
    others: Vec<Candidate<'c>>,
    /// The best candidate that is still the starting code.
    stub: Option<Candidate<'c>>,
    /// Whether there were too many candidates to look at them all.
    too_many: bool,
}

impl<'f> Attempt<'f> {
    pub(super) fn new(catalog: &'f Catalog<'f>, contents: &'f Contents) -> Self {
        let mut claimed = vec![Vec::new(); catalog.targets.len()];
        let mut unclaimed = Vec::new();

        for found in &contents.found {
            let path = found.path.to_lowercase();
            let owners = catalog.owners(&path);
            if owners.is_empty() && catalog.is_unclaimed_source(&path) {
                let code = text(found);
                if !catalog.provided.contains(code.as_bytes()) {
                    unclaimed.push((found, code));
                }
            }
            for owner in owners {
                claimed[owner].push(found);
            }
        }

        Self {
            catalog,
            contents,
            claimed,
            unclaimed,
            reviews: Reviews::read(&contents.found),
        }
    }

    /// Finds the answer to the assigned exercise at `index`.
    pub(super) fn find(&self, index: usize) -> Finding {
        let target = &self.catalog.targets[index];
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

        for note in self.unused_files(target, &finding, &similar) {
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

    /// Returns notes about the files that might have been meant as part of the answer.
    fn unused_files(
        &self,
        target: &Target<'_>,
        finding: &Finding,
        similar: &[Candidate<'_>],
    ) -> Vec<String> {
        let Ok(answer) = &finding.answer else {
            return Vec::new();
        };

        let mut notes = Vec::new();
        if let Some(others) = passed_over(target, answer, similar) {
            notes.push(format!("did not use {others}"));
        }
        if let Some(files) = self.left_out(target, answer) {
            notes.push(format!(
                "skipped {files} (a colon isn't allowed in an exercise's files)"
            ));
        }

        notes
    }

    /// Finds an answer to an equivalent version, which only its directory can identify.
    fn in_equivalent(&self, version: &Target<'_>) -> Option<Finding> {
        let files = self.contents.found.iter().filter(|file| {
            split(&file.path).1.eq_ignore_ascii_case(version.main())
                && version.is_in_subdirectory(&file.path)
        });
        let evidence = Evidence::ExactName;
        let named: Vec<_> = files.map(|file| Candidate { file, evidence }).collect();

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
        let target = &self.catalog.targets[index];
        let mains = target.main_names();

        let mut candidates = Vec::new();
        for &file in &self.claimed[index] {
            let (_, name) = split(&file.path);
            let evidence = if mains.iter().any(|main| main.eq_ignore_ascii_case(name)) {
                Evidence::ExactName
            } else if mains.iter().any(|main| canonical(main) == canonical(name)) {
                Evidence::SimilarName
            } else {
                continue;
            };

            if target.encloses(&file.path) || !self.belongs_elsewhere(target, file) {
                candidates.push(Candidate { file, evidence });
            }
        }

        candidates
    }

    /// Returns whether a file with the right name is really part of another exercise's answer.
    fn belongs_elsewhere(&self, target: &Target<'_>, file: &Found) -> bool {
        let matches = |target: &Target<'_>| target.signature.matches(&text(file));

        self.is_module_of_an_exercise(file)
            || (self.rivals(target).any(matches) && !matches(target))
    }

    /// Returns whether a file is in an exercise's directory, whose main file declares it as a module.
    fn is_module_of_an_exercise(&self, file: &Found) -> bool {
        let (dir, name) = split(&file.path);
        let parent = directories(&file.path).next().unwrap_or_default();
        if !self.catalog.exercises.contains_key(parent) {
            return false;
        }

        let main = under(&self.contents.found, &format!("{dir}{parent}.rs")).first();
        main.is_some_and(|main| declares_module(&text(main), name.trim_end_matches(".rs")))
    }

    /// Returns the other assigned exercises whose main file has the same name.
    fn rivals(&self, target: &Target<'_>) -> impl Iterator<Item = &Target<'f>> {
        let indexes = self.catalog.by_main.get(&canonical(target.main()));
        let all = indexes
            .into_iter()
            .flatten()
            .map(|&index| &self.catalog.targets[index]);
        all.filter(|other| other.exercise.name != target.exercise.name)
    }

    fn by_contents(&self, index: usize) -> Vec<Candidate<'f>> {
        let target = &self.catalog.targets[index];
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
        let choice = Choice::among(candidates, target, &self.contents.found)?;
        let best = choice.best;

        let mut tied = vec![best];
        tied.extend(
            choice
                .others
                .iter()
                .filter(|other| other.rank(target) == best.rank(target)),
        );
        if tied.len() > 1 {
            let files = paths(tied.iter().map(|it| it.file));
            let reason = format!("{files} differ; keep only the one to grade");
            return Some(Finding::unreadable(reason));
        }

        let sources = match target.sources(best.file, &self.contents.found) {
            Ok(sources) => sources,
            Err(reason) => return Some(Finding::unreadable(reason)),
        };
        let mut finding = Finding::new(Ok(Answer {
            path: best.file.path.clone(),
            version: target.exercise.language(),
            sources,
        }));

        if let Some((flag, remark)) = self.remark(target, &choice) {
            finding.note(flag, format!("used {}{remark}", best.file.path));
        }
        Some(finding)
    }

    /// Says why a choice isn't obvious, in words that follow the chosen file's path.
    fn remark(&self, target: &Target<'_>, choice: &Choice<'_>) -> Option<(ReviewFlag, String)> {
        let best = choice.best;

        if !choice.others.is_empty() {
            let others = paths(choice.others.iter().map(|it| it.file));
            return Some((ReviewFlag::Always, format!(", which differs from {others}")));
        }
        if choice.too_many {
            let remark = format!(", one of more than {MAX_CANDIDATES} copies");
            return Some((ReviewFlag::Always, remark));
        }

        if best.evidence == Evidence::Contents {
            let remark = " because its contents match the exercise";
            return Some((ReviewFlag::UnlessPassed, remark.into()));
        }
        if !target.encloses(&best.file.path)
            && let Some(rival) = self.rivals(target).next()
        {
            let remark = format!(", which could also be meant for {}", rival.exercise.name);
            return Some((ReviewFlag::UnlessPassed, remark));
        }
        if let Some(stub) = choice.stub
            && stub.rank(target) <= best.rank(target)
        {
            let remark = format!(" instead of the starting code in {}", stub.file.path);
            return Some((ReviewFlag::UnlessPassed, remark));
        }

        if best.evidence == Evidence::SimilarName {
            return Some((ReviewFlag::Never, String::new()));
        }
        None
    }

    /// Explains why there is nothing to grade, and points out files that could be the answer.
    fn unattempted(&self, index: usize, stubs: &[Candidate<'_>]) -> Finding {
        let target = &self.catalog.targets[index];
        let mut own = self.claimed[index].clone();
        own.retain(|file| target.encloses(&file.path));

        let mut finding = if !stubs.is_empty() {
            let reason = "the starting code is unchanged";
            Finding::new(Err((GradeVerdict::NotStarted, reason.into())))
        } else if own.is_empty() {
            let path = target.exercise.main_path();
            let reason = format!("{path} not found; {}", self.contents.describe());
            Finding::new(Err((GradeVerdict::Missing, reason)))
        } else {
            let found = paths(own.into_iter());
            return Finding::unreadable(format!("found {found}, but not {}", target.main()));
        };

        let unknown = self.unrecognized(target, own, stubs);
        if !unknown.is_empty() {
            let note = format!("did not recognize {}", paths(unknown.into_iter()));
            finding.note(ReviewFlag::Always, note);
        } else if !self.contents.is_empty() && self.claimed.iter().all(Vec::is_empty) {
            finding.flag = ReviewFlag::Always;
        }

        if let Some(stub) = stubs.first()
            && let Some(saved) = snapshot::last_pass(target, &stub.file.path, &self.contents.found)
        {
            let note = format!(
                "the exercise was reset; an earlier answer is in {}",
                saved.path
            );
            finding.note(ReviewFlag::Always, note);
        }

        finding
    }

    /// Returns the student's files that have the main file's type, among those in the exercise's
    /// directory (`own`) and those that no exercise claims.
    fn unrecognized(
        &self,
        target: &Target<'_>,
        own: Vec<&'f Found>,
        stubs: &[Candidate<'_>],
    ) -> Vec<&'f Found> {
        let exercise = target.exercise;
        let is_provided = |path: &str| {
            let mut names = exercise.files.iter().chain(&exercise.given);
            let mut stubs = stubs.iter().take(MAX_CANDIDATES);
            let is_tests =
                !exercise.runner().uses_cargo() && path.ends_with(&exercise.tests_file());

            is_tests
                || names.any(|name| path.ends_with(name))
                || stubs.any(|stub| stub.file.path == path)
        };

        own.into_iter()
            .filter(|file| !is_provided(&file.path))
            .chain(self.unclaimed.iter().map(|(file, _)| *file))
            .filter(|file| has_extension(file, extension(target.main())))
            .collect()
    }
}

impl<'c> Choice<'c> {
    /// Ranks the candidates among `all` files. Returns `None` if none of them has been edited.
    fn among(candidates: &[Candidate<'c>], target: &Target<'_>, all: &[Found]) -> Option<Self> {
        let mut ranked = candidates.to_vec();
        ranked.sort_by_key(|it| it.rank(target));
        ranked.truncate(MAX_CANDIDATES);

        let mut stub = None;
        let mut edited = Vec::new();
        let mut seen_texts = HashSet::new();
        for candidate in ranked {
            let sources = target.sources(candidate.file, all);
            if sources.is_ok_and(|sources| target.is_stub(&sources)) {
                stub.get_or_insert(candidate);
            } else if seen_texts.insert(text(candidate.file)) {
                edited.push(candidate);
            }
        }

        let (&best, others) = edited.split_first()?;
        Some(Self {
            best,
            others: others.to_vec(),
            stub,
            too_many: candidates.len() > MAX_CANDIDATES,
        })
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
