//! The settings for a login with OAuth, as an operator gives them.

use std::path::PathBuf;

use papo_https::Roots;
use papo_service::Mistake;
use url::Url;

use crate::oauth::TokenEndpoint;
use crate::secret::Secret;
use crate::settings::given;
use crate::smtp_url::is_loopback;

const MICROSOFT_HOST: &str = "login.microsoftonline.com";
const MICROSOFT_SCOPE: &str = "https://outlook.office365.com/.default";

#[derive(Clone, clap::Args)]
pub(crate) struct OAuthSettings {
    /// Log in with OAuth instead of a password, and get tokens here, such as at
    /// `https://login.microsoftonline.com/TENANT/oauth2/v2.0/token`
    #[arg(long, value_name = "URL", hide_env_values = true)]
    smtp_oauth_token_url: Option<String>,
    /// The id of the application that is registered there
    #[arg(long, value_name = "ID")]
    smtp_oauth_client_id: Option<String>,
    /// The secret of that application. Prefer the variable or a file, because other users of this machine can see flags
    #[arg(long, value_name = "SECRET", hide_env_values = true, allow_hyphen_values = true)]
    smtp_oauth_client_secret: Option<String>,
    /// A file with that secret. It is read again for each login
    #[arg(long, value_name = "FILE")]
    smtp_oauth_client_secret_file: Option<PathBuf>,
    /// The scope of the tokens [default: that of Microsoft 365 at login.microsoftonline.com, and none elsewhere]
    #[arg(long, value_name = "SCOPE")]
    smtp_oauth_scope: Option<String>,
}

impl OAuthSettings {
    /// Whether any of these settings is given.
    pub(crate) fn is_wanted(&self) -> bool {
        let texts = [
            &self.smtp_oauth_token_url,
            &self.smtp_oauth_client_id,
            &self.smtp_oauth_client_secret,
            &self.smtp_oauth_scope,
        ];
        self.smtp_oauth_client_secret_file.is_some()
            || texts.iter().any(|text| given(text.as_deref()).is_some())
    }

    pub(crate) fn endpoint(&self, roots: Roots) -> Result<TokenEndpoint, Mistake> {
        let url = self.url().map_err(|why| Mistake::new("smtp-oauth-token-url", why))?;
        let client_id = given(self.smtp_oauth_client_id.as_deref()).ok_or_else(|| {
            Mistake::new("smtp-oauth-client-id", "is missing: OAuth needs PAPO_SMTP_OAUTH_CLIENT_ID")
        })?;
        let usual_scope = (url.host_str() == Some(MICROSOFT_HOST)).then_some(MICROSOFT_SCOPE);
        let scope = given(self.smtp_oauth_scope.as_deref()).or(usual_scope);
        Ok(TokenEndpoint { url, client_id: client_id.to_owned(), scope: scope.map(str::to_owned), roots })
    }

    fn url(&self) -> Result<Url, &'static str> {
        const INVALID: &str =
            "is not a URL such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token";
        let text = given(self.smtp_oauth_token_url.as_deref())
            .ok_or("is missing: OAuth needs PAPO_SMTP_OAUTH_TOKEN_URL")?;
        let url = Url::parse(text).map_err(|_| INVALID)?;
        if !url.username().is_empty() || url.password().is_some() {
            return Err(
                "has a user or a password: give PAPO_SMTP_OAUTH_CLIENT_ID and PAPO_SMTP_OAUTH_CLIENT_SECRET instead",
            );
        }
        match url.scheme() {
            "https" => Ok(url),
            "http" if url.host().is_some_and(|host| is_loopback(&host.to_owned())) => Ok(url),
            "http" => Err("would send the client secret unencrypted to another machine: use https://"),
            _ => Err(INVALID),
        }
    }

    pub(crate) fn secret(&self) -> Result<Secret, Mistake> {
        let secret = match (
            given(self.smtp_oauth_client_secret.as_deref()),
            &self.smtp_oauth_client_secret_file,
        ) {
            (Some(text), None) => Secret::Text(text.to_owned()),
            (None, Some(file)) => Secret::File(file.clone()),
            (None, None) | (Some(_), Some(_)) => {
                return Err(Mistake::new(
                    "smtp-oauth-client-secret",
                    "OAuth needs exactly one of PAPO_SMTP_OAUTH_CLIENT_SECRET and PAPO_SMTP_OAUTH_CLIENT_SECRET_FILE",
                ));
            }
        };
        secret.read().map_err(|why| Mistake::new("smtp-oauth-client-secret-file", why))?;
        Ok(secret)
    }
}
