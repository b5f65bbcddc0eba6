//! Runs the three queries in `queries.sql` against small SQLite databases.

use std::ffi::{c_int, c_void};

use rusqlite::types::Value;
use rusqlite::{Connection, Error, ErrorCode, ffi};
use seeded::Rng;

const LIBRARY: &str = include_str!("library.sql");

/// The maximum number of SQLite virtual machine steps per query. A correct query needs a few
/// hundred.
const STEP_LIMIT: c_int = 1_000_000;

// ---------------------------------------------------------------------------------------------
// The tests

#[test]
fn old_books_are_sorted_oldest_first() {
    check(&OLD_BOOKS, &example());
}

#[test]
fn old_books_excludes_1950() {
    let books = [
        (1, "Emma", 1815),
        (2, "Nineteen Eighty-Four", 1949),
        (3, "The Martian Chronicles", 1950),
        (4, "Foundation", 1951),
    ];
    check(&OLD_BOOKS, &Library::new(&books, &[]));
    let books: Vec<_> = (0..12)
        .map(|i| (i, &"Metamorphoses"[..=i as usize], 1500 - 200 * i))
        .collect();
    check(&OLD_BOOKS, &Library::new(&books, &[]));
}

#[test]
fn at_home_lists_only_unreturned_loans() {
    check(&AT_HOME, &example());
}

#[test]
fn at_home_joins_on_book_id() {
    let books = [(1, "Emma", 1815), (2, "Walden", 1854)];
    let loans = [(1, 2, "Ann", 0), (2, 1, "Bob", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
    // Loan IDs are not in chronological order.
    let loans = [(1, 1, "Ann", 0), (2, 1, "Ann", 1), (3, 2, "Ann", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
    let books = [(0, "Emma", 1815), (10, "EMMA", 1996)];
    let loans = [(0, 0, "Ann", 0), (1, 10, "Ann", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
}

#[test]
fn loan_counts_has_one_row_per_borrowed_book() {
    check(&LOAN_COUNTS, &example());
}

#[test]
fn loan_counts_includes_returned_loans() {
    let loans = [(1, 1, "Ann", 1), (2, 1, "Ann", 1)];
    check(&LOAN_COUNTS, &Library::new(&[(1, "Emma", 1815)], &loans));
}

#[test]
fn loan_counts_adds_up_loans_across_readers() {
    let loans = [(1, 1, "Ann", 1), (2, 1, "Bob", 0)];
    check(&LOAN_COUNTS, &Library::new(&[(1, "Emma", 1815)], &loans));
    let books = [(0, "Emma", 1815), (10, "EMMA", 1996)];
    let loans = [(0, 0, "Ann", 0), (1, 10, "Ann", 0)];
    check(&LOAN_COUNTS, &Library::new(&books, &loans));
}

#[test]
fn loan_counts_omits_books_never_borrowed() {
    let books = [(1, "Emma", 1815), (2, "Walden", 1854)];
    check(&LOAN_COUNTS, &Library::new(&books, &[(1, 1, "Ann", 0)]));
}

#[test]
fn old_books_is_correct_for_30_random_libraries() {
    check_random(&OLD_BOOKS);
}

#[test]
fn at_home_is_correct_for_30_random_libraries() {
    check_random(&AT_HOME);
}

#[test]
fn loan_counts_is_correct_for_30_random_libraries() {
    check_random(&LOAN_COUNTS);
}

// ---------------------------------------------------------------------------------------------
// The queries and their reference models in plain Rust

struct Question {
    name: &'static str,
    columns: &'static [&'static str],
    /// Whether the rows must be in the same order as the model's.
    ordered: bool,
    model: fn(&Library) -> Vec<Row>,
}

type Row = Vec<Value>;

const OLD_BOOKS: Question = Question {
    name: "old_books",
    columns: &["title"],
    ordered: true,
    model: |library| {
        let mut old = library.books.clone();
        old.retain(|book| book.year < 1950);
        old.sort_by_key(|book| book.year);
        old.iter().map(|book| vec![text(book.title)]).collect()
    },
};

const AT_HOME: Question = Question {
    name: "at_home",
    columns: &["reader", "title"],
    ordered: false,
    model: |library| {
        let mut rows = vec![];
        for book in &library.books {
            for loan in library.loans_of(book).filter(|loan| loan.returned == 0) {
                rows.push(vec![text(loan.reader), text(book.title)]);
            }
        }
        rows
    },
};

const LOAN_COUNTS: Question = Question {
    name: "loan_counts",
    columns: &["title", "loans"],
    ordered: false,
    model: |library| {
        let books = library.books.iter();
        books
            .map(|book| (book.title, library.loans_of(book).count() as i64))
            .filter(|&(_, loans)| loans > 0)
            .map(|(title, loans)| vec![text(title), Value::Integer(loans)])
            .collect()
    },
};

fn text(text: &str) -> Value {
    Value::Text(text.to_string())
}

// ---------------------------------------------------------------------------------------------
// The libraries

#[derive(Clone)]
struct Library {
    books: Vec<Book>,
    loans: Vec<Loan>,
}

#[derive(Clone)]
struct Book {
    id: i64,
    title: &'static str,
    year: i64,
}

#[derive(Clone)]
struct Loan {
    id: i64,
    book_id: i64,
    reader: &'static str,
    returned: i64,
}

/// Returns the example library from the problem statement.
fn example() -> Library {
    Library::new(
        &[
            (1, "Solaris", 1961),
            (2, "Dracula", 1897),
            (3, "Frankenstein", 1818),
        ],
        &[(1, 2, "Ann", 1), (2, 2, "Bob", 0), (3, 3, "Ann", 0)],
    )
}

impl Library {
    fn new(books: &[(i64, &'static str, i64)], loans: &[(i64, i64, &'static str, i64)]) -> Library {
        let book = |&(id, title, year)| Book { id, title, year };
        let loan = |&(id, book_id, reader, returned)| Loan {
            id,
            book_id,
            reader,
            returned,
        };
        Library {
            books: books.iter().map(book).collect(),
            loans: loans.iter().map(loan).collect(),
        }
    }

    /// Generates up to five books and nine loans. Each book is checked out by at most one reader.
    fn random(rng: &mut Rng) -> Library {
        let mut titles = ["Emma", "Ulysses", "Walden", "Dune", "Momo", "Nana"];
        let mut years = [1815, 1948, 1949, 1950, 1951, 2001];
        let mut ids = [1, 2, 3, 4, 5, 6];
        rng.shuffle(&mut titles);
        rng.shuffle(&mut years);
        rng.shuffle(&mut ids);
        let books: Vec<_> = (0..rng.range(1..=5))
            .map(|i| (ids[i], titles[i], years[i]))
            .collect();
        let mut loans: Vec<(i64, i64, &str, i64)> = vec![];
        for id in 1..=rng.range(0..=9) {
            let (book, ..) = *rng.pick(&books);
            // A book can be checked out only if its earlier loans have been returned.
            let earlier = loans.iter_mut().filter(|loan| loan.1 == book);
            earlier.for_each(|loan| loan.3 = 1);
            let reader = *rng.pick(&["Ann", "Bob", "Cem"]);
            loans.push((id, book, reader, rng.range(0..=1)));
        }
        Library::new(&books, &loans)
    }

    fn loans_of(&self, book: &Book) -> impl Iterator<Item = &Loan> {
        self.loans.iter().filter(|loan| loan.book_id == book.id)
    }

    /// Returns every library obtained by removing one loan, or one book and its loans.
    fn smaller(&self) -> Vec<Library> {
        let without_book = self.books.iter().map(|book| {
            let mut less = self.clone();
            less.books.retain(|other| other.id != book.id);
            less.loans.retain(|loan| loan.book_id != book.id);
            less
        });
        let without_loan = self.loans.iter().map(|loan| {
            let mut less = self.clone();
            less.loans.retain(|other| other.id != loan.id);
            less
        });
        without_book.chain(without_loan).collect()
    }

    /// Returns the INSERT statements for these rows.
    fn to_sql(&self) -> String {
        let books = self.books.iter().map(|Book { id, title, year }| {
            format!("  INSERT INTO books VALUES ({id}, '{title}', {year});\n")
        });
        let loans = self.loans.iter().map(|loan| {
            let Loan {
                id,
                book_id,
                reader,
                returned,
            } = loan;
            format!("  INSERT INTO loans VALUES ({id}, {book_id}, '{reader}', {returned});\n")
        });
        books.chain(loans).collect()
    }
}

// ---------------------------------------------------------------------------------------------
// Test helpers

#[track_caller]
fn check(question: &Question, library: &Library) {
    if let Err(difference) = compare(&open(), question, library) {
        panic!("{difference}");
    }
}

/// Tests 30 random libraries and reports the smallest one that reproduces a mismatch.
#[track_caller]
fn check_random(question: &Question) {
    let database = open();
    seeded::cases(30, |rng| {
        let mut library = Library::random(rng);
        let Err(mut difference) = compare(&database, question, &library) else {
            return;
        };
        let differs = |less: Library| Some((compare(&database, question, &less).err()?, less));
        while let Some(smaller) = library.smaller().into_iter().find_map(differs) {
            (difference, library) = smaller;
        }
        panic!("{difference}");
    });
}

fn open() -> Connection {
    let database = Connection::open_in_memory().expect("SQLite should open an in-memory database");
    database
        .execute_batch(LIBRARY)
        .expect("library.sql should be unmodified");
    database
}

/// Compares the query's result with the model's. `Err` describes the difference.
fn compare(database: &Connection, question: &Question, library: &Library) -> Result<(), String> {
    let rows = library.to_sql();
    database
        .execute_batch(&format!("DELETE FROM loans; DELETE FROM books;\n{rows}"))
        .expect("the rows should match the schema in library.sql");
    let mut actual = answer(database, question);
    let mut expected = (question.model)(library);
    if !question.ordered {
        for rows in [&mut actual, &mut expected] {
            rows.sort_by_key(|row| format!("{row:?}"));
        }
    }
    if actual == expected {
        return Ok(());
    }
    Err(format!(
        "{} ({}) returns the wrong result for this library:\n{rows}  expected{}: {}\n  got: {}",
        question.name,
        question.columns.join(", "),
        if question.ordered {
            ", in this order"
        } else {
            ""
        },
        show(&expected),
        show(&actual)
    ))
}

/// Returns the rows produced by the learner's query.
fn answer(database: &Connection, question: &Question) -> Vec<Row> {
    let name = question.name;
    let (sql, first_line) = query(name);
    let mut statement = database.prepare(&sql).unwrap_or_else(|e| match e {
        Error::SqlInputError { msg, offset, .. } => {
            let before = sql.get(..usize::try_from(offset).unwrap_or(0));
            let line = first_line + before.unwrap_or("").matches('\n').count();
            panic!("{name} is not valid SQL: {msg} (queries.sql, line {line})")
        }
        Error::MultipleStatement => {
            panic!("{name} must be a single SELECT, but it contains several statements")
        }
        e => panic!("{name}: SQLite says: {e}"),
    });
    assert!(statement.readonly(), "{name} must be a read-only SELECT");
    let width = statement.column_count();
    assert!(
        width == question.columns.len(),
        "{name} must return the columns ({}), but yours returns ({})",
        question.columns.join(", "),
        statement.column_names().collect::<Vec<_>>().join(", ")
    );
    limit_steps(database);
    let rows = statement
        .query_map([], |row| (0..width).map(|i| row.get(i)).collect())
        .and_then(Iterator::collect);
    rows.unwrap_or_else(|e| match e.sqlite_error_code() {
        Some(ErrorCode::OperationInterrupted) => {
            panic!("{name} was stopped after {STEP_LIMIT} steps: does it terminate?")
        }
        _ => panic!("{name} failed at run time: {e}"),
    })
}

/// Makes SQLite abort a statement after `STEP_LIMIT` steps:
/// <https://www.sqlite.org/c3ref/progress_handler.html>
fn limit_steps(database: &Connection) {
    extern "C" fn give_up(_: *mut c_void) -> c_int {
        1
    }
    // SAFETY: the connection is open, and the handler is a plain function that ignores its argument.
    unsafe {
        ffi::sqlite3_progress_handler(
            database.handle(),
            STEP_LIMIT,
            Some(give_up),
            std::ptr::null_mut(),
        );
    }
}

/// Returns the text below `-- name: NAME` in queries.sql, and its starting line number.
fn query(name: &str) -> (String, usize) {
    let name_of = |line: &str| {
        let comment = line.trim().strip_prefix("--")?;
        let name = comment.trim().strip_prefix("name:")?;
        Some(name.trim().to_string())
    };
    let names = ["old_books", "at_home", "loan_counts"];
    let mut lines = learner_files::read_queries("queries.sql", &names)
        .lines()
        .enumerate();
    let Some((at, _)) = lines.find(|(_, line)| name_of(line).as_deref() == Some(name)) else {
        panic!("queries.sql has no `-- name: {name}` line, which the tests need to find the query");
    };
    let mut sql = String::new();
    for (_, line) in lines.take_while(|(_, line)| name_of(line).is_none()) {
        if let Some(todo) = line.trim().strip_prefix("-- TODO ") {
            panic!(
                "not yet implemented: {todo}\n(queries.sql, below `-- name: {name}`; delete the \
                 TODO line once you have written the query)"
            );
        }
        sql.push_str(line);
        sql.push('\n');
    }
    (sql, at + 2)
}

fn show(rows: &[Row]) -> String {
    let value = |value: &Value| match value {
        Value::Null => "NULL".to_string(),
        Value::Integer(i) => i.to_string(),
        Value::Real(r) => format!("{r:?}"),
        Value::Text(text) => text.clone(),
        Value::Blob(bytes) => format!("{bytes:?}"),
    };
    let row = |row: &Row| row.iter().map(value).collect::<Vec<_>>().join(", ");
    match rows {
        [] => "no rows".to_string(),
        rows => rows.iter().map(row).collect::<Vec<_>>().join(" | "),
    }
}
