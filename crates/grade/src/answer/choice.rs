//! Chooses among the files of a submission that could be the answer to an exercise.

use std::collections::HashSet;

use backlings_base::text::and_list;

use super::catalog::Catalog;
use super::finding::{Answer, Finding};
use super::names::{canonical, directories, extension, is_portable, split};
use super::snapshot::{self, Reviews};
use super::target::{Target, text, under};
use super::text::declares_module;
use super::unopened::is_unopened;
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
    /// Assigns each file to the exercises that its path points to, and keeps the student's other source
    /// files as unclaimed.
    pub(super) fn new(catalog: &'f Catalog<'f>, contents: &'f Contents) -> Self {
        let mut claimed = vec![Vec::new(); catalog.targets.len()];
        let mut unclaimed = Vec::new();

        for file in &contents.found {
            let path = file.path.to_lowercase();
            let owners = catalog.owners(&path);
            if owners.is_empty() && catalog.is_unclaimed_source(&path) {
                let code = text(file);
                if !catalog.provided.contains(code.as_bytes()) {
                    unclaimed.push((file, code));
                }
            }
            for owner in owners {
                claimed[owner].push(file);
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
        let name_matches = self.by_name(index);
        let content_matches = self.by_contents(index);

        let mut finding = match self.find_answer(target, &name_matches, &content_matches) {
            Some(finding) => finding,
            None => self.unattempted(index, &name_matches),
        };

        for note in self.unused_files(target, &finding, &content_matches) {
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

    /// Looks for an answer in each place in turn, from the most reliable to the least.
    fn find_answer(
        &self,
        target: &Target<'_>,
        name_matches: &[Candidate<'_>],
        content_matches: &[Candidate<'_>],
    ) -> Option<Finding> {
        if let Some(finding) = self.answer_saved_for_review(target, name_matches) {
            return Some(finding);
        }
        if let Some(finding) = self.choose(target, name_matches) {
            return Some(finding);
        }
        for version in &target.equivalents {
            if let Some(finding) = self.in_equivalent(version) {
                return Some(finding);
            }
        }
        self.choose(target, content_matches)
    }

    /// Returns notes about the files that might have been meant as part of the answer.
    fn unused_files(
        &self,
        target: &Target<'_>,
        finding: &Finding,
        content_matches: &[Candidate<'_>],
    ) -> Vec<String> {
        let Ok(answer) = &finding.answer else {
            return Vec::new();
        };

        let mut notes = Vec::new();
        if let Some(files) = passed_over(target, answer, content_matches) {
            notes.push(format!("did not use {files}"));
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

        self.answer_saved_for_review(version, &named)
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

    /// Returns the files whose names match the main file of the assigned exercise at `index`.
    fn by_name(&self, index: usize) -> Vec<Candidate<'f>> {
        let target = &self.catalog.targets[index];
        let main_names = target.main_names();

        let mut candidates = Vec::new();
        for &file in &self.claimed[index] {
            let (_, name) = split(&file.path);
            let is_exact = |main: &String| main.eq_ignore_ascii_case(name);
            let is_similar = |main: &String| canonical(main) == canonical(name);
            let evidence = if main_names.iter().any(is_exact) {
                Evidence::ExactName
            } else if main_names.iter().any(is_similar) {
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

    /// Returns the files that look like an answer to the assigned exercise at `index`, whatever their
    /// names. They are either in its directory or unclaimed.
    fn by_contents(&self, index: usize) -> Vec<Candidate<'f>> {
        let target = &self.catalog.targets[index];
        let has_type = |file: &Found| {
            has_extension(file, extension(target.main())) || has_extension(file, "txt")
        };
        let matches = |file: &Found, text: &str| has_type(file) && target.signature.matches(text);
        let is_provided = |file: &Found| {
            let name = canonical(split(&file.path).1);
            let mut file_names = target.exercise.files.iter().chain(&target.exercise.given);
            file_names.any(|file_name| canonical(file_name) == name)
        };

        let evidence = Evidence::Contents;
        let mut candidates = Vec::new();
        for &file in &self.claimed[index] {
            let is_added_by_student = target.encloses(&file.path) && !is_provided(file);
            if is_added_by_student && matches(file, &text(file)) {
                candidates.push(Candidate { file, evidence });
            }
        }
        for (file, code) in &self.unclaimed {
            if matches(file, code) {
                candidates.push(Candidate { file, evidence });
            }
        }
        candidates
    }

    /// Returns the saved answer to an exercise that the student is in the middle of reviewing.
    fn answer_saved_for_review(
        &self,
        target: &Target<'_>,
        named: &[Candidate<'_>],
    ) -> Option<Finding> {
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
        let mut files_in_dir = self.claimed[index].clone();
        files_in_dir.retain(|file| target.encloses(&file.path));

        let is_unopened = files_in_dir.is_empty() && is_unopened(target, self.contents);

        let mut finding = if !stubs.is_empty() {
            let reason = "the starting code is unchanged";
            Finding::new(Err((GradeVerdict::NotStarted, reason.into())))
        } else if is_unopened {
            let reason = "the exercise was never installed in this workspace";
            Finding::new(Err((GradeVerdict::NotStarted, reason.into())))
        } else if files_in_dir.is_empty() {
            let path = target.exercise.main_path();
            let reason = format!("{path} not found; {}", self.contents.describe());
            Finding::new(Err((GradeVerdict::Missing, reason)))
        } else {
            let listing = paths(files_in_dir.into_iter());
            return Finding::unreadable(format!("found {listing}, but not {}", target.main()));
        };

        let unknown_files = self.unrecognized(target, files_in_dir, stubs);
        if !unknown_files.is_empty() {
            let note = format!("did not recognize {}", paths(unknown_files.into_iter()));
            finding.note(ReviewFlag::Always, note);
        } else if !is_unopened
            && !self.contents.is_empty()
            && self.claimed.iter().all(Vec::is_empty)
        {
            // No file belongs to any assigned exercise, so the wrong work may have been submitted.
            finding.flag = ReviewFlag::Always;
        }

        if let Some(stub) = stubs.first()
            && let Some(saved_answer) =
                snapshot::last_pass(target, &stub.file.path, &self.contents.found)
        {
            let note = format!(
                "the exercise was reset; an earlier answer is in {}",
                saved_answer.path
            );
            finding.note(ReviewFlag::Always, note);
        }

        finding
    }

    /// Returns the student's files that have the main file's type, among those in the exercise's
    /// directory and those that no exercise claims.
    fn unrecognized(
        &self,
        target: &Target<'_>,
        files_in_dir: Vec<&'f Found>,
        stubs: &[Candidate<'_>],
    ) -> Vec<&'f Found> {
        let exercise = target.exercise;
        let is_provided = |path: &str| {
            let is_tests =
                !exercise.runner().uses_cargo() && path.ends_with(&exercise.tests_file());
            let mut file_names = exercise.files.iter().chain(&exercise.given);
            let has_provided_name = file_names.any(|name| path.ends_with(name));
            let is_stub = stubs
                .iter()
                .take(MAX_CANDIDATES)
                .any(|stub| stub.file.path == path);

            is_tests || has_provided_name || is_stub
        };

        let mut files = files_in_dir;
        files.retain(|file| !is_provided(&file.path));
        files.extend(self.unclaimed.iter().map(|(file, _)| *file));
        files.retain(|file| has_extension(file, extension(target.main())));
        files
    }
}

impl<'c> Choice<'c> {
    /// Ranks the candidates, which are among `all_files`. Returns `None` if none of them has been edited.
    fn among(
        candidates: &[Candidate<'c>],
        target: &Target<'_>,
        all_files: &[Found],
    ) -> Option<Self> {
        let mut ranked = candidates.to_vec();
        ranked.sort_by_key(|it| it.rank(target));
        ranked.truncate(MAX_CANDIDATES);

        let mut stub = None;
        let mut edited = Vec::new();
        let mut seen_texts = HashSet::new();
        for candidate in ranked {
            let sources = target.sources(candidate.file, all_files);
            if sources.is_ok_and(|sources| target.is_stub(&sources)) {
                stub.get_or_insert(candidate);
                continue;
            }

            let is_distinct = seen_texts.insert(text(candidate.file));
            if is_distinct {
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
    and_list(&paths)
}
