package billing_test

import (
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"testing"

	. "exercises/17_performance/go_cpu_profile/go"
	"kit/check"
)

var (
	zoe   = Customer{ID: 1, Name: "Zoë", Currency: "EUR"}
	emile = Customer{ID: 2, Name: "Émile", Currency: "USD"}

	// Like the job in production, this logger is at the Info level.
	production = slog.New(slog.NewJSONHandler(io.Discard, nil))
)

func fewRates() *Rates {
	return &Rates{Quotes: []Quote{{From: "USD", To: "EUR", Rate: 0.5}, {From: "EUR", To: "USD", Rate: 1.5},
		{From: "GBP", To: "USD", Rate: 4}}}
}

func order(customer Customer, cents int, currency string, coupons ...string) Order {
	return Order{ID: cents, Customer: customer, Currency: currency, Cents: cents, Coupons: coupons}
}

func expectInvoices(t *testing.T, what string, rates *Rates, orders []Order, expected ...string) {
	t.Helper()
	before := fmt.Sprint(orders)
	var actual []string
	for _, invoice := range Invoices(orders, rates, production) {
		actual = append(actual, fmt.Sprint(invoice.Customer.Name, " ", invoice.Cents))
	}
	check.Equal(t, "the invoices for "+what, actual, expected)
	check.Equal(t, "the orders after the call", fmt.Sprint(orders), before)
}

func TestEachOrderUsesItsOwnRate(t *testing.T) {
	expectInvoices(t, "no orders", fewRates(), nil)
	expectInvoices(t, "the example", fewRates(), []Order{order(zoe, 1000, "USD"), order(zoe, 300, "EUR")}, "Zoë 800")
	expectInvoices(t, "100 GBP cents each, billed in USD at 4 and in EUR at 2", fewRates(),
		[]Order{order(zoe, 100, "GBP"), order(emile, 100, "GBP")}, "Émile 400", "Zoë 200")
	expectInvoices(t, "100 cents each, from EUR to USD at 1.5 and from USD to EUR at 0.5", fewRates(),
		[]Order{order(zoe, 100, "USD"), order(emile, 100, "EUR")}, "Émile 150", "Zoë 50")
	expectInvoices(t, "two orders of 1 cent at 0.5, which are rounded separately", fewRates(),
		[]Order{order(zoe, 1, "USD"), order(zoe, 1, "USD")}, "Zoë 2")
	expectInvoices(t, "a free order by Émile, and two by Zoë that have no rate", fewRates(),
		[]Order{order(zoe, 1, "XTS"), order(emile, 0, "USD"), order(zoe, 2, "XTS")}, "Émile 0")
}

func TestValidCouponsApplyOnce(t *testing.T) {
	coupons := []string{"vip-eu-save50", "SAVE10", "SAVE100", "SAVE05", "-SAVE7", "XSAVE7", "save10", "A-SAVE10"}
	expectInvoices(t, "1000 cents with the coupons "+check.Show(coupons), fewRates(),
		[]Order{order(zoe, 1000, "EUR", coupons...)}, "Zoë 405")
}

func TestInvoicesAreSortedByNameAndID(t *testing.T) {
	var orders []Order
	for i, name := range []string{"Zoe", "Finn", "zoe", "Émile", "Zoë", "ada", "Zoe", "ZOE"} {
		orders = append(orders, order(Customer{ID: 13 - i, Name: name, Currency: "EUR"}, 13-i, "EUR"))
	}
	for range 20 {
		expectInvoices(t, "customers who owe as many cents as their ID", fewRates(), orders,
			"ada 8", "Émile 10", "Finn 12", "ZOE 6", "Zoe 7", "Zoë 9", "zoe 11", "Zoe 13")
	}
}

// expectLog ignores timestamps and the order of a record's attributes.
func expectLog(t *testing.T, level slog.Level, orders []Order, expected ...string) {
	t.Helper()
	var output strings.Builder
	Invoices(orders, fewRates(), slog.New(slog.NewTextHandler(&output, &slog.HandlerOptions{Level: level})))
	records := slices.Collect(strings.Lines(output.String()))
	check.Equal(t, fmt.Sprint("the number of log records at the level ", level), len(records), len(expected))
	fields := func(record string) []string { return slices.Sorted(strings.FieldsSeq(record)) }
	for i, record := range records {
		_, record, _ = strings.Cut(strings.TrimSpace(record), " ")
		if !slices.Equal(fields(record), fields(expected[i])) {
			check.Fail(t, fmt.Sprintf("log record %d at the level %v", i+1, level), expected[i], record)
		}
	}
}

func warning(id int, customer Customer) string {
	return fmt.Sprintf(`level=WARN msg="no exchange rate" order=%d customer=%v currency=XTS`, id, customer.LogValue())
}

func TestTheLogIsUnchanged(t *testing.T) {
	orders := []Order{order(zoe, 1, "XTS"), order(emile, 2, "GBP"), order(zoe, 3, "XTS")}
	billed := fmt.Sprintf("level=DEBUG msg=billed order=2 customer=%v cents=8", emile.LogValue())
	expectLog(t, slog.LevelInfo, orders, warning(1, zoe), warning(3, zoe))
	expectLog(t, slog.LevelDebug, orders, warning(1, zoe), billed, warning(3, zoe))
}

func TestNothingIsKeptBetweenCalls(t *testing.T) {
	rates, renamed := fewRates(), zoe
	renamed.Name = "Ada"
	orders := []Order{order(zoe, 100, "USD"), order(emile, 7, "USD"), order(zoe, 1, "XTS")}
	expectInvoices(t, "a first call", rates, orders, "Émile 7", "Zoë 50")
	rates.Quotes[0].Rate = 0.25
	expectInvoices(t, "a second call, after Zoë's rate was halved", rates, orders, "Émile 7", "Zoë 25")
	orders[0].Customer, orders[2].Customer = renamed, renamed
	expectInvoices(t, "a third call, after Zoë was renamed to Ada", rates, orders, "Ada 25", "Émile 7")
	expectLog(t, slog.LevelInfo, orders, warning(1, renamed))
}

// oneNight returns 5,000 orders from 1,000 customers.
func oneNight() ([]Order, *Rates) {
	currencies := strings.Fields(`AED AUD BRL CAD CNY CZK DKK HKD HUF IDR ILS INR JPY KRW MXN MYR NOK NZD
PHP PLN RON SAR SGD THB TRY ZAR SEK CHF GBP EUR`)
	rates := &Rates{}
	for i, currency := range currencies {
		rate := 1 + float64(i)/8
		rates.Quotes = append(rates.Quotes,
			Quote{From: "USD", To: currency, Rate: rate}, Quote{From: currency, To: "USD", Rate: 1 / rate})
	}
	names := strings.Fields("Amélie Björn Chloé Dmitri François Inès Joaquín Mei Renée Søren Zoë")
	orders := make([]Order, 5000)
	for i := range orders {
		id := i * 7 % 1000
		name := fmt.Sprintf("%s %s Trading %d", names[id%11], names[id/11%11], id)
		customer := Customer{ID: id, Name: name, Currency: currencies[26+id%4]}
		orders[i] = order(customer, 500+i, currencies[i%7])
		if i%20 == 0 {
			orders[i].Coupons = []string{"spring-save10", "SAVE5"}
		}
		if i%500 == 0 {
			orders[i].Currency = "XTS"
		}
	}
	return orders, rates
}

func TestTheWorkIsWithinTheBudget(t *testing.T) {
	const originalSteps = 26_550_000
	orders, rates := oneNight()
	Steps.Store(0)
	invoices := Invoices(orders, rates, production)
	check.Equal(t, "the number of invoices for the benchmark's input", len(invoices), 998)
	if steps := Steps.Load(); steps > originalSteps/20 {
		check.Fail(t, "the work for the benchmark's input (profile BenchmarkInvoices to see where it goes)",
			"at most 5% of the original", fmt.Sprintf("about %.0f%%", 100*float64(steps)/originalSteps))
	}
}

func BenchmarkInvoices(b *testing.B) {
	orders, rates := oneNight()
	for b.Loop() {
		Invoices(orders, rates, production)
	}
}
