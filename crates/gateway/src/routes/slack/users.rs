//! `auth.test`, `team.info`, `users.info`, `users.list` and `bots.info`.

use papo_client::query::{PeoplePage, Person};
use papo_core::log::Name;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::names::{NOBODY, Names, find_person, split_id};
use super::shapes::with_cursor;

/// What stands where Slack has the first part of a workspace's address.
pub(super) const DOMAIN: &str = "papo";

pub(super) async fn test_auth(call: &Call<'_>) -> Result<Value, Error> {
    let login = call.log_in().await?;
    let user = login["user"].as_str().unwrap_or_default();
    let mut names = call.names();
    names.add(call, "users", vec![user.to_owned()]).await?;
    let mut answer = json!({
        "url": call.root,
        "team": "Papo",
        "team_id": login["cluster"],
        "user": user,
        "user_id": names.user(user),
        "bot_id": names.bot(user),
        "is_enterprise_install": false,
    });
    if call.has_slack_ids {
        answer["team_id"] = names.team().into();
        answer["app_id"] = names.app(user).into();
    }
    Ok(answer)
}

pub(super) async fn team(call: &Call<'_>) -> Result<Value, Error> {
    let id = test_auth(call).await?["team_id"].take();
    let team = call.ask("team", json!({})).await?;
    let name = team["name"].as_str().unwrap_or("Papo");
    Ok(
        json!({ "team": { "id": id, "name": name, "url": call.root, "domain": DOMAIN, "email_domain": "", "icon": {} } }),
    )
}

pub(super) async fn info(call: &Call<'_>) -> Result<Value, Error> {
    let given = call.arguments.require("user")?;
    let (person, names) = if split_id(given).is_some_and(|(_, id)| id == NOBODY) {
        // A backlog may have messages of deleted accounts, and programs ask for the author of each.
        (Person { user: Name::DELETED_USER.to_owned(), removed: true, ..Person::default() }, call.names())
    } else {
        find_person(call, given).await?
    };
    Ok(json!({ "user": describe(&person, &names) }))
}

/// A cursor is the `after` of a page of `people`, and how many of that page were returned.
pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    let cursor = call.arguments.get("cursor").unwrap_or("0-0").split_once('-');
    let cursor = cursor.and_then(|(after, skipped)| after.parse::<u64>().ok().zip(skipped.parse().ok()));
    let (after, skipped) = cursor.ok_or_else(Error::bad_cursor)?;
    let page: PeoplePage = call.ask_for("people", json!({ "after": after })).await?;
    let people: Vec<_> = page.people.iter().skip(skipped).take(call.arguments.limit(usize::MAX)?).collect();
    let mut names = call.names();
    names.add(call, "users", people.iter().map(|person| person.user.clone()).collect()).await?;
    let next = match skipped.saturating_add(people.len()) {
        returned if returned < page.people.len() => Some(format!("{after}-{returned}")),
        _ => page.next.map(|after| format!("{after}-0")),
    };
    let members: Vec<_> = people.iter().map(|person| describe(person, &names)).collect();
    Ok(with_cursor(json!({ "members": members }), next))
}

pub(super) async fn bot(call: &Call<'_>) -> Result<Value, Error> {
    let missing = || Error::new("bot_not_found", "There is no such bot.", "Bot não existe.");
    let (bot, names) = match find_person(call, call.arguments.require("bot")?).await {
        Ok(found) if found.0.bot => found,
        Err(error) if error.may_pass() => return Err(error),
        _ => return Err(missing()),
    };
    Ok(json!({ "bot": {
        "id": names.bot(&bot.user),
        "user_id": names.user(&bot.user),
        "app_id": names.app(&bot.user),
        "name": bot.user,
        "deleted": bot.removed,
        "icons": {},
    } }))
}

fn describe(person: &Person, names: &Names) -> Value {
    let shown_as = person.display_name.as_ref().unwrap_or(&person.user);
    let mut user = json!({
        "id": names.user(&person.user),
        "name": person.user,
        "real_name": shown_as,
        "deleted": person.removed,
        "is_admin": person.admin,
        "is_owner": false,
        "is_restricted": person.guest,
        "is_ultra_restricted": false,
        "is_bot": person.bot,
        "is_app_user": false,
        "profile": {
            "real_name": shown_as,
            "real_name_normalized": shown_as,
            "display_name": person.user,
            "display_name_normalized": person.user,
        },
    });
    if names.has_slack_ids {
        user["team_id"] = names.team().into();
    }
    if person.bot {
        user["profile"]["bot_id"] = names.bot(&person.user).into();
    }
    if let Some(email) = &person.email {
        user["profile"]["email"] = email.as_str().into();
    }
    user
}
