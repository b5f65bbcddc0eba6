// Httpd is an HTTP/1.1 server.
package main

import (
	"errors"
	"log"
	"net"
	"os"
	"time"
)

func main() {
	config := loadConfig()
	listener, err := net.Listen("tcp", config.address)
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("Listening on %s", listener.Addr())
	for {
		socket, err := listener.Accept()
		if err != nil {
			// If the process is out of file descriptors, retrying at once won't help.
			log.Print(err)
			time.Sleep(100 * time.Millisecond)
			continue
		}
		go serve(socket.(*net.TCPConn), config)
	}
}

func serve(socket *net.TCPConn, config config) {
	defer socket.Close()
	conn := newConnection(socket, config.idleTimeout)
	for {
		keepAlive, err := serveRequest(conn, config)
		if err != nil {
			return // The client has left, stayed idle or stopped reading.
		}
		if !keepAlive {
			conn.linger()
			return
		}
	}
}

// serveRequest responds to one request, and reports whether the connection stays open.
func serveRequest(conn *connection, config config) (bool, error) {
	conn.setReadDeadline(config.idleTimeout)
	if err := waitForRequest(conn); err != nil {
		return false, err
	}
	conn.setReadDeadline(config.requestTimeout)
	req, err := readRequest(conn, config.maxBodyBytes)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		err = httpError(408)
	}
	var rejected httpError
	if errors.As(err, &rejected) {
		// After a malformed request, there is no telling where the next one starts.
		return false, writeResponse(conn, response{status: int(rejected)}, false)
	}
	if err != nil {
		return false, err
	}
	resp := route(req, config.documentRoot)
	if resp.file != nil {
		defer resp.file.Close()
	}
	resp.headOnly = req.method == "HEAD"
	keepAlive := req.keepAlive() && resp.status != 400
	return keepAlive, writeResponse(conn, resp, keepAlive)
}
