package billing

import (
	"cmp"
	"log/slog"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// An Order is one purchase. Within a call, orders with the same customer ID have the same Customer.
type Order struct {
	ID       int
	Customer Customer
	Currency string
	Cents    int
	Coupons  []string
}

// An Invoice is a customer's total, in the customer's own currency.
type Invoice struct {
	Customer Customer
	Cents    int
}

var couponFormat = regexp.MustCompile(`^(?:[A-Z]+-)*SAVE([1-9][0-9]?)$`)

// Invoices returns an invoice for each customer with a billable order, sorted by name and then by ID.
func Invoices(orders []Order, rates *Rates, logger *slog.Logger) []Invoice {
	rateOf := cachedRates(rates)
	totals := map[Customer]int{}
	for _, order := range orders {
		rate, ok := rateOf(order.Currency, order.Customer.Currency)
		if !ok {
			logger.Warn("no exchange rate", "order", order.ID, "customer", order.Customer,
				"currency", order.Currency)
			continue
		}

		cents := int(math.Round(float64(discounted(order)) * rate))
		// Unlike With, Debug only formats its attributes if the level is enabled.
		logger.Debug("billed", "order", order.ID, "customer", order.Customer, "cents", cents)
		totals[order.Customer] += cents
	}

	// SortKey is expensive, so compute it once per customer instead of twice per comparison.
	var invoices []Invoice
	sortKeys := map[int]string{}
	for customer, cents := range totals {
		invoices = append(invoices, Invoice{customer, cents})
		sortKeys[customer.ID] = customer.SortKey()
	}

	slices.SortFunc(invoices, func(a, b Invoice) int {
		return cmp.Or(
			cmp.Compare(sortKeys[a.Customer.ID], sortKeys[b.Customer.ID]),
			cmp.Compare(a.Customer.ID, b.Customer.ID),
		)
	})
	return invoices
}

// cachedRates returns a function that looks up each pair of currencies only once, even if it has no
// rate. Rates.Get is expensive, and many orders share a few pairs.
func cachedRates(rates *Rates) func(from, to string) (float64, bool) {
	type result struct {
		rate float64
		ok   bool
	}
	cache := map[[2]string]result{}

	return func(from, to string) (float64, bool) {
		pair := [2]string{from, to}
		r, cached := cache[pair]
		if !cached {
			r.rate, r.ok = rates.Get(from, to)
			cache[pair] = r
		}
		return r.rate, r.ok
	}
}

// discounted applies each valid coupon once, even if the customer entered it several times. Its nested
// loop and regular expression look slow, but they aren't the profile's hot spots.
func discounted(order Order) int {
	cents := order.Cents
	for i, coupon := range order.Coupons {
		repeated := false
		for _, earlier := range order.Coupons[:i] {
			repeated = repeated || strings.EqualFold(earlier, coupon)
		}

		if match := couponFormat.FindStringSubmatch(strings.ToUpper(coupon)); match != nil && !repeated {
			percent, _ := strconv.Atoi(match[1])
			cents -= cents * percent / 100
		}
	}
	return cents
}
