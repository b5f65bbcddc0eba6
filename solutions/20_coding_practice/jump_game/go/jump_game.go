package jump

func canJump(nums []int) bool {
	// A jump may be shorter than its range, so every index up to farthest is reachable.
	farthest := 0
	for i, distance := range nums {
		if i > farthest {
			return false
		}
		farthest = max(farthest, i+distance)
	}
	return true
}
