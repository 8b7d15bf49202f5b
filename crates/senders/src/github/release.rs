//! Published releases.

use serde::Deserialize;

use super::{Repository, User, event_notice, login};
use crate::language::Language;
use crate::markdown::{self, TITLE_BYTES, headline, link, name, plain, row};
use crate::notice::{Notice, Wording, color};
use crate::time::Time;

#[derive(Deserialize)]
pub(super) struct Payload {
    release: Release,
    repository: Repository,
    sender: Option<User>,
}

#[derive(Deserialize)]
struct Release {
    id: u64,
    tag_name: String,
    name: Option<String>,
    html_url: String,
    #[serde(default)]
    prerelease: bool,
    published_at: Option<Time>,
}

pub(super) fn notice(Payload { release, repository, sender }: &Payload) -> Notice {
    let title = release.name.as_deref().filter(|title| *title != release.tag_name).unwrap_or_default();
    let subject = row([name(&release.tag_name), plain(title, TITLE_BYTES)]);
    let wording = |language: Language| {
        let state = if release.prerelease {
            language.pick("Pre-release", "Versão prévia")
        } else {
            language.pick("Release", "Nova versão")
        };
        let details = row([
            link(language.pick("Release notes", "Notas da versão"), &release.html_url).unwrap_or_default(),
            name(&repository.full_name),
            format!("{} {}", language.pick("by", "por"), login(sender.as_ref())),
        ]);
        let history = format!("{} {}", login(sender.as_ref()), language.pick("published this", "publicou"));
        Wording {
            message: markdown::text([headline(state, &subject), details]),
            history: markdown::text([history]),
        }
    };
    let key = format!("release:{}:{}", repository.id, release.id);
    let time = release.published_at.map_or(0, |time| time.0);
    event_notice(&key, "published".to_owned(), time, color::BLUE, wording)
}
