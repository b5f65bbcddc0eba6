package edge

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
)

type Edge struct {
	origin    Origin
	chunkSize int

	mu       sync.Mutex
	cache    lru
	fetching map[chunkKey]chan struct{} // Each channel is closed when its fetch ends.
}

// A chunkKey includes the ETag, so old versions need no invalidation.
type chunkKey struct {
	path, etag string
	start      int
}

var errReplaced = errors.New("the file was replaced during the request")

// New returns an edge server with an empty cache. capacity is at least chunkSize, which is at least 1.
func New(origin Origin, chunkSize, capacity int) *Edge {
	return &Edge{
		origin:    origin,
		chunkSize: chunkSize,
		cache:     lru{capacity: capacity, elements: map[chunkKey]*list.Element{}},
		fetching:  map[chunkKey]chan struct{}{},
	}
}

// Handle returns an error or one of these responses, all of which include the ETag:
//
//   - 200 with the whole file and no ContentRange.
//   - 206 with part of it and the ContentRange "bytes FIRST-LAST/LENGTH".
//   - 416 with no body and the ContentRange "bytes */LENGTH".
//
// If IfRange is present and differs from the ETag, the range is ignored.
func (e *Edge) Handle(ctx context.Context, request Request) (Response, error) {
	for {
		if response, err := e.attempt(ctx, request); !errors.Is(err, errReplaced) {
			return response, err
		}
	}
}

// attempt builds a response from a single version of the file, or fails with errReplaced.
func (e *Edge) attempt(ctx context.Context, request Request) (Response, error) {
	etag, length, err := e.origin.Head(ctx, request.Path)
	if err != nil {
		return Response{}, err
	}

	// A viewer that has part of another version needs the whole file.
	if request.IfRange != "" && request.IfRange != etag {
		request.Range = ""
	}

	first, last, status := ParseRange(request.Range, length)
	response := Response{Status: status, ETag: etag}
	switch status {
	case http.StatusRequestedRangeNotSatisfiable:
		response.ContentRange = fmt.Sprintf("bytes */%d", length)
		return response, nil
	case http.StatusPartialContent:
		response.ContentRange = fmt.Sprintf("bytes %d-%d/%d", first, last, length)
	}

	firstChunkStart := first - first%e.chunkSize
	for start := firstChunkStart; start <= last; start += e.chunkSize {
		data, err := e.chunk(ctx, chunkKey{path: request.Path, etag: etag, start: start})
		if err != nil {
			return Response{}, err
		}

		// Trim the chunk to the range. Appending copies the bytes, so the caller can't modify the cache.
		part := data[max(0, first-start):min(len(data), last-start+1)]
		response.Body = append(response.Body, part...)
	}
	return response, nil
}

// chunk returns bytes that are shared with the cache.
func (e *Edge) chunk(ctx context.Context, key chunkKey) ([]byte, error) {
	for {
		e.mu.Lock()
		if data, ok := e.cache.get(key); ok {
			e.mu.Unlock()
			return data, nil
		}

		// Request coalescing: the first request to miss fetches the chunk, and the others wait for it.
		done, inFlight := e.fetching[key]
		if !inFlight {
			e.fetching[key] = make(chan struct{})
			e.mu.Unlock()
			return e.fetch(ctx, key)
		}
		e.mu.Unlock()

		select {
		case <-done: // The fetch may have failed, so look again.
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// fetch downloads a chunk that the caller has registered in e.fetching.
func (e *Edge) fetch(ctx context.Context, key chunkKey) ([]byte, error) {
	// The lock isn't held here, so a slow origin doesn't delay requests for other chunks.
	etag, data, err := e.origin.Fetch(ctx, key.path, key.start, e.chunkSize)

	e.mu.Lock()
	defer e.mu.Unlock()

	// Wake the waiters even after a failure. They need the lock to check the cache, so they can't get
	// there before the chunk does.
	close(e.fetching[key])
	delete(e.fetching, key)

	if err != nil {
		return nil, err
	}
	if etag != key.etag {
		return nil, errReplaced
	}

	e.cache.add(key, data)
	return data, nil
}

// An lru is a cache whose capacity is in bytes.
type lru struct {
	capacity, size int
	order          list.List // Entries, with the most recently used at the front.
	elements       map[chunkKey]*list.Element
}

type entry struct {
	key  chunkKey
	data []byte
}

func (c *lru) get(key chunkKey) ([]byte, bool) {
	element, ok := c.elements[key]
	if !ok {
		return nil, false
	}
	c.order.MoveToFront(element)
	return element.Value.(entry).data, true
}

// add inserts a chunk that isn't cached yet.
func (c *lru) add(key chunkKey, data []byte) {
	c.elements[key] = c.order.PushFront(entry{key, data})
	c.size += len(data)

	for c.size > c.capacity {
		evicted := c.order.Remove(c.order.Back()).(entry)
		delete(c.elements, evicted.key)
		c.size -= len(evicted.data)
	}
}
