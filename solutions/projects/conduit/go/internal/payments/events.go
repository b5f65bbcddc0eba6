package payments

import (
	"context"
	"errors"
	"fmt"

	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/payments/store"
)

func (s *service) eventHandlers() map[contract.Event]events.Handler {
	return map[contract.Event]events.Handler{
		contract.TipRequested:    events.Handle(s.tipRequested),
		contract.RefundRequested: events.Handle(s.refundRequested),
	}
}

func (s *service) tipRequested(ctx context.Context, req contract.PaymentRequest) error {
	_, _, err := s.store.Create(ctx, req)
	if errors.Is(err, store.ErrConflict) {
		return fmt.Errorf("%w: %w", events.ErrPoison, err)
	}
	return err
}

func (s *service) refundRequested(ctx context.Context, payment contract.PaymentRef) error {
	err := s.store.StartRefund(ctx, payment.ID)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrNotRefundable) {
		return fmt.Errorf("%w: %w", events.ErrPoison, err)
	}
	return err
}
