//! Finds the two columns that matter: by the header, or else the first two.

use super::rows::Row;
use super::{Directory, TableError};

/// Words of headings, in English and Portuguese.
const PAPO: &[&str] = &["papo"];
const ACCOUNT: &[&str] = &["account", "conta", "new", "novo", "to", "para", "target", "destino"];
const OTHER_CHAT: &[&str] = &["slack", "mattermost", "old", "antigo", "antiga", "from", "source", "origem"];
const PERSON: &[&str] =
    &["person", "pessoa", "user", "username", "userid", "usuário", "name", "nome", "id", "email", "mail"];

pub(super) struct Columns {
    pub(super) person: usize,
    pub(super) account: usize,
}

impl Columns {
    /// Also returns the rows below the titles and the header.
    pub(super) fn find<'a>(
        rows: &'a [Row],
        directory: &Directory<'_>,
    ) -> Result<(Self, &'a [Row]), TableError> {
        let is_pair = |row: &Row| row.filled().count() > 1;
        let names_somebody = |row: &Row| row.cells.iter().any(|cell| directory.has_human(cell));
        let first = rows.iter().position(names_somebody).unwrap_or(rows.len());
        if let Some(at) =
            rows[..first].iter().rposition(|row| is_pair(row) && !account_columns(row).is_empty())
        {
            let below = &rows[at + 1..];
            return Ok((Self::of_header(&rows[at], below, directory)?, below));
        }
        let rows = &rows[rows[..first].iter().position(is_pair).unwrap_or(first)..];
        let person = rows.iter().filter_map(|row| row.filled().next()).min().ok_or(TableError::Empty)?;
        let account = rows.iter().filter_map(|row| row.filled().find(|it| *it > person)).min();
        Ok((Self { person, account: account.ok_or(TableError::Incomplete(rows[0].line))? }, rows))
    }

    fn of_header(header: &Row, below: &[Row], directory: &Directory<'_>) -> Result<Self, TableError> {
        let [account] = account_columns(header)[..] else { return Err(TableError::Header(header.line)) };
        let names_somebody = |column: &usize| below.iter().any(|row| directory.has_human(row.cell(*column)));
        // A column with another heading, such as "manager", may name the wrong people.
        let mut headed = [with_word(header, OTHER_CHAT), with_word(header, PERSON)].concat();
        headed.retain(|column| *column != account);
        // Only a heading puts the people after the accounts, or a title such as "Papo, May" would swap the two.
        let first = headed.first().copied().or_else(|| header.filled().find(|column| *column < account));
        let person =
            headed.into_iter().find(names_somebody).or(first).ok_or(TableError::Header(header.line))?;
        Ok(Self { person, account })
    }
}

fn account_columns(header: &Row) -> Vec<usize> {
    let mut columns = with_word(header, PAPO);
    if columns.is_empty() {
        columns = with_word(header, ACCOUNT);
        columns.retain(|column| !has_word(header.cell(*column), OTHER_CHAT));
    }
    columns
}

fn with_word(header: &Row, words: &[&str]) -> Vec<usize> {
    header.filled().filter(|column| has_word(header.cell(*column), words)).collect()
}

fn has_word(cell: &str, words: &[&str]) -> bool {
    !cell.contains(['@', '.'])
        && cell.to_lowercase().split(|c: char| !c.is_alphabetic()).any(|it| words.contains(&it))
}
