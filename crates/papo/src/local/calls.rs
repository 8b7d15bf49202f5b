//! `papo local --calls`: runs LiveKit beside the chat.

use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_gateway::CallLibrary;
use papo_livekit::MEDIA_PORT;
use papo_service::{Failure, Ports};

use super::system::{Program, StopOrder};
use crate::call_config::{self, CONFIG_FILE, SECRET_FILE};

/// The name of the process and of its log.
pub(super) const LIVEKIT: &str = "livekit";
/// LiveKit would prefer these variables to the configuration that Papo writes.
pub(super) const OVERRIDING_VARIABLES: [&str; 5] =
    ["LIVEKIT_CONFIG", "LIVEKIT_KEYS", "NODE_IP", "REDIS_HOST", "UDP_PORT"];

/// How far LiveKit's ports are above the lowest one. [`Ports`] leaves them free.
const API_OFFSET: u16 = 6;
const MEDIA_OFFSET: u16 = 7;
/// Earlier releases of LiveKit have known security holes.
const OLDEST_SAFE_RELEASE: (u32, u32) = (1, 14);

#[derive(Clone, Debug, clap::Args)]
pub(super) struct CallSettings {
    /// Offer calls with sound, camera and screen. This runs `livekit-server` from the PATH: see docs/optional-services.md#calls
    #[arg(long)]
    calls: bool,
    /// With --calls: IP address or name at which browsers reach this machine [default: that of --page-url or --web]
    #[arg(long, value_name = "ADDRESS")]
    call_address: Option<String>,
    /// With --calls: port for sound and video, over UDP or TCP [default: 7881; with --ports seven above the lowest]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    call_port: Option<u16>,
    /// With --calls: LiveKit's library for browsers [default: livekit-client.umd.js beside papo, or in ../share/papo]
    #[arg(long, value_name = "FILE")]
    call_library: Option<PathBuf>,
}

/// A LiveKit whose secret and configuration are written.
#[derive(Debug)]
pub(super) struct CallServer {
    program: PathBuf,
    library: Option<PathBuf>,
    folder: PathBuf,
    api: SocketAddr,
    /// Where browsers send sound and video.
    pub(super) media: SocketAddr,
}

impl CallSettings {
    /// Writes LiveKit's files to `home`. Returns `None` if calls are off.
    pub(super) fn prepare(
        &self,
        home: &Path,
        ports: Ports,
        web: IpAddr,
        page_url: Option<&str>,
    ) -> Result<Option<CallServer>, Failure> {
        if !self.calls {
            return Ok(None);
        }
        let folder = home.join("calls");
        let usual_port = if ports == Ports::USUAL { MEDIA_PORT } else { ports.lowest() + MEDIA_OFFSET };
        let media =
            SocketAddr::new(self.address(web, page_url, &folder)?, self.call_port.unwrap_or(usual_port));
        let api = SocketAddr::from((Ipv4Addr::LOCALHOST, ports.lowest() + API_OFFSET));
        let program = find_program()?;
        // The gateway passes on what callers send, so its address counts too, and that of a proxy.
        let is_reachable = !media.ip().is_loopback() || !web.is_loopback() || page_url.is_some();
        if is_reachable && !is_safe(&program) {
            let (major, minor) = OLDEST_SAFE_RELEASE;
            tracing::warn!(
                "calls are off: other machines can reach this chat, and {} is older than LiveKit {major}.{minor}, which closes security \
                 holes. Install a newer one from https://github.com/livekit/livekit/releases",
                program.display()
            );
            return Ok(None);
        }
        // An upgrade may need a newer library, which must not keep the chat down.
        if let Err(problem) = CallLibrary::read(self.call_library.as_deref()) {
            tracing::warn!("nobody can join a call: {problem}");
        }
        let server = CallServer { program, library: self.call_library.clone(), folder, api, media };
        UdpSocket::bind(server.media_listener()).map_err(|error| {
            Failure::config(format!("call-port: cannot use UDP port {}: {error}", media.port()))
        })?;
        call_config::write(&server.folder, api, media)?;
        Ok(Some(server))
    }

    fn address(&self, web: IpAddr, page_url: Option<&str>, folder: &Path) -> Result<IpAddr, Failure> {
        let page = page_url.and_then(|url| url.parse::<http::Uri>().ok());
        match self.call_address.as_deref().or_else(|| page.as_ref()?.host()) {
            Some(host) => call_config::resolve(host, folder),
            None if web.is_unspecified() => address_of_default_route().or_else(|error| {
                call_config::earlier_address(folder, &format!("cannot find this machine's address: {error}"))
            }),
            None => Ok(web),
        }
    }
}

impl CallServer {
    pub(super) fn program(&self) -> Program {
        Program {
            name: LIVEKIT.to_owned(),
            path: self.program.clone(),
            arguments: vec!["--config".into(), self.folder.join(CONFIG_FILE).into()],
            listens: vec![("api", self.api), ("media", self.media_listener())],
            stop: StopOrder::Killed,
        }
    }

    /// The flags with which a servidor or a gateway reaches LiveKit.
    pub(super) fn api_flags(&self) -> [(&'static str, String); 2] {
        [
            ("livekit-url", format!("http://{}", self.api)),
            ("livekit-secret-file", self.folder.join(SECRET_FILE).display().to_string()),
        ]
    }

    /// The gateway's flags for what browsers need. A setting that was not given is empty.
    pub(super) fn browser_flags(&self) -> [(&'static str, String); 3] {
        let library = self.library.as_ref().map(|file| file.display().to_string());
        [
            ("call-address", self.media.ip().to_string()),
            ("call-port", self.media.port().to_string()),
            ("call-library", library.unwrap_or_default()),
        ]
    }

    /// The line for the first screen.
    pub(super) fn summary(&self) -> String {
        if self.media.ip().is_loopback() {
            format!("{}; other machines and Firefox need --call-address", self.media)
        } else {
            format!("{}; open this port for UDP and TCP", self.media)
        }
    }

    /// Behind NAT, the address for browsers is not one of this machine.
    fn media_listener(&self) -> SocketAddr {
        if self.media.ip().is_loopback() {
            self.media
        } else {
            (Ipv4Addr::UNSPECIFIED, self.media.port()).into()
        }
    }
}

fn find_program() -> Result<PathBuf, Failure> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut candidates = std::env::split_paths(&path).map(|folder| folder.join("livekit-server"));
    let is_program =
        |file: &PathBuf| file.is_file() && rustix::fs::access(file, rustix::fs::Access::EXEC_OK).is_ok();
    candidates.find(is_program).ok_or_else(|| {
        Failure::config(
            "calls: livekit-server is not on the PATH. Install it from https://github.com/livekit/livekit/releases, \
             or use `make run CALLS=1` in Papo's sources (docs/optional-services.md#calls)",
        )
    })
}

fn is_safe(program: &Path) -> bool {
    let output = Command::new(program).arg("--version").output();
    output.is_ok_and(|output| release(&String::from_utf8_lossy(&output.stdout)) >= Some(OLDEST_SAFE_RELEASE))
}

/// Reads the major and the minor number of `livekit-server version 1.14.1`.
fn release(printed: &str) -> Option<(u32, u32)> {
    let mut numbers = printed.split_whitespace().last()?.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}

/// Connecting a UDP socket only chooses a route, and sends nothing. The address is reserved for documentation.
fn address_of_default_route() -> std::io::Result<IpAddr> {
    let socket = UdpSocket::bind("0.0.0.0:0")?;
    socket.connect("203.0.113.1:9")?;
    Ok(socket.local_addr()?.ip())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_is_read_as_numbers() {
        for (printed, expected) in [
            ("livekit-server version 1.14.1\n", Some((1, 14))),
            ("livekit-server version 1.9.11", Some((1, 9))),
            ("version 1", None),
            ("1.é", None),
            ("", None),
        ] {
            assert_eq!(release(printed), expected, "{printed}");
        }
    }

    #[test]
    fn the_address_is_the_given_one_or_that_of_the_page() {
        for (given, page_url, expected) in [
            (Some("192.0.2.1"), Some("https://192.0.2.2"), "192.0.2.1"),
            (None, Some("https://192.0.2.2:8443/chat"), "192.0.2.2"),
            (None, Some("https://[2001:db8::1]"), "2001:db8::1"),
            (None, None, "192.0.2.3"),
        ] {
            let settings = CallSettings {
                calls: true,
                call_address: given.map(str::to_owned),
                call_port: None,
                call_library: None,
            };
            let address =
                settings.address([192, 0, 2, 3].into(), page_url, Path::new("calls")).expect("an address");
            assert_eq!(address.to_string(), expected);
        }
    }
}
