//! The code flow with the provider.
//!
//! Nothing of the provider is cached. Each step of a login fetches its metadata and keys, so a new key works at once, and a person
//! is never sent to a provider that is down.

use std::time::Duration;

use axum::http::Request;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;
use url::{Url, form_urlencoded};

use super::attempt::Attempt;
use super::claims::{Claims, Identity};
use super::discovery::{DISCOVERY, Discovery};
use super::failure::{Cause, Failure};
use super::http::HttpClient;
use super::json;
use super::keys::{self, Key};
use super::settings::OidcSettings;
use super::token::{self, Token, uses_secret};

/// An OpenID Connect provider.
pub(in crate::routes) struct Provider {
    pub(super) settings: OidcSettings,
    pub(super) issuer: String,
    client_id: String,
    http: HttpClient,
}

impl Provider {
    /// What the chat knows the person with this `sub` by.
    pub(in crate::routes) fn identity_of(&self, subject: &str) -> String {
        papo_client::operation::SingleSignOn::identity_of(&self.issuer, subject)
    }

    /// How long a sign-on's session lasts.
    pub(in crate::routes) const fn session_age(&self) -> Duration {
        self.settings.session_age
    }

    /// Returns `None` if no provider is configured. Reads the files that the settings name, and connects to nothing.
    pub(super) fn new(settings: &OidcSettings) -> Result<Option<Self>, String> {
        let (Some(issuer), Some(client_id)) = (settings.issuer.clone(), settings.client_id.clone()) else {
            return Ok(None);
        };
        settings.secret()?;
        let http = HttpClient::new(settings.ca.as_deref())?;
        Ok(Some(Self { settings: settings.clone(), issuer, client_id, http }))
    }

    /// Fails if it is clear already that no login can succeed.
    pub(super) async fn check(&self) -> Result<Discovery, Failure> {
        let discovery = self.discover().await?;
        discovery.address("authorization_endpoint")?;
        discovery.address("token_endpoint")?;
        let (algorithms, has_secret) = (discovery.algorithms(), self.secret()?.is_some());
        if algorithms.iter().copied().all(uses_secret) {
            self.secret_key()?;
        } else if let Err(failure) = self.public_keys(&discovery).await {
            if !has_secret || !algorithms.iter().copied().any(uses_secret) {
                return Err(failure);
            }
            tracing::warn!(
                detail = failure.to_string(),
                "only ID tokens that are signed with the client secret can be checked"
            );
        }
        Ok(discovery)
    }

    /// Returns the address at which the person logs in.
    pub(super) async fn login_address(&self, attempt: &Attempt) -> Result<Url, Failure> {
        let discovery = self.check().await?;
        let mut address = discovery.address("authorization_endpoint")?;
        address
            .query_pairs_mut()
            .append_pair("response_type", "code")
            .append_pair("client_id", &self.client_id)
            .append_pair("state", &attempt.state())
            .append_pair("code_challenge", &attempt.challenge())
            .append_pair("code_challenge_method", "S256")
            .append_pair("redirect_uri", attempt.page.callback().as_str())
            .append_pair("scope", &self.scopes(&discovery))
            .append_pair("nonce", &attempt.nonce());
        if attempt.connects.is_some() {
            // The provider may still remember somebody else, and not every one obeys: see `confirmation`.
            address.query_pairs_mut().append_pair("prompt", "login");
        } else if attempt.renews.is_some() {
            address.query_pairs_mut().append_pair("prompt", "none");
        }
        Ok(address)
    }

    /// Redeems the code that the browser has brought back.
    pub(super) async fn identify(&self, attempt: &Attempt, code: String) -> Result<Identity, Failure> {
        let discovery = self.discover().await?;
        let tokens =
            self.redeem(&discovery, attempt, &code).await.map_err(|why| why.at("the token endpoint"))?;
        let text = tokens["id_token"].as_str().ok_or_else(|| {
            Cause::Misconfigured.because(
                "the token endpoint has sent no ID token (id_token): allow this client the scope openid",
            )
        })?;
        let verified = self.verify(&discovery, text, &discovery.algorithms()).await.and_then(|claims| {
            let subject = token::subject(&claims, &self.client_id, &attempt.nonce())?;
            Ok(Identity { subject, claims: vec![Claims(claims)] })
        });
        let mut identity = verified.map_err(|why| why.at("the ID token"))?;
        match self.userinfo(&discovery, &tokens, &identity.subject).await {
            Ok(more) => identity.claims.extend(more),
            Err(failure) if identity.is_complete(&self.settings) => {
                tracing::info!(
                    detail = failure.to_string(),
                    "no userinfo: the ID token's claims are used alone"
                );
            }
            Err(failure) => return Err(failure.at("userinfo, which is needed for the name or the groups")),
        }
        Ok(identity)
    }

    /// The address of the discovery document.
    pub(super) fn discovery_address(&self) -> Url {
        let base = String::from(Url::parse(&self.issuer).expect("the settings have checked it"));
        let address = format!("{}/.well-known/openid-configuration", base.strip_suffix('/').unwrap_or(&base));
        Url::parse(&address).expect("only its path is longer")
    }

    async fn discover(&self) -> Result<Discovery, Failure> {
        let document = self.http.get(self.discovery_address().as_str()).await;
        Discovery::new(document.map_err(|why| why.at(DISCOVERY))?, &self.issuer)
    }

    /// Returns the answer of the token endpoint.
    async fn redeem(&self, discovery: &Discovery, attempt: &Attempt, code: &str) -> Result<Value, Failure> {
        let methods = discovery.words("token_endpoint_auth_methods_supported");
        let needs_body = methods.contains(&"client_secret_post") && !methods.contains(&"client_secret_basic");
        let mut request = Request::post(discovery.address("token_endpoint")?.as_str())
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let (verifier, callback, secret) = (attempt.verifier(), attempt.page.callback(), self.secret()?);
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("code_verifier", verifier.as_str()),
            ("redirect_uri", callback.as_str()),
        ];
        match secret.as_deref() {
            Some(secret) if !needs_body => {
                let escape =
                    |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
                let pair = [self.client_id.as_str(), secret].map(escape).join(":");
                request = request.header(AUTHORIZATION, format!("Basic {}", BASE64_STANDARD.encode(pair)));
            }
            secret => {
                form.push(("client_id", self.client_id.as_str()));
                form.extend(secret.map(|secret| ("client_secret", secret)));
            }
        }
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(form).finish();
        let answer = self.http.send(request, body).await?;
        let tokens = answer.json()?;
        // Some providers refuse with the status 200.
        if !tokens["id_token"].is_string() && !tokens["error"].is_null() {
            return Err(answer.refusal());
        }
        Ok(tokens)
    }

    /// Returns `None` if the provider has no such endpoint. The claims must be about `subject`.
    async fn userinfo(
        &self,
        discovery: &Discovery,
        tokens: &Value,
        subject: &str,
    ) -> Result<Option<Claims>, Failure> {
        if !discovery.has("userinfo_endpoint") {
            return Ok(None);
        }
        let bearer = json::id(&tokens["access_token"])
            .ok_or_else(|| Cause::Misconfigured.because("the token endpoint has sent no access_token"))?;
        let request = Request::get(discovery.address("userinfo_endpoint")?.as_str())
            .header(AUTHORIZATION, format!("Bearer {bearer}"));
        let answer = self.http.send(request, String::new()).await?;
        let claims = match answer.jwt() {
            Some(text) => {
                let announced = discovery.words("userinfo_signing_alg_values_supported");
                self.verify(discovery, text, &[announced, discovery.algorithms(), vec!["RS256"]].concat())
                    .await?
            }
            None => answer.json()?,
        };
        if json::id(&claims["sub"]).as_deref() != Some(subject) {
            let detail = format!("its subject (sub) is {}, but the ID token's is {subject:?}", claims["sub"]);
            return Err(Cause::Misconfigured.because(detail));
        }
        Ok(Some(Claims(claims)))
    }

    /// Returns the claims of a token that the provider has signed for this client.
    async fn verify(&self, discovery: &Discovery, text: &str, algorithms: &[&str]) -> Result<Value, Failure> {
        let token = Token::parse(text, algorithms)?;
        let keys =
            if token.needs_secret { vec![self.secret_key()?] } else { self.public_keys(discovery).await? };
        token.verify(&keys, &self.issuer, &self.client_id)
    }

    async fn public_keys(&self, discovery: &Discovery) -> Result<Vec<Key>, Failure> {
        let set = self.http.get(discovery.address("jwks_uri")?.as_str()).await;
        set.and_then(|set| keys::read(&set).map_err(|detail| Cause::Misconfigured.because(detail)))
            .map_err(|why| why.at("the key set (jwks_uri)"))
    }

    fn secret_key(&self) -> Result<Key, Failure> {
        self.secret()?.as_deref().and_then(Key::of_secret).ok_or_else(|| {
            Cause::Misconfigured.because(
                "the provider uses no signing key but the client secret, and the gateway has none: set PAPO_OIDC_CLIENT_SECRET, or give this client a key there (in Authentik: Signing Key)",
            )
        })
    }

    fn secret(&self) -> Result<Option<String>, Failure> {
        let secret = self.settings.secret().map_err(|detail| Cause::Misconfigured.because(detail))?;
        Ok(secret.map(|secret| secret.reveal().to_owned()))
    }

    /// Some providers name groups only under the scope `groups`, and others refuse that scope.
    fn scopes(&self, discovery: &Discovery) -> String {
        let mut names: Vec<_> =
            self.settings.scopes.iter().flat_map(|list| list.split_whitespace()).collect();
        if names.is_empty() {
            let has_groups = discovery.words("scopes_supported").contains(&"groups");
            names.extend(["profile", "email"]);
            names.extend((has_groups && self.settings.needs_groups()).then_some("groups"));
        }
        names.retain(|name| *name != "openid");
        names.insert(0, "openid");
        names.join(" ")
    }
}
