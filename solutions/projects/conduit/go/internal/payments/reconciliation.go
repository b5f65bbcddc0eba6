package payments

import (
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"conduit/internal/httpx"
	"conduit/internal/payments/provider"
	"conduit/internal/payments/store"
)

type discrepancy struct {
	Kind      string `json:"kind"`
	Reference string `json:"reference"`
}

// reconcile reads the payments both before and after the provider's list. A status only moves
// forward, so a payment that has the same one both times had it during the whole run.
func (s *service) reconcile(w http.ResponseWriter, r *http.Request) error {
	ctx := r.Context()
	before, err := s.store.All(ctx)
	if err != nil {
		return err
	}
	transactions, err := s.provider.Transactions(ctx)
	if err != nil {
		slog.WarnContext(ctx, "reconciliation failed", "error", err)
		return httpx.NewError(http.StatusBadGateway, "provider", "didn't return all transactions")
	}
	after, err := s.store.All(ctx)
	if err != nil {
		return err
	}

	discrepancies, chargedBack := compareBooks(before, after, transactions)
	repaired := []string{} // A nil slice would be null in JSON.
	for _, p := range chargedBack {
		reversed, err := s.store.ApplyChargeback(ctx, p.ID, p.Amount)
		if err != nil {
			return err
		}
		if reversed {
			repaired = append(repaired, p.ID)
		}
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"repaired": repaired, "discrepancies": discrepancies})
}

// compareBooks returns the discrepancies, and the payments that have a chargeback but no discrepancy.
func compareBooks(
	before, after map[string]store.Payment, transactions []provider.Transaction,
) (discrepancies []discrepancy, chargedBack []store.Payment) {
	byReference := map[string][]provider.Transaction{}
	for _, t := range transactions {
		if t.Status == provider.Succeeded {
			byReference[t.Reference] = append(byReference[t.Reference], t)
		}
	}
	discrepancies = []discrepancy{}
	for reference := range byReference {
		if _, ok := after[reference]; !ok {
			discrepancies = append(discrepancies, discrepancy{"unknown_payment", reference})
		}
	}
	for id, p := range after {
		if p.Status != before[id].Status || p.Status == store.Pending || p.Status == store.Refunding {
			continue // Any difference may be a timing difference.
		}
		if kind := classify(p, byReference[id]); kind != "" {
			discrepancies = append(discrepancies, discrepancy{kind, id})
		} else if count(byReference[id], provider.Chargeback) > 0 {
			chargedBack = append(chargedBack, p)
		}
	}
	slices.SortFunc(discrepancies, func(a, b discrepancy) int { return strings.Compare(a.Reference, b.Reference) })
	return discrepancies, chargedBack
}

// classify returns the kind of a settled payment's discrepancy, or "" if it has none.
func classify(p store.Payment, transactions []provider.Transaction) string {
	wantCharges, wantRefunds := 1, 0
	switch p.Status {
	case store.Failed:
		wantCharges = 0
	case store.Refunded:
		wantRefunds = 1
	}
	charges, refunds := count(transactions, provider.Charge), count(transactions, provider.Refund)
	switch {
	case charges > wantCharges:
		return "extra_charge"
	case charges < wantCharges:
		return "missing_charge"
	case slices.ContainsFunc(transactions, func(t provider.Transaction) bool { return t.Amount != p.Amount }):
		return "wrong_amount"
	case refunds > wantRefunds:
		return "extra_refund"
	case refunds < wantRefunds:
		return "missing_refund"
	case refunds+count(transactions, provider.Chargeback) > 1:
		return "double_reversal"
	default:
		return ""
	}
}

func count(transactions []provider.Transaction, kind provider.Type) int {
	n := 0
	for _, t := range transactions {
		if t.Type == kind {
			n++
		}
	}
	return n
}
