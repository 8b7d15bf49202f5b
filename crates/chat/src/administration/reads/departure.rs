use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{Departure, Handover, PassedChannel, PassedHook, QueryReply};

use crate::query::{Asker, Plan, QueryRule};
use crate::{channels, invitations};

impl QueryRule for Departure {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, reader) = (asker.chat, asker.administrator()?);
        let user = self
            .person
            .name()
            .and_then(|name| chat.accounts.user_names().find_listed(name))
            .ok_or(Refusal::NoSuchUser)?;
        let name = |user: Index| chat.accounts.user_names().display(user).to_owned();
        let owns = |channel| channels::owner_of(chat, channel) == Some(user);
        let next_owner = |channel| channels::owner_after(chat, user, channel).map(name);
        let mut handover = Handover::default();
        let owned: Vec<_> = channels::owned_by(chat, user).collect();
        for &id in &owned {
            if chat.channels.may_oversee(reader, id) {
                let to = next_owner(id);
                let abandoned = to.is_none() && !chat.channels.may_read(None, id);
                handover.channels.push(PassedChannel {
                    channel: chat.channels.present_name(id),
                    to,
                    abandoned,
                });
            } else {
                handover.hidden_channels += 1;
            }
        }
        let hooks = owned.iter().flat_map(|id| chat.channels.hook_ids(*id));
        for token in chat.programs.tokens_among(chat.programs.token_ids_of(user).chain(hooks)) {
            match token.channel() {
                Some(id) if (token.author() == user || owns(id)) && chat.channels.may_oversee(reader, id) => {
                    handover.hooks.push(PassedHook {
                        name: name(token.user()),
                        channel: chat.channels.present_name(id),
                        to: next_owner(id),
                    });
                }
                _ if token.user() == user => handover.tokens += 1,
                _ if token.gives_access_to(user) => handover.bot_tokens.push(name(token.user())),
                _ => {}
            }
        }
        handover.bot_tokens.sort();
        handover.bot_tokens.dedup();
        handover.bots = chat.accounts.bots_of(user).map(name).collect();
        handover.invitation_links = invitations::open_links_of(chat, user, asker.time) as u64;
        Ok(Plan::Reply(QueryReply::Departure(Box::new(handover))))
    }
}
