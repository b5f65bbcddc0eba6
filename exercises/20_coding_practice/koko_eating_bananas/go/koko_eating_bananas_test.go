package koko_test

import (
	"testing"

	answer "exercises/20_coding_practice/koko_eating_bananas/go"
	"kit/check"
	"kit/problem"
)

var minEatingSpeed = problem.Func("minEatingSpeed", answer.UnderTest)

const billion = 1_000_000_000

func TestRoundsEachPileUp(t *testing.T) {
	minEatingSpeed.Call(t, []int{4, 9, 5}, 5).Returns(5)
}

func TestOneHourPerPileNeedsTheLargestSize(t *testing.T) {
	minEatingSpeed.Call(t, []int{4, 9, 5}, 3).Returns(9)
}

func TestSpeedIsAtLeastOne(t *testing.T) {
	minEatingSpeed.Call(t, []int{4, 9, 5}, billion).Returns(1)
	minEatingSpeed.Call(t, []int{1}, 1).Returns(1)
}

func TestMatchesBruteForceOnRandomPiles(t *testing.T) {
	for rng, size := range check.Cases(400, 6) {
		piles := problem.Ints(rng, size, 1, 30)
		h := size + rng.IntN(7*size)
		speed := 1
		for hoursAt(speed, piles) > h {
			speed++
		}
		minEatingSpeed.Call(t, piles, h).Returns(speed)
	}
}

func TestLargePilesAreFastEnough(t *testing.T) {
	uneven := append(problem.Repeat(999, 1), billion)
	minEatingSpeed.Large(t, uneven, 1_002).Returns(333_333_334)
	minEatingSpeed.Large(t, uneven, 1_000).Returns(billion)
	minEatingSpeed.Large(t, problem.Repeat(1_000, billion), billion).Returns(1_000)
	minEatingSpeed.Large(t, problem.Repeat(5, billion), billion).Returns(5)
	minEatingSpeed.Large(t, []int{billion}, billion-1).Returns(2)
}

func TestManyPilesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 150, 20_000, "piles") {
		piles := problem.Ints(rng, size, 1, billion)
		// The first pile takes an hour longer at any lower speed.
		const speed = 123_456_789
		piles[0] = speed
		minEatingSpeed.Large(t, piles, hoursAt(speed, piles)).Returns(speed)
	}
}

func hoursAt(speed int, piles []int) (hours int) {
	for _, pile := range piles {
		hours += pile / speed
		if pile%speed != 0 {
			hours++
		}
	}
	return hours
}
