// Package signer writes a receipt for each test that passes. mod.rs adds it to the kit under a random
// name, along with the constants in settings.go. It is initialized before the answer is.
package signer

import (
	"flag"
	"os"
	"strconv"
	"strings"
	"testing"
)

// T spares the rewritten tests from knowing how their file imports the testing package.
type T = testing.T

// An answer can run the test binary again, or change its flags, to make the tests easier.
var (
	hasRunnersEnvironment = os.Getenv("BACKLINGS_YIELDS_OFF") == "" &&
		os.Getenv("GORACE") == "atexit_sleep_ms=0 halt_on_error=1"
	runFlag, skipFlag flag.Value
)

func init() {
	if reason := findTampering(); reason != "" {
		os.Mkdir(tampered+reason, 0o700)
		os.Exit(1)
	}

	testing.Init()
	runFlag = flag.Lookup("test.run").Value
	skipFlag = flag.Lookup("test.skip").Value
}

// Run calls a test, and writes its receipt once it has returned and its subtests and cleanups have
// passed too.
func Run(t *T, name string, test func(*T)) {
	runsEverything := !strings.Contains(runFlag.String(), "/") && skipFlag.String() == "" && !testing.Short()
	hasReturned := false
	t.Cleanup(func() {
		if hasReturned && !t.Failed() && runsEverything && hasRunnersEnvironment {
			os.Mkdir(receipts+"/"+strconv.FormatUint(secret(name), 10), 0o700)
		}
	})

	test(t)
	hasReturned = true
}
