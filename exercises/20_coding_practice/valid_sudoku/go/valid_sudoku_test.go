package sudoku_test

import (
	"testing"

	answer "exercises/20_coding_practice/valid_sudoku/go"
	"kit/check"
	"kit/problem"
)

var isValidSudoku = problem.Func("isValidSudoku", answer.UnderTest)

type cell struct{ row, column int }

var cells = problem.Slice(81, func(i int) cell { return cell{i / 9, i % 9} })

// with returns a board that is empty except for one digit in the given cells.
func with(digit byte, places ...cell) [][]byte {
	board := problem.Grid(problem.Repeat(9, ".........")...)
	for _, place := range places {
		board[place.row][place.column] = digit
	}
	return board
}

func solved() [][]byte {
	return problem.Grid(
		"123456789", "456789123", "789123456",
		"234567891", "567891234", "891234567",
		"345678912", "678912345", "912345678",
	)
}

func TestEmptyAndSolvedBoardsAreValid(t *testing.T) {
	isValidSudoku.Call(t, with('.')).Returns(true)
	isValidSudoku.Call(t, solved()).Returns(true)
}

func TestRejectsARepeatInARowOrColumn(t *testing.T) {
	for i := range 9 {
		digit := '1' + byte(i)
		isValidSudoku.Call(t, with(digit, cell{i, 0}, cell{i, 8})).Returns(false)
		isValidSudoku.Call(t, with(digit, cell{0, i}, cell{8, i})).Returns(false)
	}
}

func TestRejectsARepeatInABox(t *testing.T) {
	isValidSudoku.Call(t, with('5', cell{0, 0}, cell{2, 1})).Returns(false)
	for box := range 9 {
		r, c := box/3*3, box%3*3
		isValidSudoku.Call(t, with('1'+byte(box), cell{r, c}, cell{r + 2, c + 2})).Returns(false)
	}
}

func TestUnsolvableBoardCanBeValid(t *testing.T) {
	board := with('9', cell{5, 8})
	copy(board[0], "12345678")
	isValidSudoku.Call(t, board).Returns(true)
}

func TestFullBoardCanBeInvalid(t *testing.T) {
	isValidSudoku.Call(t, with('5', cells...)).Returns(false)

	board := solved()
	board[2], board[3] = board[3], board[2]
	isValidSudoku.Call(t, board).Returns(false)
}

func TestChecksEveryPairOfCells(t *testing.T) {
	for i, a := range cells {
		for _, b := range cells[:i] {
			isValidSudoku.Call(t, with('9', a, b)).Returns(!conflict(a, b))
		}
	}
}

func TestMatchesBruteForceOnRandomBoards(t *testing.T) {
	for rng, size := range check.Cases(400, 24) {
		board, valid := with('.'), true
		filled := problem.Shuffled(rng, cells)[:size]
		for i, a := range filled {
			digit := '1' + byte(rng.IntN(9))
			board[a.row][a.column] = digit
			for _, b := range filled[:i] {
				if conflict(a, b) && board[b.row][b.column] == digit {
					valid = false
				}
			}
		}
		isValidSudoku.Call(t, board).Returns(valid)
	}
}

func conflict(a, b cell) bool {
	sameBox := a.row/3 == b.row/3 && a.column/3 == b.column/3
	return a.row == b.row || a.column == b.column || sameBox
}
