package allocator_test

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	. "exercises/02_operating_systems/free_list_allocator/go"
	"kit/check"
)

func TestMallocRoundsUpAndSplitsTheBlock(t *testing.T) {
	for size := 1; size <= 56; size++ {
		newProgram(t, 64, size)
	}
	newProgram(t, 200_000, 70_001, 1)
}

func TestMallocFailsIfNoBlockIsLargeEnough(t *testing.T) {
	newProgram(t, 64, 57, 1<<32+8, math.MaxInt, math.MaxInt-7, 56, 1)
	newProgram(t, 16, 9, 8, 1)
}

func TestMallocTakesTheFirstBlockThatFits(t *testing.T) {
	newProgram(t, 64, 5, 16).free(8).malloc(24).malloc(16).malloc(8)
	newProgram(t, 160, 32, 8, 8, 8).free(8).free(64).malloc(8)
}

func TestFreeCoalescesWithBothNeighbors(t *testing.T) {
	newProgram(t, 48, 8, 8, 8).free(40).free(24).free(8)
	newProgram(t, 48, 8, 8, 8).free(8).free(24).free(40)
	newProgram(t, 48, 8, 8, 8).free(8).free(40).free(24).malloc(40)
}

func TestReallocMovesOnlyAPayloadThatIsTooSmall(t *testing.T) {
	newProgram(t, 128, 27).realloc(8, 32).realloc(8, 1).realloc(8, 33)
	newProgram(t, 96, 40, 8, 8).free(8).realloc(56, 16)
}

func TestAFailedReallocKeepsThePayload(t *testing.T) {
	newProgram(t, 64, 24).realloc(8, 32).realloc(8, math.MaxInt).free(8)
}

func TestInvalidPointersAreRejected(t *testing.T) {
	p := newProgram(t, 128, 32, 8, 8, 8).free(48).free(64)
	// The first payload holds a convincing header for the pointer 24.
	p.heap.SetHeader(24, 16, true)
	copy(p.payloads[8], p.heap[8:])
	for _, pointer := range []int{48, 64, 24, 9, 0, -8, 128, 136, 1<<32 + 8, math.MaxInt, math.MinInt} {
		p.free(pointer).realloc(pointer, 1).realloc(pointer, 24)
	}
}

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(200, 50) {
		p := newProgram(t, 64+8*rng.IntN(size))
		for range size {
			switch pointer := check.Pick(rng, p.blocks()...).pointer; rng.IntN(5) {
			case 0, 1:
				p.malloc(1 + rng.IntN(40))
			case 2, 3:
				p.free(pointer)
			case 4:
				p.realloc(pointer, 1+rng.IntN(64))
			}
		}
	}
}

type block struct {
	pointer, size int
	used          bool
}

func (b block) String() string {
	if b.used {
		return fmt.Sprintf("%d used at %d", b.size, b.pointer)
	}
	return fmt.Sprintf("%d free at %d", b.size, b.pointer)
}

// A program compares a heap with a model that stores only the allocations. The gaps are the free blocks.
type program struct {
	t        *testing.T
	heap     Heap
	payloads map[int][]byte
	rng      *rand.Rand
}

func newProgram(t *testing.T, length int, sizes ...int) *program {
	p := &program{t, NewHeap(length), map[int][]byte{}, rand.New(rand.NewPCG(1, 2))}
	for _, size := range sizes {
		p.malloc(size)
	}
	return p
}

func (p *program) blocks() (blocks []block) {
	next := 8
	for _, pointer := range append(slices.Sorted(maps.Keys(p.payloads)), len(p.heap)+8) {
		if pointer > next {
			blocks = append(blocks, block{next, pointer - next - 8, false})
		}
		if size := len(p.payloads[pointer]); size > 0 {
			blocks, next = append(blocks, block{pointer, size, true}), pointer+size+8
		}
	}
	return blocks
}

func (p *program) reserve(size int) (int, error) {
	for _, b := range p.blocks() {
		if !b.used && b.size >= size {
			if b.size-size >= 16 {
				b.size = (size + 7) &^ 7
			}
			p.payloads[b.pointer] = make([]byte, b.size)
			return b.pointer, nil
		}
	}
	return 0, ErrOutOfMemory
}

// call runs the model and the answer. The payload that they return must start with kept.
func (p *program) call(name string, kept []byte, model, answer func() (int, error)) *program {
	what := name + "\nbefore:   " + check.Show(p.blocks())
	defer check.ReportPanic(p.t, what)
	before := p.heap
	p.heap = slices.Clip(slices.Clone(before)) // Only the bytes carry over between calls.
	expected, expectedErr := model()
	actual, err := answer()
	check.ErrorIs(p.t, "the error from "+what, err, expectedErr)
	if err == nil {
		check.Equal(p.t, "the pointer from "+what, actual, expected)
	}
	var blocks []block
	for pointer := 8; pointer <= len(p.heap); {
		size, used := p.heap.Header(pointer)
		blocks = append(blocks, block{pointer, size, used})
		pointer += min(size, len(p.heap)) + 8
	}
	check.Equal(p.t, "the blocks after "+what, blocks, p.blocks())
	if err != nil {
		p.expectBytes("the heap after a call that fails (rule 9): "+what, 0, before)
	}
	if payload := p.payloads[expected]; payload != nil {
		p.expectBytes("the old payload in its new block after "+what, expected, kept)
		for i := range payload {
			payload[i] = byte(p.rng.Uint32())
		}
		copy(p.heap[expected:], payload)
	}
	for _, b := range blocks {
		p.expectBytes(fmt.Sprintf("the payload at %d after %s", b.pointer, what), b.pointer, p.payloads[b.pointer])
	}
	return p
}

// expectBytes reports the first byte from start on that differs.
func (p *program) expectBytes(what string, start int, expected []byte) {
	for i, value := range expected {
		if actual := p.heap[start+i]; actual != value {
			check.Fail(p.t, what, fmt.Sprintf("%#02x at offset %d of the heap", value, start+i), fmt.Sprintf("%#02x", actual))
		}
	}
}

func (p *program) malloc(size int) *program {
	return p.call(fmt.Sprintf("Malloc(%d)", size), nil,
		func() (int, error) { return p.reserve(size) },
		func() (int, error) { return p.heap.Malloc(size) })
}

func (p *program) free(pointer int) *program {
	return p.call(fmt.Sprintf("Free(%d)", pointer), nil, func() (int, error) {
		if p.payloads[pointer] == nil {
			return 0, ErrInvalidPointer
		}
		delete(p.payloads, pointer)
		return 0, nil
	}, func() (int, error) { return 0, p.heap.Free(pointer) })
}

func (p *program) realloc(pointer, size int) *program {
	old := p.payloads[pointer]
	return p.call(fmt.Sprintf("Realloc(%d, %d)", pointer, size), old, func() (int, error) {
		if old == nil {
			return 0, ErrInvalidPointer
		}
		if size <= len(old) {
			return pointer, nil
		}
		moved, err := p.reserve(size)
		if err == nil {
			delete(p.payloads, pointer)
		}
		return moved, err
	}, func() (int, error) { return p.heap.Realloc(pointer, size) })
}
