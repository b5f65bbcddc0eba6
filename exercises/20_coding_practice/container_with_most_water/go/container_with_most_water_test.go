package container_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/container_with_most_water/go"
	"kit/check"
	"kit/problem"
)

var maxArea = problem.Func("maxArea", answer.UnderTest)

func TestShorterWallLimitsTheArea(t *testing.T) {
	maxArea.Call(t, []int{4, 7}).Returns(4)
	maxArea.Call(t, []int{0, 7}).Returns(0)
}

func TestFindsTheBestPair(t *testing.T) {
	maxArea.Call(t, []int{3, 9, 2, 8, 5}).Returns(16)
	maxArea.Call(t, []int{1, 50, 50, 1}).Returns(50)
	maxArea.Call(t, []int{4, 9, 9, 4}).Returns(12)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(600, 20) {
		height := problem.Ints(rng, size+1, 0, check.Pick(rng, 3, 11, 10_000))
		largest := 0
		for right := range height {
			for left := range right {
				largest = max(largest, (right-left)*min(height[left], height[right]))
			}
		}
		maxArea.Call(t, height).Returns(largest)
	}
}

func TestManyWallsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 256_000, "walls") {
		slope := problem.Slice(size/2, func(i int) int { return i / 13 })
		slopeArea, hillArea := 0, 0
		for i, wall := range slope {
			slopeArea = max(slopeArea, wall*(len(slope)-1-i))
			hillArea = max(hillArea, wall*(2*(len(slope)-i)-1))
		}

		maxArea.Large(t, slices.Concat(slope, problem.Reversed(slope))).Returns(hillArea)
		maxArea.Large(t, slope).Returns(slopeArea)
		maxArea.Large(t, problem.Reversed(slope)).Returns(slopeArea)
		maxArea.Large(t, problem.Repeat(size, 10_000)).Returns(10_000 * (size - 1))
	}
}
