package order

func findOrder(numCourses int, prerequisites [][]int) []int {
	unmet, dependents := make([]int, numCourses), make([][]int, numCourses)
	for _, pair := range prerequisites {
		course, required := pair[0], pair[1]
		unmet[course]++
		dependents[required] = append(dependents[required], course)
	}

	var order []int
	for course, count := range unmet {
		if count == 0 {
			order = append(order, course)
		}
	}
	// The courses from i on are the queue.
	for i := 0; i < len(order); i++ {
		for _, course := range dependents[order[i]] {
			unmet[course]--
			if unmet[course] == 0 {
				order = append(order, course)
			}
		}
	}
	if len(order) < numCourses {
		return nil
	}
	return order
}
