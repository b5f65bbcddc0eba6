//! Creates certificate authorities, certificates and the TLS settings that use them.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::{Arc, LazyLock};

use rcgen::{
    BasicConstraints, Certificate, CertificateParams, CertifiedIssuer, DnType,
    ExtendedKeyUsagePurpose, IsCa, KeyPair, KeyUsagePurpose, date_time_ymd,
};
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{ClientConfig, RootCertStore, ServerConfig};

use crate::grpc::Client;
use crate::service::Env;

/// The name of the client that creates and follows parcels.
pub const SHOP: &str = "shop.parcels.test";
/// The name of the client that records scans.
pub const SCANNER: &str = "scanner.parcels.test";
/// The name of the routing service.
pub const ROUTING: &str = "routing.parcels.test";
const TRACKING: &str = "tracking.parcels.test";

const UNRELATED_COMMON_NAME: &str = "A workload";
const HTTP2: &[u8] = b"h2";

/// A certificate and its private key.
pub struct Identity {
    description: String,
    certificate: Certificate,
    /// What its owner sends after its own certificate, where intermediate CAs belong.
    extra_certificates: Vec<CertificateDer<'static>>,
    key: KeyPair,
}

impl Identity {
    /// Makes a client also send the certificate of `other`, whose key it doesn't have.
    #[must_use]
    pub fn with_certificate_of(mut self, other: &Self) -> Self {
        self.description += &format!(", then a certificate with {}", other.description);
        self.extra_certificates
            .push(other.certificate.der().clone());
        self
    }

    /// Writes `NAME.pem` and `NAME.key`, and returns their paths.
    pub(crate) fn save(&self, dir: &Path, name: &str) -> (String, String) {
        let certificate = save(dir, &format!("{name}.pem"), &self.certificate.pem());
        let key = save(dir, &format!("{name}.key"), &self.key.serialize_pem());
        (certificate, key)
    }

    fn chain(&self) -> Vec<CertificateDer<'static>> {
        let mut chain = vec![self.certificate.der().clone()];
        chain.extend_from_slice(&self.extra_certificates);
        chain
    }

    fn private_key(&self) -> PrivateKeyDer<'static> {
        PrivateKeyDer::Pkcs8(self.key.serialize_der().into())
    }
}

/// A certificate authority (CA).
pub struct Authority(CertifiedIssuer<'static, KeyPair>);

impl Authority {
    fn new(name: &str) -> Self {
        let mut params = params(name, &[]);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign];

        Self(CertifiedIssuer::self_signed(params, new_key()).expect("the parameters are valid"))
    }

    /// Issues a certificate with these subject alternative names.
    pub fn issue(&self, names: &[&str]) -> Identity {
        self.sign(
            params(UNRELATED_COMMON_NAME, names),
            format!("SANs {names:?}"),
        )
    }

    /// Like [`Authority::issue`], with a particular common name.
    pub fn issue_with_common_name(&self, common_name: &str, names: &[&str]) -> Identity {
        self.sign(
            params(common_name, names),
            format!("CN {common_name:?} and SANs {names:?}"),
        )
    }

    /// Issues a certificate that has already expired.
    pub fn issue_expired(&self, name: &str) -> Identity {
        let mut params = params(UNRELATED_COMMON_NAME, &[name]);
        params.not_after = date_time_ymd(2020, 1, 1);
        self.sign(params, "an expired certificate".into())
    }

    fn sign(&self, mut params: CertificateParams, description: String) -> Identity {
        params.use_authority_key_identifier_extension = true;
        params.extended_key_usages = vec![
            ExtendedKeyUsagePurpose::ServerAuth,
            ExtendedKeyUsagePurpose::ClientAuth,
        ];

        let key = new_key();
        let certificate = params
            .signed_by(&key, &self.0)
            .expect("the parameters are valid");
        Identity {
            description,
            certificate,
            extra_certificates: Vec::new(),
            key,
        }
    }
}

/// The tests' public key infrastructure (PKI).
pub struct Pki {
    /// The CA that the service has to trust.
    pub trusted: Authority,
    /// A CA that is only among the service's system roots.
    pub other: Authority,
}

impl Pki {
    /// Returns the authorities, which are created once in each process.
    pub fn get() -> &'static Self {
        static PKI: LazyLock<Pki> = LazyLock::new(|| Pki {
            trusted: Authority::new("Parcels test CA"),
            other: Authority::new("Another test CA"),
        });
        &PKI
    }

    /// Writes the service's files to `dir`, and returns the variables that name them.
    pub(crate) fn install(&self, dir: &Path) -> Env {
        let identity = self.trusted.issue(&[TRACKING, "localhost", "127.0.0.1"]);
        let (certificate, key) = identity.save(dir, "tracking");
        let system_roots = save(dir, "other-ca.pem", &self.other.0.pem());

        vec![
            ("TLS_CERT_FILE", certificate),
            ("TLS_KEY_FILE", key),
            ("TLS_CA_FILE", save(dir, "ca.pem", &self.trusted.0.pem())),
            ("SSL_CERT_FILE", system_roots),
        ]
    }

    /// Returns a client that verifies the server, and presents `identity` if it's asked for one.
    pub fn client(&self, address: SocketAddr, identity: Option<&Identity>) -> Client {
        let builder = ClientConfig::builder().with_root_certificates(self.roots());
        let mut config = match identity {
            Some(identity) => builder
                .with_client_auth_cert(identity.chain(), identity.private_key())
                .expect("the key belongs to the certificate"),
            None => builder.with_no_client_auth(),
        };
        config.alpn_protocols = vec![HTTP2.into()];

        let description = identity.map_or("no certificate", |it| &it.description);
        Client::secure(address, config, description)
    }

    /// Returns the settings of a server that presents `identity` and requires a client certificate.
    pub fn server(&self, identity: &Identity) -> ServerConfig {
        let verifier = WebPkiClientVerifier::builder(self.roots())
            .build()
            .expect("there is a root certificate");
        let mut config = ServerConfig::builder()
            .with_client_cert_verifier(verifier)
            .with_single_cert(identity.chain(), identity.private_key())
            .expect("the key belongs to the certificate");
        config.alpn_protocols = vec![HTTP2.into()];
        config
    }

    fn roots(&self) -> Arc<RootCertStore> {
        let mut roots = RootCertStore::empty();
        roots
            .add(self.trusted.0.der().clone())
            .expect("the CA's certificate is valid");
        Arc::new(roots)
    }
}

fn params(common_name: &str, names: &[&str]) -> CertificateParams {
    let names: Vec<String> = names.iter().map(ToString::to_string).collect();
    let mut params = CertificateParams::new(names).expect("the names are ASCII");
    params
        .distinguished_name
        .push(DnType::CommonName, common_name);
    params
}

fn new_key() -> KeyPair {
    KeyPair::generate().expect("the tests can't generate a key")
}

fn save(dir: &Path, name: &str, pem: &str) -> String {
    let path = dir.join(name);
    if let Err(error) = fs::write(&path, pem) {
        panic!("the tests can't write {}: {error}", path.display());
    }
    path.display().to_string()
}
