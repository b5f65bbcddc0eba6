package problem

import "testing"

func TestRequireShareRejectsOnlyImplausibleCounts(t *testing.T) {
	flip := func(heads int) func(testing.TB) {
		return func(t testing.TB) {
			Sequence(t, func(s *Steps) {
				s.Call("Flip")
				RequireShare("heads", heads, 10_000, 0.5)
			})
		}
	}
	const expected = " (expected about 5,000 times in 10,000 tries)"
	failsWith(t, "", flip(4_690))
	failsWith(t, "", flip(5_310))
	failsWith(t, "Flip()\nactual:   heads too rarely"+expected, flip(4_689))
	failsWith(t, "Flip()\nactual:   heads too often"+expected, flip(5_311))
}
