package main

import (
	"encoding/json"
	"net/http"
)

func newAdmin(services map[string]*service) http.Handler {
	mux := http.NewServeMux()
	handle := func(pattern string, handler func(http.ResponseWriter, *http.Request, *service)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if s := services[r.PathValue("name")]; s != nil && s.TTL > 0 {
				handler(w, r, s)
			} else {
				http.NotFound(w, r)
			}
		})
	}
	handle("GET /services/{name}", getService)
	handle("PUT /services/{name}/instances/{address}", putInstance)
	handle("DELETE /services/{name}/instances/{address}", deleteInstance)
	handle("PUT /services/{name}/canary", putCanary)
	return mux
}

func getService(w http.ResponseWriter, _ *http.Request, s *service) {
	states, percent := s.pool.status()
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(map[string]any{"instances": states, "canary_percent": percent})
}

func putInstance(w http.ResponseWriter, r *http.Request, s *service) {
	var body struct {
		Canary *bool `json:"canary"`
	}
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil || body.Canary == nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	s.pool.register(r.PathValue("address"), *body.Canary, s.TTL.duration())
	w.WriteHeader(http.StatusNoContent)
}

func deleteInstance(w http.ResponseWriter, r *http.Request, s *service) {
	s.pool.deregister(r.PathValue("address"))
	w.WriteHeader(http.StatusNoContent)
}

func putCanary(w http.ResponseWriter, r *http.Request, s *service) {
	var body struct {
		Percent     *int `json:"percent"`
		MaxFailures int  `json:"max_failures"`
	}
	err := json.NewDecoder(r.Body).Decode(&body)
	if err != nil || body.Percent == nil || *body.Percent < 0 || *body.Percent > 100 || body.MaxFailures < 1 {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	s.pool.setCanary(canary{*body.Percent, body.MaxFailures})
	w.WriteHeader(http.StatusNoContent)
}
