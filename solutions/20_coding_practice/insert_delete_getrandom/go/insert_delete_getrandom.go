package randomset

import "math/rand/v2"

type RandomizedSet struct {
	// values has no gaps, so a random index is a random value.
	values  []int
	indexOf map[int]int
}

func Constructor() RandomizedSet {
	return RandomizedSet{indexOf: map[int]int{}}
}

func (s *RandomizedSet) Insert(val int) bool {
	if _, ok := s.indexOf[val]; ok {
		return false
	}
	s.indexOf[val] = len(s.values)
	s.values = append(s.values, val)
	return true
}

func (s *RandomizedSet) Remove(val int) bool {
	gap, ok := s.indexOf[val]
	if !ok {
		return false
	}

	// The order doesn't matter, so the last value can fill the gap, and nothing has to shift.
	last := len(s.values) - 1
	moved := s.values[last]
	s.values[gap] = moved
	s.indexOf[moved] = gap
	s.values = s.values[:last]

	// Delete at the end, because val may be the value that was just moved.
	delete(s.indexOf, val)
	return true
}

func (s *RandomizedSet) GetRandom() int {
	return s.values[rand.IntN(len(s.values))]
}
