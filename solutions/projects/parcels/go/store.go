package main

import (
	"context"
	"slices"
	"sync"

	pb "parcels/parcelspb"
)

// trackedParcel is the state of one parcel.
type trackedParcel struct {
	id          string
	destination string

	// turn is a lock that is held from checking a scan until adding it.
	// It's a channel because the wait for a mutex can't be canceled.
	turn chan struct{}

	mu       sync.Mutex
	scans    []*pb.Scan
	watchers []chan struct{}
}

func newTrackedParcel(id, destination string) *trackedParcel {
	return &trackedParcel{id: id, destination: destination, turn: make(chan struct{}, 1)}
}

func (p *trackedParcel) takeTurn(ctx context.Context) error {
	select {
	case p.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (p *trackedParcel) endTurn() {
	<-p.turn
}

func (p *trackedParcel) message() *pb.Parcel {
	p.mu.Lock()
	defer p.mu.Unlock()

	return &pb.Parcel{
		ParcelId:    p.id,
		Destination: p.destination,
		Scans:       p.scans,
		Watchers:    uint32(len(p.watchers)),
	}
}

// history returns the scans so far. They never change, so reading them needs no lock.
func (p *trackedParcel) history() []*pb.Scan {
	p.mu.Lock()
	defer p.mu.Unlock()

	return p.scans
}

func (p *trackedParcel) add(scan *pb.Scan) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.scans = append(p.scans, scan)

	for _, changed := range p.watchers {
		select {
		case changed <- struct{}{}:
		default: // This stream already has a signal waiting.
		}
	}
}

// watch returns a channel that signals new scans.
func (p *trackedParcel) watch() chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()

	// The buffer keeps a signal that arrives while the stream is busy sending.
	changed := make(chan struct{}, 1)
	p.watchers = append(p.watchers, changed)
	return changed
}

func (p *trackedParcel) unwatch(changed chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()

	index := slices.Index(p.watchers, changed)
	p.watchers = slices.Delete(p.watchers, index, index+1)
}

func isDelivered(scans []*pb.Scan) bool {
	return len(scans) > 0 && scans[len(scans)-1].Status == pb.ScanStatus_DELIVERED
}
