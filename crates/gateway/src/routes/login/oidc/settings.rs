//! The settings of single sign-on.

use std::path::PathBuf;
use std::time::Duration;

use papo_client::Secret;
use papo_service::Mistake;
use url::{Host, Url};

/// The secret has no flag, because everybody on a machine can read a program's arguments.
const SECRET_VARIABLE: &str = "PAPO_OIDC_CLIENT_SECRET";
/// The value of `--oidc-group` that admits everybody.
pub(super) const EVERYBODY: &str = "*";

/// The settings of single sign-on with OpenID Connect.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct OidcSettings {
    /// Single sign-on: the issuer of an OpenID Connect provider. Register PAGE/oidc/callback there as the redirect URI
    ///
    /// Spell it exactly as the provider does. ID tokens must be unencrypted, and signed with RSA (2048 to 8192 bits, or from 1024
    /// for RS256 and RS512), ES256, ES384, Ed25519 or the client secret. The gateway follows `HTTPS_PROXY` and `NO_PROXY`. Several
    /// gateways need the same --keys or client secret, so that people can connect their accounts.
    #[arg(long = "oidc-issuer", value_name = "URL", value_parser = issuer)]
    pub(super) issuer: Option<String>,
    /// The chat's client id at the provider
    #[arg(long = "oidc-client-id", value_name = "ID")]
    pub(super) client_id: Option<String>,
    /// A file with the client secret, read at every login. Or set PAPO_OIDC_CLIENT_SECRET. A public client needs neither
    #[arg(long = "oidc-client-secret-file", value_name = "FILE")]
    secret_file: Option<PathBuf>,
    /// The group that may log in, or `*` for everybody whom the provider knows
    #[arg(long = "oidc-group", value_name = "GROUP")]
    pub(super) group: Option<String>,
    /// The group of administrators. It may log in, too. Each login appoints or dismisses
    #[arg(long = "oidc-admin-group", value_name = "GROUP")]
    pub(super) admin_group: Option<String>,
    /// The claim that has the groups. Dots lead into objects, as in realm_access.roles
    #[arg(long = "oidc-groups-claim", value_name = "CLAIM", default_value = "groups")]
    pub(super) groups_claim: String,
    /// The scopes to ask for besides openid [default: profile,email, and groups if the provider has that scope]
    #[arg(long = "oidc-scopes", value_name = "SCOPE,...", value_delimiter = ',')]
    pub(super) scopes: Vec<String>,
    /// Certificate authorities (PEM) to trust for the provider, besides the system's. In a container, mount the file first
    #[arg(long = "oidc-ca", value_name = "FILE")]
    pub(super) ca: Option<PathBuf>,
    /// The provider's name on the login button: "Log in with LABEL"
    #[arg(long = "oidc-label", value_name = "LABEL", default_value = "SSO")]
    pub(super) label: String,
    /// How long a session lasts, at most 720h. Then the provider must confirm the person again
    #[arg(long = "oidc-session-age", value_name = "TIME", default_value = "24h", value_parser = session_age)]
    pub(super) session_age: Duration,
    /// Take e-mail addresses as verified if the provider omits email_verified. Only safe if nobody can choose their own address there
    #[arg(long = "oidc-trust-email")]
    pub(super) trust_email: bool,
    /// The secret key in `--keys`, which all gateways share.
    #[arg(skip)]
    pub(crate) gateway_key: Option<Secret>,
}

impl OidcSettings {
    pub(crate) fn mistakes(&self) -> Vec<Mistake> {
        let is_missing = |value: &Option<String>| value.as_deref().is_none_or(str::is_empty);
        let is_on = self.issuer.is_some();
        let checks = [
            (!is_on && self.client_id.is_some(), "oidc-client-id", "needs --oidc-issuer"),
            (
                is_on && is_missing(&self.client_id),
                "oidc-issuer",
                "needs --oidc-client-id (PAPO_OIDC_CLIENT_ID)",
            ),
            (
                is_on && is_missing(&self.group),
                "oidc-issuer",
                "needs --oidc-group (PAPO_OIDC_GROUP): the group that may log in, or * for everybody whom the provider knows",
            ),
            (self.admin_group.as_deref() == Some(EVERYBODY), "oidc-admin-group", "must name one group"),
            (
                self.secret_file.is_some() && secret_of_environment().is_some(),
                "oidc-client-secret-file",
                "PAPO_OIDC_CLIENT_SECRET is set, too: give one of them",
            ),
        ];
        checks.into_iter().filter(|check| check.0).map(|(_, key, text)| Mistake::new(key, text)).collect()
    }

    /// Returns the client secret as it is now, so that a new one needs no restart.
    pub(super) fn secret(&self) -> Result<Option<Secret>, String> {
        let Some(path) = &self.secret_file else { return Ok(secret_of_environment().map(Secret::from)) };
        let complaint = |cause: String| format!("oidc-client-secret-file: {}: {cause}", path.display());
        let text = std::fs::read_to_string(path).map_err(|error| complaint(error.to_string()))?;
        // Some editors begin a file with a byte order mark.
        match text.trim_start_matches('\u{feff}').trim() {
            "" => Err(complaint("the file is empty".to_owned())),
            secret => Ok(Some(Secret::from(secret.to_owned()))),
        }
    }

    /// Whether a login depends on the person's groups.
    pub(super) fn needs_groups(&self) -> bool {
        self.admin_group.is_some() || self.group.as_deref() != Some(EVERYBODY)
    }
}

fn secret_of_environment() -> Option<String> {
    std::env::var(SECRET_VARIABLE)
        .ok()
        .map(|secret| secret.trim().to_owned())
        .filter(|secret| !secret.is_empty())
}

/// Whether nobody on the network can read or forge what is exchanged with this address.
pub(super) fn is_protected(address: &Url) -> bool {
    match (address.scheme(), address.host()) {
        ("https", _) => true,
        ("http", Some(Host::Domain(name))) => name == "localhost" || name.ends_with(".localhost"),
        ("http", Some(Host::Ipv4(ip))) => ip.is_loopback(),
        ("http", Some(Host::Ipv6(ip))) => ip.is_loopback(),
        _ => false,
    }
}

/// Returns the text as it is, because tokens must name exactly that. A `Url` would add a slash.
fn issuer(text: &str) -> Result<String, &'static str> {
    let url = Url::parse(text).map_err(|_| "a whole address, as in https://login.example.org")?;
    if !is_protected(&url) {
        Err("it must begin with https://, unless the provider is on this machine")
    } else if url.query().or(url.fragment()).or(url.password()).is_some() || !url.username().is_empty() {
        Err("an issuer has only a host and a path")
    } else if url.path().contains("/.well-known/") {
        Err("leave out /.well-known/openid-configuration")
    } else {
        Ok(text.to_owned())
    }
}

fn session_age(text: &str) -> Result<Duration, String> {
    let allowed = Duration::from_secs(1)..=Duration::from_hours(720);
    Some(papo_service::duration(text)?)
        .filter(|age| allowed.contains(age))
        .ok_or_else(|| "from 1s to 720h".to_owned())
}

#[cfg(test)]
pub(super) mod tests {
    use clap::Parser;

    use super::*;
    use crate::GatewaySettings;

    /// Parses flags, each without its `--oidc-`.
    pub(in crate::routes::login::oidc) fn parse(flags: &str) -> Result<OidcSettings, String> {
        let flags = flags.split_whitespace().map(|flag| format!("--oidc-{flag}"));
        let line = std::iter::once("gateway".to_owned()).chain(flags);
        GatewaySettings::try_parse_from(line).map(|settings| settings.oidc).map_err(|error| error.to_string())
    }

    fn complaints(flags: &str) -> String {
        let listed = |settings: OidcSettings| settings.mistakes().iter().map(Mistake::to_string).collect();
        parse(flags).map_or_else(|error| error, listed)
    }

    #[test]
    fn unsafe_and_incomplete_settings_are_refused() {
        for (flags, expected) in [
            ("issuer=http://login.example.org", "must begin with https://"),
            ("issuer=http://localhost.example.org", "must begin with https://"),
            ("issuer=login.example.org", "a whole address"),
            ("issuer=https://login.example.org/?realm=a", "only a host and a path"),
            ("issuer=https://login.example.org/.well-known/openid-configuration", "leave out"),
            ("issuer=https://login.example.org group=*", "needs --oidc-client-id"),
            ("issuer=https://login.example.org client-id=papo", "needs --oidc-group"),
            ("client-id=papo", "needs --oidc-issuer"),
            ("admin-group=*", "must name one group"),
            ("session-age=721h", "from 1s to 720h"),
            ("client-secret=hunter2", "unexpected argument"),
        ] {
            assert!(complaints(flags).contains(expected), "{flags}: {}", complaints(flags));
        }
        for issuer in [
            "https://login.example.org/realms/a",
            "http://localhost:5556",
            "http://127.0.0.1",
            "http://[::1]",
        ] {
            assert_eq!(complaints(&format!("issuer={issuer} client-id=papo group=*")), "");
        }
    }
}
