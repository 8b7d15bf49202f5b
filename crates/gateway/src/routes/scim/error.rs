//! Failures in SCIM's form.

use std::borrow::Cow;

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use papo_client::query::{AccountInfo, Doubt};
use papo_client::{Reason, Refusal};
use serde_json::json;

use crate::routes::language::Language;
use crate::routes::refused::Refused;

/// Why a request has failed.
#[derive(Debug)]
pub(super) struct Error {
    refused: Box<Refused>,
    /// The `scimType`.
    kind: Option<&'static str>,
}

impl Error {
    pub(super) fn bad(
        kind: &'static str,
        english: impl Into<Cow<'static, str>>,
        portuguese: impl Into<Cow<'static, str>>,
    ) -> Self {
        Self { refused: Refused::new(Reason::BadRequest, english, portuguese).into(), kind: Some(kind) }
    }

    pub(super) fn value(attribute: &str) -> Self {
        Self::bad(
            "invalidValue",
            format!("`{attribute}` is missing, or of the wrong type."),
            format!("`{attribute}` está faltando, ou tem o tipo errado."),
        )
    }

    pub(super) fn no_such_path() -> Self {
        let english =
            "There is nothing at this address. People are at /scim/v2/Users, and groups at /scim/v2/Groups.";
        Refused::new(
            Reason::UnknownService,
            english,
            "Não há nada neste endereço. As pessoas estão em /scim/v2/Users, e os grupos em /scim/v2/Groups.",
        )
        .into()
    }

    pub(super) fn path() -> Self {
        let english = "A path is not valid. Its filter can have only `eq` and `and`.";
        Self::bad("invalidPath", english, "Um caminho não é válido. O filtro dele só pode ter `eq` e `and`.")
    }

    pub(super) fn unsupported() -> Self {
        let english = "Papo has neither /Bulk nor /Me. Send one request for each user or group.";
        let portuguese = "O Papo não tem /Bulk nem /Me. Envie um pedido para cada usuário ou grupo.";
        Refused::new(Reason::UnknownService, english, portuguese)
            .with_status(StatusCode::NOT_IMPLEMENTED)
            .into()
    }

    /// Says what an administrator must do about an account that may be this person's.
    pub(super) fn doubt(AccountInfo { user: account, is_managed, .. }: &AccountInfo, doubt: Doubt) -> Self {
        let (english, portuguese) = match doubt {
            Doubt::Deactivated if *is_managed => (
                "It is deactivated. An administrator must reactivate it if it is theirs. Otherwise delete it from the directory, and then erase its e-mail address.",
                "Ela está desativada. Um administrador deve reativá-la se for dessa pessoa. Senão, apague-a do diretório e depois apague o e-mail dela.",
            ),
            Doubt::Deactivated => (
                "It is deactivated. An administrator must reactivate it if it is theirs, or else erase its e-mail address.",
                "Ela está desativada. Um administrador deve reativá-la se for dessa pessoa, ou senão apagar o e-mail dela.",
            ),
            Doubt::OtherPerson => (
                "It has another e-mail address or externalId. An administrator must correct its address or let its person in first. Somebody else needs another userName.",
                "Ela tem outro e-mail ou externalId. Um administrador deve antes corrigir o e-mail ou deixar entrar a pessoa dela. Outra pessoa precisa de outro userName.",
            ),
            _ => (
                "Nothing proves that. An administrator must give it the e-mail address of its owner.",
                "Nada prova isso. Um administrador deve dar a ela o e-mail de quem a usa.",
            ),
        };
        let english = format!("The account {account} may be this person's. {english}");
        let portuguese = format!("A conta {account} pode ser desta pessoa. {portuguese}");
        Refused::new(Refusal::AskAdministrator.into(), english, portuguese)
            .with_status(StatusCode::CONFLICT)
            .into()
    }

    pub(super) fn known(account: &str) -> Self {
        let english = format!("The directory has this person already, with the account {account}.");
        let portuguese = format!("O diretório já tem esta pessoa, com a conta {account}.");
        Refused::new(Refusal::UserNameTaken.into(), english, portuguese).into()
    }

    pub(super) fn unmanaged(account: &str) -> Self {
        let english = format!("The directory does not manage the account {account}, so it cannot delete it.");
        let portuguese = format!("O diretório não cuida da conta {account}, e por isso não pode apagá-la.");
        Refused::new(Refusal::Denied.into(), english, portuguese).into()
    }

    pub(super) const fn reason(&self) -> Reason {
        self.refused.failure.reason
    }

    pub(super) fn detail(&self, language: Language) -> &str {
        language.explain(&self.refused.failure)
    }

    pub(super) fn respond(self, language: Language) -> Response {
        let mut body = json!({
            "schemas": ["urn:ietf:params:scim:api:messages:2.0:Error"],
            "status": self.refused.status.as_str(),
            "detail": self.detail(language),
        });
        if let Some(kind) = self.kind {
            body["scimType"] = kind.into();
        }
        (self.refused.header(), super::respond(self.refused.status, &body)).into_response()
    }
}

impl<T: Into<Refused>> From<T> for Error {
    fn from(refused: T) -> Self {
        let refused = Box::new(refused.into());
        let kind = match refused.failure.reason {
            Reason::Refused(Refusal::UserExists | Refusal::UserNameTaken | Refusal::GroupExists) => {
                Some("uniqueness")
            }
            _ => (refused.status == StatusCode::BAD_REQUEST).then_some("invalidValue"),
        };
        Self { refused, kind }
    }
}
