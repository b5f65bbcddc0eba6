package multiregion

import "time"

type Region string

const (
	EU Region = "eu"
	US Region = "us"
	AP Region = "ap"
)

var (
	Regions = []Region{EU, US, AP}
	// Load is the number of requests per second from each region's customers.
	Load = map[Region]int{EU: 700, US: 500, AP: 300}
	// RoundTripMillis is the latency between two regions. Within a region, it is 0.
	RoundTripMillis = map[Region]map[Region]int{
		EU: {US: 90, AP: 170},
		US: {EU: 90, AP: 150},
		AP: {EU: 170, US: 150},
	}
)

// A Placement says where a data set is written: Everywhere, in a Quorum, or in a Home region.
type Placement string

const (
	// Everywhere writes in the customer's region. Writes are replicated asynchronously and merged.
	Everywhere Placement = "everywhere"
	// Quorum makes a write wait for two of the three regions. It costs 300 per data set.
	Quorum Placement = "quorum"
)

// Home writes only in one region, and replicates asynchronously. Customers who can't reach that region
// can't write.
func Home(region Region) Placement { return Placement(region) }

// A Design's durations are whole seconds, and at least one second.
type Design struct {
	// The requests per second that each region can serve. Each request per second costs 1.
	Capacity map[Region]int
	// The other region that each region's customers fail over to when their own is unhealthy.
	Fallback map[Region]Region
	// The health check interval: 10 or 30 seconds. It costs 600 divided by the seconds.
	CheckEvery time.Duration
	// The number of consecutive checks needed to change a region's health: 1 to 10.
	Threshold int
	// How long customers cache the router's response. It costs 6,000 divided by the seconds.
	TTL time.Duration
	// The backup interval. It costs 360,000 divided by the seconds.
	BackupEvery time.Duration

	Carts, Stock, Orders Placement
}

// Cost returns the monthly cost.
func (d Design) Cost() int {
	cost := int(600*time.Second/d.CheckEvery + 6_000*time.Second/d.TTL + 360_000*time.Second/d.BackupEvery)
	for _, region := range Regions {
		cost += d.Capacity[region]
	}
	for _, placement := range []Placement{d.Carts, d.Stock, d.Orders} {
		if placement == Quorum {
			cost += 300
		}
	}
	return cost
}

// A Version is a value, with where and when it was written.
type Version struct {
	Value  string
	Region Region
	Time   time.Time // In the writer's time zone.
}
