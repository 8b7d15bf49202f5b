use data_encoding::HEXLOWER;

use super::profile::ProfileField;

/// What a trace is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trace {
    /// An e-mail address.
    Address,
    /// An address that a provider vouches for.
    VerifiedAddress,
    /// A person's id in the directory.
    ExternalId,
    /// The name with which somebody logs in at the provider.
    UserName,
    /// The name that others see.
    DisplayName,
    /// A field of the profile.
    Profile(ProfileField),
}

impl Trace {
    /// The trace of a value.
    pub fn of(self, value: &str) -> String {
        let value = match self {
            Self::Address | Self::VerifiedAddress | Self::UserName => value.to_ascii_lowercase(),
            Self::ExternalId | Self::DisplayName | Self::Profile(_) => value.to_owned(),
        };
        let hash = blake3::derive_key("papo trace", value.as_bytes());
        format!("{}{}", self.prefix(), HEXLOWER.encode(&hash[..16]))
    }

    /// The traces of several values, as they are stored.
    pub fn join(values: &[(Self, Option<&str>)]) -> String {
        let traces: Vec<_> = values.iter().filter_map(|(kind, value)| Some(kind.of((*value)?))).collect();
        traces.join(" ")
    }

    /// The trace of this kind among stored ones.
    pub fn find(self, traces: &str) -> Option<&str> {
        traces.split(' ').find(|trace| trace.starts_with(self.prefix()))
    }

    const fn prefix(self) -> char {
        match self {
            Self::Address => 'A',
            Self::VerifiedAddress => 'V',
            Self::ExternalId => 'I',
            Self::UserName => 'U',
            Self::DisplayName => 'D',
            Self::Profile(field) => (b'0' + field as u8) as char,
        }
    }
}
