// Gateway is an API gateway and load balancer.
package main

import (
	"cmp"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
)

func main() {
	c, err := loadConfig(cmp.Or(os.Getenv("GATEWAY_CONFIG"), "gateway.json"))
	if err != nil {
		log.Fatalf("reading the configuration: %v", err)
	}
	p := &proxy{config: c, services: map[string]*service{}}
	for name, settings := range c.Services {
		p.services[name] = newService(settings)
	}
	if c.AdminPort != 0 {
		go serve(fmt.Sprintf("127.0.0.1:%d", c.AdminPort), newAdmin(p.services))
	}
	host, port := cmp.Or(os.Getenv("HOST"), "127.0.0.1"), cmp.Or(os.Getenv("PORT"), "8080")
	serve(net.JoinHostPort(host, port), p)
}

func serve(address string, handler http.Handler) {
	log.Printf("listening on %s", address)
	log.Fatal(http.ListenAndServe(address, handler))
}
