//! `papo call-config`: writes the secret and the configuration of LiveKit.

use std::ffi::OsString;
use std::fs;
use std::io::{self, Write, stdout};
use std::net::{IpAddr, SocketAddr, ToSocketAddrs};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use papo_livekit::{API_PORT, MEDIA_PORT, Secret, ServerConfig};
use papo_service::{Boot, Failure, Settings, print_line};
use tempfile::NamedTempFile;

pub(crate) const SECRET_FILE: &str = "secret";
pub(crate) const CONFIG_FILE: &str = "livekit.yaml";

/// Writes the secret and the configuration of LiveKit, the server for calls
///
/// Compose runs this command, and `papo local --calls` does the same by itself.
///
/// Writes two files to DIR, which only their owner can read. livekit.yaml is for `livekit-server --config`. secret is for
/// --livekit-secret-file of the gateways and the servidores. An existing secret is kept.
#[derive(clap::Parser)]
#[command(name = "papo call-config", version)]
pub(crate) struct CallConfig {
    /// Directory for the files; created if missing
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    /// IP address or name at which browsers reach the server for calls
    #[arg(long, value_name = "ADDRESS")]
    call_address: String,
    /// Port to which browsers send sound and video, over UDP or TCP
    #[arg(long, value_name = "PORT", default_value_t = MEDIA_PORT)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..))]
    call_port: u16,
    /// Address of the server's API. Only gateways and servidores may reach it
    #[arg(long, value_name = "IP:PORT", default_value_t = SocketAddr::from(([127, 0, 0, 1], API_PORT)))]
    api: SocketAddr,
}

impl Settings for CallConfig {
    fn has_public_output(&self) -> bool {
        true
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<CallConfig>| -> Result<(), Failure> {
        let CallConfig { dir, call_address, call_port, api } = boot.settings;
        let media = SocketAddr::new(resolve(&call_address, &dir)?, call_port);
        write(&dir, api, media)?;
        print_line(stdout(), format_args!("Browsers send sound and video to {media}."));
        Ok(())
    })
}

/// Returns the IP address for browsers, because LiveKit takes no name. IPv4 is preferred, since more networks have it.
pub(crate) fn resolve(host: &str, dir: &Path) -> Result<IpAddr, Failure> {
    let wrong = |why: &str| Failure::config(format!("call-address: `{host}` {why}"));
    if let Ok(address) = host.trim_matches(['[', ']']).parse::<IpAddr>() {
        if address.is_unspecified() || address.is_multicast() {
            return Err(wrong("is not an address that browsers can reach"));
        }
        return Ok(address);
    }
    let is_name = host.contains(|letter: char| letter.is_ascii_alphabetic())
        && host.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(letter));
    if !is_name {
        return Err(wrong("must be an IP address or a name, without https:// or a port"));
    }
    let found = match (host, 0).to_socket_addrs() {
        Ok(found) => found,
        Err(error) => return earlier_address(dir, &format!("cannot look up `{host}`: {error}")),
    };
    found.map(|address| address.ip()).min_by_key(IpAddr::is_ipv6).ok_or_else(|| wrong("has no address"))
}

/// Returns the address of the configuration in `dir`, so that a network that is not ready does not keep the whole chat down.
pub(crate) fn earlier_address(dir: &Path, problem: &str) -> Result<IpAddr, Failure> {
    let read = || -> Option<IpAddr> {
        let text = fs::read_to_string(dir.join(CONFIG_FILE)).ok()?;
        let config: serde_json::Value = serde_json::from_str(&text).ok()?;
        config["rtc"]["node_ip"].as_str()?.parse().ok()
    };
    let address =
        read().ok_or_else(|| Failure::config(format!("call-address: {problem}. Give an IP address")))?;
    tracing::warn!("call-address: {problem}. Calls keep their earlier address, {address}");
    Ok(address)
}

/// Writes the configuration to `dir`, and a secret if there is none.
pub(crate) fn write(dir: &Path, api: SocketAddr, media: SocketAddr) -> Result<(), Failure> {
    if media.port() == api.port() {
        return Err(Failure::config(format!("call-port: {} is the port of LiveKit's API", api.port())));
    }
    let failed = |error: io::Error| Failure::config(format!("cannot write to {}: {error}", dir.display()));
    fs::create_dir_all(dir).map_err(failed)?;
    if !dir.join(SECRET_FILE).exists() {
        write_private(dir, SECRET_FILE, Secret::generate()?.expose()).map_err(failed)?;
    }
    let secret = Secret::read(&dir.join(SECRET_FILE)).map_err(Failure::config)?;
    let mut config = ServerConfig::new(media.ip());
    config.media_port = media.port();
    config.listen = Some(api.ip()).filter(|address| !address.is_unspecified());
    config.api_port = api.port();
    write_private(dir, CONFIG_FILE, &config.render(&secret)).map_err(failed)
}

/// Replaces a file atomically. Like any temporary file, only its owner may read it.
fn write_private(dir: &Path, name: &str, text: &str) -> io::Result<()> {
    let mut file = NamedTempFile::new_in(dir)?;
    file.write_all(text.as_bytes())?;
    file.as_file().sync_all()?;
    file.persist(dir.join(name))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_lookup_stops_only_the_first_start() {
        let dir = tempfile::tempdir().expect("a directory");
        let failure = earlier_address(dir.path(), "no DNS").expect_err("nothing is written");
        assert!(failure.to_string().contains("no DNS"), "{failure}");

        let media = SocketAddr::from(([192, 0, 2, 1], MEDIA_PORT));
        write(dir.path(), ([127, 0, 0, 1], API_PORT).into(), media).expect("written");
        assert_eq!(earlier_address(dir.path(), "no DNS").expect("an address"), media.ip());
    }
}
