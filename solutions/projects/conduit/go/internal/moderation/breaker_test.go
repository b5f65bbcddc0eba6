package moderation

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestBreakerOpensAndRecovers(t *testing.T) {
	errDown := errors.New("down")
	steps := []struct {
		name          string
		wait          time.Duration
		outcome, want error
	}{
		{"first failure", 0, errDown, errDown},
		{"second failure", 0, errDown, errDown},
		{"during the cooldown", 59 * time.Second, nil, errBreakerOpen},
		{"failed probe", time.Second, errDown, errDown},
		{"during the next cooldown", 0, nil, errBreakerOpen},
		{"successful probe", time.Minute, nil, nil},
		{"closed again", 0, nil, nil},
	}
	// synctest has a fake clock, so Sleep returns immediately.
	synctest.Test(t, func(t *testing.T) {
		b := &breaker{threshold: 2, cooldown: time.Minute}
		for _, step := range steps {
			time.Sleep(step.wait)
			if err := b.call(func() error { return step.outcome }); !errors.Is(err, step.want) {
				t.Fatalf("%s: got %v, want %v", step.name, err, step.want)
			}
		}
	})
}
