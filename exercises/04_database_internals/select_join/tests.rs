//! Runs the three queries of `queries.sql` in SQLite, on small libraries.

use std::ffi::{c_int, c_void};

use rusqlite::types::Value;
use rusqlite::{Connection, Error, ErrorCode, ffi};
use seeded::Rng;

const LIBRARY: &str = include_str!("library.sql");
const QUERIES: &str = include_str!("queries.sql");

/// Steps of SQLite's virtual machine that a query may take; a right one needs a few hundred.
const STEP_LIMIT: c_int = 1_000_000;

// ---------------------------------------------------------------------------------------------
// The tests

#[test]
fn books_of_before_1950_come_with_the_oldest_first() {
    check(&OLD_BOOKS, &example());
}

#[test]
fn a_book_of_1950_did_not_come_out_before_1950() {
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
fn a_book_is_at_home_with_a_reader_until_it_is_returned() {
    check(&AT_HOME, &example());
}

#[test]
fn a_loan_belongs_to_the_book_that_its_book_id_names() {
    let books = [(1, "Emma", 1815), (2, "Walden", 1854)];
    let loans = [(1, 2, "Ann", 0), (2, 1, "Bob", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
    // The ids of loans say nothing about their order in time.
    let loans = [(1, 1, "Ann", 0), (2, 1, "Ann", 1), (3, 2, "Ann", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
    let books = [(0, "Emma", 1815), (10, "EMMA", 1996)];
    let loans = [(0, 0, "Ann", 0), (1, 10, "Ann", 0)];
    check(&AT_HOME, &Library::new(&books, &loans));
}

#[test]
fn each_lent_book_comes_once_with_the_number_of_its_loans() {
    check(&LOAN_COUNTS, &example());
}

#[test]
fn a_loan_counts_when_the_book_is_back_too() {
    let loans = [(1, 1, "Ann", 1), (2, 1, "Ann", 1)];
    check(&LOAN_COUNTS, &Library::new(&[(1, "Emma", 1815)], &loans));
}

#[test]
fn the_loans_of_different_readers_count_together() {
    let loans = [(1, 1, "Ann", 1), (2, 1, "Bob", 0)];
    check(&LOAN_COUNTS, &Library::new(&[(1, "Emma", 1815)], &loans));
    let books = [(0, "Emma", 1815), (10, "EMMA", 1996)];
    let loans = [(0, 0, "Ann", 0), (1, 10, "Ann", 0)];
    check(&LOAN_COUNTS, &Library::new(&books, &loans));
}

#[test]
fn a_book_that_nobody_took_home_is_not_counted() {
    let books = [(1, "Emma", 1815), (2, "Walden", 1854)];
    check(&LOAN_COUNTS, &Library::new(&books, &[(1, 1, "Ann", 0)]));
}

#[test]
fn old_books_are_right_in_30_random_libraries() {
    check_random(&OLD_BOOKS);
}

#[test]
fn books_at_home_are_right_in_30_random_libraries() {
    check_random(&AT_HOME);
}

#[test]
fn loan_counts_are_right_in_30_random_libraries() {
    check_random(&LOAN_COUNTS);
}

// ---------------------------------------------------------------------------------------------
// The questions, and their answers in plain Rust

struct Question {
    name: &'static str,
    columns: &'static [&'static str],
    /// Whether the rows have to come in the order of the model's.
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

/// The library that the text shows.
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

    /// Up to five books, and up to nine loans. A book is at home with one reader at most.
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
            // Who takes a book home now has found it in the library: the earlier loans are over.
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

    /// Every library with one loan less, or with one book and its loans less.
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

    /// The statements that put the rows into the tables.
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
// Judging

#[track_caller]
fn check(question: &Question, library: &Library) {
    if let Err(difference) = compare(&open(), question, library) {
        panic!("{difference}");
    }
}

/// Tries 30 random libraries, and reports the smallest one that still shows the difference.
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
    let database = Connection::open_in_memory().expect("SQLite opens a database in memory");
    database
        .execute_batch(LIBRARY)
        .expect("library.sql is as it was given");
    database
}

/// Compares the query's answer with the model's; `Err` describes the difference.
fn compare(database: &Connection, question: &Question, library: &Library) -> Result<(), String> {
    let rows = library.to_sql();
    database
        .execute_batch(&format!("DELETE FROM loans; DELETE FROM books;\n{rows}"))
        .expect("the rows fit library.sql");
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
        "{} ({}) is not right for this library:\n{rows}  expected{}: {}\n  got: {}",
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

/// What the learner's query gives.
fn answer(database: &Connection, question: &Question) -> Vec<Row> {
    let name = question.name;
    let (sql, first_line) = query(name);
    let mut statement = database.prepare(&sql).unwrap_or_else(|e| match e {
        Error::SqlInputError { msg, offset, .. } => {
            let before = sql.get(..usize::try_from(offset).unwrap_or(0));
            let line = first_line + before.unwrap_or("").matches('\n').count();
            panic!("SQLite does not understand {name}: {msg} (queries.sql, line {line})")
        }
        Error::MultipleStatement => panic!("{name} must be one SELECT, and there are several"),
        e => panic!("{name}: SQLite says: {e}"),
    });
    assert!(
        statement.readonly(),
        "{name} must be a SELECT, which changes nothing"
    );
    let width = statement.column_count();
    assert!(
        width == question.columns.len(),
        "{name} must give the columns ({}), and yours gives ({})",
        question.columns.join(", "),
        statement.column_names().collect::<Vec<_>>().join(", ")
    );
    limit_steps(database);
    let rows = statement
        .query_map([], |row| (0..width).map(|i| row.get(i)).collect())
        .and_then(Iterator::collect);
    rows.unwrap_or_else(|e| match e.sqlite_error_code() {
        Some(ErrorCode::OperationInterrupted) => {
            panic!("{name} was stopped after {STEP_LIMIT} steps: does it ever end?")
        }
        _ => panic!("{name} failed while it ran: {e}"),
    })
}

/// Has SQLite give up a statement after `STEP_LIMIT` steps: <https://www.sqlite.org/c3ref/progress_handler.html>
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

/// The text below `-- name: NAME` in queries.sql, and the line on which it starts.
fn query(name: &str) -> (String, usize) {
    let name_of = |line: &str| {
        let comment = line.trim().strip_prefix("--")?;
        let name = comment.trim().strip_prefix("name:")?;
        Some(name.trim().to_string())
    };
    let mut lines = QUERIES.lines().enumerate();
    let Some((at, _)) = lines.find(|(_, line)| name_of(line).as_deref() == Some(name)) else {
        panic!("queries.sql has no line `-- name: {name}`, by which the tests find the query");
    };
    let mut sql = String::new();
    for (_, line) in lines.take_while(|(_, line)| name_of(line).is_none()) {
        if let Some(todo) = line.trim().strip_prefix("-- TODO ") {
            panic!(
                "not yet implemented: {todo}\n(queries.sql, below `-- name: {name}`; delete the TODO line when the query is written)"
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
        [] => "no row".to_string(),
        rows => rows.iter().map(row).collect::<Vec<_>>().join(" | "),
    }
}
