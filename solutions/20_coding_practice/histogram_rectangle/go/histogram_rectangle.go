package histogram

func largestRectangleArea(heights []int) int {
	type rectangle struct{ start, height int }
	// The rectangles that can still grow to the right are stacked by increasing height.
	var open []rectangle
	largest := 0
	for i, height := range heights {
		start := i
		for len(open) > 0 && open[len(open)-1].height >= height {
			top := open[len(open)-1]
			open = open[:len(open)-1]
			largest = max(largest, top.height*(i-top.start))
			start = top.start
		}
		open = append(open, rectangle{start, height})
	}
	for _, r := range open {
		largest = max(largest, r.height*(len(heights)-r.start))
	}
	return largest
}
