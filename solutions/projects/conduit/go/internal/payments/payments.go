package payments

import (
	"errors"
	"net/http"

	"conduit/internal/contract"
	"conduit/internal/httpx"
	"conduit/internal/payments/store"
)

// putPayment only records the payment. The charge happens in the background, where a caller that
// disconnects can't cancel it.
func (s *service) putPayment(w http.ResponseWriter, r *http.Request) error {
	var input struct {
		Payer  httpx.Field[string] `json:"payer"`
		Payee  httpx.Field[string] `json:"payee"`
		Amount httpx.Field[int64]  `json:"amount"`
		Method httpx.Field[string] `json:"paymentMethod"`
	}
	if err := httpx.ReadJSON(r, "payment", &input); err != nil {
		return err
	}
	req := contract.PaymentRequest{
		ID:     r.PathValue("id"),
		Payer:  input.Payer.Value,
		Payee:  input.Payee.Value,
		Amount: input.Amount.Value,
		Method: input.Method.Value,
	}
	if err := req.Validate(); err != nil {
		return err
	}
	payment, created, err := s.store.Create(r.Context(), req)
	switch {
	case errors.Is(err, store.ErrConflict):
		return httpx.NewError(http.StatusConflict, "id", "belongs to another payment")
	case err != nil:
		return err
	case created:
		return writePayment(w, http.StatusCreated, payment)
	default:
		return writePayment(w, http.StatusOK, payment)
	}
}

func (s *service) getPayment(w http.ResponseWriter, r *http.Request) error {
	payment, err := s.store.Payment(r.Context(), r.PathValue("id"))
	if errors.Is(err, store.ErrNotFound) {
		return httpx.NewError(http.StatusNotFound, "payment", "not found")
	}
	if err != nil {
		return err
	}
	return writePayment(w, http.StatusOK, payment)
}

// writePayment leaves out the payment method, with which anyone could charge the card.
func writePayment(w http.ResponseWriter, status int, p store.Payment) error {
	return httpx.WriteJSON(w, status, httpx.Envelope{"payment": map[string]any{
		"id": p.ID, "payer": p.Payer, "payee": p.Payee, "amount": p.Amount, "status": p.Status,
	}})
}
