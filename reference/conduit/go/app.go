package main

import "net/http"

// App holds the state that all requests share.
type App struct {
	config    Config
	store     *Store
	passwords *PasswordHasher
	logins    *LoginLimiter
}

func (app *App) routes() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /health", handler(health))
	mux.Handle("POST /api/users", handler(app.register))
	mux.Handle("POST /api/users/login", handler(app.login))
	mux.Handle("GET /api/user", app.requireUser(app.currentUser))
	mux.Handle("PUT /api/user", app.requireUser(app.updateUser))
	mux.Handle("GET /api/profiles/{username}", app.optionalUser(app.getProfile))
	mux.Handle("POST /api/profiles/{username}/follow", app.requireUser(app.setFollowing))
	mux.Handle("DELETE /api/profiles/{username}/follow", app.requireUser(app.setFollowing))
	mux.Handle("GET /api/articles", app.optionalUser(app.listArticles))
	mux.Handle("GET /api/articles/feed", app.requireUser(app.feed))
	mux.Handle("POST /api/articles", app.requireUser(app.createArticle))
	mux.Handle("GET /api/articles/{slug}", app.optionalUser(app.getArticle))
	mux.Handle("PUT /api/articles/{slug}", app.requireUser(app.updateArticle))
	mux.Handle("DELETE /api/articles/{slug}", app.requireUser(app.deleteArticle))
	mux.Handle("GET /api/articles/{slug}/comments", app.optionalUser(app.listComments))
	mux.Handle("POST /api/articles/{slug}/comments", app.requireUser(app.createComment))
	mux.Handle("DELETE /api/articles/{slug}/comments/{id}", app.requireUser(app.deleteComment))
	mux.Handle("POST /api/articles/{slug}/favorite", app.requireUser(app.setFavorite))
	mux.Handle("DELETE /api/articles/{slug}/favorite", app.requireUser(app.setFavorite))
	mux.Handle("GET /api/tags", handler(app.listTags))
	// This pattern matches every request that no other pattern does.
	mux.Handle("/", handler(unknownPath))
	return lingeringClose(logRequests(limitBody(app.config.MaxBodyBytes, mux)))
}

func health(w http.ResponseWriter, r *http.Request) error {
	return writeJSON(w, http.StatusOK, envelope{"status": "ok"})
}

func unknownPath(w http.ResponseWriter, r *http.Request) error {
	return newAPIError(http.StatusNotFound, "path", "not found")
}
