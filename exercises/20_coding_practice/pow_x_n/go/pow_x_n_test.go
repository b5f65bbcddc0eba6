package power_test

import (
	"embed"
	"math"
	"testing"

	answer "exercises/20_coding_practice/pow_x_n/go"
	"kit/check"
	"kit/problem"
)

var myPow = problem.Func("myPow", answer.UnderTest)

//go:embed [^._]*.go
var sources embed.FS

func TestPositiveExponents(t *testing.T) {
	myPow.Call(t, 2.0, 11).ReturnsAbout(2048)
	myPow.Call(t, -2.0, 3).ReturnsAbout(-8)
	myPow.Call(t, -99.5, 2).ReturnsAbout(9900.25)
	myPow.Call(t, 0.0, 5).ReturnsAbout(0)
}

func TestAZeroExponent(t *testing.T) {
	myPow.Call(t, -7.5, 0).ReturnsAbout(1)
	myPow.Call(t, -1.0, 0).ReturnsAbout(1)
}

func TestNegativeExponents(t *testing.T) {
	myPow.Call(t, 2.0, -3).ReturnsAbout(0.125)
	myPow.Call(t, -0.5, -2).ReturnsAbout(4)
	myPow.Call(t, 0.0002, -1).ReturnsAbout(5000)
}

func TestMatchesTheLibraryOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 13) {
		x := check.Pick(rng, -1.0, 1.0) * float64(50+rng.IntN(151)) / 100
		n := rng.IntN(2*size+1) - size
		myPow.Call(t, x, n).ReturnsAbout(math.Pow(x, float64(n)))
	}
}

func TestDoesNotCallTheLibrary(t *testing.T) {
	myPow.Call(t, 3.0, 2).ReturnsAbout(9)
	problem.ForbidNames(t, sources, "no call to math.Pow, math.Exp or their variants",
		"math.Pow*", "math.Exp*", "math/cmplx.Pow", "math/cmplx.Exp")
}

func TestHugeExponents(t *testing.T) {
	for _, n := range []int{math.MaxInt32, math.MinInt32, math.MinInt32 + 1, 1<<30 + 1<<16} {
		for _, x := range []float64{1.000000001, -0.999999999, -1, 1} {
			myPow.Call(t, x, n).ReturnsAbout(powerNearOne(x, n))
		}
	}
}

func TestTinyResultsRoundToZero(t *testing.T) {
	myPow.Call(t, 2.0, math.MinInt32).ReturnsAbout(0)
	myPow.Call(t, 0.5, math.MaxInt32).ReturnsAbout(0)
}

func TestTakesLogarithmicTime(t *testing.T) {
	const x = 1.000000001
	for _, n := range problem.Growth(t, problem.LogN, 100, math.MaxInt32, "factors") {
		myPow.Large(t, x, n).Times(10_000).ReturnsAbout(powerNearOne(x, n))
		myPow.Large(t, x, -n).Times(10_000).ReturnsAbout(powerNearOne(x, -n))
	}
}

// powerNearOne is more precise than math.Pow for a huge exponent.
func powerNearOne(x float64, n int) float64 {
	magnitude := math.Exp(float64(n) * math.Log1p(math.Abs(x)-1))
	if x < 0 && n%2 != 0 {
		return -magnitude
	}
	return magnitude
}
