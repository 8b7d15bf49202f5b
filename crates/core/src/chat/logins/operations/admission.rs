use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal, RegistrationRule};
use crate::log::NameRef;

/// Changes who gets into the chat. It has one of its two keys. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetAdmission {
    /// Who may register. Only an operator chooses `closed`, or ends it.
    pub registration: Option<RegistrationRule>,
    /// Whether ZeroMQ clients with neither a key nor an account, such as the course project's, may read public channels and talk.
    pub keyless: Option<bool>,
    /// Whether another choice is in force now. Only backups say so: a restore must not open the chat on its way.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub replaced: bool,
}

impl SetAdmission {
    /// The next write that keeps a flag which closes the chat, so that a start without it does not open the chat. `has_strict_broker`
    /// says whether a broker is known to refuse clients without a key.
    pub fn keeping(chat: &ChatState, flag: RegistrationRule, has_strict_broker: bool) -> Option<Self> {
        let admission = chat.admission();
        if !chat.rules().closes_for_team() {
            None
        } else if matches!(flag, RegistrationRule::Invite | RegistrationRule::Closed)
            && admission.registration != flag
        {
            Some(Self { registration: Some(flag), ..Self::default() })
        } else {
            let is_only_new = admission.keyless.is_none() && chat.admits_keyless(RegistrationRule::Auto);
            (has_strict_broker && is_only_new).then(|| Self { keyless: Some(false), ..Self::default() })
        }
    }

    pub(in crate::chat) fn is_in_force(&self, chat: &ChatState) -> bool {
        let admission = chat.admission();
        self.registration.map_or(self.keyless == admission.keyless, |rule| rule == admission.registration)
    }

    /// Whether it is of a backup, and would open a team's chat to which that backup is only added.
    fn is_overruled(&self, chat: &ChatState, context: ApplyContext) -> bool {
        let present = chat.admission().registration;
        let opens = match self.registration {
            Some(RegistrationRule::Open) => true,
            Some(RegistrationRule::Auto) => present != RegistrationRule::Open,
            Some(RegistrationRule::Invite) => present == RegistrationRule::Closed,
            Some(RegistrationRule::Closed) => false,
            None => self.keyless == Some(true),
        };
        opens && context.is_restored && chat.is_in_use()
    }
}

impl OperationHandler for SetAdmission {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.registration.is_some() != self.keyless.is_some(),
            "keyless",
            "true ou false, se e somente se falta `registration`",
            "true or false, if and only if `registration` is absent",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        match self.keyless {
            Some(is_on) => Effects::new().switches(Matter::KeylessClients.of_chat(), is_on),
            None => Effects::new().sets(Matter::Registration.of_chat()),
        }
    }
}

impl Rule for SetAdmission {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        let concerns_closing = self
            .registration
            .is_some_and(|rule| [rule, chat.admission().registration].contains(&RegistrationRule::Closed));
        if concerns_closing && context.author != OPERATOR && !context.is_restored {
            return Err(Refusal::SetByOperator);
        }
        if self.replaced && context.is_restored || self.is_overruled(chat, context) {
            return Ok(());
        }
        let admitted_keyless = chat.admits_keyless(RegistrationRule::Auto);
        let admission = chat.admission_mut();
        admission.registration = self.registration.unwrap_or(admission.registration);
        admission.keyless = self.keyless.or(admission.keyless);
        if chat.admits_keyless(RegistrationRule::Auto) != admitted_keyless {
            chat.replace_all_passes(context.index);
        }
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetAdmission {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        let opens = self.keyless == Some(true) || self.registration == Some(RegistrationRule::Open);
        (!opens).then(|| "the rules for getting into the chat were changed".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = match self.registration {
            Some(RegistrationRule::Auto) => AuditAction::RegistrationAuto,
            Some(RegistrationRule::Open) => AuditAction::RegistrationOpen,
            Some(RegistrationRule::Invite) => AuditAction::RegistrationInvite,
            Some(RegistrationRule::Closed) => AuditAction::RegistrationClosed,
            None if self.keyless? => AuditAction::AdmitKeyless,
            None => AuditAction::RefuseKeyless,
        };
        (!self.is_overruled(scene.chat, scene.context)).then(|| scene.act(action))
    }
}
