use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetGroupMember;

use super::user_group::may_edit;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::user_groups::Roster;
use crate::user_groups::filling::{self, Notice};
use crate::{ChatState, channels};

fn roster_of(request: &SetGroupMember, context: ApplyContext) -> Option<Roster> {
    let is_declared = context.author == OPERATOR;
    let list = request.channel.as_ref().map(|it| Roster::List { channel: it.id(context.index), is_declared });
    list.or_else(|| request.group.map(Roster::Group))
}

impl Rule for SetGroupMember {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let roster = roster_of(self, context).ok_or(Refusal::NoSuchGroup)?;
        if let Some(channel) = &self.channel {
            channels::require_manager(chat, context, channel)?;
        } else if let Roster::Group(group) = roster {
            context.require(may_edit(chat, context.author, group))?;
            if !chat.user_groups.names.has(group) {
                // The chat may have deleted a group that a backup still has.
                return if context.is_restored { Ok(()) } else { Err(Refusal::NoSuchGroup) };
            }
        }
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        // Directories repeat whole groups, which must not undo that somebody has left a channel.
        let is_gain = !self.remove && (self.channel.is_some() || !chat.user_groups.people.has(user, roster));
        filling::move_person(
            chat,
            user,
            is_gain.then_some(roster),
            self.remove.then_some(roster),
            Notice::Shown,
        );
        Ok(())
    }
}

fn is_listed(request: &SetGroupMember, context: Context<'_>) -> bool {
    roster_of(request, context.entry)
        .is_some_and(|roster| context.chat.user_groups.people.has(context.id(&request.user), roster))
}

impl Consequences for SetGroupMember {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let place = match &self.channel {
            Some(channel) => format!("the list of #{}", context.channel(channel)),
            None => format!("the user group {}", self.group?),
        };
        (self.remove && is_listed(self, context))
            .then(|| format!("{} was removed from {place}", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = match (&self.channel, self.remove, is_listed(self, context)) {
            (_, true, false) | (None, false, true) => return None,
            (Some(_), false, _) => AuditAction::AddMember,
            (Some(_), true, true) => AuditAction::RemoveMember,
            (None, false, false) => AuditAction::AddToGroup,
            (None, true, true) => AuditAction::RemoveFromGroup,
        };
        Some(context.act(action))
    }
}
