use papo_protocol::Refusal;
use papo_protocol::log::ErasableData;
use papo_protocol::operation::SetTimeZone;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};

impl Rule for SetTimeZone {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let zone = self.time_zone.as_ref().map(|zone| ErasableText::new(context.index, zone));
        let personal = chat.preferences.personal.entry(context.author).or_default();
        let replaced = std::mem::replace(&mut personal.time_zone, zone);
        chat.erasures.extend(replaced.map(|zone| ErasableData::Text(zone.set)));
        Ok(())
    }
}

impl Consequences for SetTimeZone {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.preferences.personal(context.entry.author).time_zone.is_some();
        had_one.then(|| format!("the time zone of {} was replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
