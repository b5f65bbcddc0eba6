package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

func isTLSEnabled() bool {
	return os.Getenv("TLS_CERT_FILE") != ""
}

func serverCredentials() (credentials.TransportCredentials, error) {
	own, trusted, err := loadCertificates()
	if err != nil {
		return nil, err
	}

	return credentials.NewTLS(&tls.Config{
		Certificates: []tls.Certificate{own},
		ClientCAs:    trusted,
		// By default, the server doesn't even ask the client for a certificate.
		ClientAuth: tls.RequireAndVerifyClientCert,
	}), nil
}

func clientCredentials(serverName string) (credentials.TransportCredentials, error) {
	if !isTLSEnabled() {
		return insecure.NewCredentials(), nil
	}

	own, trusted, err := loadCertificates()
	if err != nil {
		return nil, err
	}

	return credentials.NewTLS(&tls.Config{
		Certificates: []tls.Certificate{own},
		RootCAs:      trusted,
		// The server's certificate is checked against this name instead of the address.
		ServerName: serverName,
	}), nil
}

func loadCertificates() (own tls.Certificate, trusted *x509.CertPool, err error) {
	own, err = tls.LoadX509KeyPair(os.Getenv("TLS_CERT_FILE"), os.Getenv("TLS_KEY_FILE"))
	if err != nil {
		return own, nil, fmt.Errorf("reading TLS_CERT_FILE and TLS_KEY_FILE: %w", err)
	}

	ca, err := os.ReadFile(os.Getenv("TLS_CA_FILE"))
	if err != nil {
		return own, nil, fmt.Errorf("reading TLS_CA_FILE: %w", err)
	}

	// Start with an empty pool, because the system's pool trusts every public CA.
	trusted = x509.NewCertPool()
	if !trusted.AppendCertsFromPEM(ca) {
		return own, nil, errors.New("TLS_CA_FILE contains no certificate")
	}
	return own, trusted, nil
}
