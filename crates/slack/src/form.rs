//! The fields of a form.

use std::convert::Infallible;

use futures::{FutureExt, stream};
use multer::Multipart;
use percent_encoding::percent_decode;

use crate::PayloadError;
use crate::encoding::encoding_of;

pub(crate) fn urlencoded(body: &[u8], content_type: &str, mut add: impl FnMut(&str, String)) {
    let encoding = encoding_of(&percent_decode(body).collect::<Vec<_>>(), content_type);
    let text = |bytes: &[u8]| {
        let spaced: Vec<_> = bytes.iter().map(|byte| if *byte == b'+' { b' ' } else { *byte }).collect();
        encoding.decode(&percent_decode(&spaced).collect::<Vec<_>>()).0.into_owned()
    };
    let mut pieces = body.strip_suffix(b"&").unwrap_or(body).split(|byte| *byte == b'&').peekable();
    while let Some(piece) = pieces.next() {
        // `curl -d 'text=R&D is down'` means one field, and no name begins with a space.
        let goes_on =
            |next: &&[u8]| next.starts_with(b" ") || piece.starts_with(b"text=") && !next.contains(&b'=');
        let mut field = piece.to_vec();
        while let Some(more) = pieces.next_if(goes_on) {
            field.push(b'&');
            field.extend(more);
        }
        if let Some(at) = field.iter().position(|byte| *byte == b'=') {
            add(&text(&field[..at]), text(&field[at + 1..]));
        }
    }
}

/// Returns the readings of a `payload` that was encoded in part or not at all, as by `curl -d`, the likelier one first.
/// Each goes on to the end of the body, because only the JSON shows which `&` ends it.
pub(crate) fn unencoded_payload(body: &str) -> impl Iterator<Item = String> {
    let rest = body.strip_prefix("payload=").or_else(|| Some(body.split_once("&payload=")?.1));
    rest.filter(|it| it.trim_start().starts_with('{')).into_iter().flat_map(|raw| {
        // Who writes `+` for a space leaves no spaces in the strings.
        let has_spaces = raw.replace("\\\"", "").split('"').skip(1).step_by(2).any(|it| it.contains(' '));
        let spaced = if has_spaces { raw.to_owned() } else { raw.replace('+', " ") };
        let decoded = String::from_utf8(percent_decode(spaced.as_bytes()).collect());
        decoded.into_iter().chain([raw.to_owned()])
    })
}

/// `add` also learns whether the field is a file.
pub(crate) fn multipart(
    body: &[u8],
    boundary: String,
    mut add: impl FnMut(&str, String, bool),
) -> Result<(), PayloadError> {
    let mut form = Multipart::new(stream::iter([Ok::<_, Infallible>(body.to_vec())]), boundary);
    let reading = async {
        while let Some(field) = form.next_field().await? {
            let (name, is_file) = (field.name().unwrap_or_default().to_owned(), field.file_name().is_some());
            let content_type = field.content_type().map(ToString::to_string).unwrap_or_default();
            let bytes = field.bytes().await?;
            add(&name, encoding_of(&bytes, &content_type).decode(&bytes).0.into_owned(), is_file);
        }
        Ok::<_, multer::Error>(())
    };
    // All of the body is there, so nothing waits.
    reading.now_or_never().and_then(Result::ok).ok_or(PayloadError::Multipart)
}
