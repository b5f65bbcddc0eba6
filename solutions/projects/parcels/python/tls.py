"""Loads the certificates for mutual TLS."""

import os
from pathlib import Path

import grpc


def is_enabled() -> bool:
    return "TLS_CERT_FILE" in os.environ


def read_pem(variable: str) -> bytes:
    return Path(os.environ[variable]).read_bytes()


def server_credentials() -> grpc.ServerCredentials:
    return grpc.ssl_server_credentials(
        [(read_pem("TLS_KEY_FILE"), read_pem("TLS_CERT_FILE"))],
        root_certificates=read_pem("TLS_CA_FILE"),
        # By default, the server doesn't even ask the client for a certificate.
        require_client_auth=True,
    )


def open_channel(address: str, server_name: str) -> grpc.aio.Channel:
    if not is_enabled():
        return grpc.aio.insecure_channel(address)

    credentials = grpc.ssl_channel_credentials(
        root_certificates=read_pem("TLS_CA_FILE"),
        private_key=read_pem("TLS_KEY_FILE"),
        certificate_chain=read_pem("TLS_CERT_FILE"),
    )

    # The certificate is checked against the authority, which defaults to the address.
    options = [("grpc.default_authority", server_name)]
    return grpc.aio.secure_channel(address, credentials, options)
