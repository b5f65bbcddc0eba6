module conduit

go 1.24.0

require (
	github.com/mattn/go-sqlite3 v1.14.27
	golang.org/x/crypto v0.45.0
)
