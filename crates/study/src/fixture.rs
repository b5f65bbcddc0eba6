//! The official course and its learners, which the unit tests share.

use std::sync::{LazyLock, OnceLock};

use backlings_course::{Course, Guide, Language};
use backlings_progress::{Languages, Progress};

pub static GUIDE: LazyLock<Guide> = LazyLock::new(|| course().guide().unwrap());

/// Returns the official course with its default versions selected.
pub fn course() -> &'static Course {
    course_in(Language::Rust)
}

/// Returns the official course with the versions in `language` selected. It is loaded once for each
/// language.
pub fn course_in(language: Language) -> &'static Course {
    const COUNT: usize = Language::FOR_EXERCISES.len();
    static COURSES: [OnceLock<Course>; COUNT] = [const { OnceLock::new() }; COUNT];
    let mut languages = Language::FOR_EXERCISES.into_iter();
    COURSES[languages.position(|it| it == language).unwrap()].get_or_init(|| {
        let mut course = Course::in_repository();
        course.select_languages(|_| language);
        course
    })
}

/// Loads the official course with a learner's own versions selected, as opening a workspace does.
pub fn course_for(progress: &Progress) -> Course {
    let mut course = Course::in_repository();
    course.select_languages(|it| progress.languages.version_of(it));
    course
}

/// Records a choice of languages, starting with the preferred one.
pub fn choose(progress: &mut Progress, languages: &[Language]) {
    (progress.languages).choose(Languages::new(languages, languages[0]));
}

/// Returns the progress of a new learner who has chosen `languages`.
pub fn learner(languages: &[Language]) -> Progress {
    let mut progress = Progress::default();
    choose(&mut progress, languages);
    progress
}

/// Returns the progress of a learner who chose Go alone before it had the coding problems.
pub fn go_learner_without_problems() -> Progress {
    let keys = "order = ['go']\nheld_back = { language = 'go', since_revision = 2 }";
    let mut progress = Progress::default();
    progress.languages = toml::from_str(keys).unwrap();
    progress
}

/// Returns the progress of a learner who chose Go and Python before Go had coding exercises.
pub fn earlier_go_learner() -> Progress {
    let keys = "order = ['go', 'python']\nproject = 'go'\nheld_back = { language = 'go', since_revision = 0 }";
    let mut progress = Progress::default();
    progress.languages = toml::from_str(keys).unwrap();
    progress
}
