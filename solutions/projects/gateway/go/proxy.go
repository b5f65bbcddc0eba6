package main

import (
	"io"
	"maps"
	"net"
	"net/http"
	"strings"
	"time"
)

var hopByHop = []string{"Connection", "Keep-Alive", "Proxy-Connection", "TE", "Transfer-Encoding", "Upgrade"}

// A proxy handles the clients' requests.
type proxy struct {
	config   config
	services map[string]*service
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s := p.route(r.URL.EscapedPath())
	if s == nil {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	out := &request{Request: r.Clone(r.Context())}
	removeHopByHop(out.Header)
	ip, _, _ := net.SplitHostPort(r.RemoteAddr)
	out.Header.Set("X-Forwarded-For", ip)
	out.Header.Del("X-User-Id")
	out.trace = joinTrace(out.Header)
	if s.Auth && !(authenticate(w, out, p.config.APIKeys) && s.limiter.allow(w, out.user)) {
		return
	}
	if s.MaxInFlight > 0 {
		select {
		case s.slots <- struct{}{}:
			defer func() { <-s.slots }()
		default:
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
	}
	if r.ContentLength != 0 {
		// A client that stalls during its upload must not keep a call open.
		http.NewResponseController(w).SetReadDeadline(time.Now().Add(s.Timeout.duration()))
		out.Body = uploadReader{r.Body}
	}
	a, err := s.call(out)
	if err == errUnavailable {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	defer a.close()
	relay(w, a)
}

func (p *proxy) route(path string) *service {
	var best route
	for _, r := range p.config.Routes {
		matches := r.Prefix == "/" || strings.HasPrefix(path+"/", r.Prefix+"/")
		if matches && len(r.Prefix) > len(best.Prefix) {
			best = r
		}
	}
	return p.services[best.Service]
}

func removeHopByHop(header http.Header) {
	listed := strings.Split(strings.Join(header.Values("Connection"), ","), ",")
	for _, name := range append(listed, hopByHop...) {
		header.Del(strings.TrimSpace(name))
	}
}

func relay(w http.ResponseWriter, a *attempt) {
	if a.response == nil {
		w.WriteHeader(a.status)
		return
	}
	removeHopByHop(a.response.Header)
	maps.Copy(w.Header(), a.response.Header)
	w.WriteHeader(a.status)
	if _, err := io.Copy(flushWriter{w}, a.response.Body); err != nil {
		// Returning normally would make a partial body look complete.
		panic(http.ErrAbortHandler)
	}
}

// A flushWriter sends each block right away.
type flushWriter struct{ http.ResponseWriter }

func (w flushWriter) Write(block []byte) (int, error) {
	n, err := w.ResponseWriter.Write(block)
	if err != nil {
		return n, err
	}
	return n, http.NewResponseController(w.ResponseWriter).Flush()
}
