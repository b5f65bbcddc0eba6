//! Carries the work on a ticket through the workspace's repository, which can't contain the ticket's own.
//!
//! `.backlings/packed/tickets/DIR/NAME` has one file with the differences from the original code. A
//! computer that changes the ticket replaces the files that it has seen with one under a new name, so
//! work on two computers at once leaves two files for a merge to keep.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::attributes::{mode, set_mode};
use backlings_base::fs_util::{create_parent, entries, read_cache, replace};
use backlings_base::text::first_few;
use backlings_course::project::TICKETS;
use backlings_course::{ContentHash, Course, File, Language};
use backlings_judge::project::is_lock_file;
use backlings_judge::{ProjectTree, list_project};
use backlings_progress::{RealDisk, Store, write_atomically};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::TicketRepository;
use crate::git::Sharing;
use crate::git::packed::{PACKED, Stamp, is_safe_name, read_json, write_json};
use crate::projects::snapshot_contents;
use crate::{Workspace, files};

/// How a ticket's files differ from its original code.
#[derive(Default, Serialize, Deserialize)]
struct Work {
    changed: BTreeMap<String, Data>,
    executable: BTreeSet<String>,
    deleted: BTreeSet<String>,
    /// The files that [may not be committed](Sharing).
    left_behind: BTreeSet<String>,
}

#[derive(PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Data {
    Text(String),
    Bytes(Vec<u8>),
}

impl Data {
    fn of(bytes: &[u8]) -> Self {
        str::from_utf8(bytes).map_or_else(|_| Self::Bytes(bytes.into()), |it| Self::Text(it.into()))
    }

    fn bytes(&self) -> &[u8] {
        match self {
            Self::Text(text) => text.as_bytes(),
            Self::Bytes(bytes) => bytes,
        }
    }
}

impl Work {
    fn has_same_code(&self, other: &Self) -> bool {
        self.changed == other.changed && self.deleted == other.deleted
    }

    fn is_empty(&self) -> bool {
        self.has_same_code(&Self::default()) && self.left_behind.is_empty()
    }

    fn hash(&self) -> Option<String> {
        if self.is_empty() {
            return None;
        }
        let json = serde_json::to_vec(self).ok()?;
        Some(ContentHash::of([("", json.as_slice())]).to_string())
    }

    fn applied_to(&self, mut original: ProjectTree) -> ProjectTree {
        original.retain(|name| !self.deleted.contains(name) && !self.changed.contains_key(name));
        let changed = self.changed.iter();
        let changed = changed.map(|(name, data)| File::new(name, data.bytes()));
        ProjectTree::from(Vec::from_iter(original.files.into_iter().chain(changed)))
    }
}

/// What this computer last knew about a ticket.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct State {
    stamp: Option<Stamp>,
    /// The hash of the work in its files, if there is any.
    hash: Option<String>,
    /// The names in [`Work::changed`], which needn't be in this computer's commits.
    shared: BTreeSet<String>,
    /// The packed file that has that work.
    own: Option<String>,
    /// The packed files that have been dealt with.
    seen: BTreeSet<String>,
}

/// Packs the work on every ticket, and unpacks what Git has brought. Adds to the notes for the learner.
pub(crate) fn sync_tickets(
    workspace: &Workspace,
    course: &Course,
    store: &mut Store,
    notes: &mut Vec<String>,
) -> anyhow::Result<()> {
    let packed = workspace.state().join(PACKED);
    if !workspace.root().join(TICKETS).exists() && !packed.join(TICKETS).exists() {
        return Ok(());
    }

    let mut result = Ok(());
    let tickets = course.exercises().iter().filter(|it| it.is_ticket());
    for version in tickets.flat_map(|ticket| ticket.variants_in(&Language::KNOWN)) {
        let Some(ticket) = TicketRepository::new(workspace, course, &version) else {
            continue;
        };

        let path = Path::new(&version.code_dir()).join(&version.name);
        let ticket = PackedTicket {
            ticket,
            dir: packed.join(&path),
            state_path: workspace.state_paths().local.join(path),
        };
        let synced = ticket.sync(store, notes);
        result = result.and(synced.with_context(|| version.name.clone()));
    }
    result
}

struct PackedTicket<'a> {
    ticket: TicketRepository<'a>,
    dir: PathBuf,
    state_path: PathBuf,
}

impl PackedTicket<'_> {
    fn sync(&self, store: &mut Store, notes: &mut Vec<String>) -> anyhow::Result<()> {
        let is_here = !self.ticket.is_new();
        if !(is_here || self.dir.exists()) || self.ticket.is_being_switched() {
            return Ok(());
        }

        let known = if is_here { self.read_state() } else { None };
        let mut state = known.unwrap_or_default();
        if is_here && state.stamp != Some(self.stamp()) {
            let _lock = self.ticket.workspace.state_dir().lock()?;
            // Another process may have got here first.
            state = self.read_state().unwrap_or_default();
            self.pack(&mut state)?;
            self.write_state(&state)?;
        }

        let names = self.names();
        if names == state.seen {
            return Ok(());
        }
        for name in &names - &state.seen {
            if let Some(work) = self.read(&name) {
                notes.extend(self.receive(name, &work, &mut state, store)?);
            }
        }
        state.seen = names;
        self.write_state(&state)
    }

    fn pack(&self, state: &mut State) -> anyhow::Result<()> {
        let last_hash = state.hash.clone();
        let work = self.examine(state)?;
        if state.hash == last_hash {
            return Ok(());
        }

        let superseded = std::mem::take(&mut state.seen);
        state.own = None;
        if !work.is_empty() {
            let name = Timestamp::now().as_nanosecond().to_string();
            write_json(&self.dir.join(&name), &work)?;
            state.seen.insert(name.clone());
            state.own = Some(name);
        }

        for name in superseded.intersection(&self.names()) {
            fs::remove_file(self.dir.join(name))?;
        }
        Ok(())
    }

    /// Returns the work in the ticket's files, and notes in `state` that it is current.
    fn examine(&self, state: &mut State) -> anyhow::Result<Work> {
        let TicketRepository {
            workspace,
            course,
            ticket,
            ..
        } = self.ticket;
        state.stamp = Some(self.stamp());

        let location = self.ticket.location();
        let dir = workspace.relative_path(&location) + "/";
        let current = ProjectTree::read(&location)?;
        let original = self.original()?;

        let mut sharing = Sharing::of(workspace, course);
        let mut work = Work::default();
        for file in &current.files {
            let name = &file.name;
            if original.contents(name) == Some(&file.bytes) {
                continue;
            }

            let is_shared = state.shared.contains(name) && !sharing.must_withdraw(&dir, name);
            if is_shared || sharing.allows(&dir, name, Some(ticket)) {
                work.changed.insert(name.clone(), Data::of(&file.bytes));
                if current.mode_of(file, 0o644) & 0o100 != 0 {
                    work.executable.insert(name.clone());
                }
            } else if !is_lock_file(name) {
                work.left_behind.insert(name.clone());
            }
        }
        if location.exists() {
            let deleted = original.names().filter(|it| !location.join(it).exists());
            work.deleted.extend(deleted.cloned());
        }

        state.hash = work.hash();
        state.shared = work.changed.keys().cloned().collect();
        Ok(work)
    }

    /// Deals with the work in the packed file `name`, and returns a note about that.
    fn receive(
        &self,
        name: String,
        work: &Work,
        state: &mut State,
        store: &mut Store,
    ) -> anyhow::Result<Option<String>> {
        let ticket = &self.ticket.ticket.name;
        let own_work = self.examine(state)?;
        let is_same = own_work.has_same_code(work);
        if is_same && !self.ticket.is_new() {
            return Ok(None);
        }

        // The other computer would have replaced our file if it had seen it.
        let is_unseen = (state.own.as_ref()).is_some_and(|own| self.dir.join(own).exists());
        if is_unseen {
            self.save_snapshot(
                &work.applied_to(self.original()?),
                "another computer",
                store,
            )?;
            return Ok(Some(format!(
                "{ticket} was changed on two computers, and your files here are unchanged; \
                 `backlings restore {ticket} --list` lists the other computer's code"
            )));
        }

        if !own_work.is_empty() {
            let current = ProjectTree::read(&self.ticket.location())?;
            self.save_snapshot(&current, "before a pull", store)?;
        }
        self.unpack(work, &own_work)?;
        state.shared = work.changed.keys().cloned().collect();
        state.own = Some(name);
        self.examine(state)?;

        let mut note = format!("{ticket} now has your work from another computer");
        if !work.left_behind.is_empty() {
            let names = first_few(&Vec::from_iter(work.left_behind.iter().cloned()));
            note += &format!(". {names} stayed there, because the ticket has no commit of it");
        }
        Ok(Some(note))
    }

    /// Replaces `own_work` with `work`. A file that either of them has left behind stays as it is.
    fn unpack(&self, work: &Work, own_work: &Work) -> anyhow::Result<()> {
        let _lock = self.ticket.workspace.state_dir().lock()?;
        self.ticket.create_if_new()?;

        let location = self.ticket.location();
        let new = work.applied_to(self.original()?);
        let old_names = own_work.changed.keys().chain(&own_work.deleted);
        let names = BTreeSet::from_iter(old_names.chain(work.changed.keys()).chain(&work.deleted));

        let (written, deleted): (Vec<_>, Vec<_>) = (names.into_iter())
            .filter(|name| !work.left_behind.contains(*name))
            .partition(|name| new.contents(name).is_some());
        for name in deleted {
            files::delete(&location, name)?;
        }
        for name in written {
            let path = location.join(name);
            create_parent(&path)?;
            write_atomically(&path, new.contents(name).unwrap_or_default())?;
            if work.executable.contains(name)
                && let Some(mode) = mode(&path.metadata()?)
            {
                set_mode(&path, mode | 0o100);
            }
        }
        Ok(())
    }

    fn save_snapshot(
        &self,
        code: &ProjectTree,
        why: &str,
        store: &mut Store,
    ) -> anyhow::Result<()> {
        let folder = self.ticket.ticket.snapshot_dir();
        store.save_contents(&folder, &snapshot_contents(code), why, Timestamp::now(), "")?;
        Ok(())
    }

    fn original(&self) -> anyhow::Result<ProjectTree> {
        Ok(self.ticket.course.stub(self.ticket.ticket)?.into())
    }

    /// A commit in the ticket changes which files may be shared, so its index counts too.
    fn stamp(&self) -> Stamp {
        let dir = self.ticket.location();
        let files = list_project(&dir).unwrap_or_default().files;
        let names = files.iter().map(|(name, _)| name.as_str());
        Stamp::of(names.chain([".git/index"]).map(|name| dir.join(name)))
    }

    /// Returns the names of the packed files, oldest first.
    fn names(&self) -> BTreeSet<String> {
        let paths = entries(&self.dir);
        let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
        let names = names.filter(|name| name.parse::<i128>().is_ok());
        names.map(String::from).collect()
    }

    fn read(&self, name: &str) -> Option<Work> {
        let work: Work = read_json(&self.dir.join(name))?;
        let is_safe = (work.changed.keys().chain(&work.deleted)).all(|name| is_safe_name(name));
        is_safe.then_some(work)
    }

    fn read_state(&self) -> Option<State> {
        read_cache(&self.state_path)
    }

    fn write_state(&self, state: &State) -> anyhow::Result<()> {
        let paths = self.ticket.workspace.state_paths();
        paths.create_local_dir(&RealDisk)?;
        Ok(replace(&self.state_path, serde_json::to_vec(state)?)?)
    }
}
