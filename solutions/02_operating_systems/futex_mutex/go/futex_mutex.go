package futexmutex

// A Futex is an integer that threads can sleep on. It starts at 0, and each method is atomic.
type Futex interface {
	// These work like the methods of atomic.Uint32.
	Load() uint32
	Store(value uint32)
	Swap(value uint32) (old uint32)
	CompareAndSwap(old, value uint32) (swapped bool)

	// Wait is a system call that sleeps only if the value is expected. It may return spuriously.
	Wait(expected uint32)
	// Wake is a system call that wakes up to count of the threads that are asleep right now.
	Wake(count int)
}

const (
	free   = 0
	taken  = 1
	wanted = 2 // The lock is taken, and another thread may be waiting for it.
)

type Mutex struct {
	Futex Futex
}

func (m *Mutex) TryLock() bool {
	return m.Futex.CompareAndSwap(free, taken)
}

func (m *Mutex) Lock() {
	if m.TryLock() {
		return
	}
	// Other threads may be asleep too, so the state stays wanted once the lock is ours.
	for m.Futex.Swap(wanted) != free {
		m.Futex.Wait(wanted)
	}
}

func (m *Mutex) Unlock() {
	if m.Futex.Swap(free) == wanted {
		m.Futex.Wake(1)
	}
}
