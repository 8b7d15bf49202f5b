use papo_protocol::Refusal;
use papo_protocol::apps::proof::fingerprint;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{ListViews, PAGE_ITEMS, QueryReply, ViewInfo, ViewList};

use crate::apps::open_views::View;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, apps};

pub(in crate::apps) fn view_info(chat: &ChatState, view: &View) -> ViewInfo {
    ViewInfo {
        view: view.id,
        revision: view.content.entry,
        bot: chat.accounts.user_names().display(view.bot).to_owned(),
        user: chat.accounts.user_names().display(view.user).to_owned(),
        home: view.is_home(),
        root: view.stack.root,
        previous: chat.apps.views.of_stack(view.stack).map(|other| other.id).rfind(|id| *id < view.id),
        opened: timestamp::format(view.stack.opened),
        trigger: view.stack.trigger,
        submission: view.submission,
        waiting: view.submission.is_some_and(|submission| chat.apps.is_waiting(submission)),
        problem: view.content.problem.clone(),
        clear_on_close: view.content.clear_on_close,
        ..ViewInfo::default()
    }
}

impl QueryRule for ListViews {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let views = &chat.apps.views;
        let reply = |views| QueryReply::ListViews(Box::new(ViewList { views }));
        let is_own = |view: &&View| {
            (view.user == me || view.bot == me) && apps::may_use_bot(chat, view.user, view.bot)
        };
        let found = match (self.view, &self.external_id, &self.with) {
            (Some(id), ..) => views.get(id),
            (None, Some(external_id), _) => views.find_external(me, fingerprint(external_id)),
            (None, None, Some(with)) => {
                let other = with.name().and_then(|name| chat.accounts.user_names().find(name));
                other.and_then(|other| views.home(other, me).or_else(|| views.home(me, other)))
            }
            (None, None, None) => {
                let own = views.modals_of(me).filter(is_own).take(PAGE_ITEMS);
                return Ok(Plan::Reply(reply(own.map(|view| view_info(chat, view)).collect())));
            }
        };
        match found.filter(is_own).map(|view| view_info(chat, view)) {
            Some(info) if !chat.accounts.is_bot(me) => Ok(Plan::read(
                move |tables| info.clone().with_content(&tables.entry(info.revision)?),
                move |whole, _, _| Ok(reply(vec![whole.ok_or(Refusal::ViewChanged)?])),
            )),
            info => Ok(Plan::Reply(reply(info.into_iter().collect()))),
        }
    }
}
