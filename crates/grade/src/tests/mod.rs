//! Tests what is found in a class directory, by reading its dry run.

mod answers;
mod exports;

use std::fs;
use std::io::Write as _;
use std::path::PathBuf;

use backlings_base::fs_util;
use backlings_base::supervise::Supervisor;
use backlings_course::Course;
use flate2::Compression;
use flate2::write::DeflateEncoder;
use tempfile::TempDir;

use crate::report::{GradeFormat, dry_run};
use crate::{Class, Finder, Layout, Partition};

const STUB: &str = "pub fn answer() -> u32 {\n    todo!()\n}\n\n#[cfg(test)]\nmod tests;\n";

/// Returns the source of an answer whose function has the given body.
fn answer(body: &str) -> String {
    STUB.replace("todo!()", body)
}

/// A course and a directory of submissions.
struct Fixture {
    dir: TempDir,
    course: Course,
}

impl Fixture {
    fn new() -> Self {
        Self::with_exercises(&["first"])
    }

    fn with_exercises(names: &[&str]) -> Self {
        let dir = TempDir::new().unwrap();
        let root = dir.path().join("course");
        let info = format!(
            "format_version = 1\nname = 'sandbox'\n\n[[topic]]\nid = 'basics'\nnumber = 1\n\
             title = 'Basics'\ncategory = 'Fundamentals'\nweeks = '1'\nexercises = {names:?}\n"
        );
        fs_util::write(&root.join("info.toml"), info).unwrap();
        for name in names {
            let keys = "title = 'Title'\ndifficulty = 'easy'\nminutes = 5\n";
            for (file, text) in [
                ("exercise.toml", keys),
                (&format!("{name}.rs"), STUB),
                ("tests.rs", "#[test]\nfn passes() {}\n"),
            ] {
                let path = root.join(format!("exercises/01_basics/{name}/{file}"));
                fs_util::write(&path, text).unwrap();
            }
        }
        fs::create_dir(dir.path().join("class")).unwrap();
        let course = Course::from_dir(&root).unwrap();
        Self { dir, course }
    }

    fn path(&self, path: &str) -> PathBuf {
        self.dir.path().join("class").join(path)
    }

    fn write(&self, files: &[(&str, &str)]) {
        for (path, text) in files {
            fs_util::write(&self.path(path), text).unwrap();
        }
    }

    fn zip(&self, name: &str, files: &[(&str, impl AsRef<[u8]>)]) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        let mut archive = rawzip::ZipArchiveWriter::new(fs::File::create(self.path(name)).unwrap());
        for (path, text) in files {
            let file = archive
                .new_file(*path)
                .compression_method(rawzip::CompressionMethod::DEFLATE);
            let (mut entry, config) = file.start().unwrap();
            let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
            writer.write_all(text.as_ref()).unwrap();
            let (encoder, descriptor) = writer.finish().unwrap();
            encoder.finish().unwrap();
            entry.finish(descriptor).unwrap();
        }
        archive.finish().unwrap();
    }

    /// Returns the layout and the dry run of the class at `path` in the class directory.
    fn report(&self, path: &str, format: GradeFormat) -> (Layout, String) {
        let exercises = Vec::from_iter(self.course.exercises());
        // The supervisor only runs Git, and these classes have no repositories.
        let supervisor = Supervisor::from_current_exe().unwrap();
        let finder = Finder::new(&self.course, &exercises, &supervisor, true).unwrap();
        let everyone = Partition { number: 1, of: 1 };
        let class = Class::read(&self.path(path), None, everyone, &finder).unwrap();
        let mut out = Vec::new();
        dry_run::write(&mut out, &class, &exercises, &finder, format).unwrap();
        (class.layout, String::from_utf8(out).unwrap())
    }

    fn dry_run(&self) -> String {
        self.report("", GradeFormat::Table).1
    }
}
