package main

import (
	"context"
	"slices"
	"strings"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// A method that isn't listed is denied, so a new one starts out closed.
var methodsByName = map[string][]string{
	"shop.parcels.test":    {"CreateParcel", "GetParcel", "WatchParcel", "EstimateDelivery"},
	"scanner.parcels.test": {"GetParcel", "RecordScan"},
}

func authorize(ctx context.Context) error {
	path, _ := grpc.Method(ctx)
	method, isTracking := strings.CutPrefix(path, "/"+serviceName+"/")
	if !isTracking {
		return nil
	}

	for _, name := range clientNames(ctx) {
		if slices.Contains(methodsByName[name], method) {
			return nil
		}
	}
	return status.Errorf(codes.PermissionDenied, "you may not call %s", method)
}

func clientNames(ctx context.Context) []string {
	client, ok := peer.FromContext(ctx)
	if !ok {
		return nil
	}

	info, ok := client.AuthInfo.(credentials.TLSInfo)
	if !ok || len(info.State.VerifiedChains) == 0 {
		return nil
	}

	// A chain starts with the client's own certificate, the only one whose key it has.
	return info.State.VerifiedChains[0][0].DNSNames
}
