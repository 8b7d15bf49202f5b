//! The address of a LiveKit server, and the tokens that it accepts.

use std::fmt;
use std::time::{SystemTime, UNIX_EPOCH};

use http::uri::Authority;
use serde_json::{Value, json};

use crate::{KEY_NAME, Secret};

/// A token is used at once, and never reaches a browser. This margin is for machines whose clocks differ.
const VALID_SECONDS: u64 = 600;
/// LiveKit admits nobody with a longer name.
const NAME_BYTES: usize = 256;

/// A LiveKit server. `Display` shows its URL.
#[derive(Clone, Debug)]
pub struct LiveKit {
    authority: String,
    secret: Secret,
}

impl LiveKit {
    /// Checks the URL, but does not contact the server.
    ///
    /// # Errors
    /// If `url` is not `http://HOST:PORT`. The text does not repeat it, because it may have a password.
    pub fn new(url: &str, secret: Secret) -> Result<Self, String> {
        let advice = "give LiveKit's internal address, such as http://livekit:7880";
        let authority = authority_of(url).map_err(|why| format!("{why}: {advice}"))?;
        Ok(Self { authority, secret })
    }

    /// Its `HOST:PORT`, which speaks plain HTTP.
    pub fn authority(&self) -> &str {
        &self.authority
    }

    /// Signs a token that lets `identity` into one room, where the others see it as `name`. Its metadata is the whole of that name.
    pub fn join_token(&self, room: &str, identity: &str, name: &str) -> String {
        // Data messages would be a second chat, without Papo's rules.
        let grant = json!({"room": room, "roomJoin": true, "canPublishData": false});
        let short_name = &name[..name.floor_char_boundary(NAME_BYTES)];
        self.token(json!({"sub": identity, "name": short_name, "metadata": name, "video": grant}))
    }

    pub(crate) fn token(&self, mut claims: Value) -> String {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs();
        claims["iss"] = json!(KEY_NAME);
        claims["nbf"] = json!(now.saturating_sub(VALID_SECONDS));
        claims["exp"] = json!(now + VALID_SECONDS);
        self.secret.sign(&claims.to_string())
    }
}

impl fmt::Display for LiveKit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "http://{}", self.authority)
    }
}

fn authority_of(url: &str) -> Result<String, &'static str> {
    let rest = url.strip_prefix("http://").ok_or("does not begin with `http://`")?.trim_end_matches('/');
    if rest.contains(['@', '/', '?', '#']) {
        return Err("has more than a host and a port");
    }
    let authority = rest.parse::<Authority>().ok().filter(|authority| !authority.host().is_empty());
    let authority = authority.ok_or("has no valid host")?;
    if authority.port_u16().is_none_or(|port| port == 0) {
        return Err("has no port between 1 and 65535");
    }
    Ok(authority.to_string())
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_url_is_a_host_and_a_port() {
        assert_eq!(authority_of("http://livekit:7880/").unwrap(), "livekit:7880");
        assert_eq!(authority_of("http://[::1]:7880").unwrap(), "[::1]:7880");
        for (url, cause) in [
            ("wss://livekit:7880", "does not begin"),
            ("http://livekit:7880/rtc", "more than"),
            ("http://ana:hunter2@livekit:7880", "more than"),
            ("http://:7880", "no valid host"),
            ("http://livekit", "no port"),
            ("http://livekit:0", "no port"),
        ] {
            assert!(authority_of(url).unwrap_err().contains(cause), "{url}");
        }
    }

    fn join_claims(name: &str) -> Value {
        let server = LiveKit::new("http://livekit:7880", Secret::generate().unwrap()).unwrap();
        let token = server.join_token("room", "7-1", name);
        serde_json::from_slice(&URL_SAFE_NO_PAD.decode(token.split('.').nth(1).unwrap()).unwrap()).unwrap()
    }

    #[test]
    fn a_long_name_is_shortened_for_livekit_and_stays_whole_for_the_others() {
        let name = "क".repeat(170);
        let claims = join_claims(&name);
        assert_eq!([&claims["name"], &claims["metadata"]], [&json!("क".repeat(85)), &json!(name)]);
    }

    #[test]
    fn a_join_token_grants_one_room_and_nothing_else() {
        let claims = join_claims("Zé \"Z\"");
        let start = claims["nbf"].as_u64().unwrap();
        let expected = json!({
            "iss": "papo",
            "sub": "7-1",
            "name": "Zé \"Z\"",
            "metadata": "Zé \"Z\"",
            "nbf": start,
            "exp": start + 2 * VALID_SECONDS,
            "video": {"room": "room", "roomJoin": true, "canPublishData": false},
        });
        assert_eq!(claims, expected);
    }

    proptest! {
        #[test]
        fn an_accepted_url_can_be_given_a_path(url in r"http://[a-z0-9:@/%\[\]é .]{0,8}(:[0-9]{0,6})?") {
            if let Ok(authority) = authority_of(&url) {
                let uri: http::Uri = format!("http://{authority}/rtc").parse().unwrap();
                prop_assert_eq!(uri.path(), "/rtc");
                prop_assert!(uri.port_u16().is_some());
            }
        }
    }
}
