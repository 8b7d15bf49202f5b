use std::borrow::Cow;
use std::time::Duration;

use thiserror::Error;

use super::NameHolder;
use crate::Refusal;
use crate::wire::Service;
use crate::wire::message::BadMessage;
use crate::wire::names::NameError;
use crate::wire::request::{BadRequest, Flaw};

/// Why a request did not succeed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{english}")]
pub struct Failure {
    /// The requested service; `None` if it cannot be read or does not exist.
    pub service: Option<Service>,
    /// The reason, for programs.
    pub reason: Reason,
    /// The explanation for people, in Portuguese.
    pub description: Cow<'static, str>,
    /// The explanation in English. It does not travel: where the failure is read from a reply, it explains the reason only.
    pub english: Cow<'static, str>,
    /// After how long a retry may succeed, if that is known.
    pub retry_after: Option<Duration>,
    /// What has the name that the request wanted, if its author may know that.
    pub taken_by: Option<NameHolder>,
    /// What is wrong with a name in the request. It does not travel: the client library finds it before it sends anything.
    pub name_error: Option<NameError>,
}

/// Why a request did not succeed. The variants differ in what the client can do about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The log refused it, for good.
    Refused(Refusal),
    /// The request id was used for something else.
    IdReused,
    /// Log in again: the session is missing, forged, or another user's.
    InvalidSession,
    /// That is not the name's password.
    WrongPassword,
    /// Choose a password: this chat has no names without one.
    PasswordRequired,
    /// Prove the name with its password, or with an invitation from an administrator.
    InvitationRequired,
    /// The request is invalid, and so is every retry.
    BadRequest,
    /// There is no such service.
    UnknownService,
    /// It needs a newer cluster version: an operator must finish the upgrade first.
    UpgradeUnfinished,
    /// Slow down.
    RateLimited,
    /// The client has seen a higher index than the log contains.
    Ahead,
    /// The importer must read the log further: the chat may have got its record since, and has forgotten the request id.
    Behind,
    /// It certainly did not take effect; trying again may succeed.
    NotOrdered,
    /// It may have taken effect, or may still do so. Only a retry with the same request id can tell.
    Unknown,
    /// No servidor answered in time. Only reads fail like this, and they have no effect.
    Unavailable,
    /// The servidor is broken, or its disk is.
    Internal,
    /// A reason that this release does not know.
    Other,
}

/// Clients know this refusal as `denied`, so only its description tells it from others.
const KEY_REQUIRED: &str = "Só com as chaves de operador (--keys).";

/// The course project's clients show only a description, so it has both languages.
const CLOSED_CHAT: &str = "Este chat é de uma equipe. Entre com senha, convite ou chave (--keys), ou peça a quem o administra que admita \
                           clientes sem chave, em Administração, Segurança. / This chat belongs to a team. Log in with a password, an \
                           invitation or a key (--keys), or ask an administrator to let in clients without a key, under Administration, \
                           Security.";

/// Its reason is one that clients of earlier releases wait out, so only this sentence tells it from other limits.
pub(super) const SLOWED_DOWN: &str = "O chat recebeu em 24 horas quase tantos pedidos quantos cabem na memória dos servidores, e por isso aceita \
                           poucos por segundo. Tente de novo, e peça mais memória a quem o opera.";

impl Failure {
    /// What a broker says to a write while servidores only read. Only this sentence tells that from other reasons to try again.
    pub const READ_ONLY: &str = "Por enquanto só dá para ler: nada pode ser gravado (disco cheio ou servidores de menos). Tente de novo mais tarde.";

    /// Creates the failure with that sentence.
    pub fn read_only(service: Option<Service>) -> Self {
        Self::explained(service, Reason::NotOrdered, Self::READ_ONLY)
            .in_english("For now nothing can be stored (a full disk, a data folder that is gone, or too few servers). Try again later.")
    }

    /// Whether it has that sentence.
    pub fn is_read_only(&self) -> bool {
        self.description.ends_with(Self::READ_ONLY)
    }

    /// The refusal of an export or import that needs an operator's key.
    pub fn key_required(service: Service) -> Self {
        Self::explained(service, Refusal::Denied.into(), KEY_REQUIRED)
    }

    /// The refusal of a client that has neither a key nor a login, in a closed chat.
    pub fn closed_chat(service: Service, reason: Reason) -> Self {
        Self::explained(service, reason, CLOSED_CHAT)
    }

    /// Whether this is [`Failure::key_required`].
    pub fn is_key_required(&self) -> bool {
        self.reason == Refusal::Denied.into() && self.description == KEY_REQUIRED
    }

    /// Creates a failure with the description of its reason.
    pub fn new(service: impl Into<Option<Service>>, reason: Reason) -> Self {
        let service = service.into();
        let description = if asks_present_password(service, reason) {
            "Isso pede a sua senha atual."
        } else {
            reason.description()
        };
        Self::explained(service, reason, description)
    }

    /// Creates a failure with its own description, and the reason's in English.
    pub fn explained(
        service: impl Into<Option<Service>>,
        reason: Reason,
        description: impl Into<Cow<'static, str>>,
    ) -> Self {
        let service = service.into();
        let english = if asks_present_password(service, reason) {
            "This needs your present password."
        } else {
            reason.english()
        };
        Self {
            service,
            reason,
            description: description.into(),
            english: Cow::Borrowed(english),
            retry_after: None,
            taken_by: None,
            name_error: None,
        }
    }

    /// Creates the failure of a write that must wait, because request ids fill the servidores' memory.
    pub fn slowed_down(service: impl Into<Option<Service>>) -> Self {
        let english = "In 24 hours the chat has had nearly as many requests as the memory of its servidores holds, so it takes few \
                       a second. Try again, and ask its operator for more memory.";
        Self::explained(service, Reason::RateLimited, SLOWED_DOWN).in_english(english)
    }

    /// Creates the failure that says what has a name. Servidores send only [`Self::taken_by`], and leave these sentences to the reader
    /// of the reply, because the course project's clients compare descriptions.
    pub fn name_taken(service: impl Into<Option<Service>>, reason: Reason, holder: NameHolder) -> Self {
        let failure = Self::explained(service, reason, format!("Este nome é de {}.", holder.portuguese()))
            .in_english(format!("This name belongs to {}.", holder.english()));
        Self { taken_by: Some(holder), ..failure }
    }

    /// Explains it in English, too.
    #[must_use]
    pub fn in_english(self, english: impl Into<Cow<'static, str>>) -> Self {
        Self { english: english.into(), ..self }
    }
}

/// Outside a login, the password that is required is the present one.
fn asks_present_password(service: Option<Service>, reason: Reason) -> bool {
    reason == Reason::PasswordRequired && service.is_some_and(|it| it.may_hash() && it.as_str() != "login")
}

impl From<&BadRequest> for Failure {
    fn from(bad: &BadRequest) -> Self {
        let reason = match &bad.flaw {
            Flaw::Message(BadMessage::UnknownService(_)) => Reason::UnknownService,
            _ => Reason::BadRequest,
        };
        Self::explained(bad.service, reason, bad.description())
    }
}

impl From<Refusal> for Reason {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl Reason {
    /// All reasons except [`Reason::Refused`].
    const OTHERS: [Self; 16] = [
        Self::IdReused,
        Self::InvalidSession,
        Self::WrongPassword,
        Self::PasswordRequired,
        Self::InvitationRequired,
        Self::BadRequest,
        Self::UnknownService,
        Self::UpgradeUnfinished,
        Self::RateLimited,
        Self::Ahead,
        Self::Behind,
        Self::NotOrdered,
        Self::Unknown,
        Self::Unavailable,
        Self::Internal,
        Self::Other,
    ];

    /// Returns all reasons.
    pub fn all() -> impl Iterator<Item = Self> {
        Refusal::ALL.iter().copied().map(Self::Refused).chain(Self::OTHERS)
    }

    /// The name on the wire (`data.reason`) and in metrics.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Refused(refusal) => refusal.as_str(),
            Self::IdReused => "id_reused",
            Self::InvalidSession => "invalid_session",
            Self::WrongPassword => "wrong_password",
            Self::PasswordRequired => "password_required",
            Self::InvitationRequired => "invitation_required",
            Self::BadRequest => "bad_request",
            Self::UnknownService => "unknown_service",
            Self::UpgradeUnfinished => "upgrade_unfinished",
            Self::RateLimited => "rate_limited",
            Self::Ahead => "ahead",
            Self::Behind => "behind",
            Self::NotOrdered => "not_ordered",
            Self::Unknown => "unknown",
            Self::Unavailable => "unavailable",
            Self::Internal => "internal",
            Self::Other => "other",
        }
    }

    /// Returns the reason with that name, or [`Reason::Other`] if this release does not know it.
    pub fn parse(word: &str) -> Self {
        Self::all().find(|reason| reason.as_str() == word).unwrap_or(Self::Other)
    }

    /// Whether a retry with the same request id may succeed.
    pub const fn is_worth_a_retry(self) -> bool {
        matches!(
            self,
            Self::RateLimited
                | Self::Ahead
                | Self::NotOrdered
                | Self::Unknown
                | Self::Unavailable
                | Self::Internal
        )
    }

    /// Whether something else has the name that the request wanted.
    pub const fn is_taken_name(self) -> bool {
        matches!(
            self,
            Self::Refused(
                Refusal::UserExists | Refusal::ChannelExists | Refusal::HandleTaken | Refusal::NotAPerson
            )
        )
    }

    /// Whether the author lacks the permission.
    pub const fn is_denial(self) -> bool {
        matches!(self, Self::Refused(Refusal::Denied))
    }

    /// The explanation for people, in Portuguese.
    pub const fn description(self) -> &'static str {
        match self {
            Self::Refused(refusal) => refusal.description(),
            Self::IdReused => "Este request_id já foi usado em outro pedido.",
            Self::InvalidSession => "Sessão inválida. Entre de novo com login.",
            Self::WrongPassword => "Senha errada",
            Self::PasswordRequired => "Este chat pede uma senha para cada nome. Escolha uma.",
            Self::InvitationRequired => {
                "Aqui se entra com a sua senha ou com um convite, que quem administra o chat pode dar."
            }
            Self::BadRequest => "Pedido inválido.",
            Self::UnknownService => "Serviço não encontrado",
            Self::UpgradeUnfinished => {
                "Isso só funciona depois que quem opera o chat concluir a atualização: papo upgrade finish"
            }
            Self::RateLimited => "Pedidos demais. Espere um pouco.",
            Self::Ahead => "O valor de seen está além do que existe.",
            Self::Behind => "O valor de known é antigo demais. Leia o resto do log antes de importar.",
            Self::NotOrdered => "O sistema está sem maioria agora. Nada foi gravado; tente de novo.",
            Self::Unknown => "Não se sabe se o pedido foi gravado. Repita com o mesmo request_id para saber.",
            Self::Unavailable => "Nenhum servidor respondeu a tempo. Tente de novo.",
            Self::Internal => "Erro interno do servidor.",
            Self::Other => "Não foi possível atender o pedido.",
        }
    }

    /// The explanation for people, in English.
    pub const fn english(self) -> &'static str {
        match self {
            Self::Refused(refusal) => refusal.english(),
            Self::IdReused => "This request_id was used for another request.",
            Self::InvalidSession => "The session is not valid. Log in again.",
            Self::WrongPassword => "Wrong password.",
            Self::PasswordRequired => "This chat asks for a password for each name. Choose one.",
            Self::InvitationRequired => {
                "Log in with your password, or with an invitation from an administrator of the chat."
            }
            Self::BadRequest => "The request is not valid.",
            Self::UnknownService => "There is no such service.",
            Self::UpgradeUnfinished => {
                "This works only after an operator has finished the upgrade: papo upgrade finish"
            }
            Self::RateLimited => "Too many requests. Wait a moment.",
            Self::Ahead => "The value of seen is beyond the end of the log.",
            Self::Behind => "The value of known is too old. Read the rest of the log before you import.",
            Self::NotOrdered => {
                "The chat cannot store anything right now. Nothing was stored; try again later."
            }
            Self::Unknown => "It may have been stored. Check before you send it again.",
            Self::Unavailable => "No server answered in time. Try again.",
            Self::Internal => "The server has an internal error.",
            Self::Other => "The request could not be served.",
        }
    }
}
