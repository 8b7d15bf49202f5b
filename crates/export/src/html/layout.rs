//! The frame of every page, and the parts that several pages show.

use maud::{DOCTYPE, Markup, html};
use papo_protocol::log::Index;

use super::Site;
use super::files::address;

/// Browsers differ in whether `'self'` covers files on a disk. Inline styles carry the colours of messages.
const POLICY: &str = "default-src 'none'; style-src 'self' file: 'unsafe-inline'; img-src 'self' file:; \
    media-src 'self' file:; base-uri 'none'; form-action 'none'";

impl Site<'_> {
    /// A whole page. `root` leads from its folder to the top one.
    pub(super) fn document(self, root: &str, title: &str, content: &Markup) -> String {
        let document = html! {
            (DOCTYPE)
            html lang=(self.say("pt-BR", "en")) {
                head {
                    meta charset="utf-8";
                    meta http-equiv="Content-Security-Policy" content=(POLICY);
                    meta http-equiv="X-DNS-Prefetch-Control" content="off";
                    meta name="referrer" content="no-referrer";
                    meta name="viewport" content="width=device-width";
                    title { (title) " · " (self.team()) }
                    link rel="stylesheet" href={ (root) "style.css" };
                }
                body {
                    header {
                        strong { (self.team()) }
                        a href={ (root) "index.html" } { (self.say("Conversas", "Conversations")) }
                        a href={ (root) "people.html" } { (self.say("Pessoas", "People")) }
                    }
                    main {
                        h1 { (title) }
                        (content)
                    }
                }
            }
        };
        document.into_string()
    }

    pub(super) fn avatar(self, root: &str, id: Index) -> Markup {
        let initial = self.name(id).chars().next().filter(|letter| letter.is_alphanumeric());
        html! {
            @if let Some(path) = &self.contents.people[&id].picture {
                img.avatar src=(address(root, path)) alt="" loading="lazy";
            } @else {
                span.avatar aria-hidden="true" { (initial.unwrap_or('?')) }
            }
        }
    }

    /// Shows the account's name too, because anybody can choose any display name.
    pub(super) fn signature(self, id: Index) -> Markup {
        let person = &self.contents.people[&id];
        html! {
            strong { bdi { (self.name(id)) } }
            @if let Some(name) = person.name.as_deref().filter(|name| *name != self.name(id)) {
                " " bdi.note { "@" (name) }
            }
            (tag(person.is_bot, "Bot"))
        }
    }
}

pub(super) fn tag(applies: bool, label: &str) -> Markup {
    html! {
        @if applies { " " span.tag { (label) } }
    }
}
