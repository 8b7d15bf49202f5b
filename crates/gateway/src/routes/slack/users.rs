//! `auth.test`, `team.info`, `bots.info`, and the methods of `users`.

use jiff::tz::TimeZone;
use papo_client::query::{Describe, ListApps, People, Person, PersonDescription, Presence, Team};
use papo_protocol::ProfileField;
use papo_protocol::log::{Name, NameKind};
use serde_json::{Value, json};

use super::call::{Call, Caller};
use super::error::Error;
use super::ids::Timestamp;
use super::names::{NOBODY, Names, find_person, split_id};
use super::shapes::{file_address, with_cursor};

/// What stands where Slack has the first part of a workspace's address.
pub(super) const DOMAIN: &str = "papo";

/// The people of a page, unless the program names a limit. Slack then tries to return everybody.
const PAGE: usize = 2000;

/// The picture of those who have none.
const DEFAULT_PICTURE: &str = "icons/192.png";
/// Slack's default. A person's language is a setting of each browser, which the chat does not know.
const LOCALE: &str = "en-US";

pub(super) async fn test_auth(call: &Call<'_>) -> Result<Value, Error> {
    let login = call.log_in().await?;
    let user = login.user.as_deref().unwrap_or_default();
    let mut names = call.names();
    names.add(call, NameKind::User, vec![user.to_owned()]).await?;
    let mut answer = json!({
        "url": call.root,
        "team": "Papo",
        "team_id": login.cluster,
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
    let team = call.ask(Team {}).await?;
    let name = team.name.as_deref().unwrap_or("Papo");
    Ok(
        json!({ "team": { "id": id, "name": name, "url": call.root, "domain": DOMAIN, "email_domain": "", "icon": {} } }),
    )
}

pub(super) async fn info(call: &Call<'_>) -> Result<Value, Error> {
    let user = find(call, call.arguments.require("user")?).await?;
    Ok(json!({ "user": with_locale(call, user) }))
}

fn with_locale(call: &Call<'_>, mut user: Value) -> Value {
    if call.has_slack_ids && call.arguments.is_set("include_locale") {
        user["locale"] = LOCALE.into();
    }
    user
}

/// Returns the whole user with this id or name.
pub(super) async fn find(call: &Caller, given: &str) -> Result<Value, Error> {
    let (person, names) = if split_id(given).is_some_and(|(_, id)| id == NOBODY) {
        // A backlog may have messages of deleted accounts, and programs ask for the author of each.
        (Person { user: Name::DELETED_USER.to_owned(), removed: true, ..Person::default() }, call.names())
    } else {
        find_person(call, given).await?
    };
    Ok(show(call, &[person], &names).await?.remove(0))
}

async fn named_or_own(call: &Call<'_>) -> Result<String, Error> {
    match call.arguments.get("user") {
        Some(given) => Ok(given.to_owned()),
        None => Ok(format!("@{}", call.own_name().await?)),
    }
}

pub(super) async fn profile(call: &Call<'_>) -> Result<Value, Error> {
    Ok(json!({ "profile": find(call, &named_or_own(call).await?).await?["profile"] }))
}

pub(super) async fn by_address(call: &Call<'_>) -> Result<Value, Error> {
    let email = Some(call.arguments.require("email")?.to_owned());
    let found = call.ask(Describe { email, ..Describe::default() }).await?;
    if let Some(person) = found.people.first() {
        return Ok(json!({ "user": find(call, &format!("@{}", person.user)).await? }));
    }
    let (own, _) = find_person(call, &format!("@{}", call.own_name().await?)).await?;
    if own.admin || own.bot && may_see_addresses(call, &own.user).await? {
        return Err(Error::new("users_not_found", "Nobody has this address.", "Ninguém tem este endereço."));
    }
    Err(Error::new(
        "missing_scope",
        "This account may not see e-mail addresses. An administrator can allow that on a bot's screen.",
        "Esta conta não pode ver endereços de e-mail. Quem administra o chat pode permitir isso na tela de um bot.",
    ))
}

async fn may_see_addresses(call: &Call<'_>, bot: &str) -> Result<bool, Error> {
    let apps = call.ask(ListApps { bot: Some(bot.into()) }).await?.apps;
    Ok(apps.first().is_some_and(|app| app.addresses))
}

pub(super) async fn presence(call: &Call<'_>) -> Result<Value, Error> {
    let (person, _) = find_person(call, &named_or_own(call).await?).await?;
    let found = call.ask(Presence { users: Some(vec![person.user.as_str().into()]), since: None }).await?;
    let is_online = !found.online.is_empty();
    Ok(json!({ "presence": if is_online { "active" } else { "away" }, "online": is_online }))
}

pub(super) async fn set_presence(call: &Call<'_>) -> Result<Value, Error> {
    if call.arguments.get("presence") != Some("auto") {
        let english = "`presence` must be `auto`. In Papo, nobody can choose to appear away.";
        let portuguese = "`presence` deve ser `auto`. No Papo, ninguém pode escolher aparecer ausente.";
        return Err(Error::new("invalid_presence", english, portuguese));
    }
    call.ask(Presence { users: Some(Vec::new()), since: None }).await?;
    Ok(json!({}))
}

/// A cursor is the `after` of a page of `people`, and how many of that page were returned.
pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    let cursor = call.arguments.get("cursor").unwrap_or("0-0").split_once('-');
    let cursor =
        cursor.and_then(|(after, skipped)| after.parse::<u64>().ok().zip(skipped.parse::<usize>().ok()));
    let mut next = Some(cursor.ok_or_else(Error::bad_cursor)?);
    let limit = call.arguments.limit(PAGE)?;
    let mut members = Vec::new();
    while let Some((after, skipped)) = next.filter(|_| members.len() < limit) {
        let page = call.ask(People::after(Some(after))).await?;
        let people: Vec<_> = page.people.iter().skip(skipped).take(limit - members.len()).cloned().collect();
        let mut names = call.names();
        names.add(call, NameKind::User, people.iter().map(|person| person.user.clone()).collect()).await?;
        members.extend(show(call, &people, &names).await?.into_iter().map(|user| with_locale(call, user)));
        next = match skipped.saturating_add(people.len()) {
            returned if returned < page.people.len() => Some((after, returned)),
            _ => page.next.map(|after| (after, 0)),
        };
    }
    let next = next.map(|(after, skipped)| format!("{after}-{skipped}"));
    Ok(with_cursor(Value::from_iter([("members", members)]), next))
}

pub(super) async fn bot(call: &Call<'_>) -> Result<Value, Error> {
    let missing = || Error::new("bot_not_found", "There is no such bot.", "Bot não existe.");
    let (bot, names) = match find_person(call, call.arguments.require("bot")?).await {
        Ok(found) if found.0.bot => found,
        Err(error) if error.may_pass() => return Err(error),
        _ => return Err(missing()),
    };
    let picture = picture(&bot, &call.root);
    Ok(json!({ "bot": {
        "id": names.bot(&bot.user),
        "user_id": names.user(&bot.user),
        "app_id": names.app(&bot.user),
        "name": bot.user,
        "deleted": bot.removed,
        "icons": { "image_36": picture, "image_48": picture, "image_72": picture },
    } }))
}

async fn show(caller: &Caller, people: &[Person], names: &Names) -> Result<Vec<Value>, Error> {
    let users: Vec<_> = people.iter().map(|person| person.user.clone()).collect();
    let described = caller.describe(NameKind::User, &users).await?.people;
    let shown = people.iter().map(|person| {
        user(person, described.iter().find(|more| more.user == person.user), names, &caller.root)
    });
    Ok(shown.collect())
}

/// Everybody has a zone in Slack, so those without one get UTC.
fn user(person: &Person, more: Option<&PersonDescription>, names: &Names, root: &str) -> Value {
    let zone_name = more.and_then(|more| more.time_zone.as_deref()).unwrap_or("UTC");
    let zone = TimeZone::get(zone_name).unwrap_or(TimeZone::UTC);
    let now = zone.to_offset_info(jiff::Timestamp::now());
    let mut user = json!({
        "id": names.user(&person.user),
        "name": person.user,
        "real_name": person.display_name.as_ref().unwrap_or(&person.user),
        "deleted": person.removed,
        "is_admin": person.admin,
        "is_owner": false,
        "is_primary_owner": false,
        "is_restricted": person.guest,
        "is_ultra_restricted": false,
        "is_bot": person.bot,
        "is_app_user": false,
        "is_invited_user": person.unclaimed,
        "tz": zone_name,
        "tz_label": now.abbreviation(),
        "tz_offset": now.offset().seconds(),
        "updated": seconds(more.and_then(|more| more.created.as_deref())),
        "profile": profile_of(person, names, root),
    });
    if names.has_slack_ids {
        user["team_id"] = names.team().into();
        user["profile"]["team"] = names.team().into();
    }
    user
}

fn profile_of(person: &Person, names: &Names, root: &str) -> Value {
    let shown_as = person.display_name.as_deref().unwrap_or(&person.user);
    let (first_name, last_name) = shown_as.split_once(' ').unwrap_or((shown_as, ""));
    let (status_emoji, status_text) = split_status(person.status.as_ref().map_or("", |status| &status.text));
    let field = |field| person.profile.get(&field).map_or("", String::as_str);
    let mut profile = json!({
        "real_name": shown_as,
        "real_name_normalized": shown_as,
        "display_name": person.user,
        "display_name_normalized": person.user,
        "first_name": first_name,
        "last_name": last_name,
        "title": field(ProfileField::Title),
        "phone": field(ProfileField::Phone),
        "fields": {},
        "status_text": status_text,
        "status_emoji": status_emoji,
        "status_expiration": seconds(person.status.as_ref().and_then(|status| status.until.as_deref())),
        "avatar_hash": person.avatar.map(|file| file.to_string()).unwrap_or_default(),
    });
    for size in [24, 32, 48, 72, 192, 512] {
        profile[format!("image_{size}")] = picture(person, root).into();
    }
    if person.bot {
        profile["bot_id"] = names.bot(&person.user).into();
        profile["api_app_id"] = names.app(&person.user).into();
    }
    if let Some(email) = &person.email {
        profile["email"] = email.as_str().into();
    }
    profile
}

/// Slack keeps the emoji with which a status begins apart from its words.
fn split_status(status: &str) -> (String, &str) {
    let (first, words) = status.split_once(' ').unwrap_or((status, ""));
    match papo_markup::emoji(first) {
        Some(emoji) => (format!(":{}:", papo_slack::emoji::name(emoji)), words),
        None => (String::new(), status),
    }
}

fn seconds(time: Option<&str>) -> u64 {
    time.map_or(0, |time| Timestamp::of_time(time).seconds())
}

fn picture(person: &Person, root: &str) -> String {
    person.avatar.map_or_else(|| format!("{root}{DEFAULT_PICTURE}"), |file| file_address(file, root))
}
