//! The commands that choose what notifies the user: with the terminal's bell, and on all their other devices.

use papo_client::operation::{LevelChoice, PauseNotifications};
use papo_client::query::Preferences;

use super::history::{last_word, place};
use super::{Action, Command, NONE, Takes, period, words};
use crate::language::{Both, say};

/// The words for the levels.
pub(crate) const LEVELS: [(Both, LevelChoice); 4] = [
    (Both("tudo", "all"), LevelChoice::All),
    (Both("menções", "mentions"), LevelChoice::Mentions),
    (Both("nada", "none"), LevelChoice::None),
    (Both("padrão", "default"), LevelChoice::Default),
];

pub(crate) const NOT_CHANGED: Both = Both("os avisos não mudaram", "the notifications did not change");

pub(super) const COMMANDS: &[Command] = &[
    Command {
        words: &["avisos", "notify"],
        usage: Both("[CANAL|USUÁRIO] [NÍVEL]", "[CHANNEL|USER] [LEVEL]"),
        help: Both(
            "mostra ou escolhe o que avisa numa conversa: tudo, menções, nada ou padrão",
            "shows or sets what notifies you in a conversation: all, mentions, none or default",
        ),
        fields: &[(NONE, Takes::Level)],
        run: |_, rest, _| {
            if rest.is_empty() {
                return Ok(Action::Query(Preferences {}.into()));
            }
            let (of, word) = last_word(rest);
            let level = level(word).ok_or_else(|| {
                say!(
                    "Termine com um nível: tudo, menções, nada ou padrão. Para ver os atuais: /avisos",
                    "End with a level: all, mentions, none or default. To see the present ones: /notify"
                )
            })?;
            Ok(Action::Notify(place(of), level))
        },
    },
    Command {
        words: &["pausar", "pause"],
        usage: Both("[PRAZO]", "[TIME]"),
        help: Both(
            "pausa todos os avisos, por 30m, 8h ou 2d, ou até você retomar",
            "pauses all notifications, for 30m, 8h or 2d, or until you resume",
        ),
        fields: &[(NONE, Takes::Name)],
        run: |_, typed, _| match period::seconds(typed) {
            None if !typed.is_empty() => Err(say!(
                "\"{typed}\" não é um prazo, como 30m, 8h ou 2d. Para acabar com a pausa: /retomar",
                "\"{typed}\" is not a time, like 30m, 8h or 2d. To end a pause: /resume"
            )),
            seconds => Ok(pause(seconds)),
        },
    },
    Command {
        words: &["retomar", "resume"],
        usage: NONE,
        help: Both("acaba com a pausa dos avisos", "ends the pause of notifications"),
        fields: &[],
        run: |_, _, _| Ok(pause(Some(0))),
    },
];

/// Accents are optional, as in the names of commands.
fn level(word: &str) -> Option<LevelChoice> {
    let bare = |word: &str| words::plain(word).replace('ç', "c").replace('õ', "o").replace('ã', "a");
    LEVELS
        .into_iter()
        .find(|(Both(pt, en), _)| [bare(pt), bare(en)].contains(&bare(word)))
        .map(|(_, level)| level)
}

fn pause(seconds: Option<u32>) -> Action {
    Action::Do(PauseNotifications { seconds }.into(), NOT_CHANGED)
}
