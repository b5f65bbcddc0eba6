//! Gathers the description of the learner's progress that all output formats render.

pub mod html;
mod map;
mod standing;
pub mod text;
mod today;

use std::collections::BTreeMap;

use backlings_course::{Course, Difficulty, Exercise, Guide};
use backlings_progress::Activity;
use backlings_study::agenda::Agenda;
use backlings_study::interview::Mock;
use backlings_study::outline::{Unit, outline};
use backlings_study::skills::Skills;
use backlings_study::unfinished::is_started;
use backlings_study::{
    Sequence, counted_exercises, is_required_on, is_skipped, passed_parts, today,
};
use backlings_workspace::interviews::{self, Mocks};
use backlings_workspace::{Context, planning};
use jiff::civil::Date;
use serde::Serialize;

use super::checklist::{ItemJson, readiness};
use standing::StandingJson;

/// How many of the latest passes are named.
const RECENT_PASSES: usize = 3;

/// The number of completed exercises out of a total.
#[derive(Clone, Copy, Default, Serialize)]
pub(crate) struct Tally {
    done: usize,
    skipped: usize,
    /// Includes the skipped exercises.
    total: usize,
}

impl Tally {
    /// Counts the required ones among some exercises.
    pub(crate) fn count<'a>(
        context: &Context,
        roadmap: &str,
        all: impl Iterator<Item = &'a Exercise>,
    ) -> Self {
        let progress = context.store.progress();
        let mut tally = Self::default();
        for exercise in all.filter(|it| is_required_on(roadmap, progress, it)) {
            tally.done += usize::from(progress.is_done(&exercise.name));
            tally.skipped += usize::from(is_skipped(progress, exercise));
            tally.total += 1;
        }
        tally
    }
}

#[derive(Serialize)]
struct TopicTally<'a> {
    topic: &'a str,
    title: &'a str,
    #[serde(flatten)]
    tally: Tally,
}

/// Progress in one block of the roadmap.
#[derive(Serialize)]
struct BlockTally<'a> {
    phase: &'a str,
    weeks: &'a str,
    topics: Vec<&'a str>,
    #[serde(flatten)]
    tally: Tally,
}

/// The effort spent on one exercise.
#[derive(Serialize)]
struct EffortJson<'a> {
    exercise: &'a str,
    title: &'a str,
    topic: &'a str,
    difficulty: &'a str,
    status: &'a str,
    skipped: bool,
    /// Whether it has any of the learner's work. Its status is still `pending`.
    started: bool,
    #[serde(skip)]
    is_waiting: bool,
    parts_passed: usize,
    attempts: u32,
    hints: u32,
    seconds: u64,
    repetitions: usize,
}

impl EffortJson<'_> {
    fn is_touched(&self) -> bool {
        self.started || self.attempts > 0 || self.seconds > 0 || self.hints > 0
    }

    /// Returns the status for people to read.
    fn shown_status(&self) -> &str {
        if self.is_waiting {
            "waiting"
        } else if self.started {
            "started"
        } else {
            self.status
        }
    }
}

#[derive(Serialize)]
struct DayJson {
    date: Date,
    seconds: u64,
    judged: u32,
    passed: u32,
}

/// Progress on the interview plan, counted in exercises and mock interviews.
#[derive(Serialize)]
struct PlanJson {
    until: Date,
    done: usize,
    total: usize,
    standing: String,
}

impl PlanJson {
    fn of(context: &Context) -> Option<Self> {
        let progress = context.store.progress();
        let plan = progress.active_interview_plan(today())?;
        let status = planning::plan_status(&context.workspace, &context.course, progress, plan);
        Some(Self {
            until: plan.until,
            done: status.done(),
            total: status.total(),
            standing: status.to_string(),
        })
    }
}

/// The progress report that all output formats render.
#[derive(Serialize)]
pub struct Progress<'a> {
    #[serde(flatten)]
    tally: Tally,
    current: Option<&'a str>,
    roadmap: &'a str,
    title: &'a str,
    standing: Option<String>,
    plan: Option<PlanJson>,
    seconds: u64,
    attempts: u64,
    hints: u64,
    repetitions: usize,
    streak: u32,
    longest_streak: u32,
    topics: Vec<TopicTally<'a>>,
    blocks: Vec<BlockTally<'a>>,
    difficulty: BTreeMap<&'static str, Tally>,
    readiness: Vec<ItemJson<'a>>,
    skills: Option<Skills>,
    days: Vec<DayJson>,
    exercises: Vec<EffortJson<'a>>,
    /// The exercises outside the roadmap and the interview plan that the learner has worked on.
    other_exercises: Vec<EffortJson<'a>>,
    #[serde(flatten)]
    details: StandingJson<'a>,
    #[serde(skip)]
    course: &'a Course,
    #[serde(skip)]
    is_current_done: bool,
    #[serde(skip)]
    agenda: Agenda,
    #[serde(skip)]
    units: Vec<Unit<'a>>,
    /// The number of exercises that the learner has skipped, in any roadmap.
    skipped_by_learner: usize,
    /// The number of the roadmap's stages that they went past by taking starting code.
    bypassed: usize,
    /// The number of the roadmap's exercises that are left out because they have no server.
    #[serde(skip)]
    without_server: usize,
    /// The titles of the latest passes, newest first.
    #[serde(skip)]
    recent: Vec<&'a str>,
    /// The mock interviews that have ended, oldest first.
    #[serde(skip)]
    mocks: Vec<Mock>,
    /// Whether the learner only does the project, so that the roadmap's weeks don't apply to them.
    #[serde(skip)]
    is_project_only: bool,
    /// Whether a mock interview has an unsolved problem.
    #[serde(skip)]
    is_interviewing: bool,
}

impl<'a> Progress<'a> {
    /// Gathers the report. Its tallies count the exercises of the learner's roadmap.
    pub fn new(context: &'a Context, guide: &'a Guide) -> anyhow::Result<Self> {
        let course = &context.course;
        let activity = &context.activity()?;
        let progress = context.store.progress();
        let on_roadmap = backlings_study::roadmap_exercises(course, progress);

        let counted = counted_exercises(course, progress, progress.roadmap());

        let current = context.current().map(|exercise| exercise.name.as_str());

        let tally_where = |keep: &dyn Fn(&Exercise) -> bool| {
            Tally::count(
                context,
                progress.roadmap(),
                counted.iter().copied().filter(|it| keep(it)),
            )
        };
        let topics = course.topics().iter().map(|topic| TopicTally {
            topic: &topic.id,
            title: &topic.title,
            tally: tally_where(&|exercise| course.topic(exercise).id == topic.id),
        });

        let mut difficulty = BTreeMap::new();
        for level in Difficulty::ALL {
            let tally = tally_where(&|exercise| exercise.difficulty == level);
            difficulty.insert(level.name(), tally);
        }

        let efforts = efforts(context, activity, &on_roadmap);
        let other_exercises = other_efforts(context, activity, &efforts);

        let agenda = planning::agenda(&context.workspace, course, &context.store)?;

        let days = activity.days.iter().map(|(date, day)| DayJson {
            date: *date,
            seconds: day.seconds,
            judged: day.judged,
            passed: day.passed,
        });
        let repetitions = activity
            .exercises
            .values()
            .map(|effort| effort.repetitions());

        let is_bypassed = |exercise: &&Exercise| progress.is_bypassed(&exercise.name);
        let is_skipped_by_hand =
            |exercise: &&Exercise| progress.is_skipped(&exercise.name) && !is_bypassed(exercise);
        let not_skipped_by_hand = counted.iter().filter(|it| !progress.is_skipped(&it.name));

        // Opening the workspace has already reported any problem with the records.
        let mut mocks = Mocks::of(context).all().unwrap_or_default();
        mocks.retain(|mock| mock.ended.is_some());
        let has_only_passed_stages = on_roadmap
            .iter()
            .filter(|exercise| progress.is_done(&exercise.name))
            .all(|exercise| exercise.is_stage());

        Ok(Self {
            mocks,
            is_interviewing: !interviews::unsolved_problems(context).is_empty(),
            is_project_only: backlings_study::first_project(course, progress).is_some()
                && has_only_passed_stages,
            skipped_by_learner: course.exercises().iter().filter(is_skipped_by_hand).count(),
            bypassed: counted.iter().copied().filter(is_bypassed).count(),
            without_server: not_skipped_by_hand
                .filter(|it| is_skipped(progress, it))
                .count(),
            tally: Tally::count(context, progress.roadmap(), counted.iter().copied()),
            course,
            current,
            roadmap: context.roadmap(),
            title: course
                .roadmap(context.roadmap())
                .map_or("", |roadmap| &roadmap.title),
            standing: planning::schedule(context)
                .status(progress, today())
                .map(|standing| standing.to_string()),
            plan: PlanJson::of(context),
            seconds: activity.seconds(),
            attempts: activity.attempts(),
            hints: activity.hints(),
            repetitions: repetitions.sum(),
            streak: activity.streak(today(), &progress.days_off(today())),
            longest_streak: activity.longest_streak(&progress.days_off(today())),
            topics: topics.filter(|topic| topic.tally.total > 0).collect(),
            blocks: blocks(context),
            difficulty,
            readiness: readiness(context, guide),
            skills: Skills::of(course, guide, progress, activity),
            days: days.collect(),
            exercises: efforts,
            other_exercises,
            details: StandingJson::new(context, activity, &agenda),
            is_current_done: current.is_some_and(|name| progress.is_done(name)),
            agenda,
            units: outline(course, progress),
            recent: recent_passes(context),
        })
    }

    /// Returns whether the learner follows a roadmap that is divided into weeks.
    fn has_weeks(&self) -> bool {
        !self.blocks.is_empty() && !self.is_project_only && self.plan.is_none()
    }

    /// Names what the count of steps belongs to.
    fn counted_title(&self) -> &str {
        match self.plan {
            Some(_) => "Interview plan",
            None => self.title,
        }
    }

    fn next_exercise(&self) -> Option<&str> {
        self.agenda.week()?.next_exercise()
    }

    /// Returns the effort for the roadmap's exercises, and then for the others.
    fn efforts(&self) -> impl Iterator<Item = &EffortJson<'a>> {
        self.exercises.iter().chain(&self.other_exercises)
    }
}

fn recent_passes(context: &Context) -> Vec<&str> {
    let mut done: Vec<_> = context.store.progress().done.iter().collect();
    done.sort_by_key(|(_, pass)| std::cmp::Reverse(pass.at));
    let exercises = done
        .iter()
        .filter_map(|(name, _)| context.course.exercise(name));
    let titles = exercises.map(|exercise| exercise.title.as_str());
    titles.take(RECENT_PASSES).collect()
}

/// Returns the effort for each exercise of the roadmap, followed by those that only the interview plan has.
fn efforts<'a>(
    context: &'a Context,
    activity: &Activity,
    on_roadmap: &[&'a Exercise],
) -> Vec<EffortJson<'a>> {
    let course = &context.course;
    let progress = context.store.progress();

    let mut exercises = on_roadmap.to_vec();
    if progress.active_interview_plan(today()).is_some() {
        for name in Sequence::of(course, progress).exercises() {
            if on_roadmap.iter().all(|exercise| exercise.name != *name) {
                exercises.extend(course.exercise(name));
            }
        }
    }

    exercises
        .into_iter()
        .map(|exercise| effort(context, activity, exercise))
        .collect()
}

/// Counts the exercises in each of the roadmap's blocks that has weeks.
fn blocks(context: &Context) -> Vec<BlockTally<'_>> {
    let course = &context.course;
    let progress = context.store.progress();
    let Some(roadmap) = course.roadmap(context.roadmap()) else {
        return Vec::new();
    };

    let mut blocks = Vec::new();
    for phase in &roadmap.phases {
        blocks.extend(phase.blocks.iter().map(|block| (phase, block)));
    }
    let contents = backlings_study::blocks(course, progress, &roadmap.name);

    let mut tallies = Vec::new();
    for ((phase, block), content) in blocks.into_iter().zip(contents) {
        if block.weeks.is_empty() {
            continue;
        }

        let topics = block.topics.iter().filter_map(|id| course.topic_of_id(id));
        tallies.push(BlockTally {
            phase: &phase.title,
            weeks: &block.weeks,
            topics: topics.map(|topic| topic.title.as_str()).collect(),
            tally: Tally::count(
                context,
                progress.roadmap(),
                content.exercises.iter().copied(),
            ),
        });
    }
    tallies
}

fn other_efforts<'a>(
    context: &'a Context,
    activity: &Activity,
    listed: &[EffortJson<'_>],
) -> Vec<EffortJson<'a>> {
    let known = activity.exercises.keys();
    let others = known.filter(|name| listed.iter().all(|it| it.exercise != *name));
    let exercises = others.filter_map(|name| context.course.exercise(name));

    let efforts = exercises.map(|exercise| effort(context, activity, exercise));
    efforts.filter(EffortJson::is_touched).collect()
}

fn effort<'a>(context: &'a Context, activity: &Activity, exercise: &'a Exercise) -> EffortJson<'a> {
    let effort = activity.exercises.get(&exercise.name);
    EffortJson {
        exercise: &exercise.name,
        title: &exercise.title,
        topic: &context.course.topic(exercise).id,
        difficulty: exercise.difficulty.name(),
        status: context.status(exercise).name(),
        skipped: is_skipped(context.store.progress(), exercise),
        started: is_started(context.store.progress(), activity, &exercise.name),
        is_waiting: context.store.progress().is_waiting(&exercise.name),
        parts_passed: passed_parts(&context.store, exercise),
        attempts: effort.map_or(0, |effort| effort.attempts),
        hints: context.store.progress().hints_shown(&exercise.name),
        seconds: effort.map_or(0, |effort| effort.seconds),
        repetitions: effort.map_or(0, |effort| effort.repetitions()),
    }
}
