package minstack

type entry struct {
	value int
	// minimum is the smallest value from the bottom of the stack up to this entry. It stays correct,
	// because the entries below can't change until this one is popped.
	minimum int
}

type MinStack struct {
	entries []entry
}

func Constructor() MinStack {
	return MinStack{}
}

// Push needs a pointer receiver, or it would append to a copy of the stack.
func (s *MinStack) Push(val int) {
	minimum := val
	if len(s.entries) > 0 {
		minimum = min(val, s.GetMin())
	}
	s.entries = append(s.entries, entry{value: val, minimum: minimum})
}

func (s *MinStack) Pop() {
	s.entries = s.entries[:len(s.entries)-1]
}

func (s *MinStack) Top() int {
	return s.entries[len(s.entries)-1].value
}

func (s *MinStack) GetMin() int {
	return s.entries[len(s.entries)-1].minimum
}
