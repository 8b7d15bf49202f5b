//! **The one rule for who somebody is**, for single sign-on, directories, imports and invitations by mail.
//!
//! [`identify`] compares what is claimed about a person with each account. It reads erasable texts, so it runs where a request
//! enters, and the log gets its result. Passwords and other invitations name their account, and need no such decision.

use papo_protocol::accounts::directory::fold_user_name;
use papo_protocol::log::Index;
use papo_protocol::{Doubt, Trace};

use crate::accounts::directory::{is_same_address, is_same_user_name};

/// Who makes the claims.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// A provider of single sign-on. It may only repeat an address that the person has typed.
    SignOn { is_verified: bool, may_administrators_invite: bool },
    /// A directory that creates a person.
    Directory,
    /// A directory that changes the only candidate.
    DirectoryUpdate,
    /// The export of another chat.
    Import,
    /// The invitation that this entry has mailed to an address.
    Invitation { entry: Index },
}

/// What is said about a person.
#[derive(Clone, Copy, Debug)]
pub struct Claims<'a> {
    pub(crate) source: Source,
    /// The account that their identity of single sign-on opens.
    pub(crate) connected: Option<Index>,
    /// The account that it has opened before.
    pub(crate) disconnected: Option<Index>,
    /// An administrator has said that they are new, and not the owner of this account.
    pub(crate) admitted_beside: Option<Index>,
    /// Their `sub` or `externalId`.
    pub(crate) external_id: Option<&'a str>,
    pub(crate) user_name: Option<&'a str>,
    pub(crate) address: Option<&'a str>,
    /// The account that has the name which they would get.
    pub(crate) namesake: Option<Index>,
}

/// An account that may be theirs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Candidate<'a> {
    pub(super) id: Index,
    pub(super) standing: Standing,
    /// The entry that has deleted it.
    pub(super) deleted_at: Option<Index>,
    pub(super) usage: Usage,
    pub(super) is_safe_from_admins: bool,
    pub(super) address: Option<&'a str>,
    /// Only a directory sets these two.
    pub(super) user_name: Option<&'a str>,
    pub(super) external_id: Option<&'a str>,
    /// The traces of values that it had.
    pub(super) erased: &'a str,
    /// The traces of what its provider claims.
    pub(super) hints: &'a str,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Standing {
    #[default]
    Active,
    Deactivated,
    /// An account was restricted if it was deactivated, or a guest's.
    Deleted {
        was_restricted: bool,
    },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Usage {
    /// A directory has made it, and it holds nothing.
    Blank,
    /// It has a history, and waits for its person.
    Unclaimed,
    /// Somebody uses it without single sign-on.
    #[default]
    Used,
    /// An identity of single sign-on opens it.
    Connected,
}

/// Who somebody is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Identification {
    /// The source has this account already.
    Known(Index),
    /// The account is theirs, and is to be connected to the source.
    Proven(Index),
    /// The account may be theirs. They get neither that nor another one until they prove it, or an administrator decides.
    Doubtful(Index, Doubt),
    /// No account is theirs.
    Stranger,
}

/// What a person and an account have in common, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    Login,
    FormerLogin,
    ExternalId,
    Address,
    ErasedValue,
    Hint,
    Name,
}

/// Decides which of the accounts is that of a person. The oldest must come first.
pub fn identify<'a>(
    claims: &Claims<'_>,
    accounts: impl IntoIterator<Item = Candidate<'a>>,
) -> Identification {
    let person = Person::new(claims);
    let compare = |account: Candidate<'a>| {
        person.compare(&account).map(|(rank, finding)| (rank, finding, account.user_name))
    };
    let mut findings: Vec<_> = accounts.into_iter().filter_map(compare).collect();
    findings.sort_by_key(|(rank, ..)| *rank);
    let [(rank, best, listed_as), ref others @ ..] = findings[..] else { return Identification::Stranger };
    let Identification::Proven(account) = best else { return best };
    let ambiguous = Identification::Doubtful(account, Doubt::Ambiguous);
    match claims.source {
        Source::SignOn { .. } if others.first().is_some_and(|(next, ..)| *next == rank) => ambiguous,
        Source::SignOn { .. } => {
            let objects = |other: &Identification| match *other {
                // The account that waits may itself be a second one, made by a directory or an import.
                Identification::Doubtful(it, Doubt::SameName) => {
                    claims.address.and(claims.namesake) == Some(it)
                }
                // Only the directory can take back somebody who has left it.
                Identification::Doubtful(_, Doubt::Deleted) => listed_as.is_none(),
                _ => false,
            };
            others.iter().map(|(_, other, _)| *other).find(objects).unwrap_or(best)
        }
        // An export may be older than the day on which the address went to somebody else.
        Source::Import if !others.is_empty() => ambiguous,
        Source::Invitation { .. } if others.is_empty() => best,
        Source::Invitation { .. } => ambiguous,
        // A directory lets nobody in by adopting one of two accounts, and its deactivation reaches a twin.
        Source::Import | Source::Directory | Source::DirectoryUpdate => best,
    }
}

/// Claims with their traces, which are computed once for all accounts.
struct Person<'a> {
    claims: &'a Claims<'a>,
    external_id: Option<String>,
    traces: Vec<String>,
}

impl<'a> Person<'a> {
    fn new(claims: &'a Claims<'a>) -> Self {
        // A user name is often an address. Otherwise it tells people apart only in a directory.
        let addresses = claims.address.into_iter().chain(claims.user_name).map(|it| Trace::Address.of(it));
        let user_name = claims.user_name.filter(|it| claims.source == Source::Directory || it.contains('@'));
        Self {
            claims,
            external_id: claims.external_id.map(|it| Trace::ExternalId.of(it)),
            traces: addresses.chain(user_name.map(|it| Trace::UserName.of(it))).collect(),
        }
    }

    /// Returns what follows from one account, with a rank. The lowest rank decides.
    fn compare(&self, account: &Candidate<'_>) -> Option<((bool, Evidence), Identification)> {
        let evidence = self.evidence(account);
        let finding = match self.claims.source {
            Source::SignOn { is_verified, may_administrators_invite } => {
                let is_proven = is_verified && self.is_addressee_of(account)
                    || self.is_proven_by_id(account, may_administrators_invite);
                self.for_sign_on(account, evidence?, is_proven)?
            }
            Source::DirectoryUpdate => {
                return Some(((false, Evidence::ExternalId), self.for_update(account)));
            }
            Source::Directory | Source::Import => self.for_directory(account, evidence?)?,
            Source::Invitation { entry } => evidence.and_then(|_| self.for_invitation(account, entry))?,
        };
        let evidence = evidence?;
        // Addresses are given to new people, so an active account comes before that of somebody who has left.
        let rank = match account.standing {
            Standing::Active => (evidence >= Evidence::Hint, evidence),
            Standing::Deactivated => (evidence >= Evidence::Address, evidence),
            Standing::Deleted { was_restricted: true } => (false, Evidence::FormerLogin),
            Standing::Deleted { was_restricted: false } => (true, evidence),
        };
        Some((rank, finding))
    }

    fn evidence(&self, account: &Candidate<'_>) -> Option<Evidence> {
        let claims = self.claims;
        let is_among = |traces: &str| traces.split(' ').any(|it| self.traces.iter().any(|own| own == it));
        let is_user_name = |name| account.user_name.is_some_and(|it| is_same_user_name(it, name));
        // Nothing tells a namesake from the owner of an account that has neither an address nor single sign-on.
        let is_anonymous =
            account.usage != Usage::Connected && (account.address.is_none() || claims.address.is_none());
        let shares_name = claims.user_name.into_iter().chain(claims.address).any(is_user_name)
            || claims.namesake == Some(account.id) && is_anonymous;
        let all = [
            (Evidence::Login, claims.connected == Some(account.id)),
            (Evidence::FormerLogin, claims.disconnected == Some(account.id)),
            (Evidence::ExternalId, self.has_id_of(account) == Some(true)),
            (Evidence::Address, self.has_address_of(account)),
            (Evidence::ErasedValue, is_among(account.erased)),
            (
                Evidence::Hint,
                is_among(account.hints)
                    || claims.user_name.is_some_and(|it| is_same_address(it, account.address)),
            ),
            (Evidence::Name, shares_name),
        ];
        all.into_iter().find_map(|(evidence, holds)| holds.then_some(evidence))
    }

    fn has_address_of(&self, account: &Candidate<'_>) -> bool {
        // A directory vouches for its user names too.
        let user_name = self.claims.user_name.filter(|_| self.claims.source == Source::Directory);
        self.claims.address.into_iter().chain(user_name).any(|it| is_same_address(it, account.address))
    }

    /// Some directories send an address only as the user name.
    fn is_addressee_of(&self, account: &Candidate<'_>) -> bool {
        let is_free = account.usage == Usage::Blank && !account.is_safe_from_admins;
        let address = account.address.or(account.user_name.filter(|_| is_free));
        self.claims.address.is_some_and(|it| is_same_address(it, address))
    }

    /// Any administrator can write an `externalId`, so it opens only what they could give away. A directory may have put it on a
    /// namesake, so it opens no history that has another address.
    fn is_proven_by_id(&self, account: &Candidate<'_>, may_administrators_invite: bool) -> bool {
        let fits =
            account.address.is_some() && (self.claims.address.is_none() || self.has_address_of(account));
        let may_open = account.usage == Usage::Blank || may_administrators_invite && fits;
        may_open && !account.is_safe_from_admins && self.has_id_of(account) == Some(true)
    }

    /// Returns `None` unless both have an id.
    fn has_id_of(&self, account: &Candidate<'_>) -> Option<bool> {
        match account.external_id {
            Some(id) => Some(id == self.claims.external_id?),
            None => Some(Trace::ExternalId.find(account.erased)? == self.external_id.as_deref()?),
        }
    }

    fn for_sign_on(
        &self,
        account: &Candidate<'_>,
        evidence: Evidence,
        is_proven: bool,
    ) -> Option<Identification> {
        let doubt = match (account.standing, evidence, account.usage) {
            _ if self.claims.admitted_beside == Some(account.id) => return None,
            (Standing::Deleted { .. }, ..) => Doubt::Deleted,
            (Standing::Deactivated, ..) => Doubt::Deactivated,
            (_, Evidence::Login, _) => return Some(Identification::Known(account.id)),
            (_, Evidence::FormerLogin, _) => Doubt::Disconnected,
            (_, _, Usage::Blank | Usage::Unclaimed) if is_proven => {
                return Some(Identification::Proven(account.id));
            }
            (_, _, Usage::Connected) => Doubt::OtherPerson,
            (_, Evidence::Name, _) => Doubt::SameName,
            // Even a verified address must not get around a password and a second factor.
            (_, _, Usage::Used) => Doubt::InUse,
            (_, _, Usage::Blank | Usage::Unclaimed) => Doubt::Unverified,
        };
        // An account that waits for an admitted person is still theirs to claim.
        (self.claims.admitted_beside.is_none() || doubt == Doubt::Unverified)
            .then_some(Identification::Doubtful(account.id, doubt))
    }

    /// Whoever reads a mail has proved its address.
    fn for_invitation(&self, account: &Candidate<'_>, entry: Index) -> Option<Identification> {
        let doubt = match (account.standing, account.usage) {
            // An administrator who invites somebody after their deletion has decided that they may return.
            (Standing::Deleted { .. }, _) if account.deleted_at < Some(entry) => return None,
            (Standing::Deleted { .. }, _) => Doubt::Deleted,
            (Standing::Deactivated, _) => Doubt::Deactivated,
            (_, Usage::Blank | Usage::Unclaimed) if self.is_addressee_of(account) => {
                return Some(Identification::Proven(account.id));
            }
            (_, Usage::Blank | Usage::Unclaimed) => Doubt::Unverified,
            (_, Usage::Used | Usage::Connected) => Doubt::InUse,
        };
        Some(Identification::Doubtful(account.id, doubt))
    }

    /// An export is as trustworthy as a directory, and its importer knows of no directory entries.
    fn for_directory(&self, account: &Candidate<'_>, evidence: Evidence) -> Option<Identification> {
        let is_listed = account.user_name.is_some();
        Some(match account.standing {
            // The login of such a person is still held back.
            Standing::Deleted { .. } => return None,
            _ if evidence <= Evidence::ExternalId && is_listed => Identification::Known(account.id),
            _ if evidence <= Evidence::ExternalId => Identification::Proven(account.id),
            // The directory itself knows them as two people.
            Standing::Active if is_listed => return None,
            Standing::Deactivated if self.has_id_of(account) == Some(false) => return None,
            Standing::Deactivated => Identification::Doubtful(account.id, Doubt::Deactivated),
            Standing::Active if evidence <= Evidence::ErasedValue => Identification::Proven(account.id),
            Standing::Active => Identification::Doubtful(account.id, Doubt::Unverified),
        })
    }

    /// Directories look people up by their user name, and then overwrite whom they find.
    fn for_update(&self, account: &Candidate<'_>) -> Identification {
        let is_unclaimed = account.usage == Usage::Unclaimed;
        let has_new_address = self.claims.address.is_some_and(|it| !is_same_address(it, account.address));
        let is_same = self.has_id_of(account).or((self.claims.connected == Some(account.id)).then_some(true));
        // A directory may still be filling in a blank account that it has made inactive.
        let has_left =
            account.standing != Standing::Active && (account.usage != Usage::Blank || is_same.is_some());
        if (is_unclaimed || has_left) && !is_same.unwrap_or(!has_new_address) {
            Identification::Doubtful(account.id, Doubt::OtherPerson)
        } else if has_left && is_same.is_none() && self.claims.external_id.is_some() {
            Identification::Doubtful(account.id, Doubt::Deactivated)
        } else {
            Identification::Known(account.id)
        }
    }
}

impl<'a> Claims<'a> {
    /// What the export of another chat says.
    pub const fn imported(address: &'a str) -> Self {
        Self { address: Some(address), ..Self::from(Source::Import) }
    }

    /// What is known of the person whom that entry invites. Some directories send an address only as the user name.
    pub(crate) const fn invited(address: &'a str, entry: Index) -> Self {
        Self { address: Some(address), user_name: Some(address), ..Self::from(Source::Invitation { entry }) }
    }

    /// The texts by which the indexes find every account that has [evidence](Person::evidence), besides those that the claims name.
    pub(crate) fn indexed_texts(&self) -> Vec<String> {
        let Person { external_id, traces, .. } = Person::new(self);
        let names = self.user_name.into_iter().chain(self.address).map(fold_user_name);
        names.chain(external_id).chain(traces).collect()
    }

    pub(crate) const fn from(source: Source) -> Self {
        Self {
            source,
            connected: None,
            disconnected: None,
            admitted_beside: None,
            external_id: None,
            user_name: None,
            address: None,
            namesake: None,
        }
    }
}

impl<'a> Candidate<'a> {
    /// An account as an importer knows it.
    pub fn new(id: Index, address: &'a str, is_active: bool) -> Self {
        let standing = if is_active { Standing::Active } else { Standing::Deactivated };
        Self { id, standing, address: Some(address), ..Self::default() }
    }

    /// Adds the [traces](Trace) of what was erased from it, and of what its provider claims.
    pub const fn with_traces(self, erased: &'a str, hints: &'a str) -> Self {
        Self { erased, hints, ..self }
    }
}
