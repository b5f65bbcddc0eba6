// Package answer stands in for a learner's code. The tests refer to its lines by their comments.
package answer

import (
	"context"
	"sync"
	a "sync/atomic"
)

type Counter struct {
	typed a.Int64
	plain int64
	boxed a.Value
}

func (c *Counter) Total() int64 {
	boxed, _ := c.boxed.Load().(int64)
	return c.typed.Load() + a.LoadInt64(&c.plain) + boxed
}

func (c *Counter) get() int64 { return c.typed.Load() }

func (c *Counter) AddWithFunctions()  { a.StoreInt64(&c.plain, a.LoadInt64(&c.plain)+1) }
func (c *Counter) AddWithHelper()     { c.typed.Store((c.get()) + 1) }
func (c *Counter) AddWithConversion() { c.typed.Store(int64(int(c.typed.Load()) + 1)) }
func (c *Counter) AddWithCopy()       { c.boxed.Store(c.typed.Add(1)) }

func (c *Counter) AddInSwitch() {
	switch c.typed.Add(1); c.typed.Load() {
	case 2:
		a.AddInt64(&c.plain, 1)
	}
}

func DeferInWrongOrder() bool {
	var stored a.Bool
	done := make(chan struct{})
	go func() {
		defer stored.Store(true)
		defer close(done)
	}()
	<-done
	return stored.Load()
}

type Table struct {
	sync.RWMutex
	row sync.Mutex
}

func (t *Table) ReadTwice() {
	t.RLock() // outer
	defer t.RUnlock()
	t.RLock() // inner
	t.RUnlock()
}

func (t *Table) TableThenRow() {
	t.Lock() // table first
	defer t.Unlock()
	t.row.Lock() // row second
	t.row.Unlock()
}

func (t *Table) RowThenTable() {
	t.row.Lock()
	defer t.row.Unlock()
	t.Lock()
	t.Unlock()
}

func (t *Table) Forget() {
	t.row.Lock() // forget
}

func WakeWithoutLock(ctx context.Context) error {
	cond := sync.NewCond(new(sync.Mutex))
	context.AfterFunc(ctx, cond.Broadcast)
	cond.L.Lock()
	for ctx.Err() == nil {
		cond.Wait()
	}
	cond.L.Unlock()
	return ctx.Err()
}
