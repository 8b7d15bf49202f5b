//! What an import has changed or left out, and why.

use std::collections::BTreeMap;

/// Counts of equal cases, so that a million odd records make one line.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    /// What has arrived in another form.
    pub changed: Cases,
    /// What has not arrived.
    pub left_out: Cases,
    /// What the operator should look into.
    pub warnings: Cases,
}

/// Cases by their description, which is a plural with the reason, such as "records without a time".
#[derive(Clone, Debug, Default)]
pub struct Cases(BTreeMap<String, Case>);

/// How often something has happened, and where.
#[derive(Clone, Debug, Default)]
pub struct Case {
    /// How often.
    pub count: u64,
    /// Different names or places. They never quote a message or a link.
    pub examples: Vec<String>,
    /// Whether there were further ones.
    pub has_more: bool,
}

impl Notes {
    /// Adds the cases of another step.
    pub fn merge(&mut self, other: Self) {
        for (own, other) in [
            (&mut self.changed, other.changed),
            (&mut self.left_out, other.left_out),
            (&mut self.warnings, other.warnings),
        ] {
            for (what, Case { count, examples, has_more }) in other.0 {
                let case = own.0.entry(what).or_default();
                (case.count, case.has_more) = (case.count + count, case.has_more || has_more);
                case.examples.extend(examples);
            }
        }
    }
}

impl Cases {
    const MAX_EXAMPLES: usize = 5;

    /// Counts one, and keeps the first few examples. The example may be empty.
    pub fn add(&mut self, what: &str, example: &str) {
        let case = self.count(what);
        if !example.is_empty() && !case.examples.iter().any(|it| it == example) {
            case.has_more = case.examples.len() >= Self::MAX_EXAMPLES;
            case.examples.extend((!case.has_more).then(|| example.to_owned()));
        }
    }

    /// Counts one of a kind that the operator needs a whole list of.
    pub fn list(&mut self, what: &str, name: &str) {
        self.count(what).examples.push(name.to_owned());
    }

    fn count(&mut self, what: &str) -> &mut Case {
        let case = self.0.entry(what.to_owned()).or_default();
        case.count += 1;
        case
    }

    /// All of them, in the order of their descriptions.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Case)> {
        self.0.iter().map(|(what, case)| (what.as_str(), case))
    }
}
