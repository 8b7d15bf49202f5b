//! Names, numbers and times in the reader's language.

use jiff::civil::Date;
use jiff::{Timestamp, Zoned};
use maud::{Markup, html};
use papo_protocol::BaseLanguage;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::Site;
use crate::model::{Conversation, Kind};

const PORTUGUESE_MONTHS: [&str; 12] = [
    "janeiro",
    "fevereiro",
    "março",
    "abril",
    "maio",
    "junho",
    "julho",
    "agosto",
    "setembro",
    "outubro",
    "novembro",
    "dezembro",
];

impl<'a> Site<'a> {
    pub(super) fn say<T>(self, portuguese: T, english: T) -> T {
        if self.style.language == BaseLanguage::Portuguese { portuguese } else { english }
    }

    /// A number with its noun, which is given in the singular and the plural.
    pub(super) fn count(self, number: u64, portuguese: [&str; 2], english: [&str; 2]) -> String {
        let [one, many] = self.say(portuguese, english);
        format!("{number} {}", if number == 1 { one } else { many })
    }

    pub(super) fn message_count(self, number: u64) -> String {
        self.count(number, ["mensagem", "mensagens"], ["message", "messages"])
    }

    pub(super) fn team(self) -> &'a str {
        self.contents.team_name.as_deref().unwrap_or("Papo")
    }

    pub(super) fn name(self, id: Index) -> &'a str {
        self.contents.people[&id].shown_name().unwrap_or(self.say("(conta apagada)", "(deleted account)"))
    }

    pub(super) fn names(self, people: &[Index]) -> Markup {
        html! {
            @for (position, id) in people.iter().enumerate() {
                @if position > 0 { ", " }
                bdi { (self.name(*id)) }
            }
        }
    }

    pub(super) fn title(self, conversation: &Conversation) -> String {
        match conversation.kind {
            Kind::Public | Kind::Private => format!("#{}", conversation.name),
            Kind::Group | Kind::Direct if conversation.members.is_empty() => {
                self.say("(sem membros)", "(no members)").to_owned()
            }
            Kind::Group | Kind::Direct => {
                let names: Vec<_> = conversation.members.iter().map(|id| self.name(*id)).collect();
                names.join(", ")
            }
        }
    }

    pub(super) fn local(self, time: WallTime) -> Zoned {
        let instant = Timestamp::from_nanosecond(time.as_nanos().into());
        instant.expect("a timestamp holds every wall time").to_zoned(self.style.zone.clone())
    }

    /// Has the date and the zone, so that a quoted or printed message is clear by itself.
    pub(super) fn time(self, time: WallTime) -> Markup {
        let local = self.local(time);
        html! {
            time datetime=(local.strftime("%FT%T%:z")) { (local.strftime("%F %R %Z")) }
        }
    }

    pub(super) fn day(self, date: Date) -> String {
        let month = PORTUGUESE_MONTHS[date.month() as usize - 1];
        let portuguese = format!("{} de {month} de {}", date.day(), date.year());
        self.say(portuguese, date.strftime("%-d %B %Y").to_string())
    }
}
