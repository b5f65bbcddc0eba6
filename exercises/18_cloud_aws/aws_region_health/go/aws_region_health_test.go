package health_test

import (
	"fmt"
	"strings"
	"testing"

	. "exercises/18_cloud_aws/aws_region_health/go"
	"kit/check"
)

func checkHealth(t *testing.T, threshold int, checks string) {
	what := fmt.Sprintf("the results of Check with a threshold of %d (+ is true, and - is false)\nchecks:   %s",
		threshold, checks)
	defer check.ReportPanic(t, what)
	signs := map[bool]string{true: "+", false: "-"}
	region, state, expected, actual := New(threshold), "+", "", ""
	for i, sign := range strings.Split(checks, "") {
		if strings.HasSuffix(checks[:i+1], strings.Repeat(sign, threshold)) {
			state = sign
		}
		expected += state
		actual += signs[region.Check(sign == "+")]
	}
	if actual != expected {
		check.Fail(t, what, expected, actual)
	}
}

func TestConsecutiveFailuresMakeARegionUnhealthy(t *testing.T) {
	checkHealth(t, 3, "+----")
	checkHealth(t, 3, "--+--+---")
}

func TestConsecutiveSuccessesMakeItHealthyAgain(t *testing.T) {
	checkHealth(t, 3, "---+++---")
	checkHealth(t, 3, "--+---++-+++")
}

func TestMatchesTheModelOnEverySequence(t *testing.T) {
	signs := strings.NewReplacer("0", "+", "1", "-")
	for threshold := 1; threshold <= 4; threshold++ {
		for pattern := range 1 << 10 {
			checkHealth(t, threshold, signs.Replace(fmt.Sprintf("%010b", pattern)))
		}
	}
	checkHealth(t, 300, strings.Repeat("-", 301)+strings.Repeat("+", 301))
}
