use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{LocalTime, PersonZone, QueryReply};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule};

pub(crate) fn shown_time_zone(chat: &ChatState, person: Index) -> Option<String> {
    let zone = chat.preferences.personal(person).time_zone.as_ref()?;
    (!zone.text.is_empty() && !chat.accounts.is_removed(person)).then(|| zone.text.to_string())
}

impl QueryRule for LocalTime {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let person = self.person.name().and_then(|name| chat.accounts.user_names().find_listed(name));
        let person = person.filter(|person| asker.may_see(*person)).ok_or(Refusal::NoSuchUser)?;
        let time_zone = shown_time_zone(chat, person);
        let (is_off, change) = chat.preferences.off_hours(person, asker.time);
        let off_until = change.filter(|_| is_off && !chat.accounts.is_removed(person)).map(timestamp::format);
        Ok(Plan::Reply(QueryReply::LocalTime(Box::new(PersonZone { time_zone, off_until }))))
    }
}
