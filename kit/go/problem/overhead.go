package problem

// QuadraticWithOverhead is like [Quadratic], for small inputs of 60 to 100 elements. Much of the time for
// such an input is a fixed cost per call, and scaling that up too would leave enough time for a cubic answer.
var QuadraticWithOverhead = Complexity{Quadratic.Name, func(n float64) float64 { return n*n + 5_000 }}
