package payments

import (
	"slices"
	"testing"

	"conduit/internal/payments/store"
)

func TestTimingDifferencesAreNotDiscrepancies(t *testing.T) {
	// The provider's list is empty, so every payment that is compared lacks its charge.
	tests := []struct {
		name          string
		before, after store.Status
		want          []discrepancy
	}{
		{"settled before the run", store.Succeeded, store.Succeeded, []discrepancy{{"missing_charge", "tip"}}},
		{"still pending", store.Pending, store.Pending, nil},
		{"settled during the run", store.Pending, store.Succeeded, nil},
		{"refunded during the run", store.Succeeded, store.Refunded, nil},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			before := map[string]store.Payment{"tip": {Status: test.before}}
			after := map[string]store.Payment{"tip": {Status: test.after}}
			if got, _ := compareBooks(before, after, nil); !slices.Equal(got, test.want) {
				t.Errorf("got %v, want %v", got, test.want)
			}
		})
	}
}
