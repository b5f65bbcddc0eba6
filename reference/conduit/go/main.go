// Conduit is the backend of a blogging site.
package main

import (
	"log"
	"log/slog"
	"net/http"
	"os"
	"time"
)

// App holds the state that all requests share.
type App struct {
	config Config
	users  *UserStore
}

func main() {
	config, err := loadConfig()
	if err != nil {
		log.Fatal(err)
	}
	app := &App{
		config: config,
		users:  newUserStore(),
	}
	logger := slog.New(slog.NewJSONHandler(os.Stdout, nil))

	// Each connection gets a goroutine, so a slow client can't block the others.
	server := &http.Server{
		Addr:        config.Address,
		Handler:     logRequests(logger, app.routes()),
		ReadTimeout: time.Minute,
	}
	log.Printf("Listening on %s", config.Address)
	log.Fatal(server.ListenAndServe())
}

func (app *App) routes() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /health", handler(health))
	mux.Handle("POST /api/users", handler(app.register))
	mux.Handle("POST /api/users/login", handler(app.login))
	mux.Handle("GET /api/user", handler(app.currentUser))
	mux.Handle("PUT /api/user", handler(app.updateUser))
	// This pattern matches every request that no other pattern does.
	mux.Handle("/", handler(notFound))
	return mux
}

func health(w http.ResponseWriter, r *http.Request) error {
	writeJSON(w, http.StatusOK, map[string]string{"status": "ok"})
	return nil
}

func notFound(w http.ResponseWriter, r *http.Request) error {
	return newAPIError(http.StatusNotFound, "path", "not found")
}
