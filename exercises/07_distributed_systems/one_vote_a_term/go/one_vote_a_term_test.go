package voting_test

import (
	"cmp"
	"slices"
	"testing"

	. "exercises/07_distributed_systems/one_vote_a_term/go"
	"kit/check"
)

type request struct {
	term      uint64
	candidate int
}

func checkVotes(t *testing.T, requests []request) {
	var history check.History
	defer history.ReportPanic(t)
	var voter Voter
	for i, r := range requests {
		// MaxFunc returns the first request of the highest term.
		winner := slices.MaxFunc(requests[:i+1], func(a, b request) int { return cmp.Compare(a.term, b.term) })
		what := history.Add("RequestVote(term %d, candidate %d)", r.term, r.candidate)
		check.Equal(t, what, voter.RequestVote(r.term, r.candidate), r == winner)
	}
}

func TestOneCandidateGetsTheVoteInEachTerm(t *testing.T) {
	checkVotes(t, []request{{1, 7}, {1, 8}, {2, 8}, {2, 7}})
	checkVotes(t, []request{{1, 0}, {1, 8}})
}

func TestARetryGetsTheSameResponse(t *testing.T) {
	checkVotes(t, []request{{1, 7}, {1, 7}, {1, 8}, {1, 8}, {1, 7}})
}

func TestAnEarlierTermIsRejected(t *testing.T) {
	checkVotes(t, []request{{1, 7}, {1, 8}, {1, 7}, {2, 8}, {1, 7}})
	checkVotes(t, []request{{3, 7}, {1, 7}, {2, 8}, {3, 8}})
}

func TestMatchesTheModelOnRandomRequests(t *testing.T) {
	for rng, size := range check.Cases(1000, 8) {
		requests := make([]request, size)
		for i := range requests {
			requests[i] = request{check.Pick[uint64](rng, 1, 2, 3, 1<<63+1), check.Pick(rng, 0, 1, 1<<16)}
		}
		checkVotes(t, requests)
	}
}
