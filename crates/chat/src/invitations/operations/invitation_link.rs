use std::collections::BTreeSet;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::CreateInvitationLink;
use papo_protocol::{INVITATION_LIFETIME, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::invitations::links::InvitationLink;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels, timekeeping};

impl Rule for CreateInvitationLink {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.require_admin(context)?;
        let open = chat.invitations.links.values().filter(|link| link.is_open(timekeeping::wall_time(chat)));
        if !context.is_restored && open.count() >= Self::MAX_OPEN {
            return Err(Refusal::TooManyInvitations);
        }
        let until = match self.expires_in {
            None => timekeeping::wall_time_of(chat, context).plus(INVITATION_LIFETIME),
            Some(0) => WallTime::NEVER,
            Some(seconds) => {
                timekeeping::wall_time_of(chat, context).plus(Duration::from_secs(seconds.into()))
            }
        };
        for channel in self.guest_of.iter().flatten().filter(|_| !context.is_restored) {
            channels::require_moderator(chat, context, channel)?;
        }
        let guest_of =
            self.guest_of.as_ref().map(|channels| channels.iter().map(|it| it.id(context.index)).collect());
        let guest_until = channels::end_date(chat, context, self.guest_until.as_deref())?;
        let until = until.min(guest_until.unwrap_or(WallTime::NEVER));
        // A backup lacks the secret of a revoked link.
        let secret = ErasableText::new(context.index, self.secret.as_ref().unwrap_or(&"".into()));
        let ApplyContext { author, time: created, .. } = context;
        let link = InvitationLink {
            secret,
            author,
            created,
            until,
            uses: self.uses,
            used: 0,
            is_revoked: false,
            guest_of,
            guest_until,
            mailed_by: BTreeSet::new(),
            holders: BTreeSet::new(),
        };
        chat.invitations.issuers.insert(author);
        chat.invitations.links.entry(self.id).or_insert(link);
        Ok(())
    }
}

impl Consequences for CreateInvitationLink {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action =
            if self.guest_of.is_some() { AuditAction::GuestLink } else { AuditAction::InvitationLink };
        Some(context.act(action))
    }
}
