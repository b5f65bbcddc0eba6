//! Parses Python's tracebacks and warnings, and the stacks that the judge's `sitecustomize.py` prints.

use super::error::Reported;
use backlings_judge::CpuUse;

use super::hang::{Activity, MAX_STACKS, Role, Stack};
use super::learner_code::{Culprit, LearnerCode, SourceLine, parse};

const TRACEBACK_HEADING: &str = "Traceback (most recent call last):";
const STACK_HEADING: &str = " (most recent call first):";
const TASK_HEADING: &str = "Task ";

/// The lines between two chained exceptions start with one of these.
const CHAIN_LINKS: [&str; 2] = [
    "During handling of the above exception",
    "The above exception was the direct cause",
];

/// The warnings that point to a bug, unlike a deprecation.
const WARNINGS: [&str; 2] = [": RuntimeWarning: ", ": SyntaxWarning: "];

/// Functions that are written in C have no frame, so the calling line has to show what blocks.
const BLOCKING_CALLS: [(Activity, &str); 7] = [
    (Activity::Accepting, "accept( sock_accept( .select( .poll("),
    (Activity::Sleeping, "sleep("),
    (Activity::Locking, ".acquire("),
    (
        Activity::Reading,
        ".recv( .recv_into( .recvfrom( .sock_recv( .read( .readline( .readlines( stdin input(",
    ),
    (
        Activity::Writing,
        ".send( .sendall( .sock_sendall( .write( .writelines( .flush( .drain(",
    ),
    (Activity::Sending, ".put("),
    (Activity::Waiting, ".wait( .join() .get() .result("),
];

struct Call<'t> {
    path: &'t str,
    line: usize,
    function: &'t str,
}

impl<'t> Call<'t> {
    /// Parses `File "app.py", line 3, in main`, after any margin. A syntax error has no function.
    fn parse(line: &'t str) -> Option<Self> {
        let rest = line
            .trim_start_matches(|it: char| !it.is_alphanumeric())
            .strip_prefix("File \"")?;
        let (path, rest) = rest.split_once("\", line ")?;
        let (number, function) = rest.split_once(" in ").unwrap_or((rest, ""));

        Some(Self {
            path,
            line: number.trim_end_matches(',').parse().ok()?,
            function,
        })
    }

    fn locate<'a>(&self, code: &LearnerCode<'a>) -> Option<SourceLine<'a>> {
        code.line(self.path, self.line)
    }

    /// Returns what a thread does if this is its innermost call, in the standard library.
    fn activity(&self) -> Option<Activity> {
        match self.function {
            "accept" | "serve_forever" => Some(Activity::Accepting),
            "select" if self.path.ends_with("selectors.py") => Some(Activity::Accepting),
            "readinto" | "_wait_for_data" => Some(Activity::Reading),
            "acquire" => Some(Activity::Locking),
            _ => None,
        }
    }
}

pub(super) fn is_frame(line: &str) -> bool {
    Call::parse(line).is_some()
}

/// Removes the bar in front of each line of an exception group.
fn without_group_margin(line: &str) -> &str {
    line.trim_start().strip_prefix("| ").unwrap_or(line)
}

pub(super) fn errors<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Reported<'a>> {
    let mut errors = exceptions(lines, code);
    // Gunicorn raises this after a worker has reported the real error.
    errors.retain(|error| !error.summary.starts_with("gunicorn.errors.HaltServer"));
    if let Some(last) = errors.last_mut() {
        last.line = view_function(&last.summary, code)
            .map(Culprit::from)
            .or(last.line);
    }

    errors.extend(lines.iter().filter_map(|line| warning(line, code)));
    errors
}

fn exceptions<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Reported<'a>> {
    let mut exceptions = Vec::new();
    let mut calls = Vec::new();
    let mut is_chained = false;
    let mut is_in_dump = false;

    for line in lines.iter().map(|line| without_group_margin(line)) {
        if line.ends_with(TRACEBACK_HEADING) {
            calls.clear();
            is_in_dump = false;
        } else if is_in_dump || line.ends_with(STACK_HEADING) {
            is_in_dump = true;
        } else if CHAIN_LINKS.iter().any(|link| line.starts_with(link)) {
            is_chained = true;
        } else if let Some(call) = Call::parse(line) {
            calls.push(call);
        } else if !calls.is_empty() && names_exception(line) {
            let stack = calls.drain(..).rev().filter_map(|call| call.locate(code));
            let mut exception =
                Reported::error_in_stack(&code.shorten_paths(line), code.culprit(stack));
            if is_chained && let Some(cause) = exceptions.pop() {
                exception = chain(cause, exception);
            }
            exceptions.push(exception);
            is_chained = false;
        }
    }
    exceptions
}

/// Tells the end of a traceback from a line that another thread printed in the middle of it.
fn names_exception(line: &str) -> bool {
    let name = line.split_once(": ").map_or(line, |(name, _)| name);
    let is_identifier = name
        .chars()
        .all(|it| it.is_alphanumeric() || "._<>".contains(it));
    let is_class = name.contains('.') || name.starts_with(char::is_uppercase);
    is_identifier && is_class && name.contains(char::is_lowercase)
}

/// Finds the function that Flask names after it has returned, when it no longer has a frame.
fn view_function<'a>(line: &str, code: &LearnerCode<'a>) -> Option<SourceLine<'a>> {
    let rest = line.strip_prefix("TypeError: The view function for '")?;
    let (endpoint, _) = rest.split_once('\'')?;
    let name = endpoint.rsplit('.').next()?;
    let definition = format!("def {name}(");
    code.only_line(".py", |previous, line| {
        previous.text().starts_with('@') && line.contains(&definition)
    })
}

/// Combines two chained exceptions. One that never passed through the learner's code is a library's
/// own business.
fn chain<'a>(cause: Reported<'a>, mut effect: Reported<'a>) -> Reported<'a> {
    match (cause.line, effect.line) {
        (Some(Culprit { line, .. }), Some(_)) => {
            let origin = match cause.summary.split_once('\n') {
                Some((_, earlier_origin)) => earlier_origin.into(),
                None => format!("while handling {} (at {line})", cause.summary),
            };
            effect.summary = format!("{}\n{origin}", effect.summary);
            effect
        }
        (Some(_), None) => cause,
        (None, _) => effect,
    }
}

/// Parses `app.py:3: RuntimeWarning: coroutine 'flush' was never awaited`.
fn warning<'a>(line: &str, code: &LearnerCode<'a>) -> Option<Reported<'a>> {
    let (location, rest) = line.split_at(WARNINGS.iter().find_map(|it| line.find(it))?);
    let source = code.locate(location);

    // This warning comes from wherever the coroutine is discarded, which may be in a library.
    let is_relevant = source.is_some() || rest.ends_with("was never awaited");
    is_relevant.then(|| Reported::warning(rest.trim_start_matches(':'), source))
}

pub(super) fn stacks<'a>(lines: &[&str], code: &LearnerCode<'a>, cpu: CpuUse) -> Vec<Stack<'a>> {
    let is_heading =
        |line: &str| line.ends_with(STACK_HEADING) || line.ends_with(TRACEBACK_HEADING);
    let mut stacks: Vec<Stack<'a>> = lines
        .chunk_by(|_, next| !is_heading(next))
        .filter(|block| block[0].ends_with(STACK_HEADING))
        .take(MAX_STACKS)
        .map(|block| stack(block, code, cpu))
        .collect();

    // If there are tasks and the main thread isn't running one, it is waiting in the event loop.
    let has_tasks = lines.iter().any(|line| line.starts_with(TASK_HEADING));
    if has_tasks && let Some(main) = stacks.iter_mut().find(|it| it.role == Role::Main) {
        main.activity = Activity::Accepting;
    }
    stacks
}

/// Returns whether a library has called the learner's code, as a server calls a handler. Starting
/// a thread and importing a module don't count.
fn is_called_by_library(calls: &[Call<'_>], code: &LearnerCode<'_>) -> bool {
    let only_starts_code = |call: &Call<'_>| {
        call.path.starts_with('<')
            || ["threading.py", "runpy.py"]
                .iter()
                .any(|it| call.path.ends_with(it))
    };

    calls.windows(2).any(|pair| {
        let callee = &pair[0];
        let caller = &pair[1];
        callee.locate(code).is_some() && caller.locate(code).is_none() && !only_starts_code(caller)
    })
}

fn stack<'a>(block: &[&str], code: &LearnerCode<'a>, cpu: CpuUse) -> Stack<'a> {
    let heading = block[0];
    let calls = Vec::from_iter(block.iter().filter_map(|line| Call::parse(line)));
    let lines = Vec::from_iter(calls.iter().filter_map(|call| call.locate(code)));

    let is_main = heading.starts_with("Main thread");
    let has_connection = heading.contains("with a connection");
    let role = if is_called_by_library(&calls, code) || has_connection && !is_main {
        Role::Handler
    } else if is_main {
        Role::Main
    } else {
        Role::Background
    };

    // The dump only lists a task while it is suspended.
    let may_be_running = cpu == CpuUse::Busy && !heading.starts_with(TASK_HEADING);
    let activity = match known_activity(&calls, &lines) {
        Some(Activity::Sending | Activity::Writing) | None if may_be_running => Activity::Running,
        Some(activity) => activity,
        None => Activity::Waiting,
    };
    Stack {
        activity,
        role,
        lines,
    }
}

fn known_activity(calls: &[Call<'_>], lines: &[SourceLine<'_>]) -> Option<Activity> {
    let statement = lines.first().and_then(|line| {
        let index = line.number.checked_sub(1)?;
        parse(line.file).lines().nth(index)
    });

    let is_importing = statement
        .as_ref()
        .is_some_and(|it| is_import(it.without_strings()));
    if is_importing || calls.iter().any(|call| call.function == "load_wsgi") {
        return Some(Activity::Loading);
    }
    if let Some(activity) = calls.first()?.activity() {
        return Some(activity);
    }

    let statement = statement?;
    if enters_lock(statement.without_strings()) {
        return Some(Activity::Locking);
    }

    let has_any = |calls: &str| calls.split(' ').any(|call| statement.contains(call));
    let (activity, _) = BLOCKING_CALLS.iter().find(|(_, calls)| has_any(calls))?;
    Some(*activity)
}

fn is_import(statement: &str) -> bool {
    statement.starts_with("import ") || statement.starts_with("from ")
}

/// Returns whether a `with` statement names a lock, or calls nothing that could block instead.
fn enters_lock(statement: &str) -> bool {
    let mut words = statement.split(|it: char| !it.is_alphanumeric());
    let names_lock = words.any(|word| ["lock", "locks", "mutex"].contains(&word));
    statement.starts_with("with ") && (names_lock || !statement.contains('('))
}

pub(super) fn without_library_frames<'t>(
    lines: &[&'t str],
    code: &LearnerCode<'_>,
) -> Vec<&'t str> {
    let mut kept = Vec::new();
    let mut is_in_library = false;
    for &line in lines {
        // Python quotes the code below each frame.
        let is_quotation = without_group_margin(line).starts_with("    ");
        is_in_library = match Call::parse(line) {
            Some(call) => call.locate(code).is_none(),
            None => is_in_library && is_quotation,
        };

        let is_underline = is_quotation && line.trim_matches([' ', '|', '^', '~']).is_empty();
        if !is_in_library && !is_underline {
            kept.push(line);
        }
    }
    kept
}
