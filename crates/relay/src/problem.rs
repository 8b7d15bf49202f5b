//! Why nothing can be relayed.

use http::StatusCode;

/// Why nothing can be relayed. Its text is in English and Portuguese, and has no secret.
#[derive(Debug, thiserror::Error)]
pub enum Problem {
    /// A variable is missing.
    #[error("Set the variable {0}, as for the app. / Defina a variável {0}, como para o app.")]
    Unset(&'static str),
    /// `SLACK_API_URL` cannot be that of a gateway.
    #[error(
        "SLACK_API_URL must be Papo's address, such as https://chat.example.org/api/. / \
         SLACK_API_URL deve ser o endereço do Papo, com /api/ no fim."
    )]
    ApiAddress,
    /// The chat has refused the token with this word.
    #[error(
        "SLACK_BOT_TOKEN is not the valid token of a bot. / SLACK_BOT_TOKEN não é o token válido de um bot. ({0})"
    )]
    Token(String),
    /// The gateway cannot be used for this reason.
    #[error("No connection to Papo at SLACK_API_URL. / Sem conexão com o Papo em SLACK_API_URL. ({0})")]
    Gateway(String),
    /// The gateway would take a pong for an acknowledgement.
    #[error(
        "The relay needs a finished upgrade to Papo 0.5. / O relay precisa da atualização concluída para o Papo 0.5."
    )]
    OldChat,
    /// The app cannot be used for this reason.
    #[error(
        "The app does not answer, so its events wait. / O app não responde, e seus eventos esperam. ({0})"
    )]
    App(String),
    /// The app has refused a signed request.
    #[error(
        "The app refuses the signature. Give it and the relay the same SLACK_SIGNING_SECRET, and check their clocks. / \
         O app recusa a assinatura. Dê a ele e ao relay o mesmo SLACK_SIGNING_SECRET, e confira os relógios. ({0})"
    )]
    Signature(StatusCode),
    /// The app has answered `url_verification` with something else.
    #[error(
        "The app does not return the challenge of url_verification. Check the path, which is /slack/events in Bolt, and \
         SLACK_SIGNING_SECRET. If the app takes no events, add --no-events. / O app não devolve o challenge de url_verification. \
         Confira o caminho e SLACK_SIGNING_SECRET. Se o app não recebe eventos, use --no-events. ({0})"
    )]
    Challenge(StatusCode),
}

impl Problem {
    pub(crate) fn gateway(cause: impl std::fmt::Display) -> Self {
        Self::Gateway(cause.to_string())
    }
}
