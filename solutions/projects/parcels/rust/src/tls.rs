//! Loads the certificates for mutual TLS.

use std::fs;

use anyhow::Context as _;
use tonic::transport::{Certificate, ClientTlsConfig, Endpoint, Identity, ServerTlsConfig};

use crate::config;

pub fn is_enabled() -> bool {
    config::is_set("TLS_CERT_FILE")
}

pub fn server_config() -> anyhow::Result<ServerTlsConfig> {
    let tls = ServerTlsConfig::new()
        .identity(identity()?)
        // Without this, the server doesn't even ask the client for a certificate.
        .client_ca_root(trusted_ca()?);
    Ok(tls)
}

pub fn endpoint(address: &str, server_name: &str) -> anyhow::Result<Endpoint> {
    if !is_enabled() {
        return Ok(Endpoint::from_shared(format!("http://{address}"))?);
    }

    let tls = ClientTlsConfig::new()
        .identity(identity()?)
        .ca_certificate(trusted_ca()?)
        // The server's certificate is checked against this name instead of the address.
        .domain_name(server_name);

    // tonic only uses TLS if the scheme is https.
    let endpoint = Endpoint::from_shared(format!("https://{address}"))?;
    Ok(endpoint.tls_config(tls)?)
}

fn identity() -> anyhow::Result<Identity> {
    let certificate = read_pem("TLS_CERT_FILE")?;
    let key = read_pem("TLS_KEY_FILE")?;
    Ok(Identity::from_pem(certificate, key))
}

fn trusted_ca() -> anyhow::Result<Certificate> {
    Ok(Certificate::from_pem(read_pem("TLS_CA_FILE")?))
}

fn read_pem(variable: &str) -> anyhow::Result<Vec<u8>> {
    let path = config::required(variable)?;
    fs::read(&path).with_context(|| format!("reading {path}"))
}
