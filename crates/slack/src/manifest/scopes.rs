//! The scopes of Slack that Papo can honour.

/// The scopes whose main methods or events exist, separated by spaces.
pub const SCOPES: &str = "app_mentions:read assistant:write channels:history channels:join channels:manage channels:read \
    channels:write.invites channels:write.topic chat:write chat:write.public commands connections:write files:read files:write \
    groups:history groups:read groups:write groups:write.invites groups:write.topic im:history im:read im:write incoming-webhook \
    metadata.message:read mpim:history mpim:read mpim:write pins:read pins:write reactions:read reactions:write team:read \
    usergroups:read usergroups:write users.profile:read users:read users:read.email users:write emoji:read search:read";
