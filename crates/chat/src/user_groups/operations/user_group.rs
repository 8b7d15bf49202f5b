use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Index, Text};
use papo_protocol::operation::SetUserGroup;
use papo_protocol::{GroupId, GroupSource, Refusal};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::user_groups::Roster;
use crate::user_groups::filling::{self, Notice};

/// The most groups of directories and of the file.
const MAX_GROUPS: usize = 10_000;

/// Whether the user speaks for the source of that group. An administrator who could edit any other would get into its channels.
pub(super) fn may_edit(chat: &ChatState, user: Index, group: GroupId) -> bool {
    match group.source() {
        GroupSource::Scim => chat.accounts.administers(user),
        GroupSource::File => user == OPERATOR,
        GroupSource::Sso => false,
    }
}

impl Rule for SetUserGroup {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let Some(name) =
            self.name.as_ref().and_then(Text::as_str).filter(|_| may_edit(chat, author, self.id))
        else {
            return Ok(());
        };
        let namesakes: Vec<_> =
            chat.user_groups.names.named(name).filter(|id| id.source() == self.id.source()).collect();
        if namesakes.is_empty() || namesakes.contains(&self.id) { Ok(()) } else { Err(Refusal::GroupExists) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(may_edit(chat, context.author, self.id))?;
        let groups = &mut chat.user_groups;
        if !groups.names.has(self.id) && !context.is_restored {
            if self.remove {
                return Err(Refusal::NoSuchGroup);
            } else if groups.names.ids().len() >= MAX_GROUPS {
                return Err(Refusal::TooManyGroups);
            }
        }
        chat.erasures.extend(groups.names.remove(self.id));
        if !self.remove {
            groups.names.insert(self.id, context.index, [self.name.as_ref(), self.external_id.as_ref()]);
            return Ok(());
        }
        let people = groups.people.take(Roster::Group(self.id));
        for channel in groups.tied.with(self.id).collect::<Vec<_>>() {
            chat.user_groups.untie(channel, self.id);
            filling::fill(chat, channel, people.iter().copied(), Notice::Quiet);
        }
        Ok(())
    }
}

impl Consequences for SetUserGroup {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        self.remove.then(|| format!("the user group {} was deleted", self.id))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.remove { AuditAction::DeleteGroup } else { AuditAction::SetGroup }))
    }
}
