//! Where attached files lie, and how a message shows them.

use bytesize::ByteSize;
use maud::{Markup, html};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::{ROOT, Site};
use crate::model::File;
use crate::paths::safe_name;

/// The extensions that neither a browser nor a system runs. Those that run are too many to list: any kind of XML may hold a script.
const PASSIVE_EXTENSIONS: &str = "avif bmp gif heic ico jpeg jpg png psd tif tiff webp \
    aac avi flac m4a m4v mkv mov mp3 mp4 mpeg oga ogg opus wav weba webm \
    doc docx epub key numbers odg odp ods odt pages pdf ppt pptx rtf xls xlsx \
    csv diff ics json log md patch sql toml tsv txt vcf yaml yml \
    ai blend db dng dwg dxf eps fig indd otf parquet pcap sketch sqlite step stl ttf vsdx woff2 xcf \
    7z bin bz2 gz rar tar tgz xz zip zst";
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_');

/// The path of a file's bytes. No header can keep a file on a disk from running, so a doubtful one gets another extension.
pub(crate) fn file_path(file: &File) -> String {
    let name = safe_name(&file.name);
    let path = format!("files/{}/{name}", file.id);
    // Firefox takes such a file for a page, if the system does not know its extension.
    if file.begins_with_tag && !name.ends_with(".txt") {
        return format!("{path}.txt");
    }
    if passive_ending(&name, '.').is_some() {
        return path;
    }
    let extension = file.media_type.as_deref().and_then(|media_type| passive_ending(media_type, '/'));
    format!("{path}.{}", extension.unwrap_or("txt"))
}

fn passive_ending(text: &str, separator: char) -> Option<&str> {
    let (_, ending) = text.rsplit_once(separator)?;
    PASSIVE_EXTENSIONS.split(' ').find(|extension| extension.eq_ignore_ascii_case(ending))
}

/// The relative address of a path in the output.
pub(super) fn address(root: &str, path: &str) -> String {
    format!("{root}{}", utf8_percent_encode(path, ESCAPED))
}

impl Site<'_> {
    pub(super) fn file(self, file: &File) -> Markup {
        let size = ByteSize(file.size).to_string().replace('.', self.say(",", "."));
        let Some(path) = &file.path else {
            let reason = if self.contents.limits.no_files {
                self.say("não exportado", "not exported")
            } else {
                self.say("indisponível", "unavailable")
            };
            return html! {
                figure { bdi { (file.name) } " " span.note { (size) " · " (reason) } }
            };
        };
        let address = address(ROOT, path);
        html! {
            figure {
                @match file.media_type.as_deref().and_then(|media_type| media_type.split('/').next()) {
                    Some("image") => { a href=(address) { img src=(address) alt=(file.name) loading="lazy"; } }
                    Some("audio") => { audio src=(address) controls preload="none" {} }
                    Some("video") => { video src=(address) controls preload="none" {} }
                    _ => {}
                }
                figcaption { a href=(address) { bdi { (file.name) } } " " span.note { (size) } }
            }
        }
    }
}
