package server

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

var (
	requestLabels = []string{"method", "route", "status"}

	requestsTotal = promauto.NewCounterVec(prometheus.CounterOpts{
		Name: "http_requests_total",
		Help: "Requests handled.",
	}, requestLabels)

	requestDuration = promauto.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "http_request_duration_seconds",
		Help:    "How long requests took.",
		Buckets: prometheus.DefBuckets,
	}, requestLabels)
)

// These requests nearly always succeed, so they would dilute the error ratio.
var unmeasuredPaths = []string{"/health", "/ready", "/metrics"}

// measureRequests is middleware that records each request under its route in mux.
func measureRequests(mux *http.ServeMux, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		started := time.Now()
		recorder := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(recorder, r)
		if slices.Contains(unmeasuredPaths, r.URL.Path) {
			return
		}
		labels := []string{methodLabel(r.Method), routeLabel(mux, r), strconv.Itoa(recorder.status)}
		requestsTotal.WithLabelValues(labels...).Inc()
		requestDuration.WithLabelValues(labels...).Observe(time.Since(started).Seconds())
	})
}

// routeLabel asks the mux, because r.Pattern is empty if other middleware rejected the request.
func routeLabel(mux *http.ServeMux, r *http.Request) string {
	_, pattern := mux.Handler(r)
	// Every pattern except the catch-all starts with a method.
	if _, route, ok := strings.Cut(pattern, " "); ok {
		return route
	}
	return "unmatched"
}

// methodLabel keeps clients from creating a new series with each made-up method.
func methodLabel(method string) string {
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch,
		http.MethodDelete, http.MethodConnect, http.MethodOptions, http.MethodTrace:
		return method
	default:
		return "OTHER"
	}
}
