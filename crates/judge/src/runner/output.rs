//! Collects both streams of a test binary.

use backlings_base::supervise::Stream;

use super::announcements::{self, Announcements};
use super::results::append_capped;
use crate::JudgeStep;
use crate::labs::OutageReports;
use crate::toolchains::rust::libtest::report::Report;
use crate::toolchains::rust::libtest::{Format, Reader};

pub(super) struct Output {
    pub(super) reader: Reader,
    stderr: Vec<u8>,
    announcements: Announcements,
}

impl Output {
    pub(super) fn new(format: Format) -> Self {
        Self {
            reader: Reader::new(format),
            stderr: Vec::new(),
            announcements: Announcements::default(),
        }
    }

    /// Takes the next chunk. Returns whether it completed one of libtest's events.
    pub(super) fn push(
        &mut self,
        stream: Stream,
        bytes: &[u8],
        on: &mut dyn FnMut(JudgeStep),
    ) -> bool {
        if stream == Stream::Out {
            return self.reader.push(bytes);
        }

        append_capped(&mut self.stderr, bytes);
        self.announcements.push(bytes, on);
        false
    }

    pub(super) fn finish(self) -> (Report, OutageReports) {
        let mut report = self.reader.finish();
        report
            .other
            .extend(announcements::remove_from(&self.stderr));
        (report, self.announcements.outages)
    }
}
