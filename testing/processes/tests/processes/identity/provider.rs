//! An OpenID provider on this machine. It needs no memory, because a login's code is its ID token.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::LazyLock;
use std::thread;
use std::time::SystemTime;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use papo_kit::cluster::local;
use ring::hmac;
use serde_json::{Value, json};

pub(super) const CLIENT: &str = "papo";
pub(super) const SECRET: &str = "client-secret-of-papo";

/// All chats share one provider, so that a restored chat knows the same identities.
pub(super) static ISSUER: LazyLock<String> = LazyLock::new(|| {
    let listener = TcpListener::bind(local(0)).expect("a port");
    let issuer = format!("http://{}", listener.local_addr().expect("it is bound"));
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            thread::spawn(move || answer(&stream));
        }
    });
    issuer
});

/// Logs in at the address to which a gateway has sent the browser. Returns the path at which the browser comes back.
pub(super) fn log_in(address: &str, mut claims: Value) -> String {
    let now = SystemTime::UNIX_EPOCH.elapsed().expect("it is later").as_secs();
    claims["iss"] = ISSUER.as_str().into();
    claims["aud"] = CLIENT.into();
    claims["exp"] = (now + 300).into();
    claims["nonce"] = parameter(address, "nonce").expect(address).into();
    let parts = [json!({"alg": "HS256"}), claims];
    let signed = parts.map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    let key = hmac::Key::new(hmac::HMAC_SHA256, SECRET.as_bytes());
    let signature = BASE64_URL_SAFE_NO_PAD.encode(hmac::sign(&key, signed.as_bytes()));
    let state = parameter(address, "state").expect(address);
    format!("/oidc/callback?code={signed}.{signature}&state={state}")
}

/// Finds a value in an address or a form, and leaves it encoded.
pub(super) fn parameter<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.split(['?', '&', '#']).find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

fn answer(mut stream: &TcpStream) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    let form = io::read_to_string(reader.take(length.unwrap_or(0)))?;
    let issuer = ISSUER.as_str();
    let body = match head.first().and_then(|line| line.split(' ').nth(1)) {
        Some("/keys") => json!({"keys": []}),
        Some("/token") => {
            json!({"access_token": "a", "token_type": "Bearer", "id_token": parameter(&form, "code")})
        }
        _ => json!({
            "issuer": issuer,
            "authorization_endpoint": format!("{issuer}/login"),
            "token_endpoint": format!("{issuer}/token"),
            "jwks_uri": format!("{issuer}/keys"),
            "id_token_signing_alg_values_supported": ["HS256"],
        }),
    };
    let response =
        format!("HTTP/1.1 200 OK\r\ncontent-type: application/json\r\nconnection: close\r\n\r\n{body}");
    stream.write_all(response.as_bytes())
}
