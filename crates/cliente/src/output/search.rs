//! What a search has found.

use papo_client::query::SearchPage;
use papo_protocol::search::highlighted_spans;

use super::clean;
use super::paint::{Paint, Style};
use super::text::Writer;
use crate::controller::conversation;
use crate::language::say;

impl Writer<'_> {
    pub(super) fn hits(&self, page: &SearchPage, is_older: bool) -> String {
        if !page.unknown.is_empty() && !is_older {
            return self.remark(&not_understood(page));
        }
        let hits = page.messages.iter().filter_map(|hit| {
            let of = conversation(hit.channel.as_ref(), hit.with.as_ref())?;
            Some(Writer { highlights: &hit.highlights, ..*self }.present(&of, &hit.message, true))
        });
        let mut lines: Vec<_> = hits.collect();
        let mut last = match page.messages.first().map(|hit| self.label(hit.message.index)) {
            Some(first) => {
                say!(
                    "para ver um resultado na conversa: /abrir {first}",
                    "to see a hit in its conversation: /open {first}"
                )
            }
            None if page.more => say!("nada encontrado até agora", "nothing found so far"),
            None if is_older => say!("não há resultados mais antigos", "there are no older hits"),
            None => say!("nada encontrado", "nothing found"),
        };
        if page.more {
            last += &say!("; os mais antigos: /buscar mais", "; for older ones: /search more");
        }
        lines.extend(page.indexing.map(|percent| {
            self.remark(&say!(
                "o histórico ainda está sendo indexado ({percent}%), e a busca fica lenta",
                "the history is still being indexed ({percent}%), so searching is slow"
            ))
        }));
        lines.push(self.remark(&last));
        lines.join("\n")
    }

    /// A text without colours. People get marks around the hits; scripts get it as it is.
    pub(super) fn bracketed(&self, text: &str) -> String {
        let highlights = if self.text.terminal { self.highlights } else { &[] };
        pieces(text, highlights, |piece, is_hit| if is_hit { format!("«{piece}»") } else { piece.to_owned() })
    }

    /// The name of a file.
    pub(super) fn file_name(&self, name: &str) -> String {
        if self.text.paint.is_on() {
            highlighted(self.text.paint, &[], name, self.highlights)
        } else {
            clean::line(&self.bracketed(name))
        }
    }
}

fn not_understood(page: &SearchPage) -> String {
    if let Some(filter) = page.unsupported.first() {
        let filter = clean::line(filter);
        say!(
            "o Papo não tem o filtro {filter} (veja: /ajuda buscar; entre aspas, ele é buscado como texto)",
            "Papo has no filter {filter} (see: /help search; in quotes, it is searched as text)"
        )
    } else if let Some(filter) = page.bad_dates.first() {
        let filter = clean::line(filter);
        say!(
            "não há data em {filter} (escreva-a como 31/12/2026)",
            "there is no date in {filter} (write it like 2026-12-31)"
        )
    } else {
        let filters = clean::line(&page.unknown.join(" "));
        say!(
            "não há pessoa nem conversa para {filters} (veja: /pessoas, /canais)",
            "there is no person or conversation for {filters} (see: /people, /channels)"
        )
    }
}

/// One line in these styles, in which the highlights stand out.
pub(super) fn highlighted(paint: Paint, styles: &[Style], line: &str, highlights: &[String]) -> String {
    let of_hit = [styles, &[Style::Hit]].concat();
    pieces(line, highlights, |piece, is_hit| {
        paint.styled(if is_hit { &of_hit } else { styles }, &clean::line(piece))
    })
}

fn pieces(text: &str, highlights: &[String], show: impl Fn(&str, bool) -> String) -> String {
    let (mut shown, mut at) = (String::new(), 0);
    for span in highlighted_spans(text, highlights) {
        if at < span.start {
            shown += &show(&text[at..span.start], false);
        }
        at = span.end;
        shown += &show(&text[span], true);
    }
    if at < text.len() || at == 0 {
        shown += &show(&text[at..], false);
    }
    shown
}
