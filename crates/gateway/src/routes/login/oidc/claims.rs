//! What the provider says about a person: their groups, their names and their profile.

use papo_protocol::log::Name;
use papo_protocol::{Profile, ProfileField};
use serde::Deserialize;
use serde_json::Value;

use super::failure::{Cause, Failure};
use super::settings::{EVERYBODY, OidcSettings};
use crate::routes::naming;

/// The claims of an ID token, or of userinfo.
#[derive(Debug, Deserialize)]
#[serde(transparent)]
pub(super) struct Claims(pub(super) Value);

impl Claims {
    /// A claim's own name may have dots, so a path is the second choice.
    fn get(&self, name: &str) -> Option<&Value> {
        let mut path = name.split('.');
        self.0.get(name).or_else(|| {
            let outermost = self.0.get(path.next()?)?;
            path.try_fold(outermost, |value, key| value.get(key))
        })
    }
}

/// A person whom the provider has confirmed.
pub(super) struct Identity {
    pub(super) subject: String,
    /// Those of the ID token, then those of userinfo. Providers differ in which of them has what.
    pub(super) claims: Vec<Claims>,
}

impl Identity {
    /// Returns whether the person is an administrator, or `None` if no group decides that. Fails if they may not log in.
    pub(super) fn admit(&self, settings: &OidcSettings) -> Result<Option<bool>, Failure> {
        let groups = self.groups(&settings.groups_claim);
        let is_admin = settings.admin_group.as_deref().map(|group| groups.contains(&group));
        let wanted = settings.group.as_deref().unwrap_or_default();
        let (subject, claim) = (&self.subject, &settings.groups_claim);
        if settings.needs_groups() && self.withholds(claim) {
            let detail = format!(
                "subject {subject} has too many groups for the claim {claim} (_claim_names or hasgroups): have the provider send only those that are assigned to this application"
            );
            if wanted != EVERYBODY {
                return Err(Cause::TooManyGroups.because(detail));
            }
            tracing::warn!(detail, "this login neither appoints nor dismisses");
            return Ok(None);
        }
        if wanted == EVERYBODY || groups.contains(&wanted) || is_admin == Some(true) {
            return Ok(is_admin);
        }
        let found = match self.values(claim).next() {
            Some(_) => format!("the claim {claim} has [{}]", groups.join(", ")),
            None => {
                format!("the provider has sent no claim {claim}: see --oidc-scopes and --oidc-groups-claim")
            }
        };
        Err(Cause::NotInGroup.because(format!("subject {subject} is not in the group {wanted}: {found}")))
    }

    /// Whether the provider says that the person is no administrator. Many providers leave out the claim of somebody without groups.
    pub(super) fn lacks_admin_group(&self, settings: &OidcSettings) -> bool {
        let claim = &settings.groups_claim;
        !self.withholds(claim)
            && settings.admin_group.as_deref().is_some_and(|group| !self.groups(claim).contains(&group))
    }

    /// All groups of the person. `None` if the provider has not said which they are, which is not the same as none.
    pub(super) fn known_groups(&self, settings: &OidcSettings) -> Option<Vec<&str>> {
        let claim = &settings.groups_claim;
        self.values(claim).any(|value| !value.is_null()).then(|| self.groups(claim))
    }

    /// OpenID Connect names only the telephone number. The other claims have the names that providers suggest.
    pub(super) fn profile(&self) -> Profile {
        let claims = |field| match field {
            ProfileField::Title => &["title", "job_title", "jobTitle"][..],
            ProfileField::Department => &["department"],
            ProfileField::Phone => &["phone_number"],
        };
        let value =
            |field| claims(field).iter().flat_map(|claim| self.texts(claim)).find_map(ProfileField::shorten);
        ProfileField::ALL.iter().filter_map(|field| Some((*field, value(*field)?))).collect()
    }

    /// Whether the claims have all that a login needs.
    pub(super) fn is_complete(&self, settings: &OidcSettings) -> bool {
        let claim = &settings.groups_claim;
        self.user_name().is_some()
            && (!settings.needs_groups() || self.values(claim).next().is_some() || self.withholds(claim))
    }

    /// Returns the names to try for a new account, in order.
    pub(super) fn user_names(&self) -> impl Iterator<Item = Name> + use<> {
        naming::numbered(self.user_name(), &self.subject)
    }

    pub(super) fn display_name(&self) -> Option<Name> {
        self.texts("name").find_map(naming::display_name)
    }

    /// Returns the e-mail address that the provider vouches for. A denial in either source counts against both.
    pub(super) fn verified_email(&self, settings: &OidcSettings) -> Option<&str> {
        let is_yes = |value: &Value| *value == true || *value == "true" || *value == 1 || *value == "1";
        if self.values("email_verified").any(|value| !is_yes(value) && !value.is_null()) {
            return None;
        }
        let verified = self.claims.iter().filter(|claims| claims.get("email_verified").is_some_and(is_yes));
        let trusted = self.claims.iter().filter(|_| settings.trust_email);
        verified.chain(trusted).find_map(|claims| claims.get("email")?.as_str())
    }

    /// Returns the first value of a claim that is a text.
    pub(super) fn text(&self, claim: &'static str) -> Option<&str> {
        self.texts(claim).next()
    }

    /// Returns the texts by which a person recognises their login.
    pub(super) fn description(&self) -> Vec<&str> {
        let mut texts: Vec<_> = ["name", "preferred_username", "email"]
            .into_iter()
            .filter_map(|claim| self.texts(claim).find(|text| !text.trim().is_empty()))
            .collect();
        texts.dedup();
        if texts.is_empty() { vec![&self.subject] } else { texts }
    }

    /// Whether the provider says that there are groups, but leaves them out, as Entra does beyond 200.
    fn withholds(&self, claim: &str) -> bool {
        let has_pointer = self.values("_claim_names").any(|names| names.get(claim).is_some());
        let has_mark =
            claim == "groups" && self.values("hasgroups").any(|mark| *mark == true || *mark == "true");
        self.values(claim).all(Value::is_null) && (has_pointer || has_mark)
    }

    fn user_name(&self) -> Option<Name> {
        // Some providers put an e-mail address into preferred_username.
        let logins = self.texts("preferred_username").chain(self.texts("email"));
        naming::stem(logins, self.texts("name"))
    }

    /// Providers send a list, a single string, or an object with a key for each group.
    fn groups(&self, claim: &str) -> Vec<&str> {
        let mut groups = Vec::new();
        for value in self.values(claim) {
            match value {
                Value::Array(list) => groups.extend(list.iter().filter_map(Value::as_str)),
                Value::Object(keyed) => {
                    let granted =
                        keyed.iter().filter(|(_, value)| !matches!(value, Value::Null | Value::Bool(false)));
                    groups.extend(granted.map(|(group, _)| group.as_str()));
                }
                other => groups.extend(other.as_str()),
            }
        }
        groups.sort_unstable();
        groups.dedup();
        groups
    }

    fn texts(&self, claim: &'static str) -> impl Iterator<Item = &str> {
        self.values(claim).filter_map(Value::as_str)
    }

    fn values(&self, claim: &str) -> impl Iterator<Item = &Value> {
        self.claims.iter().filter_map(move |claims| claims.get(claim))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::super::settings::tests::parse;
    use super::*;

    fn identity(sources: Value) -> Identity {
        Identity { subject: "1".to_owned(), claims: serde_json::from_value(sources).unwrap() }
    }

    #[test]
    fn groups_of_both_sources_and_in_every_shape_count() {
        let both = "group=chat admin-group=ops";
        for (flags, sources, expected) in [
            (both, json!([{ "groups": ["a", 7, "chat"] }]), Ok(Some(false))),
            (both, json!([{ "groups": "chat" }, { "groups": ["ops"] }]), Ok(Some(true))),
            (both, json!([{}, { "groups": "ops" }]), Ok(Some(true))),
            (both, json!([{ "groups": { "chat": { "1": "a" }, "ops": false } }]), Ok(Some(false))),
            (
                both,
                json!([{ "groups": ["Chat", "chat2", "*"] }, { "groups": "no chat" }]),
                Err(Cause::NotInGroup),
            ),
            (both, json!([{ "groups": null }, { "roles": "chat" }]), Err(Cause::NotInGroup)),
            ("group=*", json!([{}]), Ok(None)),
            ("group=chat groups-claim=realm.roles", json!([{ "realm": { "roles": ["chat"] } }]), Ok(None)),
            (
                "group=chat groups-claim=https://example.org/g",
                json!([{ "https://example.org/g": "chat" }]),
                Ok(None),
            ),
        ] {
            let admitted = identity(sources.clone()).admit(&parse(flags).unwrap());
            assert_eq!(admitted.map_err(|failure| failure.cause), expected, "{flags}: {sources}");
        }
    }

    #[test]
    fn only_a_provider_that_decides_the_role_and_withholds_no_groups_dismisses() {
        let both = "group=chat admin-group=ops";
        for (flags, claims, expected) in [
            (both, json!({ "groups": [] }), true),
            (both, json!({}), true),
            (both, json!({ "groups": ["ops"] }), false),
            (both, json!({ "hasgroups": true }), false),
            (both, json!({ "_claim_names": { "groups": "src1" } }), false),
            ("group=chat", json!({ "groups": [] }), false),
        ] {
            let person = identity(json!([claims]));
            assert_eq!(person.lacks_admin_group(&parse(flags).unwrap()), expected, "{flags}: {claims}");
        }
    }

    #[test]
    fn a_missing_or_withheld_claim_is_not_an_empty_list_of_groups() {
        for (sources, expected) in [
            (json!([{ "groups": ["b", "a"] }, { "groups": "c" }]), Some(vec!["a", "b", "c"])),
            (json!([{ "groups": [] }]), Some(vec![])),
            (json!([{}]), None),
            (json!([{ "groups": null }]), None),
            (json!([{ "hasgroups": true }]), None),
            (json!([{ "_claim_names": { "groups": "src1" } }]), None),
        ] {
            assert_eq!(
                identity(sources.clone()).known_groups(&parse("group=*").unwrap()),
                expected,
                "{sources}"
            );
        }
    }

    #[test]
    fn an_address_counts_if_its_source_verifies_it_or_is_trusted_and_none_denies_it() {
        for (sources, expected) in [
            (json!([{ "email": "a", "email_verified": "true" }]), [Some("a"), Some("a")]),
            (json!([{ "email": "a" }, { "email": "b", "email_verified": true }]), [Some("b"), Some("b")]),
            (json!([{ "email": "a" }, { "email_verified": true }]), [None, Some("a")]),
            (json!([{ "email": "a" }, { "email_verified": false }]), [None, None]),
            (json!([{ "email": "a", "email_verified": 1 }]), [Some("a"), Some("a")]),
            (json!([{ "email": "a", "email_verified": 0 }]), [None, None]),
            (json!([{ "email": "a", "email_verified": [] }]), [None, None]),
            (json!([{ "email": "a", "email_verified": "false" }]), [None, None]),
            (json!([{ "preferred_username": "a", "email_verified": true }]), [None, None]),
        ] {
            let person = identity(sources.clone());
            let found = ["", "trust-email"].map(|flags| person.verified_email(&parse(flags).unwrap()));
            assert_eq!(found, expected, "{sources}");
        }
    }

    #[test]
    fn the_first_usable_claim_gives_the_name() {
        for (sources, expected) in [
            (json!([{ "email": "a@example.org" }, { "preferred_username": "ana" }]), "ana"),
            (json!([{ "preferred_username": "ana.lima@example.org" }]), "ana.lima"),
            (json!([{ "preferred_username": " ", "email": "rui@example.org", "name": "Rui" }]), "rui"),
            (json!([{ "preferred_username": 7, "name": " Zé\n\u{202e}da:Silva\u{0} " }]), "Zé da Silva"),
            (json!([{ "name": "علی\u{200c}رضا" }]), "علی\u{200c}رضا"),
            (json!([{ "name": "(conta apagada) 7" }]), "user"),
            (json!([{}]), "user"),
        ] {
            let names: Vec<_> = identity(sources).user_names().take(2).map(|name| name.display).collect();
            assert_eq!(names, [expected.to_owned(), format!("{expected}2")]);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn every_claim_gives_names_with_and_without_a_number(text in "(?s).{0,100}|[a-z :@]{0,100}") {
            let person = identity(json!([{ "preferred_username": text, "name": text }]));
            prop_assert_eq!(person.user_names().count(), 13);
        }
    }
}
