//! What `papo` suggests for a word that is no subcommand.

use clap::builder::StyledStr;
use clap::error::{ContextKind, ContextValue};

/// Their effects cannot be undone, and harmless words resemble them: `login`, `activate`, `remove` and `remote`.
const NEVER_SUGGESTED: [&str; 4] = ["logout", "deactivate", "revoke", "promote"];

const PLACES_OF_LOGS: [&str; 3] = [
    "`papo local` keeps the logs in papo-data/logs, or in the folder `logs` of its --data",
    "the package keeps them in /var/lib/papo/logs, and in `journalctl -u papo`",
    "containers have them in `docker compose logs` or `kubectl logs POD`",
];

/// Removes harmful suggestions from an error, and says where the logs are to somebody who asks for them.
pub(super) fn amend(error: &mut clap::Error) {
    let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand) else { return };
    let wants_logs = matches!(word.as_str(), "log" | "logs");
    let similar = error.remove(ContextKind::SuggestedSubcommand);
    if wants_logs {
        error.insert(
            ContextKind::Suggested,
            ContextValue::StyledStrs(PLACES_OF_LOGS.map(StyledStr::from).into()),
        );
    } else if let Some(ContextValue::Strings(mut names)) = similar {
        names.retain(|name| !NEVER_SUGGESTED.contains(&name.as_str()));
        if !names.is_empty() {
            error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(names));
        }
    }
}
