//! The certificate authorities that a client trusts.

use std::path::Path;

use rustls::RootCertStore;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use tower::BoxError;

/// Trusted certificate authorities.
#[derive(Clone, Debug)]
pub struct Roots(pub(crate) RootCertStore);

impl Roots {
    /// Reads the system's authorities, or those that `SSL_CERT_FILE` and `SSL_CERT_DIR` name. There may be none.
    pub fn of_system() -> Self {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
        Self(roots)
    }

    /// Adds the authorities in a PEM file.
    ///
    /// # Errors
    /// If the file cannot be read, or has no usable certificate.
    pub fn add_file(&mut self, file: &Path) -> Result<(), BoxError> {
        let certificates = CertificateDer::pem_file_iter(file)?.collect::<Result<Vec<_>, _>>()?;
        let (added, _) = self.0.add_parsable_certificates(certificates);
        if added == 0 { Err("it has no certificate in PEM format".into()) } else { Ok(()) }
    }

    /// Whether no server can be trusted.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
