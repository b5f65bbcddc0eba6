//! Chooses the one piece of advice that a verdict gets.
//!
//! A failure's own error and line always show. The advice is the first of these that applies:
//!
//! 1. A certain cause: a compiler error in the tests, a blocked write, or what a rerun proved, such as a
//!    print that exceeds a limit.
//! 2. A likely mistake, from a wrong answer's results or from a symptom that the code confirms.
//! 3. A rule about the reported error, or a denial that may be a blocked write.
//! 4. A possible mistake, unless the service crashed on a known line.
//! 5. A suspicious pattern in the source, which may have nothing to do with the failure.

use backlings_course::advice::{Rank, Remedy};

use crate::blocked_writes::BlockedWrite;
use crate::{Advice, Certainty, Explained, KnownMistake};

/// Returns the best supported advice. `proven` is the remedy for a cause that is certain, `mistake` is
/// the known mistake that the failures match, and `matching_rule` searches the course's advice.
pub(crate) fn choose(
    verdict: &Explained,
    proven: Option<String>,
    blocked: Option<BlockedWrite>,
    mistake: Option<KnownMistake>,
    matching_rule: impl Fn(Rank) -> Option<Remedy>,
) -> Option<Advice> {
    let rule = |rank| matching_rule(rank).map(|remedy| Advice::of_rule(remedy, rank));

    if let Some(remedy) = proven {
        return Some(Advice::Remedy(remedy));
    }
    let possibly_blocked = match blocked {
        Some(write) if write.is_certain => return Some(Advice::Remedy(write.remedy)),
        other => other.map(|write| Advice::Remedy(write.remedy)),
    };

    let possible_mistake = match mistake {
        Some(likely) if likely.certainty == Certainty::Likely => {
            return Some(Advice::Mistake(likely));
        }
        other => other,
    };
    let for_error = rule(Rank::Likely).or_else(|| rule(Rank::Error));
    if let Some(advice) = for_error.or(possibly_blocked) {
        return Some(advice);
    }

    // A service's exception and its line say more than a guess from the symptom.
    if !has_service_crashed(verdict)
        && let Some(advice) = rule(Rank::Possible).or(possible_mistake.map(Advice::Mistake))
    {
        return Some(advice);
    }

    rule(Rank::Pattern)
}

fn has_service_crashed(verdict: &Explained) -> bool {
    let trace = verdict.first_failure().and_then(|it| it.trace.as_ref());
    verdict.of_project && trace.is_some_and(|it| it.is_located_error())
}

impl Advice {
    fn of_rule(remedy: Remedy, rank: Rank) -> Self {
        let Some(name) = remedy.mistake else {
            return Self::Remedy(remedy.text);
        };

        let certainty = if rank == Rank::Likely {
            Certainty::Likely
        } else {
            Certainty::Possible
        };
        Self::Mistake(KnownMistake {
            name,
            why: remedy.text.clone(),
            hint: remedy.text,
            certainty,
        })
    }
}

#[cfg(test)]
mod tests {
    use backlings_judge::{Failure, Verdict, VerdictKind};

    use super::*;
    use crate::{Frame, Trace, TraceKind};

    fn mistake(certainty: Certainty) -> KnownMistake {
        KnownMistake {
            name: "off_by_one".into(),
            why: String::new(),
            hint: "mistake".into(),
            certainty,
        }
    }

    /// Returns the text of the advice, if rules of these `ranks` match.
    fn chosen(verdict: &Explained, certainty: Option<Certainty>, ranks: &[Rank]) -> Option<String> {
        let matching_rule = |rank| {
            ranks.contains(&rank).then(|| Remedy {
                text: format!("{rank:?}"),
                chapter: None,
                mistake: None,
            })
        };

        match choose(verdict, None, None, certainty.map(mistake), matching_rule)? {
            Advice::Mistake(mistake) => Some(mistake.hint),
            Advice::Remedy(text) => Some(text),
        }
    }

    #[test]
    fn a_likely_mistake_precedes_a_rule_on_the_error_a_possible_mistake_and_a_pattern() {
        let both = [Rank::Pattern, Rank::Error];
        for (certainty, ranks, expected) in [
            (Some(Certainty::Likely), &both[..], "mistake"),
            (None, &[Rank::Error, Rank::Likely], "Likely"),
            (Some(Certainty::Possible), &both, "Error"),
            (None, &[Rank::Possible, Rank::Error], "Error"),
            (Some(Certainty::Possible), &[Rank::Pattern], "mistake"),
            (Some(Certainty::RuleOnly), &[Rank::Pattern], "mistake"),
            (None, &[Rank::Pattern], "Pattern"),
        ] {
            let advice = chosen(&Verdict::default().into(), certainty, ranks);
            assert_eq!(advice.as_deref(), Some(expected), "{certainty:?} {ranks:?}");
        }
    }

    #[test]
    fn what_a_rerun_proved_precedes_a_likely_mistake() {
        let proven = Some("Remove the print.".into());
        let likely = Some(mistake(Certainty::Likely));

        let advice = choose(&Verdict::default().into(), proven, None, likely, |_| None);
        assert_eq!(advice, Some(Advice::Remedy("Remove the print.".into())));
    }

    #[test]
    fn a_service_that_crashed_gets_no_possible_cause() {
        let trace = Trace {
            kind: TraceKind::Error,
            summary: "ValueError".into(),
            frame: Some(Frame {
                path: "main.py".into(),
                line: 1,
                code: "parse()".into(),
            }),
        };
        let mut verdict = Explained::from(Verdict {
            kind: VerdictKind::TestsFailed,
            of_project: true,
            failures: vec![Failure::default()],
            ..Verdict::default()
        });
        verdict.failures[0].trace = Some(trace);

        let advice = chosen(&verdict, Some(Certainty::Possible), &[Rank::Possible]);
        assert_eq!(advice, None);
    }
}
