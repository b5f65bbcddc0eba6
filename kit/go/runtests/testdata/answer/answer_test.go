package answer

import (
	"context"
	"testing"

	"kit/check"
	"kit/turns"
)

func addTwice(t *testing.T, add func(*Counter)) {
	turns.Atomic(t, 200, "On a new counter", func() ([]turns.Op, turns.Op) {
		var c Counter
		op := turns.Do("Add", func() error { add(&c); return nil })
		return []turns.Op{op, op}, turns.Do("Total", c.Total)
	})
}

func TestFunctions(t *testing.T)  { addTwice(t, (*Counter).AddWithFunctions) }
func TestHelper(t *testing.T)     { addTwice(t, (*Counter).AddWithHelper) }
func TestConversion(t *testing.T) { addTwice(t, (*Counter).AddWithConversion) }
func TestCopy(t *testing.T)       { addTwice(t, (*Counter).AddWithCopy) }
func TestSwitch(t *testing.T)     { addTwice(t, (*Counter).AddInSwitch) }

func TestDefer(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) { check.Equal(t, "stored", DeferInWrongOrder(), true) })
}

func TestLostWakeup(t *testing.T) {
	turns.Explore(t, 300, func(t *testing.T) { turns.CancelDuring(t, "the wait", WakeWithoutLock, context.Canceled) })
}

func race(t *testing.T, first, second func(*Table)) {
	turns.Explore(t, 200, func(*testing.T) {
		var table Table
		turns.Together(func() { first(&table) }, func() { second(&table) })
	})
}

func TestReadTwice(t *testing.T) { race(t, (*Table).ReadTwice, (*Table).TableThenRow) }
func TestLockOrder(t *testing.T) { race(t, (*Table).RowThenTable, (*Table).TableThenRow) }
func TestForget(t *testing.T)    { race(t, (*Table).Forget, (*Table).Forget) }

func TestRight(t *testing.T) {
	sentinel := ErrBusy
	turns.Explore(t, 20, func(t *testing.T) {
		other := turns.Start(UseGlobals)
		check.ErrorIs(t, "UseGlobals", UseGlobals(), sentinel)
		other.Wait()
		check.ErrorIs(t, "Overflow", Overflow(), ErrFull)
		check.Equal(t, "JoinOnOnce", JoinOnOnce(), 3)
	})
}
