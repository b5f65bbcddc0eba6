package itinerary

import "slices"

func findItinerary(tickets [][]string) []string {
	destinations := map[string][]string{}
	for _, ticket := range tickets {
		from, to := ticket[0], ticket[1]
		destinations[from] = append(destinations[from], to)
	}
	for _, airports := range destinations {
		slices.Sort(airports)
	}

	// This is Hierholzer's algorithm. An airport is recorded once it has no tickets left, so a dead end
	// is recorded first, and the route comes out in reverse.
	var route []string
	var visit func(airport string)
	visit = func(airport string) {
		// Read the map each time, because a deeper call may come back here and use more tickets.
		for len(destinations[airport]) > 0 {
			next := destinations[airport][0]
			destinations[airport] = destinations[airport][1:]
			visit(next)
		}
		route = append(route, airport)
	}

	visit("JFK")
	slices.Reverse(route)
	return route
}
