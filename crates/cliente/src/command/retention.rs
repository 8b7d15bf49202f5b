//! The commands that set when messages are erased. The whole chat has one of its own, so that no slip can reach it.

use papo_client::operation::SetRetention;
use papo_client::query::RetentionPolicy;
use papo_protocol::wire::names;

use super::{Action, Command, NONE, Takes, quoted, words};
use crate::language::{Both, say};

const OFF: [&str; 4] = ["off", "desligar", "desligada", "nunca"];
const EVERYTHING: Both = Both("tudo", "everything");

pub(super) const OF_CHANNEL: Command = Command {
    words: &["retencao", "retention", "retenção"],
    usage: Both("[DIAS|desligar]", "[DAYS|off]"),
    help: Both(
        "mostra ou muda depois de quantos dias o canal atual apaga as mensagens",
        "shows or sets after how many days the current channel erases messages",
    ),
    fields: &[(NONE, Takes::Name), (NONE, Takes::Name)],
    run: |here, age, confirmation| {
        let Some(days) = days(age)? else { return Ok(Action::Query(RetentionPolicy {}.into())) };
        let channel = here.channel()?;
        if days > 0 && !here.is_channel(confirmation) {
            let name = here.title.unwrap_or(channel);
            let typed = quoted(name);
            return Err(say!(
                "Isso apaga para sempre as mensagens e os arquivos de #{name} com mais de {days} dia(s). Para confirmar: /retencao {days} {typed}",
                "This erases for ever the messages and files of #{name} that are older than {days} day(s). To confirm: /retention {days} {typed}"
            ));
        }
        Ok(set(SetRetention::new(Some(channel.into()), days)))
    },
};

pub(super) const OF_CHAT: Command = Command {
    words: &["retencao-do-chat", "chat-retention", "retenção-do-chat"],
    usage: Both("[DIAS|desligar]", "[DAYS|off]"),
    help: Both(
        "o mesmo para o chat todo, também em particular; para quem administra",
        "the same for the whole chat, also in private; for administrators",
    ),
    fields: &[(NONE, Takes::Name), (NONE, Takes::Name)],
    run: |_, age, confirmation| {
        let Some(days) = days(age)? else { return Ok(Action::Query(RetentionPolicy {}.into())) };
        if days > 0 && ![EVERYTHING.0, EVERYTHING.1].contains(&names::key(confirmation).as_str()) {
            let word = EVERYTHING.said();
            return Err(say!(
                "Isso apaga para sempre as mensagens e os arquivos com mais de {days} dia(s) em TODOS os canais e conversas privadas. Para confirmar: /retencao-do-chat {days} {word}",
                "This erases for ever the messages and files that are older than {days} day(s) in ALL channels and private conversations. To confirm: /chat-retention {days} {word}"
            ));
        }
        Ok(set(SetRetention::new(None, days)))
    },
};

/// The age that was typed, 0 for off, or `None` if nothing was.
fn days(typed: &str) -> Result<Option<u32>, String> {
    let (plain, most) = (words::plain(typed), SetRetention::MAX_DAYS);
    match SetRetention::parse_days(&plain) {
        None if plain.is_empty() => Ok(None),
        None if OFF.contains(&plain.as_str()) => Ok(Some(0)),
        None => Err(say!(
            "\"{typed}\" não é um número de dias de 1 a {most}, nem \"desligar\"; nada mudou.",
            "\"{typed}\" is neither a number of days from 1 to {most} nor \"off\"; nothing has changed."
        )),
        days => Ok(days),
    }
}

fn set(setting: SetRetention) -> Action {
    Action::Do(setting.into(), Both("a retenção não mudou", "retention did not change"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn an_age_is_exactly_the_number_that_was_typed(typed in "[-+]?[0-9]{0,12}([dDhmy.,]|.{0,3})") {
            if let Some(days) = SetRetention::parse_days(&typed) {
                prop_assert!((1..=SetRetention::MAX_DAYS).contains(&days));
                prop_assert_eq!(typed.trim_start_matches('0').trim_end_matches(['d', 'D']), days.to_string());
            }
        }
    }
}
