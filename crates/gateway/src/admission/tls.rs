//! The TLS certificate. It is reloaded when its file changes, so renewing it needs no restart.

use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use axum_server::tls_rustls::{RustlsAcceptor, RustlsConfig};
use papo_service::Failure;

use crate::GatewaySettings;

/// How often to check whether the file has changed.
const LOOK: Duration = Duration::from_secs(10);

/// Returns the TLS acceptor, or `None` if no certificate is configured.
pub(super) async fn certificate(settings: &GatewaySettings) -> Result<Option<RustlsAcceptor>, Failure> {
    let (Some(chain), Some(key)) = (settings.certificate.clone(), settings.certificate_key.clone()) else {
        return Ok(None);
    };
    let read = modified(&chain);
    let config = RustlsConfig::from_pem_file(&chain, &key)
        .await
        .map_err(|error| Failure::config(format!("certificate: {}: {error}", chain.display())))?;
    tokio::spawn(follow(config.clone(), chain, key, read));
    Ok(Some(RustlsAcceptor::new(config)))
}

async fn follow(config: RustlsConfig, chain: PathBuf, key: PathBuf, mut read: Option<SystemTime>) {
    loop {
        tokio::time::sleep(LOOK).await;
        let latest = modified(&chain);
        if latest == read {
            continue;
        }
        match config.reload_from_pem_file(&chain, &key).await {
            Ok(()) => {
                read = latest;
                tracing::info!(certificate = %chain.display(), "the certificate was reloaded");
            }
            // One of the two files may not have been replaced yet.
            Err(error) => {
                tracing::warn!(%error, "cannot load the new certificate; keeping the previous one");
            }
        }
    }
}

fn modified(path: &Path) -> Option<SystemTime> {
    std::fs::metadata(path).and_then(|metadata| metadata.modified()).ok()
}
