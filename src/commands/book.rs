//! `backlings book`: builds the course as a website with mdBook, and opens it.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use std::{env, fs};

use anyhow::{Context as _, bail};
use backlings_base::logging::LogError;
use backlings_course::Course;
use backlings_judge::EnvironmentError;
use backlings_report::book::mdbook::{self, DownloadError, Step};
use backlings_report::book::{OutputDir, SinglePage, cache, site};
use backlings_ui::editor::command_line;
use backlings_ui::{Mark, Style, output};

use super::shared::open;
use super::shared::open::find_workspace;
use super::shared::options::{Format, Global};
use super::shared::progress_bar::progress_bar;
use crate::official;

/// Options for `backlings book`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Write the website to this directory instead of opening it; the directory must be new, empty
    /// or from an earlier run
    #[arg(value_hint = clap::ValueHint::DirPath)]
    dir: Option<PathBuf>,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let course = open::course(global)?;
    // Check the directory first, so that a mistake doesn't cost a build.
    let destination = options.dir.as_deref().map(OutputDir::check).transpose()?;
    let workspace = find_workspace(global, &env::current_dir().unwrap_or_default());
    let cache = cache::dir(workspace.as_ref())?;
    let _lock = cache::lock(&cache).with_context(|| mdbook::cannot_write(&cache))?;

    let site = match build(&course, &cache) {
        Ok(site) => site,
        Err(error) => {
            let is_export = destination.is_some();
            return fall_back(&course, &cache, error, is_export);
        }
    };

    if let Some(dir) = destination {
        dir.replace_with(&site)?;
        return announce("Built the book. To read it", &dir.path().join("index.html"));
    }

    open("The book is ready", &site.join("index.html"))?;
    // A sandboxed browser, such as a snap, can't read hidden directories.
    output::lines(output::paragraph(
        "If your browser can't read that file, run `backlings book DIR` to put a copy elsewhere.",
    ))
}

/// Handles a website that couldn't be built. A reader gets the single-page book, and an export fails.
fn fall_back(
    course: &Course,
    cache: &Path,
    error: anyhow::Error,
    is_export: bool,
) -> anyhow::Result<()> {
    if error.is::<DownloadError>() {
        if is_export {
            bail!(
                "{error}; check your network connection and try again, or export a single page with \
                 `backlings read --format html`"
            );
        }
        let remedy = "run `backlings book` again when you are online";
        return open_single_page(course, cache, &error.to_string(), remedy);
    }

    // The only environment error is a missing toolchain. Any other error is passed on.
    let EnvironmentError { what, help } = error.downcast()?;
    let reason = format!("mdBook has to be compiled, but {what}");
    if is_export {
        bail!("{reason}; {help}, or export a single page with `backlings read --format html`");
    }
    open_single_page(course, cache, &reason, &help)
}

/// Opens the course as one page, and says why the website couldn't be built.
fn open_single_page(
    course: &Course,
    cache: &Path,
    reason: &str,
    remedy: &str,
) -> anyhow::Result<()> {
    output::note(format!(
        "{reason}, so you get the single-page book, which has no search and shows figures as \
         text. For the full book, {remedy}."
    ));
    let page = cache.join("course.html");
    let html = SinglePage::new(course, course.sections())?.render();
    fs::write(&page, html).with_context(|| mdbook::cannot_write(&page))?;
    open("The single-page book is ready", &page)
}

/// Builds the website behind a progress bar, and returns its directory.
fn build(course: &Course, cache: &Path) -> anyhow::Result<PathBuf> {
    let files = site::files(course)?;
    let bar = progress_bar(1, Format::Text);

    let site = mdbook::build(&files, &official::bundle(), cache, &mut |step| {
        bar.enable_steady_tick(Duration::from_millis(200));
        let message = match step {
            Step::Downloading => "downloading mdBook",
            Step::Compiling { done, total } => {
                // The last step is rendering.
                bar.set_length(total as u64 + 1);
                bar.set_position(done as u64);
                "compiling mdBook (only once)"
            }
            Step::Rendering => "building the book",
        };
        // Without a terminal, print each new step once.
        if bar.is_hidden() && bar.message() != message {
            output::note(message);
        }
        bar.set_message(message);
    });

    bar.finish_and_clear();
    site
}

/// Opens `page` in a browser, and prints its path in case that doesn't work.
fn open(ready: &str, page: &Path) -> anyhow::Result<()> {
    let configured = env::var("BROWSER")
        .ok()
        .filter(|name| !name.trim().is_empty());

    let started = start_browser(configured.as_deref(), page);
    if let (Err(error), Some(browser)) = (&started, &configured) {
        output::note(format!(
            "cannot start \"{browser}\": {error}; check the BROWSER variable"
        ));
    }

    if started.log_error("starting the browser").is_some() {
        return announce(&format!("{ready}. If it doesn't appear"), page);
    }
    announce(&format!("{ready}. To read it"), page)
}

fn announce(message: &str, page: &Path) -> anyhow::Result<()> {
    let done = Style::stdout().sign(Mark::Passed);
    output::lines([
        format!("{done} {message}, open this file:"),
        format!("  {}", page.display()),
    ])
}

/// Starts `browser`, which may have arguments, or else the system's default browser. Doesn't wait for
/// it to exit.
fn start_browser(browser: Option<&str>, page: &Path) -> std::io::Result<()> {
    let browser = browser.unwrap_or(match env::consts::OS {
        "macos" => "open",
        "windows" => "explorer",
        _ => "xdg-open",
    });
    let mut command = command_line::command(browser);
    command.arg(page).stdin(Stdio::null());
    command.stdout(Stdio::null()).stderr(Stdio::null());

    log::info!("starting the browser for {}", page.display());
    command.spawn().map(drop)
}
