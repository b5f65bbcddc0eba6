// # A key-value store with version vectors and siblings
//
// Every replica accepts writes, even during a network partition. Later, the replicas exchange their
// entries, in any order and any number of times. Implement `Replica` so that no write is lost and no
// overwritten value reappears.
//
// Each key has an independent entry, with its concurrent values (siblings) and a version vector, called
// its context. A dot such as `{"A", 2}` identifies a write by its replica and a counter. A context such as
// `{"A": 2, "B": 1}` covers a dot if its counter for that replica is at least the dot's.
//
// A client passes `seen` with each write. It is either nil or the context from a `Get` of that key,
// possibly long ago or on another replica.
//
// 1. `Get` returns the key's entry, which is empty for an unknown key.
// 2. `Put` and `Delete` supersede exactly the writes that their client had seen, including any that
//    haven't reached this replica yet.
// 3. An entry's context covers exactly the writes that the replica has heard of: its own, and those
//    covered by any context that a client or another replica has sent it.
// 4. `Put` stores its value under a new dot, which has this replica's name and the lowest counter (from 1)
//    that this replica hasn't used for the key.
// 5. `Merge` loses no sibling from either side, unless it has been superseded.
// 6. After `Merge`, no sibling remains that either side knows to be superseded.
// 7. Merging an old entry, or the same entry twice, never makes a replica forget anything.
// 8. Arguments and results stand for network messages, so a replica never modifies an argument or shares a
//    map with its caller.
//
// Example: replica A has "milk" at `{"A", 1}`. A client reads it and then writes "tea" to replica B, which
// hasn't received the first write yet. B now has only "tea", at `{"B", 1}`, with the context
// `{"A": 1, "B": 1}`. After `a.Merge("cart", b.Get("cart"))`, so does A.
//
// Before you start: the other side is missing one of your siblings. What are the two possible reasons?
//
// How it's tested: the tests run examples and random scripts with delayed and repeated merges. They
// compare each entry with a model that tracks which writes each replica knows to be superseded.

package replica

type Dot struct {
	Replica string
	Counter uint64
}

// A VersionVector has a counter for each replica. A missing counter is 0.
type VersionVector map[string]uint64

// An Entry's maps may be nil if they are empty.
type Entry struct {
	Siblings map[Dot]string
	Context  VersionVector
}

// A Replica is used by one goroutine.
type Replica struct {
	name    string
	entries map[string]Entry
}

func New(name string) *Replica {
	return &Replica{name: name, entries: map[string]Entry{}}
}

func (r *Replica) Get(key string) Entry {
	panic("step 1: return the key's entry")
}

func (r *Replica) Put(key, value string, seen VersionVector) {
	panic("step 2: replace what the client has seen")
}

func (r *Replica) Delete(key string, seen VersionVector) {
	panic("step 3: remove what the client has seen")
}

// Merge merges in an entry that a replica's Get has returned.
func (r *Replica) Merge(key string, other Entry) {
	panic("step 4: combine what the two replicas know")
}
