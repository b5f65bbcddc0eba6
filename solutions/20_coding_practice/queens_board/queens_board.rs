/// Returns every placement of `n` queens on the free squares.
pub fn queens(n: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
    let mut all = Vec::new();
    Board::new(n).complete(free, &mut all);
    all
}

/// The queens placed so far, and the columns and diagonals that they attack.
struct Board {
    placed: Vec<usize>,
    columns: Vec<bool>,
    rising: Vec<bool>,
    falling: Vec<bool>,
}

impl Board {
    fn new(n: usize) -> Self {
        Board {
            placed: Vec::new(),
            columns: vec![false; n],
            rising: vec![false; 2 * n],
            falling: vec![false; 2 * n],
        }
    }

    /// Adds every placement that extends the current one to `all`.
    fn complete(&mut self, free: &dyn Fn(usize, usize) -> bool, all: &mut Vec<Vec<usize>>) {
        let n = self.columns.len();
        let row = self.placed.len();
        if row == n {
            all.push(self.placed.clone());
            return;
        }

        for column in 0..n {
            // Each of these numbers is constant along one diagonal direction.
            let up = row + column;
            let down = n + row - column;
            if !free(row, column) || self.columns[column] || self.rising[up] || self.falling[down] {
                continue;
            }

            (self.columns[column], self.rising[up], self.falling[down]) = (true, true, true);
            self.placed.push(column);
            self.complete(free, all);
            self.placed.pop();
            (self.columns[column], self.rising[up], self.falling[down]) = (false, false, false);
        }
    }
}

#[cfg(test)]
mod tests;
