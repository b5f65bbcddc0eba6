package payments

import (
	"context"
	"log/slog"
	"sync"

	"conduit/internal/payments/provider"
	"conduit/internal/payments/store"
	"conduit/internal/server"
)

const maxConcurrentCalls = 32

// settlePayments calls the provider about every payment that is due, until ctx is canceled. Each
// call has its own goroutine and holds no database connection, so a slow one delays nothing else.
func (s *service) settlePayments(ctx context.Context) {
	var calls sync.WaitGroup
	defer calls.Wait()
	slots := make(chan struct{}, maxConcurrentCalls)

	poll := server.Poll("payments", s.config.Poll, func(stepCtx context.Context) (bool, error) {
		// The slot comes first, so that a lease never runs out while its payment waits for one.
		slots <- struct{}{}
		payment, found, err := s.store.Claim(stepCtx, 2*s.config.ProviderTimeout)
		if !found {
			<-slots
			return false, err
		}
		call := s.charge
		if payment.Status == store.Refunding {
			call = s.refund
		}
		calls.Go(func() {
			defer func() { <-slots }()
			if err := call(ctx, payment); err != nil {
				// The payment is due again when its lease ends.
				slog.Error("could not update a payment", "payment", payment.ID, "error", err)
			}
		})
		return true, nil
	})
	poll(ctx)
}

// charge makes one call about a pending payment, and records the result.
func (s *service) charge(ctx context.Context, p store.Payment) (err error) {
	var charge provider.Transaction
	if p.ChargeID == "" {
		charge, err = s.provider.CreateCharge(ctx, p.PaymentRequest)
	} else {
		charge, err = s.provider.Charge(ctx, p.ChargeID)
	}
	// A shutdown may interrupt the call, which is safe to repeat, but it should still end the lease.
	ctx = context.WithoutCancel(ctx)
	switch {
	case err != nil:
		slog.Warn("the outcome of a charge is unknown", "payment", p.ID, "attempt", p.Attempt, "error", err)
	case charge.Status == provider.Succeeded:
		return s.store.Settle(ctx, p.ID, charge.ID, store.Succeeded)
	case charge.Status == provider.Failed:
		return s.store.Settle(ctx, p.ID, charge.ID, store.Failed)
	default:
		p.ChargeID = charge.ID
	}
	return s.store.Reschedule(ctx, p, s.config.Retry)
}

// refund is like charge, for a payment that is being refunded.
func (s *service) refund(ctx context.Context, p store.Payment) (err error) {
	var refund provider.Transaction
	if p.RefundID == "" {
		refund, err = s.provider.CreateRefund(ctx, p.ID, p.ChargeID)
	} else {
		refund, err = s.provider.Refund(ctx, p.RefundID)
	}
	ctx = context.WithoutCancel(ctx)
	switch {
	case err != nil:
		slog.Warn("the outcome of a refund is unknown", "payment", p.ID, "attempt", p.Attempt, "error", err)
	case refund.Status == provider.Succeeded:
		return s.store.FinishRefund(ctx, p.ID, refund.ID)
	default:
		p.RefundID = refund.ID
	}
	return s.store.Reschedule(ctx, p, s.config.Retry)
}
