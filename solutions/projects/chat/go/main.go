// Chat is a chat server with two goroutines for each connection.
package main

import (
	"cmp"
	"log"
	"net"
	"os"
	"strconv"
	"time"
)

func main() {
	host := cmp.Or(os.Getenv("HOST"), "127.0.0.1")
	port := cmp.Or(os.Getenv("PORT"), "8080")
	maxOutboxBytes, err := strconv.Atoi(cmp.Or(os.Getenv("MAX_OUTBOX_BYTES"), "1048576"))
	if err != nil {
		log.Fatalf("invalid MAX_OUTBOX_BYTES: %v", err)
	}
	room := NewRoom()

	listener, err := net.Listen("tcp", net.JoinHostPort(host, port))
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("listening on %s", listener.Addr())
	for {
		conn, err := listener.Accept()
		if err != nil {
			// The usual cause is a lack of file descriptors, which takes time to pass.
			log.Print(err)
			time.Sleep(100 * time.Millisecond)
			continue
		}
		go serve(conn, room, maxOutboxBytes)
	}
}
