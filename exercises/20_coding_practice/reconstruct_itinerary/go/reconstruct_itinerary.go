// # Reconstruct Itinerary
//
// A traveler has a pile of one-way tickets and has forgotten their order. Each ticket is a pair
// `[from, to]` of different airports. Return the airports in the order in which they are visited.
//
// 1. The itinerary starts at `"JFK"` and uses every ticket exactly once. At least one such itinerary
//    exists.
// 2. If several itineraries are possible, return the lexicographically smallest one.
// 3. There are 1 to 100,000 tickets, and some may be identical. Airports have three uppercase letters.
// 4. Use O(n log n) time for n tickets.
//
// Example: `[["JFK", "BOS"], ["JFK", "SEA"], ["SEA", "JFK"]]` returns `["JFK", "SEA", "JFK", "BOS"]`.
// Flying to BOS first would leave two tickets unused.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time for
// up to 32,000 tickets is compared with the time for a few hundred. Recursion is fine.

package itinerary

func findItinerary(tickets [][]string) []string {
	panic("step 1: use up tickets depth first, and record an airport when it has none left")
}
