use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetAdmission;
use papo_protocol::{Refusal, RegistrationRule};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, accounts, channels};

/// The next write that keeps a flag which closes the chat, so that a start without it does not open the chat. `has_strict_broker`
/// says whether a broker is known to refuse clients without a key.
pub fn admission_to_keep(
    chat: &ChatState,
    flag: RegistrationRule,
    has_strict_broker: bool,
) -> Option<SetAdmission> {
    let admission = chat.accounts.admission();
    if !chat.cluster.rules().closes_for_team() {
        None
    } else if matches!(flag, RegistrationRule::Invite | RegistrationRule::Closed)
        && admission.registration != flag
    {
        Some(SetAdmission { registration: Some(flag), ..SetAdmission::default() })
    } else {
        let is_only_new =
            admission.keyless.is_none() && accounts::admits_keyless(chat, RegistrationRule::Auto);
        (has_strict_broker && is_only_new)
            .then(|| SetAdmission { keyless: Some(false), ..SetAdmission::default() })
    }
}

pub(crate) fn is_admission_in_force(request: &SetAdmission, chat: &ChatState) -> bool {
    let admission = chat.accounts.admission();
    request.registration.map_or(request.keyless == admission.keyless, |rule| rule == admission.registration)
}

/// Whether it is of a backup, and would open a team's chat to which that backup is only added.
fn is_overruled(request: &SetAdmission, chat: &ChatState, context: ApplyContext) -> bool {
    let present = chat.accounts.admission().registration;
    let opens = match request.registration {
        Some(RegistrationRule::Open) => true,
        Some(RegistrationRule::Auto) => present != RegistrationRule::Open,
        Some(RegistrationRule::Invite) => present == RegistrationRule::Closed,
        Some(RegistrationRule::Closed) => false,
        None => request.keyless == Some(true),
    };
    opens && context.is_restored && chat.accounts.is_in_use()
}

impl Rule for SetAdmission {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        let concerns_closing = self.registration.is_some_and(|rule| {
            [rule, chat.accounts.admission().registration].contains(&RegistrationRule::Closed)
        });
        if concerns_closing && context.author != OPERATOR && !context.is_restored {
            return Err(Refusal::SetByOperator);
        }
        if self.replaced && context.is_restored || is_overruled(self, chat, context) {
            return Ok(());
        }
        let admitted_keyless = accounts::admits_keyless(chat, RegistrationRule::Auto);
        let admission = chat.accounts.admission_mut();
        admission.registration = self.registration.unwrap_or(admission.registration);
        admission.keyless = self.keyless.or(admission.keyless);
        if accounts::admits_keyless(chat, RegistrationRule::Auto) != admitted_keyless {
            channels::replace_all_passes(chat, context.index);
        }
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetAdmission {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        let opens = self.keyless == Some(true) || self.registration == Some(RegistrationRule::Open);
        (!opens).then(|| "the rules for getting into the chat were changed".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = match self.registration {
            Some(RegistrationRule::Auto) => AuditAction::RegistrationAuto,
            Some(RegistrationRule::Open) => AuditAction::RegistrationOpen,
            Some(RegistrationRule::Invite) => AuditAction::RegistrationInvite,
            Some(RegistrationRule::Closed) => AuditAction::RegistrationClosed,
            None if self.keyless? => AuditAction::AdmitKeyless,
            None => AuditAction::RefuseKeyless,
        };
        (!is_overruled(self, context.chat, context.entry)).then(|| context.act(action))
    }
}
