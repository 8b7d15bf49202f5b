//! Bots' buttons and menus, and what they show to one person. Only the page can press a button.

use papo_client::Signal;
use papo_protocol::{Control, InteractionState};

use super::clean;
use super::markdown::Mentioned;
use super::text::Writer;
use crate::controller::conversation;
use crate::language::say;

/// The most options that are named of a menu. More are counted.
const NAMED: usize = 10;

impl Writer<'_> {
    pub(super) fn controls(&self, message: u64, controls: &[Control]) -> Option<String> {
        Some(self.remark(&format!("{}: {}", self.quote(message), labels(controls)?)))
    }

    /// Returns `None` for signals that are not shown.
    pub(super) fn signal(&self, signal: &Signal) -> Option<String> {
        match signal {
            Signal::Ephemeral { user, channel, with, message, controls, .. }
                if message.is_some() || !controls.is_empty() =>
            {
                let place = self.place(&conversation(channel.as_ref(), with.as_ref())?);
                let bot = self.person(user, true);
                let head = self.remark(&say!("{place}, só para você:", "{place}, only for you:"));
                let nobody = Mentioned { users: Vec::new(), all: false };
                let text = self.body(message.as_deref().unwrap_or_default(), &nobody, "");
                let below = labels(controls).map(|it| format!("\n{}", self.remark(&it))).unwrap_or_default();
                Some(format!("{head} {bot}: {text}{below}"))
            }
            Signal::Interaction { state: InteractionState::Expired, bot, command, .. } => {
                let bot = clean::line(bot);
                Some(self.text.paint.bad(&match command.as_deref().map(clean::line) {
                    Some(name) => say!(
                        "* {bot} não respondeu a tempo: /{name} expirou",
                        "* {bot} did not answer in time: /{name} has expired"
                    ),
                    None => say!(
                        "* {bot} não respondeu a tempo: sua escolha expirou",
                        "* {bot} did not answer in time: your choice has expired"
                    ),
                }))
            }
            _ => None,
        }
    }
}

fn labels(controls: &[Control]) -> Option<String> {
    let all = clean::line(&controls.iter().map(label).collect::<Vec<_>>().join(" "));
    (!controls.is_empty())
        .then(|| say!("{all} (para escolher, use o aplicativo web)", "{all} (to choose, use the web app)"))
}

fn label(Control { label, options, .. }: &Control) -> String {
    let named = options.iter().take(NAMED).map(|it| it.label.as_str()).collect::<Vec<_>>().join(", ");
    match options.len() {
        0 => format!("[{label}]"),
        1..=NAMED => format!("[{label}: {named}]"),
        count => format!("[{label}: {named}, +{}]", count - NAMED),
    }
}
