package main

import (
	"context"

	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
)

const requestIDKey = "x-request-id"

// beforeCall runs hook before every method. If it returns an error, the call fails.
func beforeCall(hook func(context.Context) error) []grpc.ServerOption {
	unary := func(ctx context.Context, req any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
		if err := hook(ctx); err != nil {
			return nil, err
		}
		return next(ctx, req)
	}

	// A unary interceptor never sees streaming calls, so they need their own.
	streaming := func(service any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		if err := hook(stream.Context()); err != nil {
			return err
		}
		return next(service, stream)
	}

	return []grpc.ServerOption{
		grpc.ChainUnaryInterceptor(unary),
		grpc.ChainStreamInterceptor(streaming),
	}
}

// echoRequestID sets the header before the method runs, so a call that fails has it too.
func echoRequestID(ctx context.Context) error {
	return grpc.SetHeader(ctx, requestIDMetadata(ctx))
}

func requestIDMetadata(ctx context.Context) metadata.MD {
	md := metadata.MD{}
	md.Set(requestIDKey, metadata.ValueFromIncomingContext(ctx, requestIDKey)...)
	return md
}
