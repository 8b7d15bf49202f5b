//! Recognises what a site shows instead of the linked page: a login, or a page that only leads on.
//!
//! No standard marks a login. An article may be called "Login", and a forum has a password field on every page, so it takes two signs.

use url::{Position, Url};

use crate::tags::Tags;

/// The names of logins in a path, or as the first label of a host.
const LOGIN_NAMES: &[&str] = &[
    "login",
    "log-in",
    "logon",
    "signin",
    "sign-in",
    "sign_in",
    "wp-login",
    "servicelogin",
    "authwall",
    "authorize",
    "openid-connect",
    "saml2",
    "adfs",
    "sso",
    "consent",
    "entrar",
];
/// Parts of the keys with which a login remembers the page that was asked for.
const RETURN_KEYS: &[&str] = &["next", "return", "continue", "dest", "redirect", "back", "goto"];
const LOGIN_TITLES: &[&str] = &[
    "sign in",
    "sign-in",
    "log in",
    "login",
    "entrar",
    "fazer login",
    "iniciar sessão",
    "iniciar sesión",
    "anmelden",
];
const WAITING_TITLES: &[&str] =
    &["redirecting", "redirecionando", "loading", "carregando", "just a moment", "please wait"];
/// A page that leads on after more seconds is meant to be read.
const MAX_REFRESH_SECONDS: f32 = 10.0;

/// Whether the page at `reached` is not what `link` was meant to show.
pub(crate) fn is_obstacle(link: &Url, reached: &Url, tags: &Tags) -> bool {
    let is_elsewhere =
        !path(reached).ends_with(&path(link)) || (path(link).is_empty() && !path(reached).is_empty());
    let is_undescribed = tags.open_graph_title.is_empty() && tags.description.is_empty();
    let has_login_address = (names_login(reached) && !names_login(link)) || leads_back(link, reached);
    let is_login = if has_login_title(tags) {
        is_elsewhere || tags.has_password_field
    } else {
        is_elsewhere && tags.has_password_field && is_undescribed
    };
    has_login_address || is_login || WAITING_TITLES.contains(&title(tags).trim_end_matches(['.', '…', ' ']))
}

/// Whether the title is like "Sign in · GitLab" or "Log in to Jira".
pub(crate) fn has_login_title(tags: &Tags) -> bool {
    title(tags).replace(" - ", "|").split(['|', '·', '•', '–', '—', ':']).any(|part| {
        let mut rests = LOGIN_TITLES.iter().filter_map(|start| part.trim().strip_prefix(start));
        rests.any(|rest| rest.is_empty() || rest.starts_with(" to ") || rest.starts_with(" with "))
    })
}

fn title(tags: &Tags) -> String {
    let title = if tags.open_graph_title.is_empty() { &tags.title } else { &tags.open_graph_title };
    title.to_lowercase()
}

fn path(url: &Url) -> String {
    url.path().trim_end_matches('/').to_lowercase()
}

fn names_login(url: &Url) -> bool {
    let address = format!("{}{}", url.host_str().unwrap_or_default(), path(url));
    let mut names = address.split('/').filter_map(|part| part.split(['.', ';']).next());
    names.any(|name| LOGIN_NAMES.contains(&name))
}

/// Whether `reached` is like `/session/new?return_to=/issues/7`. A page that has moved may have `redirected_from`.
fn leads_back(link: &Url, reached: &Url) -> bool {
    let asked = path(link);
    let is_return = |key: &str| RETURN_KEYS.iter().any(|part| key.contains(part)) && !key.contains("from");
    let mut pairs = reached.query_pairs();
    !path(reached).ends_with(&asked)
        && pairs.any(|(key, value)| is_return(&key.to_lowercase()) && value.to_lowercase().contains(&asked))
}

/// Returns the other page to which a value such as `0; url=/next` soon leads.
pub(crate) fn refresh_target(refresh: &str, page: &Url) -> Option<Url> {
    let (seconds, rest) = refresh.split_once([';', ','])?;
    let seconds: f32 = seconds.trim().parse().ok()?;
    let address = match rest.split_once('=') {
        Some((key, address)) if key.trim().eq_ignore_ascii_case("url") => address,
        _ => rest,
    };
    let target = page.join(address.trim().trim_matches(['"', '\''])).ok()?;
    let is_other = target[..Position::AfterQuery] != page[..Position::AfterQuery];
    (seconds <= MAX_REFRESH_SECONDS && is_other).then_some(target)
}
