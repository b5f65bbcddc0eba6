package fakesql

import (
	"database/sql/driver"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var (
	token      = regexp.MustCompile(`--.*|'(?:[^']|'')*'|"\w+"|\?\d*|[$:@]?\w+|[<>!=]=|<>|\|\||\S`)
	identifier = regexp.MustCompile(`^"?[A-Za-z_]`)
	keywords   = strings.Fields("and as by case cross exists from group inner join left limit on or order " +
		"right select union using where")
)

// A parser runs each SELECT as soon as it has read it.
type parser struct {
	db           *DB
	args         []driver.NamedValue
	tokens       []string
	placeholders int          // The highest parameter number so far.
	references   []*reference // The columns in the current SELECT.
	mentioned    []string
}

// A queryError unwinds the parser as a panic, which run recovers.
type queryError struct{ error }

func fail(format string, args ...any) { panic(queryError{fmt.Errorf(format, args...)}) }

func (p *parser) run(sql string) (result Table, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			failure, ok := cause.(queryError)
			if !ok {
				panic(cause)
			}
			err = failure.error
		}
	}()
	if len(p.args) > p.db.MaxParameters {
		fail("the statement has %d parameters, but the limit is %d", len(p.args), p.db.MaxParameters)
	}
	isComment := func(token string) bool { return strings.HasPrefix(token, "--") }
	p.tokens = slices.DeleteFunc(token.FindAllString(sql, -1), isComment)
	p.expect("select")
	result = p.query()
	if p.accept(";"); len(p.tokens) > 0 {
		p.syntaxError()
	}
	if p.placeholders < len(p.args) {
		fail("the statement has %d placeholders, but got %d arguments", p.placeholders, len(p.args))
	}
	return result, nil
}

func (p *parser) syntaxError() {
	if len(p.tokens) == 0 {
		fail("the SQL statement is incomplete")
	}
	near := strings.Join(p.tokens[:min(3, len(p.tokens))], " ")
	fail("invalid SQL, or SQL that this fake doesn't support, at: %s", near)
}

func (p *parser) peek() string {
	if len(p.tokens) == 0 {
		return ""
	}
	return p.tokens[0]
}

func (p *parser) next() string {
	token := p.tokens[0]
	p.tokens = p.tokens[1:]
	return token
}

// accept consumes a sequence of words, or nothing.
func (p *parser) accept(words ...string) bool {
	if len(p.tokens) < len(words) || !slices.EqualFunc(p.tokens[:len(words)], words, strings.EqualFold) {
		return false
	}
	p.tokens = p.tokens[len(words):]
	return true
}

func (p *parser) expect(word string) {
	if !p.accept(word) {
		p.syntaxError()
	}
}

func (p *parser) atName() bool {
	return identifier.MatchString(p.peek()) && !slices.Contains(keywords, strings.ToLower(p.peek()))
}

func (p *parser) name() string {
	if !p.atName() {
		p.syntaxError()
	}
	return strings.ToLower(strings.Trim(p.next(), `"`))
}
