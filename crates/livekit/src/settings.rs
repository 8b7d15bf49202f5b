//! The settings that servidores and gateways need for calls.

use std::path::Path;

use papo_service::Mistake;

use crate::{LiveKit, Secret};

/// Where LiveKit runs, and its secret.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct LiveKitSettings {
    /// The internal address of the LiveKit server that carries calls, such as `http://livekit:7880`. Give it to all servidores and
    /// gateways [default: there are no calls]
    #[arg(long, value_name = "URL")]
    livekit_url: Option<String>,
    /// A file with the secret of LiveKit's key `papo`
    #[arg(long, value_name = "FILE")]
    livekit_secret_file: Option<String>,
}

impl LiveKitSettings {
    /// Whether the operator has named a server.
    pub fn is_on(&self) -> bool {
        given(self.livekit_url.as_deref()).is_some()
    }

    /// Reads the secret and returns the server, or `None` if calls are off. The server is not contacted yet.
    ///
    /// # Errors
    /// If a setting is wrong or missing.
    pub fn server(&self) -> Result<Option<LiveKit>, Mistake> {
        let Some(url) = given(self.livekit_url.as_deref()) else { return Ok(None) };
        let secret = match given(self.livekit_secret_file.as_deref()) {
            Some(file) => Secret::read(Path::new(file)),
            None => Err("is missing: calls need a file with the secret of LiveKit's key `papo`".to_owned()),
        };
        let secret = secret.map_err(|why| Mistake::new("livekit-secret-file", why))?;
        LiveKit::new(url, secret).map(Some).map_err(|why| Mistake::new("livekit-url", why))
    }
}

fn given(value: Option<&str>) -> Option<&str> {
    value.filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const URL: &str = "http://livekit:7880";

    fn server(url: &str, file: &str) -> Result<Option<LiveKit>, String> {
        let settings =
            LiveKitSettings { livekit_url: Some(url.to_owned()), livekit_secret_file: Some(file.to_owned()) };
        settings.server().map_err(|mistake| mistake.to_string())
    }

    #[test]
    fn without_a_url_no_secret_is_read() {
        assert!(server("", "no-such-file").unwrap().is_none());
    }

    #[test]
    fn a_mistake_names_its_setting() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("secret");
        let file = path.to_str().unwrap();
        assert!(server(URL, "").unwrap_err().starts_with("livekit-secret-file: is missing"));
        assert!(server(URL, file).unwrap_err().starts_with("livekit-secret-file: cannot read"));

        std::fs::write(file, Secret::generate().unwrap().expose()).unwrap();
        assert!(server("livekit", file).unwrap_err().starts_with("livekit-url: does not begin"));
        assert_eq!(server(URL, file).unwrap().unwrap().to_string(), URL);
    }
}
