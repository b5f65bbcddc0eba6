//! The official course, which `build.rs` embeds in the executable.

use backlings_course::{Bundle, Course, CourseError, Embedded};

/// Returns the files of the official course, the kit and our licenses.
// Unlike a static's, the data of a function that isn't inlined stays out of the crate's metadata.
#[inline(never)]
pub(crate) fn bundle() -> Bundle {
    Bundle::Embedded(include!(concat!(env!("OUT_DIR"), "/official.rs")))
}

/// Loads the official course. The test suite ensures that this succeeds.
pub(crate) fn course() -> Result<Course, CourseError> {
    Course::from_bundle(bundle())
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn embedded_files_are_sorted_and_readable() {
        let bundle = bundle();
        assert!(bundle.text("info.toml").unwrap().contains("format_version"));
        let exercises = bundle.list("exercises").unwrap();
        assert!(exercises.is_sorted_by(|one, two| one < two));
        assert!(exercises.iter().any(|path| path.ends_with("/tests.rs")));
        assert!(exercises.iter().all(|path| path.starts_with("exercises/")));
        assert!(bundle.read("exercises/none").is_err());
    }

    #[test]
    fn embedded_course_matches_the_source_directory() {
        let folder = Bundle::folder(Path::new(env!("CARGO_MANIFEST_DIR"))).unwrap();
        for part in ["course", "exercises", "solutions", "kit"] {
            let mut there = folder.list(part).unwrap();
            there.retain(|path| path != "solutions/README.md");
            assert_eq!(bundle().list(part).unwrap(), there);
            for path in there {
                assert!(
                    bundle().read(&path).unwrap() == folder.read(&path).unwrap(),
                    "{path}"
                );
            }
        }
    }
}
