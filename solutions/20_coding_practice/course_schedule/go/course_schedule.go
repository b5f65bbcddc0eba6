package schedule

func canFinish(numCourses int, prerequisites [][]int) bool {
	unmet, dependents := make([]int, numCourses), make([][]int, numCourses)
	for _, pair := range prerequisites {
		course, required := pair[0], pair[1]
		unmet[course]++
		dependents[required] = append(dependents[required], course)
	}

	var taken []int
	for course, count := range unmet {
		if count == 0 {
			taken = append(taken, course)
		}
	}
	// The courses from i on are the queue.
	for i := 0; i < len(taken); i++ {
		for _, course := range dependents[taken[i]] {
			unmet[course]--
			if unmet[course] == 0 {
				taken = append(taken, course)
			}
		}
	}
	return len(taken) == numCourses
}
