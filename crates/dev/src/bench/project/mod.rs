//! Benchmarks how long a learner waits after a save, in each part of a project's stages.

mod figures;
mod saves;

use std::path::Path;

use anyhow::ensure;
use backlings_course::{Course, Exercise, Language};

use super::harness::{Harness, runnable};
use super::row::Row;
use figures::Figures;
use saves::StageWalk;

/// What to measure.
pub struct Subject<'a> {
    pub course: &'a Course,
    pub stages: &'a [&'a Exercise],
    /// The language of the reference.
    pub language: Language,
    /// The number of failing saves in each part.
    pub failing_saves: usize,
}

/// Works through each stage in watch mode. `on` hears which stage is next, and `report` gets a line
/// about each result as soon as it is known.
///
/// A stage that can't be measured doesn't end the benchmark, but makes it miss a target.
///
/// # Errors
/// Fails if the workspace can't be created, or if none of the stages can run in this language.
pub fn measure(
    program: &Path,
    subject: &Subject<'_>,
    on: &mut dyn FnMut(&str),
    report: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let course = subject.course;
    let language = subject.language;
    let harness = Harness::new(program, course)?;

    let mut rows = Vec::new();
    let mut all_stages = Figures::new(language);
    let mut failed_stages = 0;
    for stage in runnable(subject.stages, on) {
        let name = &stage.name;
        if !course.has_reference(stage, language) {
            report(&format!("{name} has no reference in {}", language.name()));
            continue;
        }

        match measure_stage(&harness, stage, subject, report) {
            Ok(figures) => {
                rows.extend(figures.stage_rows(name));
                all_stages.add(&figures);
                report(&format!("{name}, median/p90: {}", figures.summary()));
                report(&format!("so far, median/p90: {}", all_stages.summary()));
            }
            Err(error) => {
                failed_stages += 1;
                report(&format!("{name} could not be measured: {error:#}"));
            }
        }
    }

    ensure!(
        !rows.is_empty() || failed_stages > 0,
        "none of these stages can run here and has a reference in {}",
        language.name()
    );
    if !rows.is_empty() {
        rows.extend(all_stages.total_rows());
    }
    if failed_stages > 0 {
        let row = Row::number("could not be measured", "stages", f64::from(failed_stages));
        rows.push(row.at_most(0.0));
    }
    Ok(rows)
}

fn measure_stage(
    harness: &Harness<'_>,
    stage: &Exercise,
    subject: &Subject<'_>,
    report: &mut dyn FnMut(&str),
) -> anyhow::Result<Figures> {
    let mut figures = Figures::new(subject.language);
    let mut walk = StageWalk::start(harness, stage, subject.language)?;

    while !walk.is_finished()? {
        let mut part_figures = Figures::new(subject.language);
        for _ in 0..subject.failing_saves {
            part_figures.add_failing_save(&walk.save_failing_code()?);
        }

        let part = walk.current_part()?;
        part_figures.add_passing_save(&walk.save_passing_code(part)?);

        report(&format!(
            "{}, part {part}: {}",
            stage.name,
            part_figures.medians()
        ));
        figures.add(&part_figures);
    }

    walk.quit()?;
    Ok(figures)
}
