//! Tests how the files in each learning platform's export are grouped.

use super::{Fixture, STUB, answer};
use crate::Layout;
use crate::report::GradeFormat;

/// Asserts that an export has the same dry run unpacked, as a zip in the class directory, and as a
/// zip that is read directly.
#[track_caller]
fn expect(layout: Layout, files: &[(&str, &str)], expected: &str) {
    let (unpacked, zipped) = (Fixture::new(), Fixture::new());
    unpacked.write(files);
    zipped.zip("export.zip", files);
    for (class, path) in [(&unpacked, ""), (&zipped, ""), (&zipped, "export.zip")] {
        let report = class.report(path, GradeFormat::Table);
        assert_eq!(report, (layout, expected.into()));
    }
}

#[test]
fn canvas_files_are_grouped_by_student_and_the_latest_upload_counts() {
    let (old, new) = (&answer("1"), &answer("42"));
    expect(
        Layout::Canvas,
        &[
            ("ana_101_9001_first.rs", old),
            ("ana_101_9002_results.csv", ""),
            ("ana_101_10003_first-1.rs", new),
            ("de_ben_LATE_102_9004_first.rs", new),
            ("LATE_anon_x7Yz1_9005_first.rs", new),
            ("cy_103_text.html", ""),
            ("grades.csv", ""),
        ],
        "ana_101
    first: first-1.rs
    first: note: used first-1.rs
anon_x7Yz1  [late]
    first: first.rs
cy_103  [flagged]
    first: missing: exercises/01_basics/first/first.rs not found; the submission contains text.html
de_ben_102  [late]
    first: first.rs
",
    );
}

#[test]
fn moodle_exports_work_with_and_without_folders() {
    let right = &answer("42");
    let expected = "Ana Ruiz_201\n    first: first.rs\nBén_202\n    first: first.rs\n";
    let folders = [
        (
            "Ana Ruiz_201_assignsubmission_file_/first.rs",
            right.as_str(),
        ),
        (
            "Ana Ruiz_201_assignsubmission_onlinetext_/onlinetext.html",
            "",
        ),
        ("Bén_202_assignsubmission_file/first.rs", right),
    ];
    // A student's only directory keeps its name, as it did before layouts were detected.
    let with_folders = expected.replace("Bén_202", "Bén_202_assignsubmission_file");
    expect(Layout::Moodle, &folders, &with_folders);
    let flat = [
        (
            "Ana Ruiz_201_assignsubmission_file_first.rs",
            right.as_str(),
        ),
        (
            "Ana Ruiz_201_assignsubmission_onlinetext_onlinetext.html",
            "",
        ),
        ("Bén_202_assignsubmission_file_first.rs", right),
    ];
    expect(Layout::Moodle, &flat, expected);
}

#[test]
fn github_classroom_clones_are_recognized() {
    expect(
        Layout::GithubClassroom,
        &[
            ("hw-1-submissions/hw-1-ana/first.rs", &answer("1")),
            ("hw-1-submissions/hw-1-ana/.git/first.rs", ""),
        ],
        "hw-1-ana\n    first: first.rs\n",
    );
}

#[test]
fn a_class_below_the_specified_directory_is_found() {
    expect(
        Layout::Folders,
        &[
            ("hw/ana/first/first.rs", &answer("42")),
            ("hw/ben/first.rs", STUB),
            ("hw/Thumbs.db", ""),
        ],
        "ana\n    first: first/first.rs\nben\n    first: not started: the starting code is unchanged\n",
    );
}

/// Returns the name and ID of each student in a class that consists of files with these names.
#[track_caller]
fn students(files: &[(&str, &str)]) -> String {
    let class = Fixture::new();
    class.write(files);
    let json: serde_json::Value = class.report("", GradeFormat::Json).1.parse().unwrap();
    let submissions = json["submissions"].as_array().unwrap().iter();
    let students = submissions.map(|it| &it["students"][0]);
    let all: Vec<String> = students
        .map(|it| format!("{}={}", it["name"], it["id"]).replace('"', ""))
        .collect();
    all.join(" ")
}

#[test]
fn a_number_in_a_canvas_group_or_file_name_is_not_the_user_id() {
    for (names, expected) in [
        ("team_1_5101_900001_a.rs", "team_1=5101"),
        ("team_007_5101_4000_a.rs", "team_007=5101"),
        ("team_1_LATE_5101_900001_a.rs", "team_1=5101"),
        ("team_100_5101_text.html", "team_100=5101"),
        ("team_1_5101_900001_2_a.rs", "team_1=5101"),
        (
            "lab_101_5101_900001_a.rs lab_102_5102_900002_a.rs",
            "lab_101=5101 lab_102=5102",
        ),
        (
            "fall_2030_5101_900001_a.rs owls_5102_900002_a.rs",
            "fall_2030=5101 owls=5102",
        ),
        // In these, the file's own name starts with a number.
        ("ana_7_9001_1_a.rs", "ana=7"),
        ("ana_101_9001_20301234_a.rs", "ana=101"),
        ("ana_7_9001_9003_a.rs ana_7_9002_b.rs", "ana=7"),
        ("ana_7_9001_20301234_a.rs ben_8_9002_a.rs", "ana=7 ben=8"),
        ("anon_12_9001_20301234_a.rs", "anon=12"),
    ] {
        let files: Vec<_> = names.split(' ').map(|name| (name, "")).collect();
        assert_eq!(students(&files), expected, "{names}");
    }
}

#[test]
fn blackboard_exports_are_recognized_in_any_language() {
    for (word, receipt) in [
        ("poging", "Naam: Ana (a_r)\r\n"),
        ("tentative", "\u{feff}Nom\u{a0}: Ana (a_r)\n"),
        ("lần thử", "Tên: Ana (a_r)\n"),
        ("尝试", "名称：Ana（a_r）\n"),
    ] {
        let name = |who, rest| format!("HW_{who}_{word}_2030-01-02-12-00-00{rest}");
        let (ana, ben) = (name("a_r", "_first.rs"), name("ben", "_first.rs"));
        let files = [(&*ana, ""), (&ben, ""), (&name("a_r", ".txt"), receipt)];
        assert_eq!(students(&files), "Ana=a_r ben=ben");
        assert_eq!(students(&files[..2]), "a_r=a_r ben=ben");
    }
}

#[test]
fn a_time_in_other_names_is_not_mistaken_for_a_blackboard_attempt() {
    let folders = [
        ("cs_hw_ana_2030-01-02-12-00-00/first.rs", ""),
        ("cs_hw_ana_2030-01-02-13-00-00/first.rs", ""),
        ("cs_hw_ben_2030-01-02-12-00-00/first.rs", ""),
    ];
    assert_eq!(students(&folders), ["null=null"; 3].join(" "));
    let canvas = [
        ("ana_101_9001_first.rs", ""),
        ("ana_101_9002_log_2030-01-02-12-00-00.txt", ""),
    ];
    assert_eq!(students(&canvas), "ana=101");
}

#[test]
fn legacy_names_in_a_zip_are_decoded() {
    use std::io::Write as _;
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    // The writer only accepts UTF-8, so each `#` is replaced with the legacy bytes afterward.
    let names: [(&str, &[u8], Option<&str>); 4] = [
        ("Ren#e", b"Ren\x82e", None),
        ("Jo#o", b"Jo\xc6o", None),
        ("####", b"\x88\xa2\xa0\xad", Some("Иван")),
        ("renamed", b"renamed", Some("stale")),
    ];
    for (name, legacy, unicode) in names {
        let path = format!("{name}/first.rs");
        let mut file = archive.new_file(path.as_str());
        if let Some(unicode) = unicode {
            let is_stale = unicode == "stale";
            let checksum = rawzip::crc32(&[legacy, b"/first.rs"].concat()) ^ u32::from(is_stale);
            let path = format!("{unicode}/first.rs");
            let field = [&[1], &checksum.to_le_bytes()[..], path.as_bytes()].concat();
            let id = rawzip::extra_fields::ExtraFieldId::INFO_ZIP_UNICODE_PATH;
            file = file
                .extra_field(id, &field, rawzip::Header::CENTRAL)
                .unwrap();
        }
        let (mut entry, config) = file.start().unwrap();
        let mut writer = config.wrap(&mut entry);
        writer.write_all(answer("42").as_bytes()).unwrap();
        let (_, descriptor) = writer.finish().unwrap();
        entry.finish(descriptor).unwrap();
    }
    let mut bytes = archive.finish().unwrap();
    for (name, legacy, _) in names {
        for at in 0..bytes.len() {
            if bytes[at..].starts_with(name.as_bytes()) {
                bytes[at..][..legacy.len()].copy_from_slice(legacy);
            }
        }
    }
    let class = Fixture::new();
    std::fs::write(class.path("export.zip"), bytes).unwrap();
    let expected = ["João", "Renée", "renamed", "Иван"];
    let expected = expected.map(|name| format!("{name}\n    first: first.rs\n"));
    assert_eq!(class.dry_run(), expected.concat());
}
