//! The certificate with which etcd and the API server authenticate each other.

use std::fs;

use crate::EnvironmentError;
use crate::external::install::directory;
use crate::external::tool::{Program, Tool, Version, tool};
use crate::labs::installation::cached;
use crate::labs::probe;

pub const OPENSSL: Tool = Tool {
    version_args: &["version"],
    ..tool(&["openssl"], Version(1, 1, 1))
};

/// The certificate is its own authority, and identifies both ends of a connection. Without a
/// `default_keyfile`, `openssl req` prints the key before the certificate.
const REQUEST: &str = "
[req]
prompt = no
distinguished_name = subject
x509_extensions = extensions

[subject]
CN = backlings

[extensions]
basicConstraints = critical, CA:TRUE
keyUsage = critical, digitalSignature, keyEncipherment, keyCertSign
extendedKeyUsage = serverAuth, clientAuth
subjectAltName = IP:127.0.0.1
";

/// A self-signed certificate and its private key, in PEM format.
pub struct EtcdCertificate {
    pub certificate: String,
    pub key: String,
}

impl EtcdCertificate {
    pub fn generate() -> Result<Self, EnvironmentError> {
        let openssl = find_openssl()?;
        let failure = |reason: String| {
            OPENSSL.problem(format!("cannot create a certificate for etcd: {reason}"))
        };

        let dir = tempfile::tempdir().map_err(|error| failure(error.to_string()))?;
        let request = dir.path().join("request.cnf");
        fs::write(&request, REQUEST).map_err(|error| failure(error.to_string()))?;

        let request = request.to_string_lossy();
        let args = [
            "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "365", "-config", &request,
        ];
        let output = probe::run(&openssl.path, &args, &[], None).map_err(failure)?;

        let pem = String::from_utf8_lossy(&output.stdout);
        let Some(start) = pem.find("-----BEGIN CERTIFICATE-----") else {
            return Err(failure(format!("{} printed none", openssl.path.display())));
        };
        let (key, certificate) = pem.split_at(start);
        Ok(Self {
            certificate: certificate.into(),
            key: key.into(),
        })
    }
}

/// Most systems have OpenSSL, so the `PATH` is searched even if the labs have their own directories.
pub(super) fn find_openssl() -> Result<Program, EnvironmentError> {
    cached(OPENSSL.name(), || {
        let chosen_dirs = directory::chosen_dirs().unwrap_or_default();
        let chosen = OPENSSL.candidates_in(chosen_dirs.into_iter());
        let candidates = chosen.chain(OPENSSL.candidates());
        OPENSSL.first_usable(OPENSSL.name(), candidates, |program| {
            probe::version(program, &OPENSSL, None)
        })
    })
}
