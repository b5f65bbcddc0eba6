package account

// An Event is a value of one of the three types below.
type Event interface{ isEvent() }

type (
	Opened    struct{}
	Deposited struct{ Cents int64 }
	Withdrew  struct{ Cents int64 }
)

func (Opened) isEvent()    {}
func (Deposited) isEvent() {}
func (Withdrew) isEvent()  {}

// Balance returns the balance in cents. version is never negative.
func Balance(events []Event, version int) int64 {
	var cents int64
	for _, event := range events[:min(version, len(events))] {
		switch event := event.(type) {
		case Deposited:
			cents += event.Cents
		case Withdrew:
			cents -= event.Cents
		}
	}
	return cents
}
