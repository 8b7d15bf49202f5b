use papo_protocol::Refusal;
use papo_protocol::log::ErasableData;
use papo_protocol::operation::SetWorkingHours;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::preferences::working_hours::Schedule;
use crate::views::Change;

impl Rule for SetWorkingHours {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let Self { time_zone, days, start, end } = self.clone();
        let schedule = time_zone.map(|zone| Schedule {
            time_zone: ErasableText::new(context.index, &zone),
            days,
            start,
            end,
        });
        let replaced = std::mem::replace(
            &mut chat.preferences.personal.entry(context.author).or_default().working_hours,
            schedule,
        );
        chat.erasures.extend(replaced.map(|schedule| ErasableData::Text(schedule.time_zone.set)));
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl Consequences for SetWorkingHours {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.preferences.personal(context.entry.author).working_hours.is_some();
        had_one.then(|| format!("the schedule of {} was replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
