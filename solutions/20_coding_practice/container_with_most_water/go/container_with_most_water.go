package container

func maxArea(height []int) int {
	largest := 0
	left, right := 0, len(height)-1
	for left < right {
		area := (right - left) * min(height[left], height[right])
		largest = max(largest, area)

		// Any other container with the shorter wall is narrower and no taller, so that wall is done.
		if height[left] < height[right] {
			left++
		} else {
			right--
		}
	}
	return largest
}
