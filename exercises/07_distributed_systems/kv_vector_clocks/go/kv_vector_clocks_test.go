package replica_test

import (
	"fmt"
	"slices"
	"testing"

	. "exercises/07_distributed_systems/kv_vector_clocks/go"
	"kit/check"
)

const a, b, c = 0, 1, 2

var names = [3]string{"A", "B", "C"}

var nothing knowledge

func TestAnUnknownKeyIsEmpty(t *testing.T) {
	defer check.ReportPanic(t, "Get on a new replica")
	newKey(t).same("Get on a new replica", New("A").Get("cart"), nothing)
}

func TestAPutReplacesOnlyWhatItsClientHasSeen(t *testing.T) {
	k := newKey(t).put(a, "milk", nothing)
	seen := k.at[a]
	k.put(a, "tea", seen).put(a, "tea", seen).put(a, "rice", nothing)
	k.put(a, "all", k.at[a])
}

func TestADeleteKeepsTheContext(t *testing.T) {
	k := newKey(t).put(a, "milk", nothing)
	seen := k.at[a]
	k.delete(a, nothing).delete(a, seen).put(a, "tea", nothing).delete(a, seen).delete(b, seen)
}

func TestMergeKeepsConcurrentWrites(t *testing.T) {
	k := newKey(t).put(a, "milk", nothing).put(b, "", nothing).put(c, "milk", nothing)
	k.merge(a, k.at[b]).merge(a, k.at[c]).merge(a, k.at[b]).merge(a, nothing)
}

func TestASupersededWriteNeverReappears(t *testing.T) {
	k := newKey(t).put(a, "milk", nothing)
	old := k.at[a]
	k.put(b, "tea", old).merge(b, old).delete(c, old).merge(c, old)
	k.merge(a, k.at[b]).merge(a, old)
}

func TestAReplicaSharesNoMapsWithItsCaller(t *testing.T) {
	k := newKey(t)
	k.reuse = true
	k.put(a, "milk", nothing)
	k.merge(b, k.at[a]).delete(c, k.at[a])
	k.put(b, "tea", k.at[b])
	k.merge(a, k.at[b]).merge(c, k.at[b])
}

func TestMatchesTheModelOnRandomScripts(t *testing.T) {
	for rng, size := range check.Cases(200, 40) {
		cart := newKey(t)
		cart.reuse = size > 30
		other := *cart
		other.name = check.Pick(rng, "", "CART", "cart2")
		reads := map[*key][]knowledge{cart: {nothing}, &other: {nothing}}
		for range size {
			k, r := check.Pick(rng, cart, cart, cart, &other), rng.IntN(3)
			switch read := check.Pick(rng, check.Pick(rng, reads[k]...), k.at[rng.IntN(3)]); rng.IntN(5) {
			case 0, 1:
				k.put(r, check.Pick(rng, "milk", "tea", ""), read)
			case 2:
				k.delete(r, read)
			default:
				k.merge(r, read)
			}
			reads[k] = append(reads[k], k.at[r])
		}
	}
	k := newKey(t)
	for range 120 {
		k.put(a, "", nothing)
	}
}

// knowledge is the model of an entry: how many of each replica's writes it has heard of, and how many of
// those are superseded.
type knowledge struct{ heard, superseded [3]uint64 }

// A key compares one key on three replicas with the model.
type key struct {
	t        *testing.T
	name     string
	replicas [3]*Replica
	at       [3]knowledge
	written  [3][]string
	history  *check.History
	reuse    bool // Whether the caller clears its maps after each call.
}

func newKey(t *testing.T) *key {
	replicas := [3]*Replica{New("A"), New("B"), New("C")}
	return &key{t: t, name: "cart", replicas: replicas, history: &check.History{}}
}

func (k *key) entry(known knowledge) (entry Entry) {
	for r, heard := range known.heard {
		if heard == 0 {
			continue
		}
		if entry.Context == nil {
			entry.Context = VersionVector{}
		}
		entry.Context[names[r]] = heard
		for i := known.superseded[r]; i < heard; i++ {
			if entry.Siblings == nil {
				entry.Siblings = map[Dot]string{}
			}
			entry.Siblings[Dot{Replica: names[r], Counter: i + 1}] = k.written[r][i]
		}
	}
	return entry
}

func show(entry Entry) string {
	var siblings, counters []string
	for dot, value := range entry.Siblings {
		siblings = append(siblings, fmt.Sprintf("%s%d=%q", dot.Replica, dot.Counter, value))
	}
	for name, counter := range entry.Context {
		if counter > 0 {
			counters = append(counters, fmt.Sprintf("%s:%d", name, counter))
		}
	}
	slices.Sort(siblings)
	slices.Sort(counters)
	if len(siblings) == 0 {
		return fmt.Sprintf("context %v", counters)
	}
	return fmt.Sprintf("siblings %v with context %v", siblings, counters)
}

func (k *key) same(what string, actual Entry, known knowledge) {
	if expected := show(k.entry(known)); show(actual) != expected {
		check.Fail(k.t, what, expected, show(actual))
	}
}

// send passes a message to replica r, and checks the replica's entry afterward.
func (k *key) send(r int, message knowledge, call string, deliver func(Entry)) *key {
	defer k.history.ReportPanic(k.t)
	argument := k.entry(message)
	what := k.history.Add("%s.%s, %s)", names[r], call, show(argument))
	deliver(argument)
	k.same("the caller's argument (rule 8) after "+what, argument, message)
	for i := range names {
		k.at[r].heard[i] = max(k.at[r].heard[i], message.heard[i])
		k.at[r].superseded[i] = max(k.at[r].superseded[i], message.superseded[i])
	}
	result := k.replicas[r].Get(k.name)
	k.same("Get after "+what, result, k.at[r])
	if k.reuse {
		for i, entry := range []Entry{argument, result} {
			clear(entry.Siblings)
			clear(entry.Context)
			cleared := []string{"the maps that it passed to ", "the maps from an earlier Get, following "}[i]
			k.same("Get after the caller clears "+cleared+what, k.replicas[r].Get(k.name), k.at[r])
		}
	}
	return k
}

func (k *key) put(r int, value string, seen knowledge) *key {
	k.written[r] = append(k.written[r], value)
	k.at[r].heard[r]++
	return k.send(r, knowledge{seen.heard, seen.heard}, fmt.Sprintf("Put(%q, %q", k.name, value),
		func(e Entry) { k.replicas[r].Put(k.name, value, e.Context) })
}

func (k *key) delete(r int, seen knowledge) *key {
	return k.send(r, knowledge{seen.heard, seen.heard}, fmt.Sprintf("Delete(%q", k.name),
		func(e Entry) { k.replicas[r].Delete(k.name, e.Context) })
}

func (k *key) merge(r int, other knowledge) *key {
	return k.send(r, other, fmt.Sprintf("Merge(%q", k.name), func(e Entry) { k.replicas[r].Merge(k.name, e) })
}
