// # Roman to Integer and Integer to Roman
//
// The clauses of a contract have numbers like IV and XIX. Write the conversions in both directions.
//
// 1. The letters are I = 1, V = 5, X = 10, L = 50, C = 100, D = 500 and M = 1,000.
// 2. A numeral is written one decimal digit at a time, from left to right, and a zero is omitted. The
//    ones digit is I, II, III, IV, V, VI, VII, VIII or IX. The tens follow the same pattern with X, L
//    and C, the hundreds with C, D and M, and the thousands are up to three Ms.
// 3. Numbers are between 1 and 3,999, and `romanToInt` receives only valid numerals.
//
// Example: 1994 is `"MCMXCIV"`, made up of M, CM, XC and IV.
//
// How it's tested: both functions are checked on examples and on every number from 1 to 3,999.

package roman

func romanToInt(s string) int {
	panic("step 1: add or subtract each letter's value")
}

func intToRoman(num int) string {
	panic("step 2: take the largest symbol that fits")
}
