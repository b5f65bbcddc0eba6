// Package api has the routes and handlers of Conduit's public API.
package api

import (
	"context"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"conduit/internal/auth"
	"conduit/internal/cache"
	"conduit/internal/config"
	"conduit/internal/httpx"
	"conduit/internal/moderation"
	"conduit/internal/replica"
	"conduit/internal/server"
	"conduit/internal/store"
)

// App holds the state that all requests share.
type App struct {
	config    config.Auth
	store     *store.Store
	reads     *replica.Router
	cache     *cache.Articles
	moderator *moderation.Client
	passwords *auth.PasswordHasher
	logins    *store.LoginLimiter
	balances  balanceClient
}

// Run serves the API until ctx is canceled.
func Run(ctx context.Context, cfg config.Config, db *store.Store) error {
	reads, err := replica.NewRouter(ctx, cfg.Standby, db)
	if err != nil {
		return err
	}
	defer reads.Close()
	// The cache is filled from the primary, because the standby may have what a write has invalidated.
	articles, err := cache.New(cfg.Cache, db)
	if err != nil {
		return err
	}
	defer articles.Close()
	app := &App{
		config:    cfg.Auth,
		store:     db,
		reads:     reads,
		cache:     articles,
		moderator: moderation.New(cfg.Moderation),
		passwords: auth.NewPasswordHasher(cfg.Auth.FastHashing),
		logins:    store.NewLoginLimiter(db, cfg.Auth.LoginLimit, cfg.Auth.LoginWindow),
		balances:  balanceClient{config: cfg.Balances, http: httpx.NewClient(cfg.Balances.Timeout)},
	}
	prometheus.MustRegister(backlogCollector{store: db})
	return server.Run(ctx, cfg.Server, app.routes(), app.logins.Sweep)
}

func (app *App) routes() *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("POST /api/users", handler(app.register))
	mux.Handle("POST /api/users/login", handler(app.login))
	mux.Handle("GET /api/user", app.requireUser(app.currentUser))
	mux.Handle("PUT /api/user", app.requireUser(app.updateUser))
	mux.Handle("DELETE /api/user", app.requireUser(app.deleteUser))
	mux.Handle("GET /api/user/balance", app.requireUser(app.getBalance))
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
	mux.Handle("GET /api/tags", app.optionalUser(app.listTags))
	mux.Handle("POST /api/articles/{slug}/tips", app.requireUser(app.createTip))
	mux.Handle("GET /api/tips/{id}", app.requireUser(app.getTip))
	return mux
}
