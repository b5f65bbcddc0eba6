package allocator

// Malloc allocates a payload of at least size bytes.
func (h Heap) Malloc(size int) (pointer int, err error) {
	for b := range h.blocks {
		if b.used || b.size < size {
			continue
		}

		// Now that the size is known to fit in the heap, rounding it up can't overflow.
		size = (size + alignment - 1) / alignment * alignment

		// Split the block if the remainder can hold a header and the smallest payload.
		if rest := b.size - size - HeaderSize; rest >= alignment {
			h.SetHeader(b.pointer+size+HeaderSize, rest, false)
		} else {
			size = b.size
		}

		h.SetHeader(b.pointer, size, true)
		return b.pointer, nil
	}
	return 0, ErrOutOfMemory
}

// Free releases the payload at pointer.
func (h Heap) Free(pointer int) error {
	freed, err := h.allocated(pointer)
	if err != nil {
		return err
	}

	// Coalesce with free neighbors, or the heap would fragment into ever smaller blocks. A header doesn't
	// say where the previous block starts, so finding that block takes a walk.
	start, end := pointer, freed.end()
	for b := range h.blocks {
		if !b.used && b.end()+HeaderSize == pointer {
			start = b.pointer
		}
		if !b.used && b.pointer == freed.end()+HeaderSize {
			end = b.end()
		}
	}

	// The headers between the merged blocks become part of the payload.
	h.SetHeader(start, end-start, false)
	return nil
}

// Realloc makes room for size bytes, and returns the pointer to use from now on.
func (h Heap) Realloc(pointer, size int) (int, error) {
	old, err := h.allocated(pointer)
	if err != nil {
		return 0, err
	}
	if size <= old.size {
		return pointer, nil
	}

	// Allocate before freeing, so that the caller keeps its data if the heap is full.
	moved, err := h.Malloc(size)
	if err != nil {
		return 0, err
	}
	copy(h[moved:], h[pointer:old.end()])
	return moved, h.Free(pointer)
}

// Every payload's size is a multiple of alignment, which is also the smallest size.
const alignment = 8

// A block is a decoded header, along with the offset of its payload.
type block struct {
	pointer, size int
	used          bool
}

func (b block) end() int { return b.pointer + b.size }

// blocks iterates over the heap from left to right.
func (h Heap) blocks(yield func(block) bool) {
	for pointer := HeaderSize; pointer < len(h); {
		size, used := h.Header(pointer)
		if !yield(block{pointer: pointer, size: size, used: used}) {
			return
		}
		pointer += size + HeaderSize
	}
}

// allocated walks the heap, because a payload can contain bytes that look like a header.
func (h Heap) allocated(pointer int) (block, error) {
	for b := range h.blocks {
		if b.pointer == pointer && b.used {
			return b, nil
		}
	}
	return block{}, ErrInvalidPointer
}
