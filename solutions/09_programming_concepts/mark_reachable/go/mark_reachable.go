package collector

import "slices"

// Garbage returns the unreachable objects. Objects are numbered from 0. refs[i] lists the objects that
// object i references, and roots lists those that the program holds directly. A list may have duplicates.
func Garbage(refs [][]int, roots []int) []int {
	marked := make([]bool, len(refs))
	work := slices.Clone(roots)
	for len(work) > 0 {
		object := work[len(work)-1]
		work = work[:len(work)-1]
		if !marked[object] {
			marked[object] = true
			work = append(work, refs[object]...)
		}
	}
	var garbage []int
	for object, live := range marked {
		if !live {
			garbage = append(garbage, object)
		}
	}
	return garbage
}
