use std::collections::VecDeque;

/// Returns an order of all courses, or the courses that can never be taken.
pub fn order(courses: usize, needs: &[(usize, usize)]) -> Result<Vec<usize>, Vec<usize>> {
    let mut unmet = vec![0_usize; courses];
    let mut dependents = vec![Vec::new(); courses];
    for &(course, prerequisite) in needs {
        unmet[course] += 1;
        dependents[prerequisite].push(course);
    }

    let mut ready: VecDeque<usize> = (0..courses).filter(|&course| unmet[course] == 0).collect();
    let mut plan = Vec::new();
    while let Some(course) = ready.pop_front() {
        plan.push(course);
        for &next in &dependents[course] {
            unmet[next] -= 1;
            if unmet[next] == 0 {
                ready.push_back(next);
            }
        }
    }

    if plan.len() == courses {
        Ok(plan)
    } else {
        // A course on a cycle, or one that depends on a cycle, never gets down to 0.
        Err((0..courses).filter(|&course| unmet[course] > 0).collect())
    }
}

#[cfg(test)]
mod tests;
