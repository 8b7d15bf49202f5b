//! The ages at which messages are erased.

use papo_client::query::RetentionAges;

use super::clean;
use super::text::{Writer, list};
use crate::language::say;

impl Writer<'_> {
    pub(super) fn retention(&self, RetentionAges { days, channels, .. }: &RetentionAges) -> String {
        let head = match (*days, channels.is_empty()) {
            (0, true) => say!("nenhuma mensagem é apagada pela idade", "no message is erased for its age"),
            (0, false) => {
                say!("só estes canais apagam mensagens antigas:", "only these channels erase old messages:")
            }
            (days, true) => of_chat(days),
            (days, false) => {
                of_chat(days)
                    + &say!("; num canal, vale o prazo menor:", "; in a channel, the shorter age applies:")
            }
        };
        let rows = channels.iter().map(|channel| {
            let name = clean::line(channel.title.as_ref().unwrap_or(&channel.channel));
            format!("#{name}: {}", age(channel.days))
        });
        format!("{}\n{}", self.remark(&head), list(rows)).trim_end().to_owned()
    }
}

/// What the age of the whole chat does.
pub(super) fn of_chat(days: u32) -> String {
    if days == 0 {
        return say!(
            "o chat todo não apaga mais mensagens antigas; os prazos dos canais continuam",
            "the whole chat no longer erases old messages; the ages of channels still apply"
        );
    }
    let age = age(days);
    say!(
        "o chat todo apaga mensagens e arquivos depois de {age}",
        "the whole chat erases messages and files after {age}"
    )
}

/// What the age of a channel does.
pub(super) fn of_channel(days: u32) -> String {
    let age = age(days);
    say!("mensagens e arquivos são apagados depois de {age}", "messages and files are erased after {age}")
}

/// What somebody did to the age of a channel.
pub(super) fn change(days: u32) -> String {
    if days == 0 {
        return say!("desligou a retenção do canal", "turned off the channel's retention");
    }
    let effect = of_channel(days);
    say!("mudou a retenção: {effect}", "set the retention: {effect}")
}

fn age(days: u32) -> String {
    if days == 1 { say!("1 dia", "1 day") } else { say!("{days} dias", "{days} days") }
}
