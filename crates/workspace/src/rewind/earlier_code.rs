//! Finds an exercise's earlier code, in its snapshots and its recently tested revisions.

use std::cmp::Reverse;
use std::iter;
use std::path::Path;

use backlings_base::exit::bail_usage;
use backlings_base::text::count;
use backlings_course::{Exercise, File};
use backlings_judge::ProjectTree;
use backlings_progress::{
    Damage, Results, Revision, Snapshot, SnapshotLog, StateError, Store, Tested,
};
use backlings_study::current_names;

use super::code_id::{CodeChoice, CodeId};
use super::damage::{self, HOW_TO_FETCH};
use super::owner::{Owner, owner_of};
use crate::files::{self, Contents, EDITED_TESTS};
use crate::projects::{self, Current, TicketRepository};
use crate::{Context, WorkingCopy, answers};

/// Earlier code of an exercise or its project.
#[derive(Clone, Debug)]
pub struct EarlierCode {
    pub snapshot: Snapshot,
    pub origin: Origin,
    pub owner: Owner,
}

impl EarlierCode {
    /// Returns whether this is a snapshot, or a revision that passed `exercise` again without getting one.
    fn is_milestone(&self, exercise: &Exercise) -> bool {
        match &self.origin {
            Origin::Tested(tested) => tested.has_passed() && tested.exercise == exercise.name,
            Origin::Saved(_) | Origin::EarlierRelease => true,
        }
    }

    fn saved(snapshot: Snapshot, owner: Owner, log: &SnapshotLog) -> Self {
        let mut results = log.results(&snapshot).cloned();
        if let Some(results) = &mut results
            && owner == Owner::Starter
        {
            // Starting code has earned none of the results that the learner had when it was saved.
            results.done.clear();
            results.parts.clear();
        }

        Self {
            snapshot,
            origin: results.map_or(Origin::EarlierRelease, Origin::Saved),
            owner,
        }
    }

    fn tested(revision: Revision, owner: Owner) -> Self {
        Self {
            snapshot: revision.snapshot,
            origin: Origin::Tested(revision.tested),
            owner,
        }
    }
}

/// Why earlier code was kept, and what is known about it.
#[derive(Clone, Debug)]
pub enum Origin {
    /// It passed or was about to be replaced, and had these results.
    Saved(Results),
    /// A release up to 0.14 saved it without its results.
    EarlierRelease,
    /// It is a recently tested revision.
    Tested(Tested),
}

/// The learner's files, and those of earlier code.
pub struct Comparison {
    pub current: Vec<File>,
    pub earlier: Vec<File>,
}

/// Returns the earlier code that differs from the current files, in the order of its numbers: the
/// [snapshots](restorable_snapshots) and passing revisions, then the other revisions, and then any
/// starting code. Each group has the newest first.
///
/// # Errors
/// Fails if the snapshots or the history are unreadable.
pub(super) fn earlier_code(
    copy: WorkingCopy<'_>,
    store: &Store,
) -> Result<Vec<EarlierCode>, StateError> {
    let log = snapshot_log(copy, store)?;
    let owner_of = owner_of(copy, store);

    let mut candidates = Vec::new();
    for snapshot in restorable_snapshots(copy, store)? {
        let owner = owner_of(&snapshot);
        candidates.push(EarlierCode::saved(snapshot, owner, &log));
    }

    let differs = differs_from_current(copy, store);
    for revision in store.revisions(&copy.code_folder())? {
        if differs(&revision.snapshot) {
            let owner = owner_of(&revision.snapshot);
            candidates.push(EarlierCode::tested(revision, owner));
        }
    }

    let periods = store.clock_periods(&current_names(copy.course))?;
    candidates.sort_by_cached_key(|code| {
        let Snapshot { path, hash, at, .. } = &code.snapshot;
        let period = periods.period_of(&store.snapshot_name(path), hash, *at);
        let time = code.is_milestone(copy.exercise).then_some((period, *at));
        (code.owner == Owner::Starter, time.is_none(), Reverse(time))
    });
    Ok(candidates)
}

/// Returns the snapshots that differ from the current files or bring back a ticket's repository,
/// newest first.
///
/// # Errors
/// Fails if the snapshots are unreadable.
fn restorable_snapshots(copy: WorkingCopy<'_>, store: &Store) -> Result<Vec<Snapshot>, StateError> {
    let differs = differs_from_current(copy, store);
    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);
    let has_repository = |it: &Snapshot| ticket.iter().any(|ticket| ticket.was_kept_with(&it.path));

    let mut snapshots = all_snapshots(copy, store)?;
    snapshots.retain(|it| it.why != EDITED_TESTS && (has_repository(it) || differs(it)));
    Ok(snapshots)
}

/// Returns a function that says whether restoring a snapshot would change any file.
pub(super) fn differs_from_current<'s>(
    copy: WorkingCopy<'s>,
    store: &'s Store,
) -> impl Fn(&Snapshot) -> bool + 's {
    let dir = projects::code_location(copy);
    // A project's snapshot is restored as a whole, so an additional file is a difference too.
    let project = copy.exercise.edits_project().then(|| Current::read(&dir));

    move |snapshot| match &project {
        Some(Ok(project)) => {
            projects::load_tree(snapshot, store).is_ok_and(|it| !project.matches(it))
        }
        Some(Err(_)) => true,
        None => {
            let files = load_snapshot(copy.exercise, snapshot, store).unwrap_or_default();
            let is_same = |file: &File| Contents::of(&dir.join(&file.name)).is(&file.bytes);
            !files.iter().all(is_same)
        }
    }
}

/// Returns the snapshots of edited tests and provided files, newest first. They can't be
/// restored, because the next run would replace them again.
///
/// # Errors
/// Fails if the snapshots are unreadable.
pub fn edited_test_snapshots(
    copy: WorkingCopy<'_>,
    store: &Store,
) -> Result<Vec<Snapshot>, StateError> {
    let mut snapshots = all_snapshots(copy, store)?;
    snapshots.retain(|snapshot| snapshot.why == EDITED_TESTS);
    Ok(snapshots)
}

/// Returns all of an exercise's snapshots, newest first.
fn all_snapshots(copy: WorkingCopy<'_>, store: &Store) -> Result<Vec<Snapshot>, StateError> {
    let mut folders = files::snapshot_dirs(copy.workspace, copy.exercise);
    if copy.exercise.is_stage() {
        folders.push(copy.code_folder());
    }

    let mut snapshots = Vec::new();
    for folder in folders {
        snapshots.extend(store.snapshots(&folder)?);
    }
    snapshots.sort_by(|one, two| two.at.cmp(&one.at).then_with(|| two.path.cmp(&one.path)));
    Ok(snapshots)
}

/// Reads what the history says about the snapshots of this version of the exercise, or of its project.
pub(super) fn snapshot_log(
    copy: WorkingCopy<'_>,
    store: &Store,
) -> Result<SnapshotLog, StateError> {
    let exercise = copy.exercise;
    let names = iter::once(&exercise.name).chain(&exercise.aliases);

    let mut endings = vec![copy.code_folder()];
    endings.extend(names.map(|name| exercise.version_key_for(name)));

    let is_own = |folder: &Path| endings.iter().any(|ending| folder.ends_with(ending));
    store.snapshot_log(&current_names(copy.course), &is_own)
}

/// Returns a note if the history has snapshots of the exercise whose code this computer lacks.
///
/// # Errors
/// Fails if the history is unreadable.
pub fn missing_snapshots_note(
    copy: WorkingCopy<'_>,
    store: &Store,
) -> Result<Option<String>, StateError> {
    let log = snapshot_log(copy, store)?;

    let mut missing = 0;
    for path in log.paths() {
        let snapshot = store.snapshot(&store.snapshot_name(path))?;
        let is_mixed = store.damage(&snapshot) == Some(Damage::Mixed);
        missing += usize::from(!is_mixed && damage::check(copy, &snapshot, store).is_err());
    }

    let snapshots = count(missing, "snapshot");
    let name = &copy.exercise.name;
    Ok(
        (missing > 0)
            .then(|| format!("code is missing from {snapshots} of {name}. {HOW_TO_FETCH}")),
    )
}

/// Finds the code that the learner has chosen from [`earlier_code`]. Without a choice, it returns the
/// first, unless that is starting code or a revision that failed.
///
/// # Errors
/// It is a usage error if there is no such code.
pub fn find_earlier_code(
    copy: WorkingCopy<'_>,
    choice: Option<&CodeChoice>,
    store: &Store,
) -> anyhow::Result<EarlierCode> {
    let name = &copy.exercise.name;
    let number = match choice {
        Some(CodeChoice::Id(id)) => return find_by_id(copy, id, store),
        Some(CodeChoice::Number(number)) => Some(number.get() as usize),
        None => None,
    };

    let candidates = earlier_code(copy, store)?;
    if let Some(number) = number
        && !candidates.is_empty()
    {
        let Some(code) = candidates.get(number - 1) else {
            bail_usage!(
                "no such snapshot ({name} has {}): list them with `backlings restore {name} --list`",
                candidates.len()
            );
        };
        return Ok(code.clone());
    }

    match candidates.into_iter().find(|it| it.owner != Owner::Starter) {
        Some(code) if code.is_milestone(copy.exercise) => Ok(code),
        Some(_) => bail_usage!(
            "no snapshot of {name} differs from your files; to choose among the revisions that \
             you tested recently, run `backlings restore {name} --list`"
        ),
        None => bail_usage!(
            "nothing to restore for {name}: there is no snapshot of your own code that differs from \
             your current files"
        ),
    }
}

/// Unlike a number, an ID also finds code that isn't listed because it equals the current files.
fn find_by_id(copy: WorkingCopy<'_>, id: &CodeId, store: &Store) -> anyhow::Result<EarlierCode> {
    let has_id = |snapshot: &Snapshot| snapshot.why != EDITED_TESTS && CodeId::of(snapshot) == *id;
    if let Some(snapshot) = all_snapshots(copy, store)?.into_iter().find(has_id) {
        let log = snapshot_log(copy, store)?;
        let owner = owner_of(copy, store)(&snapshot);
        return Ok(EarlierCode::saved(snapshot, owner, &log));
    }

    let mut revisions = store.revisions(&copy.code_folder())?.into_iter();
    let Some(revision) = revisions.find(|it| has_id(&it.snapshot)) else {
        let name = &copy.exercise.name;
        bail_usage!(
            "{name} has no snapshot or recent revision with the ID {id}: list them with `backlings \
             restore {name} --list`"
        );
    };
    let owner = owner_of(copy, store)(&revision.snapshot);
    Ok(EarlierCode::tested(revision, owner))
}

/// Returns the files that restoring a snapshot would replace or remove, and those that it would write.
///
/// # Errors
/// Fails if the snapshot or the project is unreadable.
pub fn compare(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    store: &Store,
) -> anyhow::Result<Comparison> {
    damage::check(copy, snapshot, store)?;

    let dir = projects::code_location(copy);
    if copy.exercise.edits_project() {
        return Ok(Comparison {
            current: ProjectTree::read(&dir)?.files,
            earlier: projects::load_to_restore(snapshot, &dir, store)?.files,
        });
    }

    let earlier = load_snapshot(copy.exercise, snapshot, store)?;
    let current = earlier.iter().filter_map(|file| {
        let contents = Contents::of(&dir.join(&file.name));
        Some(File::new(&file.name, contents.bytes()?))
    });
    Ok(Comparison {
        current: current.collect(),
        earlier,
    })
}

/// Loads the files of an exercise's snapshot under their current names.
pub(super) fn load_snapshot(
    exercise: &Exercise,
    snapshot: &Snapshot,
    store: &Store,
) -> Result<Vec<File>, StateError> {
    let files = store.load(snapshot)?.into_iter();
    let files =
        files.map(|(name, bytes)| File::new(files::current_file_name(exercise, &name), bytes));
    Ok(files.collect())
}

/// Returns the working version, unless it is untouched and only another one has code to restore.
pub fn version_to_restore(context: &Context, exercise: &Exercise) -> Exercise {
    let has_snapshots = |version: &Exercise| {
        let snapshots = restorable_snapshots(context.working_copy(version), &context.store);
        snapshots.is_ok_and(|all| !all.is_empty())
    };
    let working_version = answers::working_version(context, exercise);
    if has_snapshots(&working_version)
        || answers::is_started(&context.workspace, &context.course, &working_version)
    {
        return working_version;
    }
    let other_version = answers::other_versions(&working_version).find(has_snapshots);
    other_version.unwrap_or(working_version)
}
