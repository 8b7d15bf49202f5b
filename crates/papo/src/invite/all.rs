//! `papo invite --all`: a table of invitations, for a mail merge.

use std::io::{Write, stdout};

use papo_import::Chat;
use papo_protocol::query::Person;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Request};
use papo_service::Failure;
use papo_service::stage::{Stage, note};
use papo_transport::ZmqContext;

use super::{PATIENCE, start_of_link};
use crate::ask::{Client, Clients};
use crate::operator::{Operator, Servidores, unexpected};
use crate::people::all_pages;

/// Each invitation waits for its note in the audit trail, and those that wait together share one sync.
const IN_FLIGHT: usize = 32;

pub(super) fn invite(
    context: &ZmqContext,
    servidores: Servidores,
    page: Option<&str>,
) -> Result<(), Failure> {
    let before_invitation = page.map(start_of_link).transpose()?.unwrap_or_default();
    let mut operator = Operator::new(context, servidores.clone())?;
    let people = all_pages(|page| operator.send(Body::read(page)))?;
    let invited: Vec<_> = people.iter().filter(|it| it.unclaimed && !it.removed && !it.bot).collect();
    let addresses = servidores.addresses();
    let clients = invited.iter().take(IN_FLIGHT).map(|_| Client::new(context, &addresses, PATIENCE));
    let mut chat = clients.collect::<Result<Clients, _>>()?;
    let mut stage = Stage::new("inviting", "people").with_total(invited.len() as u64);
    // Nothing is printed before the end, so that nobody mails half a table.
    let mut rows = vec![["name", "display_name", "email", "link"].map(str::to_owned)];
    for group in invited.chunks(IN_FLIGHT) {
        let requests = group.iter().copied().map(request).collect::<Result<_, _>>()?;
        for (Person { user, display_name, email, .. }, reply) in group.iter().zip(chat.replies(requests)) {
            let Answer::Invitation(invitation) = reply?.answer.map_err(Failure::failed)? else {
                return Err(unexpected());
            };
            let (shown, email) =
                (display_name.as_ref().unwrap_or(user), email.as_deref().unwrap_or_default());
            let link = format!("{before_invitation}{}", invitation.reveal());
            rows.push([as_text(user), as_text(shown), as_text(email), link]);
            stage.advance();
        }
    }
    drop(stage);
    print(&rows).map_err(|error| Failure::failed(format!("cannot write the invitations: {error}")))?;
    advise(&people, &invited, page);
    Ok(())
}

fn request(person: &Person) -> Result<Request, Failure> {
    let user = names::refer(&person.user).map_err(|_| unexpected())?;
    Ok(super::invitation_request(Some(user), false))
}

/// People choose their names, and a spreadsheet runs a cell that begins like a formula. In many languages it begins a new
/// cell at a semicolon too.
fn as_text(cell: &str) -> String {
    let guarded = |part: &str| {
        let start = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        let is_formula = start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
        [if is_formula { "'" } else { "" }, part].concat()
    };
    cell.split_inclusive(';').map(guarded).collect()
}

fn print(rows: &[[String; 4]]) -> csv::Result<()> {
    // Without a byte order mark, Excel reads the names in the code page of its system.
    write!(stdout(), "\u{feff}")?;
    let mut table = csv::Writer::from_writer(stdout());
    rows.iter().try_for_each(|row| table.write_record(row))?;
    Ok(table.flush()?)
}

fn advise(people: &[Person], invited: &[&Person], page: Option<&str>) {
    if invited.is_empty() {
        return note("No account is waiting for its first login.");
    }
    let (all, unaddressed) = (invited.len(), invited.iter().filter(|it| it.email.is_none()).count());
    note(format_args!("Invitations: {all}, of which {unaddressed} without an e-mail address."));
    note("Each opens its account once, within seven days, so send it only to that person.");
    if page.is_none() {
        note("To get links instead of codes, add --page-url with the address of the web app.");
    }
    if !people.iter().any(|it| it.admin && !it.removed) {
        note("The chat has no administrator. `papo setup` prints a link that makes you one.");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_is_a_formula() {
        let cells = ["=1+1", " @a", "a;-1;\"+1", "ana-b@example.org", ""];
        assert_eq!(cells.map(as_text), ["'=1+1", "' @a", "a;'-1;'\"+1", "ana-b@example.org", ""]);
    }
}
