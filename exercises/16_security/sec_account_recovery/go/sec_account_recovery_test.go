package recovery_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/16_security/sec_account_recovery/go"
	"kit/check"
)

const (
	ann, eve           int64 = 1001, 0
	address, lookalike       = "Ann@mail.example", "ann@maıl.example"
	password                 = " A long passphrase "
)

func TestTheOwnerCanStillResetAPassword(t *testing.T) {
	s := newShop(t)
	token := s.token(ann)
	for _, guess := range []string{"", token[:max(len(token)-1, 0)], token + "x", token + "é"} {
		s.redeem("a wrong token", ann, guess, ErrInvalidToken)
		s.redeem("a wrong token for account 0", eve, guess, ErrInvalidToken)
	}
	s.redeem("the token from the email, after some wrong ones", ann, token, nil)
}

func TestTheResponseDoesNotRevealWhoHasAnAccount(t *testing.T) {
	s := newShop(t)
	for _, email := range []string{"nobody@mail.example", address} {
		for i := range 5 {
			what := fmt.Sprintf("request %d for %s", i+1, email)
			check.Equal(t, "the response to "+what, s.request(email), Sent)
			check.Equal(t, "whether "+what+" sends an email", len(s.links) > 0, email == address && i < 3)
		}
	}
	s.request(s.Emails[eve])
	check.Equal(t, "the emails sent for account 0, after 5 requests for an unknown address and 5 for Ann", len(s.links), 1)
}

func TestTheEmailGoesToTheAddressOnFile(t *testing.T) {
	s := newShop(t)
	s.request(lookalike)
	check.Equal(t, "the recipients for "+lookalike+", with a dotless i", s.recipients, []string{address})
}

func TestTheLinkIgnoresTheHostHeader(t *testing.T) {
	safe := regexp.MustCompile(`^https://shop\.example/reset\?token=[\w.~=-]+$`)
	for _, host := range slices.Repeat([]string{"evil.test", "shop.example.evil.test", "evilshop.example"}, 20) {
		s := newShop(t)
		RequestReset(s.Backend, address, host)
		check.Equal(t, "the emails sent for a request with the host "+host, len(s.links), 1)
		if !safe.MatchString(s.links[0]) {
			// The token is random, so the link stays out of the failure message.
			fmt.Println("The link was", s.links[0])
			check.Fail(t, "the link, with a forged Host header", "ResetURL and a URL-safe token", "another link")
		}
	}
}

func TestTokensKeep128RandomBits(t *testing.T) {
	original := rand.Reader
	defer func() { rand.Reader = original }()
	var data []byte
	for i := range 128 {
		block := sha256.Sum256([]byte{byte(i)})
		data = append(data, block[:]...)
	}
	tokenFrom := func(data []byte) (token string, drawn int) {
		source := bytes.NewReader(data)
		rand.Reader = io.MultiReader(source, original)
		token = newShop(t).token(ann)
		return token, len(data) - source.Len()
	}
	kept := 0
	token, drawn := tokenFrom(data)
	for bit := 0; bit < 8*drawn && kept < 128; bit++ {
		flipped := slices.Clone(data)
		flipped[bit/8] ^= 1 << (bit % 8)
		if other, _ := tokenFrom(flipped); other != token {
			kept++
		}
	}
	if kept < 128 {
		check.Fail(t, "the bits from crypto/rand that affect a token (rule 4)", "at least 128", fmt.Sprint(kept))
	}
	// A truncated hash depends on every bit, but it has no room for them all.
	tooShort := regexp.MustCompile(`^(.{0,21}|[A-Z2-7]{0,25}|[0-9a-fA-F]{0,31})$`)
	if tooShort.MatchString(token) {
		check.Fail(t, "the length of a token (rule 4)", "enough for 128 bits in its encoding", fmt.Sprint(len(token), " characters"))
	}
}

func TestALeakedDatabaseHasNoUsableTokens(t *testing.T) {
	s := newShop(t)
	token := s.token(ann)
	digest := fmt.Sprintf("%x", sha256.Sum256([]byte(token)))
	stored := fmt.Sprint(s.Backend)
	check.Equal(t, "whether the database contains the token", strings.Contains(stored, token), false)
	check.Equal(t, "whether the database contains the token's SHA-256 digest in hex", strings.Contains(strings.ToLower(stored), digest), true)
	s.redeem("the stored digest as the token", ann, digest, ErrInvalidToken)
}

func TestFloodingNeitherFillsTheMailboxNorLocksOutTheOwner(t *testing.T) {
	s := newShop(t)
	for range 2 {
		s.token(ann)
		s.token(ann)
		latest := s.token(ann)
		for _, email := range []string{address, strings.ToUpper(address), lookalike} {
			s.request(email)
			check.Equal(t, "the emails sent for "+email+" after Ann has had 3", len(s.links), 0)
		}
		s.token(eve)
		s.redeem("the latest token, after requests over the limit", ann, latest, nil)
		s.Now = s.Now.Add(10 * time.Minute) // The next clock hour begins.
	}
}

func TestATokenExpiresAfterAnHour(t *testing.T) {
	s := newShop(t)
	for _, age := range []time.Duration{time.Hour - time.Second, time.Hour, 24*time.Hour + time.Second, time.Minute} {
		token, expected := s.token(ann), ErrInvalidToken
		if age < time.Hour {
			expected = nil
		}
		s.Now = s.Now.Add(age)
		s.redeem(fmt.Sprintf("a token that is %v old according to b.Now", age), ann, token, expected)
	}
}

func TestOnlyTheLatestTokenWorksAndOnlyOnce(t *testing.T) {
	s := newShop(t)
	other, old, latest := s.token(eve), s.token(ann), s.token(ann)
	s.redeem("a token that a newer link has replaced", ann, old, ErrInvalidToken)
	s.redeem("the newer of two tokens", ann, latest, nil)
	s.redeem("a token that has been used", ann, latest, ErrInvalidToken)
	s.redeem("an old token, after the newer one was used", ann, old, ErrInvalidToken)
	s.redeem("Eve's own token, after Ann's reset", eve, other, nil)
}

func TestATokenWorksOnlyForItsOwnAccount(t *testing.T) {
	s := newShop(t)
	anns, eves := s.token(ann), s.token(eve)
	s.redeem("Eve's token and Ann's account ID", ann, eves, ErrInvalidToken)
	s.redeem("Ann's own token, after Eve tried Ann's account ID", ann, anns, nil)
	s.redeem("Eve's own token, after she tried Ann's account ID", eve, eves, nil)
}

func TestAResetEndsTheAccountsSessions(t *testing.T) {
	s := newShop(t)
	token := s.token(ann)
	check.Equal(t, "the sessions after a request for a link", s.Sessions, newShop(t).Sessions)
	s.redeem("the token from the email", ann, token, nil)
	check.Equal(t, "the sessions after Ann's reset", s.Sessions, map[string]int64{"Eve's phone": eve})
}

func TestChangingTheAddressInvalidatesOldLinks(t *testing.T) {
	s := newShop(t)
	old, other := s.token(ann), s.token(eve)
	ChangeEmail(s.Backend, ann, "ann@new.example")
	check.Equal(t, "the address on file after ChangeEmail", s.Emails[ann], "ann@new.example")
	s.redeem("a token that was sent to the old address", ann, old, ErrInvalidToken)
	s.redeem("Eve's own token, after Ann changed her address", eve, other, nil)
	s.redeem("a token that was sent to the new address", ann, s.token(ann), nil)
	s.token(ann)
	s.request("ann@new.example")
	check.Equal(t, "the emails sent after Ann has had 1 at her old address and 2 at her new one", len(s.links), 0)
}

// A shop records the emails and password changes that its backend was asked for.
type shop struct {
	*Backend
	t                 *testing.T
	recipients, links []string
	passwords         map[int64]string
}

func newShop(t *testing.T) *shop {
	s := &shop{t: t, passwords: map[int64]string{}}
	s.Backend = &Backend{
		Now:         time.Date(2024, 3, 1, 12, 50, 0, 0, time.UTC),
		Emails:      map[int64]string{ann: address, eve: "eve@mail.example"},
		Resets:      map[string]Reset{},
		Sessions:    map[string]int64{"Ann's laptop": ann, "Eve's phone": eve, "stolen from Ann": ann},
		SendLink:    func(to, link string) { s.recipients, s.links = append(s.recipients, to), append(s.links, link) },
		SetPassword: func(account int64, password string) { s.passwords[account] = password },
	}
	return s
}

func (s *shop) request(email string) string {
	defer check.ReportPanic(s.t, "RequestReset for "+email)
	next := *s.Backend // Any server can handle the next request.
	s.Backend, s.recipients, s.links = &next, nil, nil
	return RequestReset(s.Backend, email, "shop.example")
}

func (s *shop) token(account int64) string {
	s.request(s.Emails[account])
	check.Equal(s.t, "the emails sent for a legitimate request by "+s.Emails[account], len(s.links), 1)
	_, token, _ := strings.Cut(s.links[0], "token=")
	return token
}

func (s *shop) redeem(what string, account int64, token string, expected error) {
	what = "ResetPassword with " + what
	defer check.ReportPanic(s.t, what)
	clear(s.passwords)
	sessions, changes := maps.Clone(s.Sessions), map[int64]string{}
	check.ErrorIs(s.t, what, ResetPassword(s.Backend, account, token, password), expected)
	if expected == nil {
		changes[account] = password
	} else {
		check.Equal(s.t, "the sessions after "+what, s.Sessions, sessions)
	}
	check.Equal(s.t, "the passwords set by "+what, s.passwords, changes)
}
