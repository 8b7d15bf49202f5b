//! Recognises an invitation in what people paste.

use papo_protocol::INVITATION_PREFIX;
use papo_protocol::wire::Secret;

/// What precedes an invitation in the address of the page.
pub(crate) const IN_ADDRESS: &str = "#convite=";

/// Returns the invitation, if the text is one, or an address of the page with one.
pub(crate) fn find(pasted: &str) -> Option<Secret> {
    let text = pasted.rsplit_once(IN_ADDRESS).map_or(pasted, |(_, invitation)| invitation);
    // E-mails put brackets or quotation marks around it, or a full stop behind it.
    let text = text.trim_start_matches(|c: char| !c.is_alphanumeric());
    let invitation = text.split(|c: char| !c.is_ascii_alphanumeric() && !".-_".contains(c)).next()?;
    let invitation = invitation.trim_end_matches('.');
    let parts = invitation.strip_prefix(INVITATION_PREFIX)?.strip_prefix('.')?;
    parts.contains('.').then(|| invitation.to_owned().into())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn found(text: &str) -> Option<String> {
        find(text).map(|invitation| invitation.reveal().to_owned())
    }

    #[test]
    fn an_invitation_is_found_alone_or_in_an_address() {
        for invitation in ["convite.2a.3f", "convite.1.2.user..0.3f"] {
            for form in [
                "X",
                " X\t",
                "\"X\"",
                "https://papo.example/team/#convite=X",
                "<http://a:8080/#convite=X>",
                "Come: a.b/#convite=X.",
            ] {
                assert_eq!(found(&form.replace('X', invitation)).as_deref(), Some(invitation), "{form}");
            }
        }
    }

    #[test]
    fn names_and_passwords_are_no_invitations() {
        for text in
            ["", "convite", "convite123", "convite.secreto", "meu convite.a.b", "https://a.b/#convite="]
        {
            assert_eq!(found(text), None, "{text}");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn what_is_found_was_pasted_and_is_found_again(text in "(#convite=|convite\\.|\\.|3f|.){0,8}") {
            if let Some(invitation) = found(&text) {
                prop_assert!(text.contains(&invitation));
                prop_assert_eq!(found(&invitation), Some(invitation));
            }
        }
    }
}
