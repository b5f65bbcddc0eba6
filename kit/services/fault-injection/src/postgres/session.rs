//! Matches the responses on one connection with the statements that caused them.

use std::collections::{HashMap, VecDeque};
use std::mem;

use http_tests::wire::postgres::Message;

use super::sql::{WritingFunctions, is_write, one_line};
use super::{Plan, Statement};

#[derive(Debug, PartialEq)]
pub(super) enum Event {
    Completed(Statement),
    /// A transaction that contains a write has committed.
    Committed,
    /// The message is a plan from `auto_explain`, which the client didn't ask for.
    Plan(Plan),
}

/// A request whose response isn't complete yet.
enum Pending {
    /// A simple query, which may have several results and ends with `ReadyForQuery`.
    Query(String),
    Execute(String),
    Sync,
}

#[derive(Default)]
pub(super) struct Session {
    /// The SQL of each prepared statement and each portal, by name.
    prepared: HashMap<String, String>,
    portals: HashMap<String, String>,
    pending: VecDeque<Pending>,
    rows: usize,
    is_copying: bool,
    has_written: bool,
    has_failed: bool,
}

impl Session {
    /// Returns the SQL that the client's message executes, if any.
    pub(super) fn request(&mut self, message: &Message) -> Option<String> {
        let mut strings = message.strings();
        let mut next = || strings.next().unwrap_or_default();
        match message.kind() {
            b'P' => {
                self.prepared.insert(next(), one_line(&next()));
            }
            b'B' => {
                let portal = next();
                let sql = self.prepared.get(&next()).cloned().unwrap_or_default();
                self.portals.insert(portal, sql);
            }
            b'E' => {
                let sql = self.portals.get(&next()).cloned().unwrap_or_default();
                self.pending.push_back(Pending::Execute(sql.clone()));
                return Some(sql);
            }
            b'Q' => {
                let sql = one_line(&next());
                self.pending.push_back(Pending::Query(sql.clone()));
                return Some(sql);
            }
            // CopyDone and CopyFail. The server has ignored every Sync since the `COPY`.
            b'c' | b'f' if mem::take(&mut self.is_copying) => {
                while let Some(Pending::Sync) = self.pending.back() {
                    self.pending.pop_back();
                }
            }
            b'S' => self.pending.push_back(Pending::Sync),
            _ => {}
        }
        None
    }

    pub(super) fn response(
        &mut self,
        message: &Message,
        functions: &WritingFunctions,
    ) -> Option<Event> {
        match message.kind() {
            b'D' => self.rows += 1,
            // CopyInResponse.
            b'G' => self.is_copying = true,
            b'N' => {
                let text = message.strings().find(|field| field.starts_with('M'))?;
                return Plan::from_notice(&text[1..]).map(Event::Plan);
            }
            // CommandComplete and PortalSuspended.
            b'C' | b's' => {
                let (sql, rows) = (self.finish_statement()?, mem::take(&mut self.rows));
                // The tag reveals a write behind `EXECUTE`, but not one inside a `WITH` clause.
                let tag = message.strings().next()?;
                self.has_written |= is_write(&sql)
                    || functions.are_called_by(&sql)
                    || !tag.starts_with("COPY") && is_write(&tag);
                self.has_failed = tag == "ROLLBACK";
                return Some(Event::Completed(Statement { sql, rows }));
            }
            // EmptyQueryResponse.
            b'I' => drop(self.finish_statement()),
            b'E' => (self.has_failed, self.rows) = (true, 0),
            b'Z' => {
                // After an error, the server skips everything up to the next Sync.
                while let Some(Pending::Execute(_)) = self.pending.pop_front() {}
                let is_idle = message.strings().next()? == "I";
                if is_idle && mem::take(&mut self.has_written) && !self.has_failed {
                    return Some(Event::Committed);
                }
            }
            _ => {}
        }
        None
    }

    fn finish_statement(&mut self) -> Option<String> {
        match self.pending.front_mut()? {
            Pending::Query(sql) => Some(sql.clone()),
            Pending::Execute(sql) => {
                let sql = mem::take(sql);
                self.pending.pop_front();
                Some(sql)
            }
            Pending::Sync => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each message is its type byte followed by its body.
    fn events(requests: &[&str], responses: &[&str]) -> Vec<Event> {
        exchange(&mut Session::default(), requests, responses)
    }

    fn exchange(session: &mut Session, requests: &[&str], responses: &[&str]) -> Vec<Event> {
        let message = |text: &&str| {
            let (kind, body) = text.as_bytes().split_at(1);
            let length = (body.len() as u32 + 4).to_be_bytes();
            Message::read(&mut &[kind, &length, body].concat()[..]).unwrap()
        };
        for request in requests {
            session.request(&message(request));
        }
        let (responses, functions) = (responses.iter().map(message), WritingFunctions::default());
        responses
            .filter_map(|it| session.response(&it, &functions))
            .collect()
    }

    fn completed(sql: &str, rows: usize) -> Event {
        let sql = sql.into();
        Event::Completed(Statement { sql, rows })
    }

    #[test]
    fn each_execution_in_a_pipeline_is_a_statement() {
        let requests = ["Pa\0SELECT\n  1\0", "B\0a\0", "E\0", "B\0a\0", "E\0", "S"];
        let responses = ["1", "2", "D", "D", "CSELECT 2", "2", "CSELECT 0", "ZI"];
        let expected = [completed("SELECT 1", 2), completed("SELECT 1", 0)];
        assert_eq!(events(&requests, &responses), expected);
    }

    #[test]
    fn an_error_skips_the_rest_of_a_pipeline() {
        let requests = ["P\0bad\0", "B\0\0", "E\0", "E\0", "S", "QSELECT 2"];
        let responses = ["E", "ZI", "D", "CSELECT 1", "ZI"];
        assert_eq!(events(&requests, &responses), [completed("SELECT 2", 1)]);
    }

    #[test]
    fn a_sync_during_a_copy_gets_no_response() {
        let session = &mut Session::default();
        exchange(
            session,
            &["P\0COPY t FROM STDIN\0", "B\0\0", "E\0", "S"],
            &["1", "2", "G"],
        );
        let copy = exchange(session, &["d1", "c", "S"], &["CCOPY 1", "ZI"]);
        assert_eq!(copy, [completed("COPY t FROM STDIN", 0), Event::Committed]);
        let next = exchange(session, &["QSELECT 2"], &["CSELECT 0", "ZI"]);
        assert_eq!(next, [completed("SELECT 2", 0)]);
    }

    #[test]
    fn only_a_write_that_is_not_rolled_back_is_a_commit() {
        let commits = |requests, responses| events(requests, responses).contains(&Event::Committed);
        assert!(commits(&["QDELETE"], &["CDELETE 1", "ZI"]));
        assert!(!commits(&["QSELECT"], &["CSELECT 0", "ZI"]));
        assert!(commits(&["QEXECUTE p"], &["CUPDATE 1", "ZI"]));
        let block = ["QDELETE", "QCOMMIT"];
        assert!(commits(&block, &["CDELETE 1", "ZT", "CCOMMIT", "ZI"]));
        assert!(!commits(&block, &["CDELETE 1", "ZT", "CROLLBACK", "ZI"]));
    }
}
