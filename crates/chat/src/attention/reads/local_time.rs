use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{LocalTime, PersonZone, QueryReply};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule};

impl ChatState {
    pub(crate) fn shown_time_zone(&self, person: Index) -> Option<String> {
        let zone = self.personal(person).time_zone.as_ref()?;
        (!zone.text.is_empty() && !self.is_removed(person)).then(|| zone.text.to_string())
    }
}

impl QueryRule for LocalTime {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let person = self.person.name().and_then(|name| chat.user_names().find_listed(name));
        let person = person.filter(|person| asker.may_see(*person)).ok_or(Refusal::NoSuchUser)?;
        let time_zone = chat.shown_time_zone(person);
        let (is_off, change) = chat.off_hours(person, asker.time);
        let off_until = change.filter(|_| is_off && !chat.is_removed(person)).map(timestamp::format);
        Ok(Plan::Reply(QueryReply::LocalTime(Box::new(PersonZone { time_zone, off_until }))))
    }
}
