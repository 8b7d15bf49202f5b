//! Recognises by their first bytes the files that a browser may show inline. None of these formats can run scripts.

use std::io::Cursor;

use infer::{audio, image, video};
use papo_protocol::Media;

type Matcher = fn(&[u8]) -> bool;

/// Formats that share a container with a later one come first.
const FORMATS: [(Matcher, &str); 16] = [
    (image::is_png, PNG),
    (image::is_jpeg, JPEG),
    (is_gif, "image/gif"),
    (is_webp, "image/webp"),
    (is_avif, "image/avif"),
    (audio::is_m4a, "audio/mp4"),
    (video::is_mp4, "video/mp4"),
    (video::is_m4v, "video/mp4"),
    (is_quicktime, "video/quicktime"),
    (is_webm, "video/webm"),
    (is_mp3, "audio/mpeg"),
    (is_mpeg_frame, "audio/mpeg"),
    (audio::is_aac, "audio/aac"),
    (audio::is_ogg, "audio/ogg"),
    (audio::is_flac, "audio/flac"),
    (audio::is_wav, "audio/wav"),
];
const PNG: &str = "image/png";
const JPEG: &str = "image/jpeg";

/// Returns what a file is that begins with these bytes, if it is a picture, a sound or a video.
pub fn recognise(name: &str, bytes: &[u8]) -> Option<Media> {
    let (_, media_type) = FORMATS.into_iter().find(|(matches, _)| matches(bytes))?;
    let media_type = sound_type(name, media_type).unwrap_or(media_type);
    let size = media_type.starts_with("image/").then(|| imagesize::blob_size(bytes).ok()).flatten();
    let pixels = size.and_then(|size| u32::try_from(size.width).ok().zip(u32::try_from(size.height).ok()));
    let is_turned =
        matches!(media_type, JPEG | PNG) && orientation(bytes).is_some_and(|it| (5..=8).contains(&it));
    let pixels = pixels.map(|(width, height)| if is_turned { (height, width) } else { (width, height) });
    Some(Media { media_type: media_type.to_owned(), pixels })
}

/// A browser's recording in MP4 or WebM begins like a video, so its name decides.
fn sound_type(name: &str, media_type: &str) -> Option<&'static str> {
    let (_, extension) = name.rsplit_once('.')?;
    match (media_type, extension.to_ascii_lowercase().as_str()) {
        ("video/mp4", "m4a") => Some("audio/mp4"),
        ("video/webm", "weba") => Some("audio/webm"),
        _ => None,
    }
}

fn orientation(picture: &[u8]) -> Option<u32> {
    let exif = exif::Reader::new().read_from_container(&mut Cursor::new(picture)).ok()?;
    exif.get_field(exif::Tag::Orientation, exif::In::PRIMARY)?.value.get_uint(0)
}

// `infer` takes any text that begins with "GIF" for one, and some other texts for WebP, QuickTime or MP3.

fn is_mp3(bytes: &[u8]) -> bool {
    matches!(bytes, [b'I', b'D', b'3', 2..=4, ..] | [0xff, 0xfb, ..])
}

fn is_gif(bytes: &[u8]) -> bool {
    bytes.starts_with(b"GIF87a") || bytes.starts_with(b"GIF89a")
}

fn is_webp(bytes: &[u8]) -> bool {
    bytes.starts_with(b"RIFF") && image::is_webp(bytes)
}

fn is_quicktime(bytes: &[u8]) -> bool {
    bytes.get(4..12) == Some(b"ftypqt  ")
}

fn is_avif(bytes: &[u8]) -> bool {
    matches!(bytes.get(4..12), Some(b"ftypavif" | b"ftypavis"))
}

/// Matroska and WebM begin alike, and browsers play either if they know its codecs.
fn is_webm(bytes: &[u8]) -> bool {
    bytes.starts_with(&[0x1a, 0x45, 0xdf, 0xa3])
}

/// An MP3 without a tag, at one of the lower sampling rates or with checksums.
fn is_mpeg_frame(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfa | 0xf3 | 0xf2 | 0xe3, ..])
}
