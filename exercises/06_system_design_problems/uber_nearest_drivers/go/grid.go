package dispatch

import "math"

// Columns is the number of cells around the globe. The columns are numbered from 0.
const Columns = 36_000

// A Place is in degrees. Drivers and riders stay between the latitudes -80 and 80.
type Place struct{ Lat, Lon float64 }

// A Cell is 0.01 degrees wide and high.
type Cell struct{ Column, Row int }

// A Grid stores the set of drivers in each cell.
type Grid interface {
	Insert(cell Cell, driver int)
	Remove(cell Cell, driver int)
	// DriversIn returns a new slice, in no particular order.
	DriversIn(cell Cell) []int
}

// CellOf returns the cell that contains a place.
func CellOf(place Place) Cell {
	return Cell{int((place.Lon+180)*100) % Columns, int((place.Lat + 90) * 100)}
}

// Ring returns the cells r steps from the center on an infinite plane, which doesn't wrap.
func Ring(center Cell, r int) []Cell {
	if r == 0 {
		return []Cell{center}
	}
	var cells []Cell
	x, y := center.Column, center.Row
	for i := -r; i < r; i++ {
		cells = append(cells, Cell{x + i, y - r}, Cell{x + r, y + i}, Cell{x - i, y + r}, Cell{x - r, y - i})
	}
	return cells
}

const (
	earthRadius = 6_371_000
	degree      = math.Pi / 180
)

// Meters returns the great-circle distance, rounded down.
func Meters(a, b Place) int {
	north, east := math.Sin((a.Lat-b.Lat)*degree/2), math.Sin((a.Lon-b.Lon)*degree/2)
	haversine := north*north + east*east*(math.Cos(a.Lat*degree)*math.Cos(b.Lat*degree))
	return int(2 * earthRadius * math.Asin(math.Sqrt(min(1, haversine))))
}

// NearestPossible returns a lower bound on the distance in meters to anyone in ring r or beyond.
func NearestPossible(place Place, r int) int {
	narrowestCell := earthRadius * 0.01 * degree * math.Cos((math.Abs(place.Lat)+0.5)*degree)
	return int(float64(max(0, r-1)) * narrowestCell)
}
