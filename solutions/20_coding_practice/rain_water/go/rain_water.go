package rain

func trap(height []int) int {
	water, leftMax, rightMax := 0, 0, 0
	for left, right := 0, len(height)-1; left < right; {
		leftMax, rightMax = max(leftMax, height[left]), max(rightMax, height[right])
		// The lower side's level is final, because the other side has a bar that is at least as tall.
		if leftMax < rightMax {
			water += leftMax - height[left]
			left++
		} else {
			water += rightMax - height[right]
			right--
		}
	}
	return water
}
