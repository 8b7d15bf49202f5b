use std::collections::HashSet;
use std::fmt;
use std::sync::LazyLock;

use crate::Operation;
use crate::operation::{Requester, UploadChunk};
use crate::query::{DescribeFile, Download, Query, QueryReply, Storage};

/// A service that clients can request, by its name on the wire: an [operation](Operation) of the chat, a read, or an import.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Service(&'static str);

/// The names of all services. Every request is looked up several times on its way.
static NAMES: LazyLock<HashSet<&'static str>> =
    LazyLock::new(|| Service::all().map(Service::as_str).collect());

impl Service {
    /// Lists the users.
    pub const USERS: Self = Self("users");
    /// Lists the channels.
    pub const CHANNELS: Self = Self("channels");
    /// Describes a channel.
    pub const ABOUT: Self = Self("about");
    /// Reads a page of a channel or of a private conversation.
    pub const HISTORY: Self = Self("history");
    /// Reads everything that a user missed.
    pub const SYNC: Self = Self("sync");
    /// Reports the status of the servidor and its cluster.
    pub const STATUS: Self = Self("status");
    /// Lists what the cluster supports.
    pub const FEATURES: Self = Self("features");
    /// Reads the records of the whole log, in order.
    pub const EXPORT: Self = Self("export");
    /// Imports one record of another system.
    pub const IMPORT: Self = Self("import");
    /// Carries out one step of restoring a backup.
    pub const RESTORE: Self = Self("restore");
    /// Creates an invitation.
    pub const INVITATION: Self = Self("invitation");

    /// Adds bytes to an upload.
    pub const CHUNK: Self = Self(UploadChunk::WIRE_NAME);
    /// Reads bytes of a file.
    pub const DOWNLOAD: Self = Self(Download::WIRE_NAME);
    /// Describes a file.
    pub const FILE: Self = Self(DescribeFile::WIRE_NAME);
    /// Reports the limits of files, and how much they take.
    pub const STORAGE: Self = Self(Storage::WIRE_NAME);
    /// The services that concern the cluster or an operator, and write nothing.
    const OTHER_READS: [Self; 4] = [Self::STATUS, Self::EXPORT, Self::INVITATION, Self::FEATURES];

    /// Returns all services.
    pub fn all() -> impl Iterator<Item = Self> {
        let operations = Operation::WIRE_NAMES.iter().filter(|name| {
            Operation::facts_of(name).is_some_and(|facts| facts.requester != Requester::Servidor)
        });
        let listed = operations.chain(Query::WIRE_NAMES).map(|name| Self(name));
        listed.chain(Self::OTHER_READS).chain([Self::IMPORT, Self::RESTORE])
    }

    /// Its name on the wire; also a stable label for metrics.
    pub const fn as_str(self) -> &'static str {
        self.0
    }

    /// Returns the service with that name, if there is one.
    pub fn parse(name: &str) -> Option<Self> {
        NAMES.get(name).map(|name| Self(name))
    }

    /// The cluster version from which on every servidor offers it.
    pub fn since_version(self) -> u32 {
        Query::introduced_in(self.0).or_else(|| Operation::introduced_in(self.0)).unwrap_or(1)
    }

    /// The service for which this one is an alias, or else this one.
    #[must_use]
    pub fn without_alias(self) -> Self {
        Query::name_behind(self.0).map_or(self, Self)
    }

    /// Whether a servidor may have to check or hash a password, which takes long on purpose.
    pub fn may_hash(self) -> bool {
        matches!(
            self.0,
            "login"
                | "password"
                | "enable_second_factor"
                | "disable_second_factor"
                | "drop_password"
                | "request_email"
        )
    }

    /// Whether it may need a code of the second factor.
    pub fn takes_a_code(self) -> bool {
        self.may_hash() && self.0 != "request_email" || matches!(self.0, "sso_login" | "token" | "read_token")
    }

    /// Whether the service may change the replicated state. If such a request is not answered, it may or may not have taken effect.
    pub fn is_write(self) -> bool {
        !Self::OTHER_READS.contains(&self) && Query::introduced_in(self.0).is_none()
    }

    /// Whether a person may request it through a gateway: not the services of operators, servidores and gateways themselves,
    /// and not those that carry bytes, for which it has routes of their own.
    pub fn is_for_people(self) -> bool {
        if let Some(facts) = Operation::facts_of(self.0) {
            self != Self::CHUNK && facts.requester.may_be_person()
        } else if let Some(facts) = Query::facts_of(self.0) {
            self != Self::DOWNLOAD && facts.for_people
        } else {
            [Self::FEATURES, Self::INVITATION].contains(&self)
        }
    }

    /// Whether its request may be [longer than others](crate::wire::limits::VIEW_REQUEST_BYTES), because it carries a view or its values.
    pub fn carries_view(self) -> bool {
        matches!(self.0, "show_view" | "show_ephemeral" | "interact")
    }

    /// Whether it needs what only the coordinator knows outside the log.
    pub fn is_live(self) -> bool {
        Query::facts_of(self.0).is_some_and(|facts| facts.is_live)
    }

    pub(crate) const fn of_reply(reply: &QueryReply) -> Self {
        Self(reply.wire_name())
    }

    /// The service that answers a query.
    pub fn of_query(query: &Query) -> Self {
        Self(query.wire_name())
    }
}

impl From<&Operation> for Service {
    fn from(operation: &Operation) -> Self {
        Self(operation.wire_name())
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}
