//! The operator's table of people who have an account already, as spreadsheets save it.
//!
//! A row gives somebody's private messages to an account, so whatever has two readings is an error.

mod columns;
mod rows;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use papo_protocol::wire::names::key;

use crate::{Person, PersonId, Role};
use columns::Columns;

/// Who gets which account.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The names of the accounts, which may not exist.
    pub accounts: BTreeMap<PersonId, String>,
    /// The rows that name nobody in this export.
    pub unknown: Vec<String>,
}

/// Why a table is refused. The numbers are lines, from 1.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TableError {
    /// It is a workbook, or another binary file.
    #[error("this is not a text file: save the table as CSV")]
    NotText,
    /// It has neither a header nor a pair.
    #[error("no line has a person and an account, such as `ana@example.org,ana`")]
    Empty,
    /// A cell has swallowed the following lines.
    #[error("line {0}: a quotation mark is not closed")]
    OpenQuote(u64),
    /// The header does not tell the two columns.
    #[error(
        "line {0}: the columns are unclear; put `Papo` in exactly one heading, and `Slack` or `Mattermost` in another"
    )]
    Header(u64),
    /// Half of a pair is missing.
    #[error("line {0}: a person and an account are needed, such as `ana@example.org,ana`")]
    Incomplete(u64),
    /// Only the column of the accounts names people.
    #[error(
        "line {0}: the columns seem swapped; the person of the export comes first, then the account here"
    )]
    Swapped(u64),
    /// A cell fits these people.
    #[error("line {0}: {1:?} fits several people of the export; write one of {2:?} instead")]
    Ambiguous(u64, String, Vec<String>),
    /// An earlier row has given the person this account.
    #[error("line {0}: an earlier line gives {1:?} the account {2:?}")]
    Contradiction(u64, String, String),
}

/// People by their ids, names and addresses.
struct Directory<'a> {
    people: &'a [Person],
    by_key: HashMap<String, BTreeSet<PersonId>>,
}

impl<'a> Directory<'a> {
    fn new(people: &'a [Person]) -> Self {
        let mut by_key = HashMap::<_, BTreeSet<_>>::new();
        for (id, person) in people.iter().enumerate() {
            for text in
                [&person.key, &person.name].into_iter().chain(&person.email).filter(|it| !it.is_empty())
            {
                by_key.entry(key(text)).or_default().insert(id);
            }
        }
        Self { people, by_key }
    }

    fn find(&self, cell: &str) -> Vec<PersonId> {
        self.by_key.get(&key(cell)).into_iter().flatten().copied().collect()
    }

    /// Bots do not count, because they have names such as `slack` and `email`, as headings do.
    fn has_human(&self, cell: &str) -> bool {
        self.find(cell).iter().any(|id| self.people[*id].role != Role::Bot)
    }
}

/// Reads a table with a person of the export and an account on each row. A person with an empty cell gets no account.
///
/// # Errors
/// Returns the first row that is incomplete or ambiguous.
pub fn read(bytes: &[u8], people: &[Person]) -> Result<Table, TableError> {
    let directory = Directory::new(people);
    let rows = rows::read(bytes, |cell| directory.has_human(cell))?;
    let (columns, rows) = Columns::find(&rows, &directory)?;
    let mut table = Table::default();
    for row in rows {
        let (line, person, account) = (row.line, row.cell(columns.person), row.cell(columns.account));
        match directory.find(person)[..] {
            [] if person.is_empty() && account.is_empty() => {}
            [] if person.is_empty() => return Err(TableError::Incomplete(line)),
            [] => table.unknown.push(format!("{} (line {line})", person.escape_debug())),
            _ if row.cells.len() == 1 => return Err(TableError::Incomplete(line)),
            _ if account.is_empty() => {}
            [id] => {
                let earlier = table.accounts.entry(id).or_insert_with(|| account.to_owned());
                if key(earlier) != key(account) {
                    return Err(TableError::Contradiction(line, person.to_owned(), earlier.clone()));
                }
            }
            ref several => {
                let unique = |id: &PersonId| {
                    let Person { key, name, email, .. } = &people[*id];
                    email.iter().chain([name]).find(|it| directory.find(it) == [*id]).unwrap_or(key).clone()
                };
                return Err(TableError::Ambiguous(
                    line,
                    person.to_owned(),
                    several.iter().map(unique).collect(),
                ));
            }
        }
    }
    match rows.iter().find(|row| table.accounts.is_empty() && directory.has_human(row.cell(columns.account)))
    {
        Some(row) => Err(TableError::Swapped(row.line)),
        None => Ok(table),
    }
}
