//! Checks the names and texts in every incoming message, from any sender.

use thiserror::Error;

use crate::log::{Blob, Name, NameKind, NameRef, Text};
use crate::operation::{
    CreateInvitationLink, CreateReadToken, Field, InvalidKey, Login, React, SetControls, SetNotifyLevel,
    SetProfile, SetRetention, SingleSignOn, SsoClaimsFields, StartUpload, SubscribeFields, UploadChunk,
};
use crate::query::Query;
use crate::wire::limits::{EMOJI_BYTES, FILE_NAME_CHARS, HASH_BYTES, NAME_LETTERS, SUBSCRIPTION_BYTES};
use crate::wire::names::{self, NameError};
use crate::wire::text::{self, TextError};
use crate::{Attachment, CHUNK_BYTES, MAX_FILES, Operation, PasswordHash, Subscription};

/// The texts of layouts and forms that are JSON. Their operations check them.
const LAYOUT_KEYS: [&str; 5] = ["layout", "source", "values", "errors", "options"];

/// A name, text or password hash that is not valid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadPart {
    /// A name is not valid.
    #[error("{}: {error}", match kind { NameKind::User => "user", NameKind::Channel => "channel" })]
    Name {
        /// What the name refers to.
        kind: NameKind,
        /// What is wrong with the name.
        error: NameError,
    },
    /// The text of a message is not valid.
    #[error(transparent)]
    Text(#[from] TextError),
    /// A password hash is not one of argon2id.
    #[error("not an argon2id hash")]
    Hash,
    /// A reaction is not one emoji.
    #[error("a reaction is one emoji, or its :shortcode:")]
    Emoji,
    /// The name of a file is empty or too long.
    #[error("the name of a file has 1 to {FILE_NAME_CHARS} characters")]
    FileName,
    /// A message has too many files.
    #[error("a message can have {MAX_FILES} files")]
    TooManyFiles,
    /// An age is longer than allowed.
    #[error("`days` is a number of days from 1 to {}, or 0 to erase nothing", SetRetention::MAX_DAYS)]
    Days,
    /// An age is for a channel and for the whole chat, or for neither.
    #[error("give either `channel`, or `whole_chat` as true")]
    RetentionTarget,
    /// A key is missing, or has a value that cannot be used.
    #[error("{0} is missing or not valid")]
    Key(&'static str),
    /// A key breaks a rule of its operation.
    #[error("`{}` must be {}", .0.key, .0.english)]
    Invalid(InvalidKey),
}

impl BadPart {
    /// A label for metrics.
    pub const fn reason(&self) -> &'static str {
        match self {
            Self::Name { error, .. } => error.reason(),
            Self::Text(error) => error.reason(),
            Self::Hash => "hash",
            Self::Emoji => "emoji",
            Self::FileName => "file_name",
            Self::TooManyFiles => "too_many_files",
            Self::Days => "days",
            Self::RetentionTarget | Self::Key(_) | Self::Invalid(_) => "key",
        }
    }

    /// The error message for users, in Portuguese.
    pub fn description(&self) -> String {
        match self {
            Self::Name { kind, error } => error.description(*kind),
            Self::Text(error) => error.description(),
            Self::Hash => "A senha importada não é um hash de argon2id.".to_owned(),
            Self::Emoji => "Uma reação é um emoji, ou o seu :código:.".to_owned(),
            Self::FileName => format!("O nome de um arquivo tem de 1 a {FILE_NAME_CHARS} caracteres."),
            Self::TooManyFiles => format!("Uma mensagem pode ter {MAX_FILES} arquivos."),
            Self::Days => {
                format!(
                    "O campo `days` é um número de dias de 1 a {}, ou 0 para não apagar nada.",
                    SetRetention::MAX_DAYS
                )
            }
            Self::RetentionTarget => "Informe ou `channel`, ou `whole_chat` como true.".to_owned(),
            Self::Invalid(InvalidKey { key, portuguese, .. }) => {
                format!("O campo `{key}` deve ser {portuguese}.")
            }
            Self::Key(key) => format!("O campo {key} falta ou não é válido."),
        }
    }
}

/// Where a text comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A user of this chat is sending it.
    Here,
    /// It is imported from another system, which accepted it long ago. Only its length is checked.
    Elsewhere,
    /// It is restored from a backup, and may be erased.
    Backup,
}

/// Checks all names and texts of an operation. Sets the key of each name, and makes `\n` the end of every line.
///
/// # Errors
/// Returns the first field that is not valid.
pub fn operation(operation: &mut Operation, origin: Origin) -> Result<(), BadPart> {
    if let Some((_, mentions, all)) =
        operation.handler_mut().mentions_mut().filter(|_| origin != Origin::Backup)
    {
        (*mentions, *all) = Default::default();
    }
    if let Some(extensions) = operation.extensions_mut().filter(|_| origin != Origin::Backup) {
        extensions.bot = false;
        extensions.quiet = false;
    }
    operation.handler_mut().check(origin == Origin::Backup).map_err(BadPart::Invalid)?;
    let is_erased = operation.text().is_some_and(|text| text.as_str().is_none());
    if let Some(extensions) = operation.extensions_mut() {
        extensions.expired &= origin == Origin::Backup && is_erased;
    }
    let has_files = operation.extensions_mut().map_or(Ok(false), |it| attachments(&mut it.files, origin))?;
    let has_files =
        has_files || matches!(operation, Operation::ScheduleMessage(it) if !it.0.files.is_empty());
    // Only the message that it edits shows whether there are files.
    let may_be_empty =
        has_files || matches!(operation, Operation::EditMessage(edit) if edit.message.as_str().is_some());
    // A message may consist of buttons alone.
    let may_be_empty = may_be_empty || matches!(operation, Operation::SetControls(_));
    match operation {
        Operation::StartUpload(start) => return upload(start, origin),
        Operation::UploadChunk(chunk)
            if origin == Origin::Backup && chunk.is_lost() && chunk.len as usize <= CHUNK_BYTES =>
        {
            *chunk = UploadChunk::lost(chunk.file, chunk.offset, chunk.len, chunk.last);
            return Ok(());
        }
        Operation::UploadChunk(chunk) => {
            let data = chunk.data.take().filter(|data| data.0.len() <= CHUNK_BYTES);
            let Blob(bytes) = data.ok_or(BadPart::Key("data"))?;
            *chunk = UploadChunk::new(chunk.file, chunk.offset, bytes, chunk.last);
            return Ok(());
        }
        // A backup may have an emoji that this release does not know.
        Operation::React(react)
            if origin == Origin::Backup && (1..=EMOJI_BYTES).contains(&react.emoji.len()) => {}
        Operation::React(react) => reaction(react)?,
        Operation::RenameChannel(rename) if origin != Origin::Backup => {
            let name = takes(NameKind::Channel, rename.title.as_str().unwrap_or_default())?;
            (rename.title, rename.name) = (name.display.as_str().into(), Some(name.into()));
        }
        Operation::CreateToken(token) | Operation::CreateReadToken(CreateReadToken { keys: token, .. })
            if origin != Origin::Backup =>
        {
            let label = token.name.as_str().unwrap_or_default().trim();
            let is_valid =
                (1..=NAME_LETTERS).contains(&label.chars().count()) && !label.contains(char::is_control);
            token.name =
                is_valid.then(|| label.replace(is_harmful, "_").into()).ok_or(BadPart::Key("name"))?;
        }
        Operation::SingleSignOn(login) if origin != Origin::Backup => {
            let required = |key, text: &Option<Text>| {
                text.as_ref().and_then(Text::as_str).map(str::to_owned).ok_or(BadPart::Key(key))
            };
            let (issuer, subject) =
                (required("issuer", &login.issuer)?, required("subject", &login.subject)?);
            login.identity = SingleSignOn::identity_of(&issuer, &subject);
        }
        Operation::SetRetention(setting) if setting.days > SetRetention::MAX_DAYS => {
            return Err(BadPart::Days);
        }
        // Unknown keys are ignored, so a mistyped `channel` would otherwise erase everywhere.
        Operation::SetRetention(setting)
            if origin == Origin::Here && setting.whole_chat == setting.channel.is_some() =>
        {
            return Err(BadPart::RetentionTarget);
        }
        Operation::SetRetention(setting) => setting.replaced &= origin == Origin::Backup,
        Operation::SetProfile(profile) => *profile = self::profile(profile, origin)?,
        Operation::SsoClaims(said) => claims(&mut said.0, origin)?,
        Operation::SetDisplayName(it) => {
            let own =
                profile(&SetProfile { display_name: it.display_name.take(), display_key: None }, origin)?;
            (it.display_name, it.display_key) = (own.display_name, own.display_key);
        }
        Operation::SetNotifyLevel(SetNotifyLevel { channel: None, with: None, .. }) => {
            return Err(BadPart::Key("channel"));
        }
        Operation::CreateInvitationLink(link) if origin != Origin::Backup => *link = invitation_link(link)?,
        Operation::Subscribe(subscribe) if origin != Origin::Backup => return subscription(&mut subscribe.0),
        Operation::Unsubscribe(unsubscribe) if origin != Origin::Backup => {
            let endpoint =
                unsubscribe.endpoint.as_ref().and_then(Text::as_str).ok_or(BadPart::Key("endpoint"))?;
            unsubscribe.id = Subscription::id_of(endpoint);
        }
        _ => {}
    }
    for field in operation.fields_mut() {
        match field {
            Field::ExistingName(kind, _, name) => {
                // A backup has what was done in a conversation after the other account was deleted.
                let deleted = Name::id_in_handle(name.display()).filter(|_| origin == Origin::Backup);
                *name = match deleted {
                    Some(user) if kind == NameKind::User => NameRef::ById(user),
                    _ => NameRef::ByName(refers(kind, name.display())?),
                };
            }
            Field::NewName(kind, _, name) => *name = NameRef::ByName(takes(kind, name.display())?),
            Field::Text(_, Text::Erased(_)) | Field::InvitationGrant(_) if origin == Origin::Backup => {}
            Field::Text(key, _) if LAYOUT_KEYS.contains(&key) || SetControls::JSON_KEYS.contains(&key) => {}
            Field::Text(_, text) => {
                let said = text.as_str().unwrap_or_default();
                *text = match origin {
                    Origin::Here if may_be_empty && said.is_empty() => Text::from(said),
                    Origin::Here => Text::from(text::check_message(said)?),
                    Origin::Elsewhere | Origin::Backup => Text::from(text::check_imported(said)?),
                };
            }
            // Only a servidor sets this, when it accepts an invitation. Invitations from another system are not valid here.
            Field::InvitationGrant(grant) => *grant = None,
            Field::Hash(hash) => match origin {
                // Only a servidor makes the hash, from the password in the request.
                Origin::Here => *hash = None,
                Origin::Elsewhere | Origin::Backup if hash.as_ref().is_none_or(is_of_argon2) => {}
                Origin::Elsewhere | Origin::Backup => return Err(BadPart::Hash),
            },
        }
    }
    // The log stores fields by position, so a grant needs a hash before it.
    if let Operation::Login(Login { hash: hash @ None, grant: Some(_) }) = operation {
        *hash = Some(PasswordHash::ERASED);
    }
    Ok(())
}

/// Whether a custom emoji exists is for the servidor to decide.
fn reaction(react: &mut React) -> Result<(), BadPart> {
    if let Some(emoji) = papo_markup::emoji(&react.emoji) {
        emoji.clone_into(&mut react.emoji);
        return Ok(());
    }
    let name = papo_markup::between_colons(&react.emoji).ok_or(BadPart::Emoji)?;
    // An imported reaction may have a name that is not valid here.
    let may_be_taken_back =
        react.remove && react.emoji.len() <= EMOJI_BYTES && !name.contains(char::is_control);
    if may_be_taken_back || papo_markup::is_emoji_name(name) { Ok(()) } else { Err(BadPart::Emoji) }
}

/// Keeps each id once, and nothing else. Returns whether any is left.
fn attachments(files: &mut Vec<Attachment>, origin: Origin) -> Result<bool, BadPart> {
    if files.len() > MAX_FILES {
        return Err(BadPart::TooManyFiles);
    }
    // Another system's ids mean nothing here.
    for file in std::mem::take(files).into_iter().filter(|_| origin != Origin::Elsewhere) {
        if files.iter().all(|kept| kept.id != file.id) {
            files.push(file.id.into());
        }
    }
    Ok(!files.is_empty())
}

/// Whether a character would break its line, or turn the rest of it around.
pub(crate) fn is_harmful(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Administrators decide by these texts, which the person may have chosen.
fn claims(said: &mut SsoClaimsFields, origin: Origin) -> Result<(), BadPart> {
    for text in [&mut said.email, &mut said.user_name] {
        text.take_if(|text| text.as_str().is_some_and(|text| text.contains(is_harmful)));
    }
    let own = profile(&SetProfile { display_name: said.display_name.take(), display_key: None }, origin)?;
    (said.display_name, said.display_key) = (own.display_name, own.display_key);
    Ok(())
}

/// Replaces the characters of the name that would break a line, or disguise its ending by turning it around.
fn upload(upload: &mut StartUpload, origin: Origin) -> Result<(), BadPart> {
    let name = upload.name.as_str().unwrap_or_default();
    if name.trim().is_empty() || name.chars().count() > FILE_NAME_CHARS {
        return Err(BadPart::FileName);
    }
    let (thumbnail, id) = (upload.thumbnail, upload.id.filter(|_| origin == Origin::Backup));
    *upload = StartUpload { thumbnail, id, ..StartUpload::new(&name.replace(is_harmful, "_"), upload.size) };
    Ok(())
}

/// A display name follows the rules for names. Spaces around and between its words are forgiven.
fn profile(profile: &SetProfile, origin: Origin) -> Result<SetProfile, BadPart> {
    let words: Vec<_> =
        profile.display_name.iter().filter_map(Text::as_str).flat_map(str::split_whitespace).collect();
    if words.is_empty() {
        return Ok(SetProfile::default());
    }
    // A backup may have a letter that this release does not know.
    let check = if origin == Origin::Backup { refers } else { takes };
    let Name { display, key } = check(NameKind::User, &words.join(" "))?;
    Ok(SetProfile { display_name: Some(display.into()), display_key: Some(key.into()) })
}

fn invitation_link(link: &CreateInvitationLink) -> Result<CreateInvitationLink, BadPart> {
    if link.uses == Some(0) {
        Err(BadPart::Key("uses"))
    } else if link.expires_in > Some(CreateInvitationLink::MAX_SECONDS) {
        Err(BadPart::Key("expires_in"))
    } else {
        Ok(CreateInvitationLink { id: 0, secret: None, ..link.clone() })
    }
}

/// Whether pushes can be sent there is for the servidor to decide, because that depends on its settings.
fn subscription(subscribe: &mut SubscribeFields) -> Result<(), BadPart> {
    let SubscribeFields { endpoint, p256dh, auth, language, page, .. } = &*subscribe;
    let texts =
        [("endpoint", endpoint), ("p256dh", p256dh), ("auth", auth), ("language", language), ("page", page)];
    let is_valid = |text: &str| {
        (1..=SUBSCRIPTION_BYTES).contains(&text.len()) && text.bytes().all(|it| it.is_ascii_graphic())
    };
    if let Some((key, _)) = texts.into_iter().find(|(_, text)| !text.as_str().is_some_and(is_valid)) {
        return Err(BadPart::Key(key));
    }
    subscribe.id = Subscription::id_of(endpoint.as_str().unwrap_or_default());
    (subscribe.signing_key, subscribe.session_id, subscribe.valid_from) = ("".into(), 0, None);
    Ok(())
}

/// Checks all names of a query, and sets their keys.
///
/// # Errors
/// Returns the first name that is not valid.
pub fn query(query: &mut Query) -> Result<(), BadPart> {
    for (kind, name) in query.handler_mut().names_mut() {
        *name = refers(kind, name.display())?.into();
    }
    Ok(())
}

fn is_of_argon2(hash: &PasswordHash) -> bool {
    hash.as_str().is_none_or(|hash| hash.starts_with("$argon2id$") && hash.len() <= HASH_BYTES)
}

/// Checks the name of a new user or channel.
///
/// # Errors
/// Returns an error if the name is not valid.
pub fn takes(kind: NameKind, name: &str) -> Result<Name, BadPart> {
    names::parse(kind, name).map_err(|error| BadPart::Name { kind, error })
}

/// Checks a name that refers to an existing user or channel.
///
/// # Errors
/// Returns an error if no user or channel can have this name.
pub fn refers(kind: NameKind, name: &str) -> Result<Name, BadPart> {
    names::refer(name).map_err(|error| BadPart::Name { kind, error })
}
