package itinerary_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/reconstruct_itinerary/go"
	"kit/check"
	"kit/problem"
)

var findItinerary = problem.Func("findItinerary", answer.UnderTest)

// ticketsFor returns the tickets of a route, starting with the last one.
func ticketsFor(route []string) [][]string {
	return problem.Reversed(problem.Slice(len(route)-1, func(i int) []string { return route[i : i+2] }))
}

// bruteForce returns the smallest route that uses all the tickets, or nil.
func bruteForce(tickets [][]string, airport string) (best []string) {
	if len(tickets) == 0 {
		return []string{airport}
	}
	for i, ticket := range tickets {
		if ticket[0] != airport || best != nil && ticket[1] >= best[1] {
			continue
		}
		if rest := bruteForce(slices.Concat(tickets[:i], tickets[i+1:]), ticket[1]); rest != nil {
			best = append([]string{airport}, rest...)
		}
	}
	return best
}

func TestStartsAtJFK(t *testing.T) {
	findItinerary.Call(t, [][]string{{"JFK", "BOS"}}).Returns([]string{"JFK", "BOS"})
	findItinerary.Call(t, [][]string{{"BOS", "JFK"}, {"JFK", "BOS"}}).Returns([]string{"JFK", "BOS", "JFK"})
}

func TestPrefersTheSmallestItinerary(t *testing.T) {
	route := []string{"JFK", "BOS", "JFK", "SEA", "JFK"}
	findItinerary.Call(t, ticketsFor(route)).Returns(route)
}

func TestSavesADeadEndForLast(t *testing.T) {
	tickets := [][]string{{"JFK", "BOS"}, {"JFK", "SEA"}, {"SEA", "JFK"}}
	findItinerary.Call(t, tickets).Returns([]string{"JFK", "SEA", "JFK", "BOS"})
}

func TestUsesIdenticalTickets(t *testing.T) {
	route := []string{"JFK", "SEA", "JFK", "SEA"}
	findItinerary.Call(t, ticketsFor(route)).Returns(route)
}

func TestMatchesBruteForceOnRandomTickets(t *testing.T) {
	for rng, size := range check.Cases(400, 11) {
		route := []string{"JFK"}
		for len(route) <= size {
			route = slices.Compact(append(route, check.Pick(rng, "ATL", "JFK", "SEA", "SFO", "SFB")))
		}
		tickets := problem.Shuffled(rng, ticketsFor(route))
		findItinerary.Call(t, tickets).Returns(bruteForce(tickets, "JFK"))
	}
}

func TestDeadEndWithManyRoundTripsIsFastEnough(t *testing.T) {
	// No ticket leads back from AAA, and its 30 round trips can be taken in any order.
	route := []string{"JFK", "SEA", "JFK", "AAA"}
	for _, airport := range problem.FirstWords(30, 3, "BCDE") {
		route = append(route, airport, "AAA")
	}
	findItinerary.Large(t, ticketsFor(route)).Returns(route)
}

func TestManyTicketsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 250, 32_000, "tickets") {
		route := []string{"JFK"}
		for _, airport := range problem.FirstWords(size/8, 3, "BCDEFGHIKLMNOPQRSTUVWXYZ") {
			route = append(route, problem.Repeat(4, airport, "JFK")...)
		}
		route = append(route, "AAA")
		findItinerary.Large(t, problem.Shuffled(rng, ticketsFor(route))).Returns(route)

		shuttle := problem.Repeat(size/2, "JFK", "SEA")
		findItinerary.Large(t, ticketsFor(shuttle)).Returns(shuttle)
	}
}
