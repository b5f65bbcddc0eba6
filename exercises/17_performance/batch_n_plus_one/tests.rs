use super::{Loader, SCHEMA, load_one};
use rusqlite::{Connection, ffi};

const ROWS: &str = "
    CREATE TEMP TABLE n AS
        WITH RECURSIVE r (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM r LIMIT 1200) SELECT i FROM r;
    INSERT INTO authors SELECT 'a' || i FROM n WHERE i < 300;
    INSERT INTO authors VALUES ('silent'), ('o''neil, jr?');
    INSERT INTO posts SELECT i, 'a' || (i / 4) FROM n;
    INSERT INTO posts VALUES (5000000000, 'o''neil, jr?');
    INSERT INTO comments (post) SELECT i FROM n, (VALUES (0), (1)) WHERE i % 3 > column1;
    INSERT INTO tags SELECT i, column2 FROM n, (VALUES (0, 'z'), (1, 'a,b'), (2, 'm'))
        WHERE i % 4 > column1;
    INSERT INTO authors VALUES ('A1'), (' é'), ('');
    INSERT INTO tags VALUES (4, char(31, 30, 10, 9, 1, 59, 34, 92));
    INSERT INTO posts VALUES (-1, 'A1'), (2000, ' é'), (2001, 'nobody');
    INSERT INTO tags VALUES (-1, 'a'), (-1, 'B'), (-1, 'a'), (2000, ''), (5000000000, ' é|');";

#[test]
fn one_author_has_the_same_posts_as_before() {
    Site::new().load(&["a0"], 3);
}

#[test]
fn results_follow_order_of_names() {
    Site::new().load(&["a2", "nobody", "a1", "silent", "a2"], 3);
}

#[test]
fn a_name_may_contain_a_quote() {
    Site::new().load(&["o'neil, jr?", "\"\\", ""], 3);
}

#[test]
fn names_and_tags_are_not_normalized() {
    Site::new().load(&["a1", "A1", "A2", " é", "é", "a%"], 3);
    let mut site = Site::new();
    for name in ["a1", "A1", "é", " é"] {
        site.load(&[name], 3);
    }
}

#[test]
fn cached_names_and_empty_lists_run_no_queries() {
    let mut site = Site::new();
    site.load(&[], 0);
    site.load(&["a1", "nobody", "silent"], 3);
    site.load(&["a2"], 3);
    site.load(&["nobody", "silent", "a2", "a1"], 0);
}

#[test]
fn only_distinct_new_names_count_toward_batch() {
    let all: Vec<_> = (0..301).map(|i| format!("a{i}")).collect();
    let all: Vec<_> = all.iter().map(String::as_str).collect();
    let mut site = Site::new();
    site.load(&all[..100].repeat(2), 3);
    site.load(&all[..200], 3);
    site.load(&all[200..], 6);
    site.load(&all, 0);
}

#[test]
fn other_authors_are_not_read() {
    let mut site = Site::new();
    site.db
        .execute_batch("INSERT INTO authors SELECT 'b' || i FROM n")
        .unwrap();
    within(
        "steps for three authors",
        2000,
        site.load(&["a7", "a150", "a299"], 3),
    );
}

#[test]
fn errors_are_returned_and_not_cached() {
    for table in ["authors", "posts", "comments", "tags"] {
        let mut site = Site::new();
        // The overflow only occurs when the rows are read.
        let view = format!("CREATE VIEW {table} AS SELECT * FROM gone WHERE abs(1 << 63)");
        for (what, sql) in [
            ("is missing", format!("ALTER TABLE {table} RENAME TO gone")),
            ("fails while being read", view),
        ] {
            site.db.execute_batch(&sql).unwrap();
            let got = site.loader.load_many(&site.db, &["a1"]);
            assert!(
                got.is_err(),
                "when table {table} {what}: expected an error, got {got:?}"
            );
        }
        let repair = format!("DROP VIEW {table}; ALTER TABLE gone RENAME TO {table}");
        site.db.execute_batch(&repair).unwrap();
        site.load(&["a1"], 3);
    }
}

#[test]
fn error_does_not_affect_cached_results_or_later_batches() {
    let all: Vec<_> = (0..150).map(|i| format!("a{i}")).collect();
    let all: Vec<_> = all.iter().map(String::as_str).collect();
    let mut site = Site::new();
    site.load(&["a1", "nobody"], 3);
    site.db
        .execute_batch("ALTER TABLE tags RENAME TO gone")
        .unwrap();
    same(
        "whether loading 150 names fails without the tags table",
        true,
        site.loader.load_many(&site.db, &all).is_err(),
    );
    site.db
        .execute_batch("ALTER TABLE gone RENAME TO tags")
        .unwrap();
    site.load(&["a1", "nobody"], 0);
    site.load(&all, 6);
}

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, expected: T, got: T) {
    assert!(
        expected == got,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

#[track_caller]
fn within(what: &str, most: u64, got: u64) {
    assert!(got <= most, "{what}: expected at most {most}, got {got}");
}

/// The SQLite statements and steps since the last `take`.
#[derive(Clone, Default)]
pub struct Meter(std::sync::Arc<std::sync::Mutex<(u64, u64)>>);

impl Meter {
    pub fn on(db: &mut rusqlite::Connection) -> Self {
        use rusqlite::trace::{TraceEvent, TraceEventCodes};
        let meter = Self::default();
        let (a, b) = (meter.clone(), meter.clone());
        db.trace_v2(
            TraceEventCodes::SQLITE_TRACE_STMT,
            Some(move |_: TraceEvent<'_>| a.0.lock().unwrap().0 += 1),
        )
        .unwrap();
        db.progress_handler(
            10,
            Some(move || {
                b.0.lock().unwrap().1 += 10;
                false
            }),
        )
        .unwrap();
        meter
    }

    pub fn take(&self) -> (u64, u64) {
        std::mem::take(&mut self.0.lock().unwrap())
    }
}

struct Site {
    db: Connection,
    meter: Meter,
    loader: Loader,
}

impl Site {
    fn new() -> Self {
        let mut db = Connection::open_in_memory().unwrap();
        db.execute_batch(SCHEMA).unwrap();
        db.execute_batch(ROWS).unwrap();
        // SAFETY: the handle belongs to an open connection.
        unsafe { ffi::sqlite3_limit(db.handle(), ffi::SQLITE_LIMIT_VARIABLE_NUMBER, 100) };
        Self {
            meter: Meter::on(&mut db),
            db,
            loader: Loader::default(),
        }
    }

    /// Returns the number of SQLite steps.
    fn load(&mut self, names: &[&str], most: u64) -> u64 {
        let what = if names.len() < 9 {
            format!("{names:?}")
        } else {
            format!("{} names", names.len())
        };
        self.meter.take();
        let got = self.loader.load_many(&self.db, names).unwrap_or_else(|e| {
            panic!(
                "{what}: expected feeds, got the error {:.200}",
                e.to_string()
            )
        });
        let (statements, steps) = self.meter.take();
        same(&format!("entries for {what}"), names.len(), got.len());
        for (name, feed) in names.iter().zip(got) {
            same(
                &format!("{name} among {what}"),
                load_one(&self.db, name).unwrap(),
                feed,
            );
        }
        within(&format!("statements for {what}"), most, statements);
        steps
    }
}
