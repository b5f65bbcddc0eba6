// # Netflix: a CDN edge cache for range requests
//
// An edge server sits between many viewers and a distant origin server. Implement its `Handle`, which each
// viewer calls from its own goroutine. The types, the `Origin` interface and `ParseRange` are in
// `origin.go`.
//
// 1. A request first calls `Head` to get the file's ETag and length.
// 2. It accesses the chunks that it needs one at a time, from first to last. Chunk `i` starts at byte
//    `i * chunkSize`.
// 3. It makes one `Fetch` call for each chunk that isn't cached.
// 4. The cache holds at most `capacity` bytes, although a response can be larger than that.
// 5. After a successful fetch, the cache evicts the least recently used (LRU) chunks, and no more of them
//    than necessary.
// 6. If a call to the origin fails, the request that made it returns that error, and nothing is cached for
//    that call.
// 7. A response never mixes two versions of a file. If a fetch returns a different ETag than `Head` did,
//    the request restarts from rule 1, as many times as necessary.
// 8. While a chunk is being fetched, other requests for that chunk wait, but requests for other chunks
//    don't.
// 9. If that fetch fails, the waiting requests attempt it themselves, still one at a time.
// 10. Canceling a request's context cancels its own call to the origin or ends its wait, and the request
//     returns the context's error.
//
// The comments in the code specify the rest.
//
// Example: the file is ABCDEFGHIJ, and the chunk size is 4. "bytes=2-5" fetches chunks 0 and 1 and returns
// 206, "bytes 2-5/10" and CDEF. A subsequent request for "bytes=4-7" fetches nothing.
//
// How it's tested: responses and fetches are compared with a model. The tests also inject origin failures
// and replace the file in the middle of a request. Concurrent viewers run in many interleavings, under the
// race detector. Don't sleep or poll, and leave no goroutine running.

package edge

import "context"

type Edge struct {
	// Add the chunks, their LRU order and the fetches in flight. What is a chunk's cache key?
}

// New returns an edge server with an empty cache. capacity is at least chunkSize, which is at least 1.
func New(origin Origin, chunkSize, capacity int) *Edge {
	panic("step 1: set up the cache")
}

// Handle returns an error or one of these responses, all of which include the ETag:
//
//   - 200 with the whole file and no ContentRange.
//   - 206 with part of it and the ContentRange "bytes FIRST-LAST/LENGTH".
//   - 416 with no body and the ContentRange "bytes */LENGTH".
//
// If IfRange is present and differs from the ETag, the range is ignored.
func (e *Edge) Handle(ctx context.Context, request Request) (Response, error) {
	panic("step 2: assemble the response, with a helper that gets one chunk")
}
