//! The workspace that a command has opened. The roadmap's exercises, `ROADMAP.md` and the code that Git
//! carries are brought up to date when the command is done with it, whatever the command has changed.

use std::ops::{Deref, DerefMut};
use std::sync::atomic::{AtomicBool, Ordering};

use backlings_ui::output;
use backlings_workspace::{Context, setup, sync};

/// Exercises are installed before and after a command's own work, whose result can't carry the failure.
static HAS_INSTALLATION_FAILED: AtomicBool = AtomicBool::new(false);

/// Says that an installation has failed. The command goes on, but exits with 3.
pub(super) fn report_failed_installation(message: &str) {
    output::note(message);
    HAS_INSTALLATION_FAILED.store(true, Ordering::Relaxed);
}

pub(crate) fn has_installation_failed() -> bool {
    HAS_INSTALLATION_FAILED.load(Ordering::Relaxed)
}

pub(crate) fn sync_with_git(context: &mut Context) {
    let synced = sync::sync_with_git(&context.workspace, &context.course, &mut context.store);
    synced.notes.iter().for_each(output::note);
    if let Some(error) = synced.error {
        output::note(output::describe_error(&error));
    }
}

/// The context is only absent while [`Self::into_inner`] takes it.
pub(crate) struct Opened(Option<Context>);

impl Opened {
    pub(super) fn new(context: Context) -> Self {
        Self(Some(context))
    }

    /// Returns the context for a caller that keeps the index up to date itself, or only reads the course.
    pub(crate) fn into_inner(mut self) -> Context {
        self.0.take().expect("the context is present")
    }
}

impl Deref for Opened {
    type Target = Context;

    fn deref(&self) -> &Context {
        self.0.as_ref().expect("the context is present")
    }
}

impl DerefMut for Opened {
    fn deref_mut(&mut self) -> &mut Context {
        self.0.as_mut().expect("the context is present")
    }
}

impl Drop for Opened {
    fn drop(&mut self) {
        if let Some(mut context) = self.0.take() {
            let mut notices = context.store.take_notices();
            notices.dedup();
            notices.iter().for_each(output::note);

            let installation =
                setup::refresh_roadmap(&context.workspace, &context.course, &context.store);
            installation.notes.iter().for_each(output::note);
            if let Some(failure) = installation.failure {
                report_failed_installation(&failure);
            }

            sync_with_git(&mut context);

            // The command is about to exit, and freeing every exercise would take a tenth of its time.
            std::mem::forget(context.course);
        }
    }
}
