package allocator

import (
	"encoding/binary"
	"errors"
)

const HeaderSize = 8

var (
	ErrOutOfMemory    = errors.New("out of memory")
	ErrInvalidPointer = errors.New("invalid pointer")
)

// A Heap holds both the headers and the payloads.
type Heap []byte

// NewHeap returns a heap that is one free block. length is a multiple of 8, and at least 16.
func NewHeap(length int) Heap {
	h := make(Heap, length)
	h.SetHeader(HeaderSize, length-HeaderSize, false)
	return h
}

// Header returns the size of the payload at pointer, and whether it is in use.
func (h Heap) Header(pointer int) (size int, used bool) {
	word := binary.LittleEndian.Uint64(h[pointer-HeaderSize:])
	return int(word >> 1), word&1 == 1
}

// SetHeader writes the header that precedes the payload at pointer. size excludes the header.
func (h Heap) SetHeader(pointer, size int, used bool) {
	word := uint64(size) << 1
	if used {
		word |= 1
	}
	binary.LittleEndian.PutUint64(h[pointer-HeaderSize:], word)
}
