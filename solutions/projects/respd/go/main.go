// respd is a Redis-compatible cache with a goroutine for each connection.
package main

import (
	"log"
	"net"
	"time"
)

func main() {
	cfg, err := loadConfig()
	if err != nil {
		log.Fatal(err)
	}
	srv := &server{store: newStore(cfg.maxMemory)}
	srv.cluster = cfg.cluster
	if cfg.appendOnly {
		if err := srv.load(cfg.dataDir); err != nil {
			log.Fatal(err)
		}
	}
	if cfg.primary != "" {
		srv.readOnly = true
		go srv.follow(cfg.primary)
	}
	go srv.expirePeriodically()

	listener, err := net.Listen("tcp", cfg.address)
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("listening on %s", listener.Addr())
	for {
		conn, err := listener.Accept()
		if err != nil {
			// The process may be out of file descriptors until a client leaves.
			log.Print(err)
			time.Sleep(100 * time.Millisecond)
			continue
		}
		go srv.handle(conn.(*net.TCPConn))
	}
}
