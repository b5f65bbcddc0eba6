package reset_test

import (
	"testing"
	"time"

	. "exercises/16_security/reset_code/go"
	"kit/check"
)

const secret = "042817"

var wrongGuesses = []string{"042871", "", "42817", "04281", "0428170", " 042817", "042817\n", "+42817", "é"}

// send returns a function that makes a guess at some age of a new code, and checks the result.
func send(t *testing.T, secret string) func(guess string, age time.Duration, accepted bool) {
	var history check.History
	defer history.ReportPanic(t)
	history.Add("NewCode(%q)", secret)
	sent := time.Date(2024, 3, 1, 23, 50, 0, 500_000_000, time.UTC)
	code, count := NewCode(secret, sent), 0
	return func(guess string, age time.Duration, accepted bool) {
		t.Helper()
		defer history.ReportPanic(t)
		count++
		what := history.Add("Redeem(%q) at %v (guess %d)", guess, age, count)
		check.Equal(t, what, code.Redeem(guess, sent.Add(age)), accepted)
	}
}

func TestOnlyTheExactCodeIsAccepted(t *testing.T) {
	for _, guess := range wrongGuesses {
		redeem, other := send(t, secret), send(t, "000000")
		redeem(guess, 0, false)
		redeem(secret, 0, true)
		other(secret, 0, false)
		other("000000", 0, true)
	}
}

func TestOnlyTheFirstFiveGuessesCanSucceed(t *testing.T) {
	for _, pause := range []time.Duration{0, 14 * time.Minute} {
		for _, guess := range wrongGuesses {
			for mistakes := range 8 {
				redeem := send(t, secret)
				for range mistakes {
					redeem(guess, 0, false)
				}
				redeem(secret, pause, mistakes < 5)
			}
		}
	}
}

func TestPersistenceEarnsNoMoreGuesses(t *testing.T) {
	redeem := send(t, secret)
	for i := range 5 {
		redeem(wrongGuesses[i], time.Duration(i)*2*time.Minute, false)
	}
	for range 600 {
		redeem(secret, 10*time.Minute, false)
	}
	redeem("", 10*time.Minute, false)
}

func TestTheCodeExpiresAfterFifteenMinutes(t *testing.T) {
	const limit = 15 * time.Minute
	for _, age := range []time.Duration{limit - time.Second, limit, limit - 1, limit + 1, 24 * time.Hour} {
		send(t, secret)(secret, age, age < limit)
		redeem := send(t, secret)
		redeem("042871", 10*time.Minute, false)
		redeem(secret, age, age < limit)
	}
}

func TestTheCodeWorksOnlyOnce(t *testing.T) {
	redeem := send(t, secret)
	redeem("042871", 30*time.Second, false)
	for i, guess := range []string{secret, secret, "", secret} {
		redeem(guess, 899*time.Second, i == 0)
	}
}
