// # Find the hot spots in a CPU profile with pprof
//
// The nightly billing job has become too slow. One colleague blames the regular expression, and another
// blames the nested loop. Write a faster `Invoices`, but profile it first. In this directory, run:
//
// ```sh
// go test -run '^$' -bench . -cpuprofile cpu.pprof
// go tool pprof cpu.pprof
// ```
//
// At the prompt, enter `top -cum` and `list Invoices`. After you fix the most expensive line,
// profile again.
//
// 1. `Invoices` must return the same results as it does now, in the same order.
// 2. It must log the same records with the same attributes, at every log level.
// 3. It must not modify `orders`.
// 4. Rates and customers can change between calls, so keep nothing from one call to the next.
// 5. On the benchmark's input, it may do at most 5% of the work that it does now.
//
// platform.go stands in for libraries that other teams own, so you can call it but not change it.
//
// Example: Zoë is billed in EUR, and one USD buys 0.5 EUR. Her orders of 1,000 USD cents and 300 EUR
// cents add up to one invoice for 800 cents.
//
// How it's tested: the tests compare results and logs, and count the steps that platform.go executes
// instead of measuring time. They only report the total, so use the profile to see where it comes from.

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
	// TODO step 1: profile the benchmark, and remove the work that dominates it
	totals := map[Customer]int{}
	for _, order := range orders {
		log := logger.With("order", order.ID, "customer", order.Customer)
		rate, ok := rates.Get(order.Currency, order.Customer.Currency)
		if !ok {
			log.Warn("no exchange rate", "currency", order.Currency)
			continue
		}
		cents := int(math.Round(float64(discounted(order)) * rate))
		log.Debug("billed", "cents", cents)
		totals[order.Customer] += cents
	}

	var invoices []Invoice
	for customer, cents := range totals {
		invoices = append(invoices, Invoice{customer, cents})
	}
	slices.SortFunc(invoices, func(a, b Invoice) int {
		return cmp.Or(
			cmp.Compare(a.Customer.SortKey(), b.Customer.SortKey()),
			cmp.Compare(a.Customer.ID, b.Customer.ID),
		)
	})
	return invoices
}

// discounted applies each valid coupon once, even if the customer entered it several times.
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
