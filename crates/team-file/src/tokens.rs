//! The tokens that the file points to.

use std::io;
use std::path::PathBuf;

use papo_protocol::wire::Secret;
use papo_protocol::{BadToken, TokenDigest, check_token};
use serde_saphyr::Spanned;

use crate::{Remark, syntax};

/// Where a token is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TokenSource {
    /// In a file, whose path is relative to the team's file.
    File(PathBuf),
    /// In a Secret. The path is its name and its key, as Kubernetes mounts them.
    Secret(PathBuf),
}

/// Returns the text at a source.
pub(crate) type ReadToken<'a> = &'a dyn Fn(&TokenSource) -> io::Result<String>;

#[derive(Debug)]
pub(crate) struct Token {
    pub(crate) line: u64,
    pub(crate) id: u64,
    pub(crate) secret: Secret,
}

impl Token {
    pub(crate) fn read(
        keys: &Spanned<syntax::Token>,
        prefix: &str,
        read: ReadToken<'_>,
    ) -> Result<Self, Remark> {
        let line = syntax::line(keys);
        let is_plain = |name: &str| !name.is_empty() && !name.contains(['/', '\\']) && name != "..";
        let source = match (&keys.value.file, keys.value.secret.as_deref(), keys.value.key.as_deref()) {
            (Some(file), None, None) => TokenSource::File(file.into()),
            (None, Some(secret), key) if is_plain(secret) && key.is_none_or(is_plain) => {
                TokenSource::Secret([secret, key.unwrap_or("token")].iter().collect())
            }
            _ => {
                return Err(Remark::new(
                    line,
                    "a token has either a `file`, or the name of a `secret` and its `key`",
                ));
            }
        };
        let text =
            read(&source).map_err(|error| Remark::new(line, format!("cannot read the token: {error}")))?;
        let (token, advice) = (text.trim(), format!("Make one with `echo {prefix}$(openssl rand -hex 20)`"));
        match check_token(prefix, token) {
            Ok(()) => Ok(Self { line, id: TokenDigest::of(token).id(), secret: token.to_owned().into() }),
            Err(BadToken::Malformed) => Err(Remark::new(
                line,
                format!("this token is not `{prefix}` and 40 hex digits in lower case. {advice}"),
            )),
            Err(BadToken::Weak) => {
                Err(Remark::new(line, format!("this token is not random enough. {advice}")))
            }
        }
    }
}
