package main

import (
	"errors"
	"math"
	"strconv"
)

const second = 1000 // Times are in milliseconds.

var (
	errNotInteger = errors.New("ERR value is not an integer or out of range")
	errSyntax     = errors.New("ERR syntax error")
	errOverflow   = errors.New("ERR increment or decrement would overflow")
	errExpireTime = errors.New("ERR invalid expire time")
)

// A session is what a connection's commands can see and change.
type session struct {
	version int
	store   *store
	cluster *cluster
}

type command struct {
	run    func(s *session, args []string) reply
	arity  func(count int) bool // The count doesn't include the command's name.
	keys   func(args []string) []string
	writes bool
}

var commands = map[string]command{
	"PING":    {run: ping, arity: atMost(1)},
	"ECHO":    {run: echo, arity: exactly(1)},
	"INFO":    {run: info, arity: atMost(1)},
	"HELLO":   {run: hello, arity: atMost(1)},
	"GET":     {run: get, arity: exactly(1), keys: first},
	"SET":     {run: set, arity: atLeast(2), keys: first, writes: true},
	"MGET":    {run: mget, arity: atLeast(1), keys: all},
	"MSET":    {run: mset, arity: inPairs, keys: everyOther, writes: true},
	"DEL":     {run: del, arity: atLeast(1), keys: all, writes: true},
	"EXISTS":  {run: exists, arity: atLeast(1), keys: all},
	"DBSIZE":  {run: dbsize, arity: exactly(0)},
	"INCR":    {run: incr, arity: exactly(1), keys: first, writes: true},
	"DECR":    {run: decr, arity: exactly(1), keys: first, writes: true},
	"INCRBY":  {run: incrby, arity: exactly(2), keys: first, writes: true},
	"DECRBY":  {run: decrby, arity: exactly(2), keys: first, writes: true},
	"EXPIRE":  {run: expire, arity: exactly(2), keys: first, writes: true},
	"PEXPIRE": {run: pexpire, arity: exactly(2), keys: first, writes: true},
	"PERSIST": {run: persist, arity: exactly(1), keys: first, writes: true},
	"TTL":     {run: ttl, arity: exactly(1), keys: first},
	"PTTL":    {run: pttl, arity: exactly(1), keys: first},
	"CLUSTER": {run: clusterCommand, arity: exactly(2)},
}

func exactly(n int) func(int) bool { return func(count int) bool { return count == n } }
func atMost(n int) func(int) bool  { return func(count int) bool { return count <= n } }
func atLeast(n int) func(int) bool { return func(count int) bool { return count >= n } }
func inPairs(count int) bool       { return count > 0 && count%2 == 0 }

func first(args []string) []string { return args[:1] }
func all(args []string) []string   { return args }

func everyOther(args []string) []string {
	var keys []string
	for i := 0; i < len(args); i += 2 {
		keys = append(keys, args[i])
	}
	return keys
}

// upper only changes ASCII letters, whereas strings.ToUpper would turn "ſet" into "SET".
func upper(text string) string {
	result := []byte(text)
	for i, c := range result {
		if 'a' <= c && c <= 'z' {
			result[i] -= 'a' - 'A'
		}
	}
	return string(result)
}

func ping(_ *session, args []string) reply {
	if len(args) == 0 {
		return simpleString("PONG")
	}
	return args[0]
}

func echo(_ *session, args []string) reply {
	return args[0]
}

// info says that the data is loaded, which ioredis checks before its first command.
func info(_ *session, _ []string) reply {
	return "# Persistence\r\nloading:0\r\n"
}

func hello(s *session, args []string) reply {
	if len(args) > 0 {
		version, ok := parseInt(args[0])
		if !ok {
			return errNotInteger
		}
		if version != 2 && version != 3 {
			return errors.New("NOPROTO unsupported protocol version")
		}
		s.version = int(version)
	}
	return mapReply{"server", "respd", "version", "0.1.0", "proto", s.version}
}

func get(s *session, args []string) reply {
	if value, ok := s.store.get(args[0]); ok {
		return value
	}
	return nil
}

func set(s *session, args []string) reply {
	key, value := args[0], args[1]
	var condition, unit, duration string
	for i := 2; i < len(args); i++ {
		switch option := upper(args[i]); {
		case (option == "NX" || option == "XX") && (condition == "" || condition == option):
			condition = option
		case (option == "EX" || option == "PX") && (unit == "" || unit == option) && i+1 < len(args):
			i++
			unit, duration = option, args[i]
		default:
			return errSyntax
		}
	}
	deadline := never
	if unit != "" {
		scale := int64(1)
		if unit == "EX" {
			scale = second
		}
		var err error
		if deadline, err = deadlineAfter(s.store.now, duration, scale); err != nil {
			return err
		}
		if deadline <= s.store.now {
			return errExpireTime
		}
	}
	if found := s.store.has(key); found && condition == "NX" || !found && condition == "XX" {
		return nil
	}
	if err := s.store.put(map[string]string{key: value}, deadline); err != nil {
		return err
	}
	return simpleString("OK")
}

func mget(s *session, args []string) reply {
	values := make([]reply, len(args))
	for i := range args {
		values[i] = get(s, args[i:i+1])
	}
	return values
}

func mset(s *session, args []string) reply {
	pairs := make(map[string]string)
	for i := 0; i < len(args); i += 2 {
		pairs[args[i]] = args[i+1]
	}
	if err := s.store.put(pairs, never); err != nil {
		return err
	}
	return simpleString("OK")
}

func del(s *session, args []string) reply {
	return countIf(args, s.store.delete)
}

func exists(s *session, args []string) reply {
	return countIf(args, s.store.has)
}

func countIf(keys []string, f func(key string) bool) int {
	count := 0
	for _, key := range keys {
		if f(key) {
			count++
		}
	}
	return count
}

func dbsize(s *session, _ []string) reply {
	return len(s.store.entries)
}

func incr(s *session, args []string) reply   { return adjust(s.store, args[0], "1", add) }
func decr(s *session, args []string) reply   { return adjust(s.store, args[0], "1", subtract) }
func incrby(s *session, args []string) reply { return adjust(s.store, args[0], args[1], add) }
func decrby(s *session, args []string) reply { return adjust(s.store, args[0], args[1], subtract) }

func adjust(st *store, key, amount string, operation func(a, b int64) (int64, bool)) reply {
	value, found := st.get(key)
	if !found {
		value = "0"
	}
	a, aOK := parseInt(value)
	b, bOK := parseInt(amount)
	if !aOK || !bOK {
		return errNotInteger
	}
	result, ok := operation(a, b)
	if !ok {
		return errOverflow
	}
	pair := map[string]string{key: strconv.FormatInt(result, 10)}
	if err := st.put(pair, st.deadline(key)); err != nil {
		return err
	}
	return result
}

// Go's integers wrap around, so add and subtract also report whether the result is in range.
func add(a, b int64) (int64, bool) {
	return a + b, b >= 0 && a <= math.MaxInt64-b || b < 0 && a >= math.MinInt64-b
}

func subtract(a, b int64) (int64, bool) {
	return a - b, b >= 0 && a >= math.MinInt64+b || b < 0 && a <= math.MaxInt64+b
}

func expire(s *session, args []string) reply  { return setTTL(s.store, args[0], args[1], second) }
func pexpire(s *session, args []string) reply { return setTTL(s.store, args[0], args[1], 1) }

func setTTL(st *store, key, duration string, unit int64) reply {
	deadline, err := deadlineAfter(st.now, duration, unit)
	if err != nil {
		return err
	}
	if !st.has(key) {
		return 0
	}
	if deadline <= st.now {
		st.delete(key)
	} else {
		st.setDeadline(key, deadline)
	}
	return 1
}

func deadlineAfter(now int64, duration string, unit int64) (int64, error) {
	n, ok := parseInt(duration)
	if !ok {
		return 0, errNotInteger
	}
	if n >= (never-now)/unit {
		return 0, errExpireTime
	}
	return now + max(n, 0)*unit, nil
}

func persist(s *session, args []string) reply {
	if s.store.deadline(args[0]) == never {
		return 0
	}
	s.store.setDeadline(args[0], never)
	return 1
}

func ttl(s *session, args []string) reply  { return timeLeft(s.store, args[0], second) }
func pttl(s *session, args []string) reply { return timeLeft(s.store, args[0], 1) }

func timeLeft(st *store, key string, unit int64) int64 {
	if !st.has(key) {
		return -2
	}
	deadline := st.deadline(key)
	if deadline == never {
		return -1
	}
	return (deadline - st.now + unit/2) / unit
}

func clusterCommand(s *session, args []string) reply {
	if s.cluster == nil {
		return errors.New("ERR cluster mode is off")
	}
	if upper(args[0]) != "KEYSLOT" {
		return errors.New("ERR unknown subcommand")
	}
	return keySlot(args[1])
}
