package hdr

import (
	"math/bits"
	"time"
)

// Each power of two has 128 buckets, so a bucket's width is less than 1% of its values.
const (
	subBucketBits = 7
	subBuckets    = 1 << subBucketBits
)

// bucketOf drops the low bits of a value, like a floating-point number with a short mantissa.
func bucketOf(value time.Duration) int {
	shift := max(0, bits.Len64(uint64(value))-subBucketBits-1)
	return shift*subBuckets + int(value>>shift)
}

// upperBound returns the largest value in a bucket.
func upperBound(bucket int) time.Duration {
	shift := max(0, bucket/subBuckets-1)
	return time.Duration(bucket-shift*subBuckets+1)<<shift - 1
}

// A Histogram is used by one goroutine.
type Histogram struct {
	counts  []int64
	total   int64
	largest time.Duration
}

func New() *Histogram {
	return &Histogram{counts: make([]int64, bucketOf(24*time.Hour)+1)}
}

func (h *Histogram) Record(value time.Duration) {
	h.counts[bucketOf(value)]++
	h.total++
	h.largest = max(h.largest, value)
}

func (h *Histogram) Count() int64 {
	return h.total
}

func (h *Histogram) Percentile(thousandths int) (value time.Duration, ok bool) {
	rank := max(1, (h.total*int64(thousandths)+999)/1000)
	for bucket, count := range h.counts {
		if rank -= count; rank <= 0 {
			return min(upperBound(bucket), h.largest), true
		}
	}
	return 0, false
}

// Merge adds the values of a different histogram.
func (h *Histogram) Merge(other *Histogram) {
	for bucket, count := range other.counts {
		h.counts[bucket] += count
	}
	h.total += other.total
	h.largest = max(h.largest, other.largest)
}

// RecordCorrected takes the expected time between two requests, which is never negative.
func (h *Histogram) RecordCorrected(value, interval time.Duration) {
	h.Record(value)
	if interval == 0 {
		return
	}
	for missed := value - interval; missed >= interval; missed -= interval {
		h.Record(missed)
	}
}
